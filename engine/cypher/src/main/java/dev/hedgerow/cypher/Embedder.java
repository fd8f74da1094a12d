package dev.hedgerow.cypher;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.Optional;

/** Computes the vectors of search texts. Thread-safe. */
@FunctionalInterface
public interface Embedder {
    /** Has no model. */
    Embedder NONE =
            (_, _, _) -> {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST, "No embedding model is available to this query.");
            };

    /**
     * @param model empty for the default one
     * @param account its checkpoint fails at the query's deadline
     */
    float[] embed(String text, Optional<String> model, ResourceAccount account);
}
