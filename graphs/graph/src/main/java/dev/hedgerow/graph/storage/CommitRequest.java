package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.Optional;

/**
 * The properties of a commit without its rows: branch, message and actor.
 *
 * @param digest of the whole request, by which a reused idempotency key is found out
 */
public record CommitRequest(
        String branch,
        String message,
        String actor,
        Optional<IdempotencyKey> idempotencyKey,
        byte[] digest,
        Duration timeout) {
    static final int MESSAGE_MAX = 4_096;
    static final int ACTOR_MAX = 256;

    public CommitRequest {
        limitMessage(message);
        limit("actor", actor, ACTOR_MAX);
    }

    public static void limitMessage(String message) {
        limit("message", message, MESSAGE_MAX);
    }

    private static void limit(String what, String text, int max) {
        if (text.length() > max) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The %s is too long: got %d characters, but the limit is %d"
                            .formatted(what, text.length(), max));
        }
    }
}
