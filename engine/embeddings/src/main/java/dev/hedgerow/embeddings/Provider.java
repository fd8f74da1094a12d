package dev.hedgerow.embeddings;

import dev.hedgerow.kernel.ResourceAccount;
import java.util.List;
import java.util.function.Consumer;

/**
 * Computes the vectors of one model. Thread-safe. Its own failures are {@link ProviderFailure}s.
 */
interface Provider {
    /** See {@link Model#prepare}. */
    default void prepare(ResourceAccount account, Consumer<String> status) {}

    /** One vector for each text, in their order. */
    List<float[]> embed(List<String> texts, Model.Purpose purpose, ResourceAccount account);

    void close();
}
