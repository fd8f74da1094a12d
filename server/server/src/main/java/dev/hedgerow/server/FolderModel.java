package dev.hedgerow.server;

import dev.hedgerow.embeddings.ModelSettings;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.query.Queries;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The embedding model that the directory of a managed server remembers. The server keeps the file,
 * so every client that opens the directory gets the same model.
 */
final class FolderModel {
    /** The setting that chooses the model, and the name of the file. */
    static final String SETTING = "embedding-model";

    /** The ordinary setting, which applies to one start. */
    static final String MODELS = "embedding-models";

    static final String NONE = "none";

    /** Clients wait four minutes for a start. */
    private static final Duration DOWNLOAD_MAX = Duration.ofMinutes(3);

    private static final String CHOOSE =
            "Choose another with --embedding-model NAME, or clear it with --embedding-model none";

    private final Path file;

    FolderModel(Path data) {
        file = data.resolve(SETTING);
    }

    /**
     * The settings with the remembered model, unless they choose models themselves.
     *
     * @throws HedgerowException INVALID_CONFIGURATION
     */
    Map<String, String> applied(Map<String, String> given) {
        var settings = new LinkedHashMap<>(given);
        if (!given.containsKey(MODELS)) {
            remembered().ifPresent(model -> settings.putIfAbsent(SETTING, model));
        } else if (given.containsKey(SETTING)) {
            throw HedgerowException.of(
                    Failure.INVALID_CONFIGURATION,
                    "'%s' cannot be combined with '%s': remove one of them"
                            .formatted(SETTING, MODELS));
        }
        String model = settings.getOrDefault(SETTING, NONE);
        try {
            if (model.startsWith(".") || model.contains(",")) {
                throw new IllegalArgumentException(
                        "expected a single model name, or the absolute path of a directory");
            }
            var _ = ModelSettings.parse(model.equals(NONE) ? List.of() : List.of(model));
        } catch (IllegalArgumentException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_CONFIGURATION,
                    given.containsKey(SETTING)
                            ? "The embedding model is invalid: " + e.getMessage()
                            : "The embedding model in %s cannot be used: %s. %s"
                                    .formatted(file, e.getMessage(), CHOOSE));
        }
        return settings;
    }

    private Optional<String> remembered() {
        try {
            return Files.exists(file)
                    ? Optional.of(Files.readString(file).strip())
                    : Optional.empty();
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INPUT_OUTPUT,
                    "Cannot read %s: delete it and choose the model again".formatted(file));
        }
    }

    /**
     * Remembers a new choice after the model has embedded a text. A known one is not tried, so a
     * start needs no network.
     *
     * @throws HedgerowException INVALID_CONFIGURATION if the model does not work
     */
    void remember(String model, Queries queries) {
        if (model.equals(NONE)) {
            DurableFiles.delete(file);
        } else if (!remembered().equals(Optional.of(model))) {
            try {
                var _ = queries.embed("text", Optional.empty(), SETTING, DOWNLOAD_MAX);
            } catch (HedgerowException e) {
                throw HedgerowException.causedBy(
                        e,
                        Failure.INVALID_CONFIGURATION,
                        "%s. The model choice was not saved. Check the name and the network, or start without --embedding-model"
                                .formatted(
                                        String.valueOf(e.getMessage()).replaceFirst("\\.$", "")));
            }
            DurableFiles.write(file, (model + "\n").getBytes(StandardCharsets.UTF_8));
        }
    }
}
