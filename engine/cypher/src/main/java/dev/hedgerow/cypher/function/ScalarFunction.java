package dev.hedgerow.cypher.function;

import org.jspecify.annotations.Nullable;

/**
 * A Cypher function that computes one value from its arguments.
 *
 * @param strict whether the result is null when an argument is null; the body then gets no nulls
 */
public record ScalarFunction(boolean strict, Body body) {
    /** Computes the result. */
    @FunctionalInterface
    public interface Body {
        @Nullable Object call(CallContext context, @Nullable Object[] arguments);
    }

    /** The result for some arguments, whose number is valid. */
    public @Nullable Object call(CallContext context, @Nullable Object[] arguments) {
        if (strict) {
            for (Object argument : arguments) {
                if (argument == null) {
                    return null;
                }
            }
        }
        return body.call(context, arguments);
    }
}
