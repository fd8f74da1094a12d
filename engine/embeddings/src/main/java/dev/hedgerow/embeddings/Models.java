package dev.hedgerow.embeddings;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The embedding models of a server. The first one is the default. Thread-safe. */
public final class Models implements AutoCloseable {
    /** A server without models. */
    public static final Models NONE = new Models(List.of());

    private final List<Model> all;

    private Models(List<Model> all) {
        this.all = all;
    }

    /**
     * Models that are loaded at their first use.
     *
     * @param hub a server with the download URLs of the Hugging Face Hub
     * @param directory for downloaded models and native libraries; it is created when needed
     */
    public static Models of(
            List<ModelSettings> settings, URI hub, Path directory, Environment environment) {
        return new Models(
                settings.stream()
                        .map(each ->
                                new Model(
                                        each,
                                        each.source() == ModelSettings.Source.ENDPOINT
                                                ? new EndpointProvider(each, environment.clock())
                                                : each.localFactory()
                                                        .create(each, hub, directory, environment)))
                        .toList());
    }

    public boolean isEmpty() {
        return all.isEmpty();
    }

    /** The model with a name, or without a name the default. */
    public Optional<Model> find(Optional<String> name) {
        return all.stream().filter(each -> name.map(each.name()::equals).orElse(true)).findFirst();
    }

    /**
     * The same for a model that is needed.
     *
     * @throws HedgerowException INVALID_REQUEST if the server does not have it
     */
    public Model require(Optional<String> name) {
        return find(name)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.INVALID_REQUEST,
                                "This server has no embedding model%s%s. An operator can add one with the setting 'embedding-models'."
                                        .formatted(
                                                name.map(each -> " '%.200s'".formatted(each))
                                                        .orElse(""),
                                                all.isEmpty()
                                                        ? ""
                                                        : all.stream()
                                                                .map(Model::name)
                                                                .collect(
                                                                        Collectors.joining(
                                                                                "', '",
                                                                                ", only '",
                                                                                "'")))));
    }

    /** The number of texts that all models have embedded. */
    public long texts() {
        return all.stream().mapToLong(Model::texts).sum();
    }

    /** The number of calls in which a provider has failed. */
    public long failures() {
        return all.stream().mapToLong(Model::failures).sum();
    }

    /** Ends downloads and requests, and frees the native memory. */
    @Override
    public void close() {
        all.forEach(Model::close);
    }
}
