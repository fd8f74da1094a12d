package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.SchemaName;
import java.time.Instant;
import java.util.Optional;

/**
 * The commit that readers of a branch see.
 *
 * @param release absent while readers follow the newest commit
 */
public record Release(
        String graph, String branch, Release.Freshness freshness, Optional<Pinned> release) {

    /**
     * A pinned release.
     *
     * @param actor who promoted it
     * @param previous the commit that a rollback returns to
     * @param reason why it was promoted although a check fails
     */
    @SchemaName("PinnedRelease")
    public record Pinned(
            String commit,
            String actor,
            Instant since,
            Optional<String> previous,
            Optional<String> reason) {}

    /**
     * The materialization lock of a graph. Only its holder changes releases.
     *
     * @param held the current claim. It is absent when the lock is free.
     * @param token the token for the header {@code X-Materialization-Lock-Token}. Only the holder
     *     gets it.
     */
    public record Lock(String graph, Optional<Held> held, Optional<String> token) {
        /**
         * A claim.
         *
         * @param fence the fencing token, which grows with each claim
         * @param until the end of the lease, unless it is extended
         */
        @SchemaName("LockClaim")
        public record Held(String holder, long fence, Instant since, Instant until) {}
    }

    /**
     * The commit that readers of a branch see, compared with its newest commit.
     *
     * @param state {@code behind} when a release is pinned and the branch has newer commits
     * @param head the newest commit
     * @param visible the commit that readers see
     * @param commits how many commits readers do not see, at most 1,000
     * @param lagMs the age of the oldest commit that readers do not see
     */
    public record Freshness(
            @Constraint(oneOf = {"fresh", "behind"}) String state,
            String head,
            Instant headAt,
            String visible,
            Instant visibleAt,
            long commits,
            long lagMs) {}

    /**
     * A claim, or its renewal when the request has a token.
     *
     * @param holder names the activity for people. Only the token proves who holds the lock.
     */
    public record AcquireLock(
            @Constraint(max = 255) Optional<String> holder,
            @Constraint(min = 1, max = 3_600_000, byDefault = "30000") Optional<Long> leaseMs) {}

    /**
     * A change of a release.
     *
     * @param action {@code promote}, {@code rollback} or {@code follow}
     * @param branch the branch to release; {@code main} when absent
     * @param commit the commit to promote; default: the newest
     * @param reason why the commit is promoted although a check fails; needs the right to
     *     administer
     */
    public record ChangeRelease(
            @Constraint(oneOf = {"promote", "rollback", "follow"}) String action,
            Optional<String> branch,
            Optional<String> commit,
            @Constraint(max = 1000) Optional<String> reason) {}
}
