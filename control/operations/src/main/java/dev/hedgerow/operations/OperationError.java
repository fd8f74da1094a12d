package dev.hedgerow.operations;

import dev.hedgerow.kernel.Failure;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The reason why an operation or an attempt failed.
 *
 * @param sentence for people
 * @param context the variables, in a stable order
 * @param step the step that failed, if there is one
 */
public record OperationError(
        Failure code, String sentence, Map<String, String> context, Optional<String> step) {
    public OperationError {
        context = Collections.unmodifiableMap(new LinkedHashMap<>(context));
    }
}
