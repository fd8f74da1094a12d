package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.packagedserver.MemoryFileSystem;
import dev.hedgerow.packagedserver.NetworkNamespaces;
import dev.hedgerow.packagedserver.PackagedCluster;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * One tenant fills every pool of a server with a small heap and a small disk at once, with many
 * tokens, idle and busy. Each point query and small write of a quiet tenant succeeds, without a
 * retry.
 */
@Timeout(900)
@LongTier
class HostileTenantTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final String HEAP = "256m";
    private static final long FREE_BYTES = 500 << 20;

    /** The store is no pool: only this quota keeps a tenant's commits from filling the disk. */
    private static final List<String> FLAGS =
            List.of("--max-storage-per-tenant", "150MiB", "--store-memory", "24MiB");

    private static final int TOKENS = 12;
    private static final int QUIET_ROUNDS = 100;

    /** What the server says when the pools are full. */
    private static final List<String> LIMITS =
            List.of(
                    "working memory of this tenant",
                    "imports for this tenant",
                    "open transactions for this tenant",
                    "old version",
                    "expanded schema",
                    "of memory available to the tenant",
                    "disk");

    private final HttpClient http = HttpClient.newHttpClient();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final List<MemoryFileSystem> disks = new ArrayList<>();
    private final Set<String> met = ConcurrentHashMap.newKeySet();
    private volatile boolean isOver;
    private String url = "";

    @TempDir Path folder;

    @BeforeEach
    void requireRoot() {
        Optional<String> obstacle = NetworkNamespaces.obstacle();
        assumeTrue(obstacle.isEmpty(), () -> "needs root on Linux: " + obstacle.orElse(""));
    }

    @AfterEach
    void stop() {
        isOver = true;
        http.shutdownNow();
        threads.close();
        disks.forEach(MemoryFileSystem::close);
    }

    @Test
    void quietTenantOfOneServerIsServed() {
        disks.add(MemoryFileSystem.mount(folder.resolve("data")));
        try (PackagedServer server =
                AcceptanceFixture.server(folder, FLAGS.toArray(String[]::new))) {
            server.set("HEDGEROW_HEAP", HEAP);
            server.start();
            play(List.of(server));
        }
    }

    @Test
    void quietTenantOfAClusterIsServed() {
        IntStream.range(0, PackagedCluster.size())
                .forEach(each ->
                        disks.add(MemoryFileSystem.mount(PackagedCluster.data(folder, each))));
        try (var cluster =
                new PackagedCluster(
                        PackagedServer.distribution(),
                        folder,
                        AcceptanceFixture.ENVIRONMENT,
                        FLAGS)) {
            cluster.set("HEDGEROW_HEAP", HEAP);
            cluster.start();
            play(cluster.servers());
        }
    }

    private void play(List<PackagedServer> servers) {
        url = servers.getFirst().url();
        String operator = servers.getFirst().token().orElseThrow();
        String quiet = tenant(operator, "quiet");
        String hostile = tenant(operator, "hostile");
        ok(query(quiet, "main", "UNWIND range(1, 20000) AS i CREATE (:P {i: i, name: 'n' + i})"));
        ok(query(hostile, "main", "UNWIND range(1, 1000) AS i CREATE (:P {i: i})"));
        List<String> tokens =
                IntStream.range(0, TOKENS)
                        .mapToObj(each ->
                                ok(post(
                                                hostile,
                                                "/v1/tokens",
                                                Map.of("name", "t" + each, "right", "write")))
                                        .get("token")
                                        .asString())
                        .toList();
        ok(post(hostile, "/v1/graphs", Map.of("name", "typed", "schema", "typed")));
        List.of("versions", "merged")
                .forEach(name -> ok(post(hostile, "/v1/graphs/g/branches", Map.of("name", name))));
        ok(query(hostile, "merged", "UNWIND range(1, 20000) AS i CREATE (:M {i: i})"));
        disks.forEach(disk -> disk.leave(FREE_BYTES));

        // The later attacks take the memory that these two need to reach their own limits.
        holdOldVersions(tokens);
        plan(hostile, RepetitiveInputsTest.pairs(490, 100));
        occupyWorkers(hostile, 4 * servers.size());
        takeAndKeep(each -> tokens.get(each % TOKENS));
        keepBusy(each -> tokens.get(each % TOKENS));
        planSchemas(each -> tokens.get(each % TOKENS));
        for (int round = 0; round < QUIET_ROUNDS || !met.containsAll(LIMITS); round++) {
            assertThat(round)
                    .as("rounds until all pools are full; so far %s", met)
                    .isLessThan(30 * QUIET_ROUNDS);
            assertThat(
                            ok(query(quiet, "main", "MATCH (p:P {i: 7}) RETURN p.name"))
                                    .at("/rows/0/0")
                                    .asString())
                    .isEqualTo("n7");
            ok(query(quiet, "main", "CREATE (:Order {round: %d})".formatted(round)));
        }
        ok(query(quiet, "main", "MATCH (p:P) RETURN count(DISTINCT p.name)"));
        // An index is an operation, and needs a worker.
        ok(query(quiet, "main", "CREATE INDEX FOR (o:Order) ON (o.round)"));
        assertThat(conversions(operator, "in-flight"))
                .as(() -> "the hostile conversions; ended: " + conversions(operator, "ended"))
                .hasSizeGreaterThanOrEqualTo(4 * servers.size());
        servers.forEach(server -> assertThat(server.isRunning()).as(server::logTail).isTrue());
    }

    /** The progress and the error of each schema change in a state. */
    private List<String> conversions(String operator, String state) {
        String path = "/v1/operations?allTenants=true&state=" + state;
        return ok(send(operator, "GET", path, "application/json", ""))
                .get("operations")
                .valueStream()
                .filter(each -> each.get("kind").asString().equals("apply-schema"))
                .map(each -> each.path("progress") + " " + each.path("failure"))
                .toList();
    }

    /** Each transaction keeps 3 MB that the branch has no longer. */
    private void holdOldVersions(List<String> tokens) {
        var open = new ArrayList<Runnable>();
        for (int round = 0; round < 30; round++) {
            String token = tokens.get(round % TOKENS);
            query(
                    token,
                    "versions",
                    "MATCH (p:P) SET p.text = apoc.text.lpad('%d.' + p.i, 3000, 'x')"
                            .formatted(round));
            String path = begin(token, "versions");
            statement(token, path, 1, "MATCH (p:P) RETURN count(p)");
            open.add(() -> post(token, path + "/renew", Map.of()));
        }
        repeat(
                1,
                _ -> {
                    open.forEach(Runnable::run);
                    return !met.contains("old version");
                });
    }

    /** Conversions that outlast the test. The request itself tries only the first 10,000 rows. */
    private void occupyWorkers(String token, int workers) {
        String schema = "node A { id: I64 @key  v: I64? %s }";
        // The other members of a cluster have nothing else to do.
        String terms =
                IntStream.range(7, 17)
                        .mapToObj(each -> "(a * b + id + %1$d) %% %1$d".formatted(each))
                        .collect(Collectors.joining(" + "));
        String slow =
                "@convert(\"CASE WHEN id <= 10000 THEN 1 ELSE reduce(s = 0, a IN range(1, 100) | s + reduce(t = 0, b IN range(1, 900) | t + %s)) END\")"
                        .formatted(terms);
        for (int i = 0; i < workers; i++) {
            ok(
                    post(
                            token,
                            "/v1/graphs",
                            Map.of("name", "slow" + i, "schema", schema.formatted(""))));
            ok(
                    post(
                            token,
                            "/v1/graphs/slow%d/query".formatted(i),
                            Map.of("cypher", "UNWIND range(1, 20000) AS i CREATE (:A {id: i})")));
        }
        for (int i = 0; i < workers; i++) {
            ok(
                    post(
                            token,
                            "/v1/graphs/slow%d/schema/apply".formatted(i),
                            Map.of("schema", schema.formatted(slow))));
        }
    }

    /** Transactions and imports that stay open. */
    private void takeAndKeep(Function<Integer, String> token) {
        String rows = "text\n" + "a long line of a table that no one needs\n".repeat(300_000);
        repeat(
                2,
                each -> {
                    statement(
                            token.apply(each),
                            begin(token.apply(each), "main"),
                            1,
                            "UNWIND range(1, %d) AS i CREATE (:X {text: apoc.text.lpad(toString(i), 30000, 'x')})"
                                    .formatted(each % 2 == 0 ? 32 : 4));
                    return !met.contains("open transactions for this tenant");
                });
        repeat(
                2,
                each -> {
                    begin(token.apply(each), "main");
                    return !met.containsAll(
                            List.of(
                                    "open transactions for this tenant",
                                    "working memory of this tenant"));
                });
        repeat(
                2,
                each -> {
                    send(
                            token.apply(each),
                            "PUT",
                            "/v1/imports/i%d/files/f%d.csv".formatted(each % 36, each),
                            "application/octet-stream",
                            rows);
                    return !met.containsAll(List.of("disk", "imports for this tenant"));
                });
    }

    /** Large bodies, sorts that spill, loads of colliding ids, previews and projections. */
    private void keepBusy(Function<Integer, String> token) {
        String body =
                JSON.writeValueAsString(
                        Map.of(
                                "cypher",
                                "UNWIND range(1, 9000000) AS i WITH i WHERE i < size($text) % 1 RETURN i",
                                "parameters",
                                Map.of("text", "x".repeat(2 << 20))));
        // These UUIDs have one hash code.
        String twins =
                IntStream.range(0, 10_000)
                        .mapToObj(each ->
                                JSON.writeValueAsString(
                                        Map.of(
                                                "type",
                                                "Node",
                                                "data",
                                                Map.of(
                                                        "id",
                                                        new UUID(each, each),
                                                        "labels",
                                                        List.of("N")))))
                        .collect(Collectors.joining("\n"));
        repeat(
                TOKENS,
                each ->
                        send(
                                        token.apply(each),
                                        "POST",
                                        "/v1/graphs/g/query",
                                        "application/json",
                                        body)
                                .isObject());
        repeat(
                4,
                each ->
                        query(
                                        token.apply(each),
                                        "main",
                                        "UNWIND range(1, 100000) AS a UNWIND range(1, 100000) AS b RETURN toString(a) + b AS k ORDER BY k")
                                .isObject());
        repeat(
                4,
                each ->
                        send(
                                        token.apply(each),
                                        "POST",
                                        "/v1/graphs/g/load?dryRun=true",
                                        "application/x-ndjson",
                                        twins)
                                .isObject());
        repeat(
                4,
                each ->
                        post(
                                        token.apply(each),
                                        "/v1/graphs/g/merge/dry-run",
                                        Map.of("from", "merged"))
                                .isObject());
        repeat(
                1,
                each ->
                        query(
                                        token.apply(each),
                                        "merged",
                                        "CALL gds.graph.project('p%d', '*', '*')".formatted(each))
                                .isObject());
    }

    /**
     * Plans schemas that expand a thousandfold: some to just below the limit, and some far beyond.
     */
    private void planSchemas(Function<Integer, String> token) {
        List<String> schemas =
                List.of(RepetitiveInputsTest.pairs(10, 10), RepetitiveInputsTest.pairs(490, 100));
        repeat(2, each -> plan(token.apply(each), schemas.get(each % 2)).isObject());
    }

    private JsonNode plan(String token, String schema) {
        return post(token, "/v1/graphs/typed/schema/plan", Map.of("schema", schema));
    }

    /** Repeats a step on some threads while it returns true. It gets a new number each time. */
    private void repeat(int count, Function<Integer, Boolean> step) {
        var turn = new AtomicInteger();
        for (int i = 0; i < count; i++) {
            threads.execute(() -> {
                try {
                    while (!isOver && step.apply(turn.getAndIncrement())) {
                        // The step is the work.
                    }
                } catch (UncheckedIOException _) {
                    // The server has closed the connection, or the test is over.
                    if (!isOver) {
                        repeat(1, step);
                    }
                }
            });
        }
    }

    /** Creates a tenant with the graph {@code g}, and returns its token. */
    private String tenant(String operator, String name) {
        String token =
                ok(post(operator, "/v1/tenants", Map.of("name", name))).get("token").asString();
        ok(post(token, "/v1/graphs", Map.of("name", "g")));
        return token;
    }

    private String begin(String token, String branch) {
        return "/v1/graphs/g/transactions/"
                + post(token, "/v1/graphs/g/transactions", Map.of("at", branch, "leaseMs", 300_000))
                        .path("id")
                        .asString("none");
    }

    private void statement(String token, String transaction, int number, String cypher) {
        post(token, transaction + "/statements", Map.of("number", number, "cypher", cypher));
    }

    private JsonNode query(String token, String branch, String cypher) {
        return post(token, "/v1/graphs/g/query", Map.of("at", branch, "cypher", cypher));
    }

    private JsonNode post(String token, String path, Map<String, ?> body) {
        return send(token, "POST", path, "application/json", JSON.writeValueAsString(body));
    }

    private static JsonNode ok(JsonNode answer) {
        assertThat(answer.has("detail")).as(answer::toString).isFalse();
        return answer;
    }

    private JsonNode send(String token, String method, String path, String type, String body) {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(url + path))
                        .header("Authorization", "Bearer " + token)
                        .header("Content-Type", type)
                        .timeout(Duration.ofMinutes(1))
                        .method(method, HttpRequest.BodyPublishers.ofString(body))
                        .build();
        try {
            JsonNode answer =
                    JSON.readTree(http.send(request, HttpResponse.BodyHandlers.ofString()).body());
            LIMITS.stream().filter(answer.path("detail").asString("")::contains).forEach(met::add);
            return answer;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
