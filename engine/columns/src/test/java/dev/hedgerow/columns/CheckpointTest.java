package dev.hedgerow.columns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Eventually;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SystemTier
class CheckpointTest {
    private static final String CREATE = "UNWIND range(1, 17000) AS i CREATE (:N {i: i})";
    private static final String SUM = "MATCH (n:N) RETURN sum(n.i)";

    private final Environment environment = Environment.system();
    @TempDir Path folder;

    private GraphVersions start() {
        return new GraphVersions(environment, 256 << 20, folder.resolve("graphs"));
    }

    private List<Path> files() {
        try (Stream<Path> all = Files.walk(Files.createDirectories(folder.resolve("graphs")))) {
            return all.filter(Files::isRegularFile).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    @LongTier
    void graphThatGrewByCommitsIsNotScannedAfterARestart() throws IOException {
        try (Store store = Stores.open(folder.resolve("store"), environment)) {
            var open = OpenStore.create(store, start(), "g", "");
            for (int i = 0; i < 6; i++) {
                var _ = open.run("main", CREATE);
            }
            // Larger commits cause a scan, and a fast scan needs no checkpoint.
            var _ = open.run("main", "UNWIND range(1, 8000) AS i CREATE (:N {i: i})");
            var _ = open.run("main", "MATCH (n:N {i: 7}) SET n.i = 0");
            var expected = open.run("main", SUM);
            Eventually.holds(() -> assertThat(files()).isNotEmpty());
            open.versions().endCheckpoints();

            var restarted = new OpenStore(store, open.graph(), start(), environment);
            assertThat(restarted.run("main", SUM)).isEqualTo(expected);
            assertThat(restarted.versions().statistics().scanned()).isZero();

            for (Path file : files()) {
                Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 1_000));
            }
            var damaged = new OpenStore(store, open.graph(), start(), environment);
            assertThat(damaged.run("main", SUM)).isEqualTo(expected);
            damaged.versions().endCheckpoints();
        }
    }
}
