package dev.hedgerow.query;

import dev.hedgerow.kernel.CommitTimestamp;
import java.time.Duration;

/**
 * The commit that readers of a branch see, compared with its newest commit.
 *
 * @param head the newest commit
 * @param visible the commit that readers see
 * @param behind the number of commits that readers do not see, at most {@link #BEHIND_MAX}
 * @param lag the age of the oldest of these counted commits
 */
public record Freshness(
        State state, CommitTimestamp head, CommitTimestamp visible, int behind, Duration lag) {
    public static final int BEHIND_MAX = 1_000;

    /** How readers relate to the newest commit. */
    public enum State {
        /** Readers see the newest commit. */
        FRESH,
        /** A release is pinned, and the branch has newer commits. */
        BEHIND
    }
}
