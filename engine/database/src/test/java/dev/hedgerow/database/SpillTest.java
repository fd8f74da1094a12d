package dev.hedgerow.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hedgerow.harness.SystemTier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queries beyond their memory, with real files. */
class SpillTest {
    private static final String SORT =
            "MATCH (p:Person) UNWIND range(1, 100000) AS i RETURN p.name + toString(i * 7919 % 100003) AS key ORDER BY key";
    private static final Path DESCRIPTORS = Path.of("/proc/self/fd");

    @TempDir Path folder;
    private Database db;
    private Session shop;
    private String ann = "";

    @BeforeEach
    void open() {
        assumeTrue(Files.isDirectory(DESCRIPTORS), "files without a name are listed only on Linux");
        db = Database.open(folder, DatabaseOptions.DEFAULT.withWorkingBytes(8 << 20));
        shop = db.createGraph("shop");
        shop.stream(
                "CREATE (p:Person {name: 'ann'}) RETURN elementId(p) AS id",
                Map.of(),
                row -> ann = String.valueOf(row.get("id")));
    }

    @AfterEach
    void close() {
        if (Files.isDirectory(DESCRIPTORS)) {
            db.close();
        }
    }

    private long spillFiles() {
        try (Stream<Path> open = Files.list(DESCRIPTORS)) {
            return open.filter(this::isSpillFile).count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isSpillFile(Path descriptor) {
        try {
            Path file = Files.readSymbolicLink(descriptor);
            return file.startsWith(folder) && file.toString().endsWith(".tmp (deleted)");
        } catch (IOException _) {
            return false;
        }
    }

    @Test
    void sortUsesAFileThatEndsWithItsQuery() {
        var keys = new ArrayList<String>();

        shop.stream(
                SORT,
                Map.of(),
                row -> {
                    assertThat(keys.isEmpty() ? spillFiles() : 1).isEqualTo(1);
                    keys.add(String.valueOf(row.get("key")));
                });

        assertThat(keys).hasSize(100_000).isSorted();
        assertThat(spillFiles()).isZero();
    }

    @Test
    void erasureDeletesTheFilesOfARunningQuery() {
        var files = new ArrayList<Long>();
        Consumer<Row> erase =
                _ -> {
                    if (files.isEmpty()) {
                        files.add(spillFiles());
                        var _ =
                                CompletableFuture.supplyAsync(
                                                () -> db.eraseNode("shop", "Node", ann))
                                        .join();
                        files.add(spillFiles());
                    }
                };

        assertThatThrownBy(() -> shop.stream(SORT, Map.of(), erase)).hasMessageContaining("eras");

        assertThat(files).containsExactly(1L, 0L);
    }

    @Test
    @SystemTier
    void quotaAndAFullDiskFailOnlyTheirQuery(@TempDir Path disk)
            throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(
                                "unshare",
                                "-Urm",
                                "sh",
                                "-c",
                                "mount -t tmpfs -o size=320m tmpfs \"$0\" && echo mounted && exec \"$@\"",
                                disk.toString(),
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-XX:+UseSerialGC",
                                "-cp",
                                System.getProperty("java.class.path"),
                                SmallDiskQueries.class.getName(),
                                disk.toString())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assumeTrue(output.startsWith("mounted"), "needs a mount namespace");
        assertThat(output)
                .contains(
                        "beyond the quota: DISK_FULL",
                        "write: ok",
                        "full: DISK_FULL",
                        "read: ok",
                        "with room: ok");
        assertThat(process.waitFor()).isZero();
    }
}
