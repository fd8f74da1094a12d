package dev.hedgerow.bench;

import dev.hedgerow.api.Query;
import dev.hedgerow.harness.Postgres;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;

/**
 * Graphs that follow PostgreSQL. {@code follow} measures the lag of one under load and the CPU time
 * of many idle ones, {@code computed} the lag with and without computed properties, and {@code
 * rollout} is {@link RolloutBench}. The sides of a comparison run in turns, each with a database of
 * its own.
 *
 * @param before another build, for {@code follow}
 * @param only one of those three parts, or empty for all
 * @param scale a factor for the 1,000 graphs
 * @param effort a factor for the 10 seconds of a round
 */
record SourcesBench(Optional<Path> before, String only, double scale, double effort)
        implements Benchmark {
    private static final Clock CLOCK = Environment.system().clock();
    private static final List<String> PARTS = List.of("follow", "computed", "rollout");
    private static final int ROUNDS = 4;
    private static final int TRANSACTIONS_PER_SECOND = 1_000;
    private static final Duration IDLE = Duration.ofSeconds(60);
    private static final String TABLE =
            """
            CREATE TABLE items (org int, id int, n int8, PRIMARY KEY (org, id));
            INSERT INTO items SELECT 0, generate_series(0, 1000), 0; INSERT INTO items SELECT generate_series(1, 1000), 1, 0
            """;
    private static final String TABLE_WITH_NAMES =
            TABLE
                    + "; ALTER TABLE items ADD first_name text DEFAULT 'Ada', ADD last_name text DEFAULT 'Lovelace'";
    private static final String COMPUTED =
            """
            [{"table": "public.items", "type": "Item", "computed": [
              {"property": "name", "type": "String", "expression": "first_name + ' ' + last_name"},
              {"property": "label", "type": "String", "expression": "'#' + toString(n)"}]}]
            """;

    @Override
    public String name() {
        return "sources";
    }

    @Override
    public void run(Path folder, Report report) throws Exception {
        if (!only.isEmpty() && !PARTS.contains(only)) {
            throw new IllegalArgumentException(
                    "--only must be one of %s, got '%s'".formatted(PARTS, only));
        }
        for (String part : only.isEmpty() ? PARTS : List.of(only)) {
            try (var postgres = Postgres.start();
                    var server =
                            start(DistributionFolder.folder(), folder.resolve(part), postgres)) {
                switch (part) {
                    case "follow" -> follow(new Side("this", postgres, server), folder, report);
                    case "computed" -> computed(postgres, server, report);
                    default -> new RolloutBench(postgres, server, graphs(), report).run(folder);
                }
            }
        }
    }

    private static MeasuredServer start(Path build, Path data, Postgres postgres) {
        return MeasuredServer.start(build, data, Map.of(), "--source-hosts", postgres.host());
    }

    private int graphs() {
        return (int) (1_000 * scale);
    }

    private void follow(Side own, Path folder, Report report) throws Exception {
        var sides = new ArrayList<>(List.of(own));
        before.map(build -> start(build, folder.resolve("before"), own.postgres()))
                .ifPresent(server -> sides.add(new Side("before", own.postgres(), server)));
        try {
            var _ = lag(sides, TABLE, report);
            idle(sides, report);
        } finally {
            sides.stream().skip(1).forEach(each -> each.server().close());
        }
    }

    /** One server has both graphs, so that they run the same compiled code. */
    private void computed(Postgres postgres, MeasuredServer server, Report report)
            throws Exception {
        var plain = new Side("plain", postgres, server);
        var computed = new Side("computed", postgres, server, Optional.of(COMPUTED));
        Map<Side, LatencySamples> lags = lag(List.of(plain, computed), TABLE_WITH_NAMES, report);
        String wrong =
                "MATCH (i:Item) WHERE coalesce(i.name + i.label, '') <> 'Ada Lovelace#' + toString(i.n) RETURN i.id";
        if (!server.client()
                .graph(computed.graph(0))
                .query(Query.builder(wrong).build())
                .rows()
                .isEmpty()) {
            throw new AssertionError("The graph lacks computed properties");
        }
        report.line(
                "the median with two computed properties is %.2f times that without",
                Objects.requireNonNull(lags.get(computed)).median()
                        / Objects.requireNonNull(lags.get(plain)).median());
    }

    private Map<Side, LatencySamples> lag(List<Side> sides, String table, Report report)
            throws Exception {
        var duration = Duration.ofSeconds(Math.max(1, Math.round(10 * effort)));
        var samples = new LinkedHashMap<Side, LongStream.Builder>();
        for (Side side : sides) {
            side.postgres().sql("postgres", "CREATE DATABASE " + side.database());
            side.postgres().sql(side.database(), table);
            side.follow(0, 1);
            side.probe(duration.multipliedBy(2), LongStream.builder());
        }
        for (int round = 0; round < ROUNDS; round++) {
            for (Side side : round % 2 == 0 ? sides : sides.reversed()) {
                side.probe(duration, samples.computeIfAbsent(side, _ -> LongStream.builder()));
            }
        }
        var lags = new LinkedHashMap<Side, LatencySamples>();
        samples.forEach((side, nanos) -> {
            var lag = new LatencySamples(nanos.build().toArray());
            lags.put(side, lag);
            report.line(
                    "%s: from a commit to a query at %,d transactions a second: p50 %.1f ms, p99 %.1f ms (%,d probes)",
                    side.name(),
                    TRANSACTIONS_PER_SECOND,
                    lag.millis(0.5),
                    lag.millis(0.99),
                    lag.count());
        });
        return lags;
    }

    private void idle(List<Side> sides, Report report) throws Exception {
        int graphs = graphs();
        var begun = new ArrayList<Long>();
        for (Side side : sides) {
            long nanos = side.server().processorNanos();
            side.follow(1, graphs);
            report.line(
                    "%s: %.0f ms of CPU to add each of %,d graphs",
                    side.name(), (side.server().processorNanos() - nanos) / 1e6 / graphs, graphs);
        }
        // the JIT compiler and the store finish their work
        CLOCK.sleep(IDLE);
        sides.forEach(side -> begun.add(side.server().processorNanos()));
        CLOCK.sleep(IDLE);
        for (Side side : sides) {
            long nanos = side.server().processorNanos() - begun.get(sides.indexOf(side));
            report.line(
                    "%s: %.1f %% of a CPU while they are idle",
                    side.name(), 100.0 * nanos / IDLE.toNanos());
        }
    }

    private record Side(
            String name, Postgres postgres, MeasuredServer server, Optional<String> mapping) {
        Side(String name, Postgres postgres, MeasuredServer server) {
            this(name, postgres, server, Optional.empty());
        }

        String graph(int tenant) {
            return name + tenant;
        }

        String database() {
            return "of_" + name;
        }

        /** Gives each tenant in a range a graph, and waits until all are fresh. */
        void follow(int first, int count) throws IOException, InterruptedException {
            try (var http = new HttpConnection(server.address());
                    var client = HttpClient.newHttpClient()) {
                for (int tenant = first; tenant < first + count; tenant++) {
                    http.post(
                            "/v1/graphs",
                            "{\"name\": \"%s\", \"schema\": \"typed\"}".formatted(graph(tenant)));
                    String body =
                            """
                            {"upstream": {"address": "%s", "password": "%s", "where": {"column": "org", "value": "%d"}%s}}
                            """
                                    .formatted(
                                            postgres.address(database()),
                                            Postgres.PASSWORD,
                                            tenant,
                                            mapping.map(each -> ", \"mapping\": " + each)
                                                    .orElse(""));
                    var request =
                            HttpRequest.newBuilder(server.address().url().resolve(source(tenant)))
                                    .header(
                                            "Authorization",
                                            "Bearer " + server.address().token().orElseThrow())
                                    .header("Content-Type", "application/json")
                                    .PUT(HttpRequest.BodyPublishers.ofString(body));
                    var answer = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
                    if (answer.statusCode() != 200) {
                        throw new IOException(answer.body());
                    }
                }
                for (int tenant = first; tenant < first + count; tenant++) {
                    while (!http.get(source(tenant)).contains("\"state\":\"fresh\"")) {
                        CLOCK.sleep(Duration.ofMillis(200));
                    }
                }
            }
        }

        private String source(int tenant) {
            return "/v1/graphs/%s/source".formatted(graph(tenant));
        }

        /** Writes a row, and asks for it every millisecond, while another thread makes the load. */
        void probe(Duration duration, LongStream.Builder samples) throws SQLException {
            var load = CompletableFuture.runAsync(() -> load(duration));
            try (var http = new HttpConnection(server.address());
                    var connection = postgres.connect(database());
                    var update =
                            connection.prepareStatement(
                                    "UPDATE items SET n = ? WHERE org = 0 AND id = 0")) {
                while (!load.isDone()) {
                    long value = System.nanoTime();
                    update.setLong(1, value);
                    update.execute();
                    long committed = System.nanoTime();
                    while (!http.post(
                                    "/v1/graphs/" + graph(0) + "/query",
                                    "{\"cypher\": \"MATCH (i:Item {org: 0, id: 0}) RETURN i.n\"}")
                            .contains(Long.toString(value))) {
                        LockSupport.parkNanos(1_000_000);
                    }
                    samples.add(System.nanoTime() - committed);
                    LockSupport.parkNanos(20_000_000 + value % 10_000_000);
                }
            }
            load.join();
        }

        private void load(Duration duration) {
            try (var connection = postgres.connect(database());
                    var update =
                            connection.prepareStatement(
                                    "UPDATE items SET n = n + 1 WHERE org = 0 AND id = ?")) {
                long begun = System.nanoTime();
                for (int i = 0; i < duration.toSeconds() * TRANSACTIONS_PER_SECOND; i++) {
                    LockSupport.parkNanos(
                            begun
                                    + i * (1_000_000_000L / TRANSACTIONS_PER_SECOND)
                                    - System.nanoTime());
                    update.setInt(1, 1 + i % 1_000);
                    update.execute();
                }
            } catch (SQLException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
