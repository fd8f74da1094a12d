package dev.hedgerow.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.Row;
import dev.hedgerow.api.Schema;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.Load;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.packagedserver.PackagedCluster;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checked and converting schema changes on packaged servers, next to writers. */
@Timeout(600)
@LongTier
class ConversionTest {
    private static final Environment ENVIRONMENT = Environment.system();
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String TEXT = "node Item { id: I64 @key  n: String  note: String? }";
    private static final String CAST = TEXT.replace("n: String", "n: I64");
    private static final String COMPUTED =
            TEXT.replace("n: String", "n: I64 @unique @convert(\"toInteger(n)\")");

    @TempDir Path folder;

    private void load(HedgerowClient client, int rows) throws IOException {
        Path file =
                Files.write(
                        folder.resolve("items.csv"),
                        Stream.concat(
                                        Stream.of("id,n,note"),
                                        IntStream.range(0, rows)
                                                .mapToObj(i -> i + "," + i + ",note " + i))
                                .toList());
        var _ = client.graphs().create("g", TEXT);
        long begun = ENVIRONMENT.clock().nanos();
        var _ =
                client.graph("g")
                        .load(
                                new Load(
                                        "main",
                                        List.of("Item=" + file),
                                        List.of(),
                                        List.of(),
                                        "",
                                        "load"),
                                Load.Listener.NONE);
        System.out.printf("load: %.1f s%n", (ENVIRONMENT.clock().nanos() - begun) / 1e9);
    }

    private static String apply(HedgerowClient client, String schema) {
        return client.graph("g")
                .applySchema(
                        new Schema.ChangeSchema(
                                schema,
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty()))
                .operation()
                .orElseThrow()
                .id();
    }

    /** Gives an item a number that no other one has. Text fits both types. */
    private static Row negated(int id) {
        return Row.upsert("Item", Map.of("id", id, "n", Integer.toString(-id)));
    }

    private static void assertNumbers(HedgerowClient client, int rows, int negated) {
        String counts =
                "MATCH (i:Item) RETURN count(CASE WHEN abs(i.n) = i.id THEN 1 END), count(CASE WHEN i.n < 0 THEN 1 END)";
        // the first query builds the columns of all rows
        Query query = Query.builder(counts).timeout(PATIENCE).build();
        long begun = ENVIRONMENT.clock().nanos();
        assertThat(client.graph("g").query(query).rows())
                .hasToString("[[%d, %d]]".formatted(rows, negated));
        System.out.printf("first query: %.1f s%n", (ENVIRONMENT.clock().nanos() - begun) / 1e9);
    }

    @Test
    void conversionContinuesAfterKillsOfItsServer() throws IOException {
        try (var server =
                new PackagedServer(
                        PackagedServer.distribution(), folder.resolve("data"), ENVIRONMENT)) {
            server.start();
            survives(
                    () -> server.client(PATIENCE),
                    _ -> {
                        server.kill();
                        server.start();
                    });
        }
    }

    @Test
    void conversionContinuesAfterKillsOfThreeServers() throws IOException {
        try (var cluster =
                new PackagedCluster(PackagedServer.distribution(), folder, ENVIRONMENT)) {
            cluster.start();
            // the worker can be on any server, so each one is killed once
            survives(
                    () -> cluster.client(0, PATIENCE),
                    round -> {
                        cluster.servers().get(round).kill();
                        cluster.servers().get(round).start();
                    });
        }
    }

    private void survives(Supplier<HedgerowClient> clients, IntConsumer kill) throws IOException {
        int rows = 300_000;
        load(clients.get(), rows);
        String id = apply(clients.get(), COMPUTED);
        long done = 0;
        for (int round = 0; round < 3; round++) {
            HedgerowClient client = clients.get();
            Operation now = client.operations().show(id);
            while (!now.ended()
                    && now.progress().map(Operation.Progress::done).orElse(0L) <= done) {
                now = client.operations().show(id);
            }
            assertThat(now.ended() && round == 0).as("ended before the first kill").isFalse();
            done = now.progress().map(Operation.Progress::done).orElse(done);
            var _ =
                    client.graph("g")
                            .mutate(
                                    "main",
                                    List.of(negated(1 + round), negated(rows - 1 - round)),
                                    Optional.empty());
            System.out.println("kill after " + done + " rows");
            kill.accept(round);
        }
        HedgerowClient client = clients.get();
        assertThat(client.operations().watch(id, _ -> {}).succeeded()).isTrue();
        assertNumbers(client, rows, 6);
        assertThat(client.graph("g").log("main", Optional.empty(), Optional.empty()).commits())
                .filteredOn(commit -> commit.message().startsWith("schema"))
                .hasSize(1);
    }

    @Test
    void writersGetNoErrorWhileAMillionRowsChange() throws IOException {
        int rows = 1_000_000;
        try (var server =
                new PackagedServer(
                        PackagedServer.distribution(), folder.resolve("data"), ENVIRONMENT)) {
            server.start();
            HedgerowClient client = server.client(PATIENCE);
            load(client, rows);
            var writer = new Writer(client.graph("g"), rows);
            for (String name : List.of("warm-up", "no change")) {
                Deadline end = ENVIRONMENT.clock().deadline(Duration.ofSeconds(5));
                writer.until(name, () -> end.passed(ENVIRONMENT.clock()));
            }
            writer.during("cast", client, CAST);
            writer.during("@range", client, CAST.replace("n: I64", "n: I64 @range(..1000000)"));
            writer.during("@convert", client, CAST.replace("n: I64", "n: I64 @convert(\"n + 0\")"));

            writer.during("soft drop", client, CAST.replace("note: String?", ""));
            assertNumbers(client, rows, writer.written.cardinality());
        }
    }

    /** Writes random rows without a pause, and prints its latencies. An error fails the test. */
    private static final class Writer {
        private final GraphClient graph;
        private final int rows;
        private final Random random = new Random(Seeds.next());
        private final BitSet written = new BitSet();

        Writer(GraphClient graph, int rows) {
            this.graph = graph;
            this.rows = rows;
        }

        void during(String name, HedgerowClient client, String schema) {
            var ended = new AtomicBoolean();
            Task<Operation> change =
                    Task.call(
                            ENVIRONMENT.threads(),
                            "change",
                            () -> {
                                try {
                                    return client.operations()
                                            .watch(apply(client, schema), _ -> {});
                                } finally {
                                    ended.set(true);
                                }
                            });
            until(name, ended::get);
            assertThat(change.await().succeeded()).as(name).isTrue();
        }

        void until(String name, BooleanSupplier ended) {
            var latencies = new ArrayList<Long>();
            long first = ENVIRONMENT.clock().nanos();
            do {
                int id = random.nextInt(1, rows);
                written.set(id);
                long begun = ENVIRONMENT.clock().nanos();
                var _ = graph.mutate("main", List.of(negated(id)), Optional.empty());
                latencies.add(ENVIRONMENT.clock().nanos() - begun);
            } while (!ended.getAsBoolean());
            Collections.sort(latencies);
            System.out.printf(
                    "%s: %.2f s, %d writes, p50 %.1f ms, p99 %.1f ms%n",
                    name,
                    (ENVIRONMENT.clock().nanos() - first) / 1e9,
                    latencies.size(),
                    latencies.get(latencies.size() / 2) / 1e6,
                    latencies.get(latencies.size() * 99 / 100) / 1e6);
        }
    }
}
