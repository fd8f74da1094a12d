package dev.hedgerow.onnx;

import dev.hedgerow.embeddings.ModelSettings;
import dev.hedgerow.embeddings.Provider;
import dev.hedgerow.kernel.Environment;
import java.net.URI;
import java.nio.file.Path;

/** The service that this module provides. */
public final class OnnxProviderFactory implements Provider.LocalFactory {
    @Override
    public Provider create(
            ModelSettings settings, URI hub, Path directory, Environment environment) {
        return new LocalProvider(settings, hub, directory, environment);
    }
}
