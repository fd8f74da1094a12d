package dev.hedgerow.api;

import java.time.Instant;
import java.util.Optional;

/**
 * The materialization lock of a graph. Only its holder changes releases.
 *
 * @param held empty when the lock is free
 * @param token proves the claim in the header {@code X-Materialization-Lock-Token}; only in the
 *     response to its holder
 */
public record Lock(String graph, Optional<Held> held, Optional<String> token) {
    /**
     * A claim.
     *
     * @param fence grows with each claim
     * @param until the end of the lease, unless it is renewed
     */
    public record Held(String holder, long fence, Instant since, Instant until) {}
}
