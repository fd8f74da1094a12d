package dev.hedgerow.query;

import dev.hedgerow.kernel.GraphId;

/**
 * A claim of a materialization lock.
 *
 * @param holder the holder's name; only an operation can claim its own lock again
 * @param fence the fencing token, which grows with each claim
 * @param token the secret that proves the claim
 */
public record LockClaim(GraphId graph, String holder, long fence, String token) {
    /** Omits the token, so that it appears in no log. */
    @Override
    public String toString() {
        return "lock %d of %s held by %s".formatted(fence, graph, holder);
    }
}
