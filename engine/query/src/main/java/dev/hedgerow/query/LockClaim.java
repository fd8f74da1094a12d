package dev.hedgerow.query;

import dev.hedgerow.kernel.GraphId;

/**
 * A claim of a materialization lock.
 *
 * @param holder its name; the same holder can claim the lock again
 * @param fence the fencing token, which grows with each claim
 * @param token proves the claim
 */
public record LockClaim(GraphId graph, String holder, long fence, String token) {
    /** Logs do not get the token. */
    @Override
    public String toString() {
        return "lock %d of %s held by %s".formatted(fence, graph, holder);
    }
}
