package dev.hedgerow.cypher.execution;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.value.ValueFormat;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import org.jspecify.annotations.Nullable;

/** Three-valued logic of conditions: true, false, and null for unknown. */
public final class Conditions {
    private Conditions() {}

    /** The truth value, or null when it is unknown. */
    public static @Nullable Boolean truth(@Nullable Object value) {
        if (value == null || value instanceof Boolean) {
            return (Boolean) value;
        }
        throw CypherError.INVALID_ARGUMENT_TYPE.of(
                "A condition must be a boolean, got %s.".formatted(ValueFormat.described(value)));
    }

    /** Whether a condition is known to hold. */
    public static boolean isTrue(@Nullable Object value) {
        Boolean truth = truth(value);
        return truth != null && truth;
    }

    /** Throws a failure again unless a value has caused it, which another row may not have. */
    public static void requireOfValue(HedgerowException error) {
        if (error.failure() != Failure.CYPHER_INVALID) {
            throw error;
        }
    }
}
