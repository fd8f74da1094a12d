package dev.hedgerow.onnx;

import dev.hedgerow.embeddings.Futures;
import dev.hedgerow.embeddings.Model;
import dev.hedgerow.embeddings.ModelSettings;
import dev.hedgerow.embeddings.Provider;
import dev.hedgerow.embeddings.ProviderFailure;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A model that runs in this process. Its first caller starts a thread that loads it; after a
 * failure, the next caller does.
 */
final class LocalProvider implements Provider {
    private static final System.Logger LOG = System.getLogger(LocalProvider.class.getName());

    private final ModelSettings settings;
    private final URI hub;
    private final Path directory;
    private final Environment environment;
    private final AtomicReference<@Nullable CompletableFuture<OnnxEncoder>> encoder =
            new AtomicReference<>();
    private volatile String status = "loading";
    private volatile boolean isClosed;

    LocalProvider(ModelSettings settings, URI hub, Path directory, Environment environment) {
        this.settings = settings;
        this.hub = hub;
        this.directory = directory;
        this.environment = environment;
    }

    @Override
    public void prepare(ResourceAccount account, Consumer<String> listener) {
        var _ = loaded(account, listener);
    }

    @Override
    public List<float[]> embed(List<String> texts, Model.Purpose purpose, ResourceAccount account) {
        OnnxEncoder ready = loaded(account, _ -> {});
        var vectors = new ArrayList<float[]>();
        for (String text : texts) {
            account.checkpoint();
            vectors.add(ready.encode(text, purpose));
        }
        return vectors;
    }

    private OnnxEncoder loaded(ResourceAccount account, Consumer<String> listener) {
        CompletableFuture<OnnxEncoder> attempt = attempt();
        try {
            Futures.await(attempt, environment.clock(), account, () -> listener.accept(status));
        } catch (HedgerowException e) {
            throw e.failure() == Failure.DEADLINE_EXCEEDED
                    ? HedgerowException.causedBy(
                            e,
                            e.failure(),
                            "The embedding model '%s' is not ready yet: %s. Try again."
                                    .formatted(settings.name(), status))
                    : e;
        }
        if (attempt.isCompletedExceptionally()) {
            throw attempt.exceptionNow() instanceof ProviderFailure failure
                    ? failure
                    : new ProviderFailure(
                            Failure.WRONG_STATE,
                            "it cannot be loaded. See the server log for the reason.",
                            attempt.exceptionNow());
        }
        return attempt.resultNow();
    }

    private CompletableFuture<OnnxEncoder> attempt() {
        while (true) {
            requireOpen();
            CompletableFuture<OnnxEncoder> known = encoder.get();
            if (known != null && !known.isCompletedExceptionally()) {
                return known;
            }
            var next = new CompletableFuture<OnnxEncoder>();
            if (encoder.compareAndSet(known, next)) {
                var _ = environment.threads().startDedicated("model", () -> load(next));
                return next;
            }
        }
    }

    private void load(CompletableFuture<OnnxEncoder> into) {
        try {
            Path files =
                    settings.source() == ModelSettings.Source.HUB
                            ? new ModelHub(hub, settings, environment.clock(), this::report)
                                    .download(directory)
                            : Path.of(settings.location());
            report("loading");
            EncoderFiles found = EncoderFiles.read(files, settings);
            NativeLibraries.load(directory.resolve("lib"));
            into.complete(new OnnxEncoder(found, settings));
            LOG.log(
                    Level.INFO,
                    "The embedding model {0} is loaded from {1}",
                    settings.name(),
                    files);
        } catch (IOException | RuntimeException | Error e) {
            LOG.log(
                    Level.WARNING,
                    "Cannot load the embedding model %s: %s"
                            .formatted(
                                    settings.name(),
                                    e.getCause() == null ? e : e + ": " + e.getCause()));
            into.completeExceptionally(e);
        }
    }

    private void report(String next) {
        requireOpen();
        status = next;
    }

    private void requireOpen() {
        if (isClosed) {
            throw new ProviderFailure(Failure.SHUTTING_DOWN, "the server is shutting down");
        }
    }

    @Override
    public void close() {
        isClosed = true;
        CompletableFuture<OnnxEncoder> known = encoder.get();
        if (known != null) {
            var _ = known.thenAccept(OnnxEncoder::close);
        }
    }
}
