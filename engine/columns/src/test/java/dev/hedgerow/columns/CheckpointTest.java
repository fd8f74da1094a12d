package dev.hedgerow.columns;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.Csv;
import dev.hedgerow.files.CsvLayout;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.harness.Eventually;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    @Test
    void largeGraphIsScannedOnlyOnce() {
        try (Store store = Stores.open(folder.resolve("store"), environment)) {
            Graph graph =
                    new Graphs(store, environment)
                            .create(
                                    new CreateGraph(
                                            "default",
                                            "g",
                                            "node N { i: I64 @key }",
                                            "g.pg",
                                            "ann"));
            byte[] csv =
                    IntStream.range(0, 100_000)
                            .mapToObj(Integer::toString)
                            .collect(Collectors.joining("\n", "i\n", "\n"))
                            .getBytes(StandardCharsets.UTF_8);
            RowSource rows =
                    Csv.of(
                            CsvLayout.node("N=n.csv"),
                            new ByteArrayInputStream(csv),
                            OptionalLong.empty());
            graph.load(TRUSTED, LoadRequest.of("main", List.of(rows), "ann")).orThrow();

            var first = new OpenStore(store, graph, start(), environment);
            var expected = first.run("main", SUM);
            Eventually.holds(() -> assertThat(files()).isNotEmpty());
            first.versions().endCheckpoints();

            var restarted = new OpenStore(store, graph, start(), environment);
            assertThat(restarted.run("main", SUM)).isEqualTo(expected);
            assertThat(restarted.versions().statistics().scanned()).isZero();
        }
    }

    /** A clock whose sleeps end when the test says so. */
    private record GatedClock(Clock machine, Semaphore begun, Semaphore ended) implements Clock {
        @Override
        public Instant instant() {
            return machine.instant();
        }

        @Override
        public long nanos() {
            return machine.nanos();
        }

        @Override
        public void sleep(Duration duration) {
            begun.release();
            ended.acquireUninterruptibly();
        }

        @Override
        public boolean await(Lock lock, Condition condition, Duration max) {
            return machine.await(lock, condition, max);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    @LongTier
    @Timeout(120)
    void checkpointThatIsDueInAPauseIsWrittenAfterItOrAtShutdown(boolean endsPause) {
        var clock = new GatedClock(environment.clock(), new Semaphore(0), new Semaphore(0));
        var versions =
                new GraphVersions(
                        new Environment(clock, environment.threads(), environment.random()),
                        256 << 20,
                        folder.resolve("graphs"));
        try (Store store = Stores.open(folder.resolve("store"), environment)) {
            var open = OpenStore.create(store, versions, "g", "");
            Runnable grow =
                    () -> {
                        var _ = open.run("main", "UNWIND range(1, 9000) AS i CREATE (:N {i: i})");
                        var _ = open.version("main");
                    };
            for (int i = 0; i < 12; i++) {
                grow.run();
            }
            clock.begun().acquireUninterruptibly();
            List<Path> first = files();

            for (int i = 0; i < 3; i++) {
                grow.run();
            }
            assertThat(files()).isEqualTo(first);
            if (endsPause) {
                clock.ended().release();
                clock.begun().acquireUninterruptibly();
            }
            versions.endCheckpoints();
            clock.ended().release();

            var restarted = new OpenStore(store, open.graph(), start(), environment);
            assertThat(restarted.run("main", SUM)).isEqualTo(open.run("main", SUM));
            assertThat(restarted.versions().statistics().scanned()).isZero();
            assertThat(restarted.versions().statistics().derived()).isZero();
        }
    }
}
