package dev.hedgerow.cluster.upkeep;

import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** A small file that is replaced atomically. */
record JsonFile<T>(Path path, Class<T> type) {
    Optional<T> read() {
        try {
            return Files.exists(path)
                    ? Optional.of(JsonMapper.shared().readValue(path, type))
                    : Optional.empty();
        } catch (JacksonException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.CORRUPT,
                    "%s is corrupt; remove this member from the cluster, and let it join again with an empty data directory, or restore a backup"
                            .formatted(path));
        }
    }

    void write(T value) {
        DurableFiles.write(path, JsonMapper.shared().writeValueAsBytes(value));
    }
}
