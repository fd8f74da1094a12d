package dev.hedgerow.server.live.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.database.Database;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server starts without its derived files, but not with a lost or outdated store. */
@Timeout(120)
final class DataFolderTest {
    @Test
    void serverNeedsItsNewestStoreButNotItsVolumeDirectory(@TempDir Path folder)
            throws IOException {
        Path data = folder.resolve("data");
        Path store = data.resolve("store");
        Path older = folder.resolve("older");
        String volume;
        try (var server = new LiveServer(folder)) {
            server.towns("towns");
            volume = server.get("/v1/volumes").json().at("/volumes/0/id").asString();
        }
        Files.createDirectory(older);
        for (String name : DurableFiles.names(store)) {
            Files.copy(store.resolve(name), older.resolve(name));
        }

        DurableFiles.delete(data.resolve("volumes"));
        try (var server = new LiveServer(folder)) {
            var towns = server.cypher(server.token(), "towns", "main", "MATCH (t) RETURN count(*)");
            assertThat(towns.json().at("/rows/0/0").asInt()).isEqualTo(2);
            assertThat(server.get("/v1/volumes").json().get("volumes"))
                    .singleElement()
                    .satisfies(row -> {
                        assertThat(row.get("id").asString()).isEqualTo(volume);
                        assertThat(row.get("state").asString()).isEqualTo("attached");
                        assertThat(row.get("epoch").asInt()).isEqualTo(2);
                    });
            assertThat(data.resolve("volumes").resolve(volume)).isDirectory();
        }

        DurableFiles.delete(data.resolve("volumes"));
        DurableFiles.delete(store);
        assertThatThrownBy(() -> new LiveServer(folder))
                .hasMessageContaining("store is empty, but this server previously stored data");
        assertThatThrownBy(() -> Database.open(data))
                .hasMessageContaining("store is empty, but the database had data");

        DurableFiles.delete(store);
        Files.move(older, store);
        assertThatThrownBy(() -> new LiveServer(folder))
                .hasMessageContaining("The store is older than its data directory");
    }
}
