package dev.hedgerow.query;

import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import java.time.Instant;
import java.util.Optional;

/**
 * A pinned release: the state that readers of a branch see.
 *
 * @param actor who promoted the release
 * @param previous the preceding release, to which a rollback returns
 */
public record Release(
        String branch, Version version, String actor, Instant since, Optional<Version> previous) {

    /**
     * A released state.
     *
     * @param commit the newest commit that the state contains
     * @param reason why the state was released although a check failed; empty if all checks passed
     */
    public record Version(CommitTimestamp commit, String reason) {
        /** The address of the state, which the store keeps readable. */
        public ViewAddress view() {
            return new ViewAddress.AtCommit(commit);
        }

        public Version because(String text) {
            return new Version(commit, text);
        }
    }

    public CommitTimestamp commit() {
        return version.commit();
    }
}
