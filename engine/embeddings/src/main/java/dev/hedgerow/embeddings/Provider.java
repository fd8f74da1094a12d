package dev.hedgerow.embeddings;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.ResourceAccount;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Computes the vectors of one model. Thread-safe. Its own failures are {@link ProviderFailure}s.
 */
public interface Provider {
    /** See {@link Model#prepare}. */
    default void prepare(ResourceAccount account, Consumer<String> status) {}

    /** One vector for each text, in their order. */
    List<float[]> embed(List<String> texts, Model.Purpose purpose, ResourceAccount account);

    /** Ends downloads and requests, and frees native memory. */
    void close();

    /** Runs models in this process. The optional module {@code onnx} provides this service. */
    interface LocalFactory {
        /**
         * A provider that loads its model at the first use.
         *
         * @param hub a server with the download URLs of the Hugging Face Hub
         * @param directory for downloaded models and native libraries
         */
        Provider create(ModelSettings settings, URI hub, Path directory, Environment environment);
    }
}
