package dev.hedgerow.api;

import java.time.Instant;

/**
 * The commit that readers of a branch see, compared with its newest commit.
 *
 * @param state {@code fresh}, or {@code behind} when a release is pinned and the branch has newer
 *     commits
 * @param head the newest commit
 * @param visible the commit that readers see
 * @param commits how many commits are between both
 * @param lagMs the age of the oldest commit that readers do not see
 */
public record Freshness(
        String state,
        String head,
        Instant headAt,
        String visible,
        Instant visibleAt,
        long commits,
        long lagMs) {}
