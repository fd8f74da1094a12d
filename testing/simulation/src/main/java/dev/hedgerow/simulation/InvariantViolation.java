package dev.hedgerow.simulation;

import org.jspecify.annotations.Nullable;

/** Thrown when a simulation finds a violated invariant. */
public final class InvariantViolation extends RuntimeException {
    private static final long serialVersionUID = 1;

    public InvariantViolation(String message) {
        super(message);
    }

    /** Fails with the formatted message unless the condition holds. */
    @SuppressWarnings("AnnotateFormatMethod") // avoids a library for one annotation
    public static void unless(boolean holds, String message, @Nullable Object... arguments) {
        if (!holds) {
            throw new InvariantViolation(message.formatted(arguments));
        }
    }
}
