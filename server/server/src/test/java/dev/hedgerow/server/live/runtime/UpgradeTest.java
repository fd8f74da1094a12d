package dev.hedgerow.server.live.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.archives.Archives;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.server.live.GraphTour;
import dev.hedgerow.server.live.LiveFleet;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.Requests;
import dev.hedgerow.server.runtime.RestoredDataFolder;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * This build opens what each release has written: a data directory with an unfinished operation,
 * both kinds of backup, a hibernated graph, a dump, a table, a release and an erasure, and a
 * cluster member whose store is behind its Raft log. A release adds its fixture with {@code
 * -Drelease=VERSION}, and nobody changes it afterwards.
 */
@Timeout(120)
@SystemTier
class UpgradeTest {
    private static final Path FIXTURES = Repository.file("server/server/src/test/releases");

    /** For the open graph. Each is asked at the head, on a branch and at a tag. */
    private static final List<String> QUESTIONS =
            List.of(
                    "MATCH (n) RETURN labels(n), properties(n) ORDER BY n.id",
                    "MATCH (a)-[r]->(b) RETURN a.id, type(r), properties(r), b.id ORDER BY a.id",
                    "MATCH (n:Note {id: 2}) RETURN n.due.year, n.seen",
                    "MATCH (a)-[r]->() RETURN id(a), id(r)",
                    "CALL db.index.fulltext.queryNodes('texts', 'hawthorn') YIELD node RETURN node.id",
                    "CALL db.index.vector.queryNodes('near', 1, [0.0, 1.0]) YIELD node RETURN node.id");

    private static final String TABLE =
            """
            {"TableName": "items", "BillingMode": "PAY_PER_REQUEST",
             "AttributeDefinitions": [{"AttributeName": "id", "AttributeType": "S"}, {"AttributeName": "size", "AttributeType": "N"}],
             "KeySchema": [{"AttributeName": "id", "KeyType": "HASH"}],
             "GlobalSecondaryIndexes": [{"IndexName": "by-size", "Projection": {"ProjectionType": "ALL"},
               "KeySchema": [{"AttributeName": "size", "KeyType": "HASH"}]}]}
            """;

    private static final String ITEM =
            """
            {"id": {"S": "ß"}, "size": {"N": "-1.5"}, "parts": {"L": [{"B": "AAE="}, {"M": {"ok": {"BOOL": true}}}]}}
            """;

    @TempDir Path folder;

    static List<String> releases() throws IOException {
        String release = System.getProperty("release");
        if (release != null) {
            Path written = Files.createTempDirectory("release");
            write(written);
            writeMember(written.resolve("member"));
            DurableFiles.delete(written.resolve("data/token"));
            zip(
                    "--create",
                    "--no-manifest",
                    "--file",
                    Files.createDirectories(FIXTURES).resolve(release + ".zip").toString(),
                    "-C",
                    written.toString(),
                    ".");
            DurableFiles.delete(written);
        }
        return DurableFiles.names(FIXTURES);
    }

    private static void zip(String... arguments) {
        assertThat(
                        ToolProvider.findFirst("jar")
                                .orElseThrow()
                                .run(System.out, System.err, arguments))
                .isZero();
    }

    private static LiveServer server(Path folder, Instant time) throws IOException {
        Path key =
                Files.writeString(
                        folder.resolve("key"), Base64.getEncoder().encodeToString(new byte[32]));
        return LiveServer.startedAt(time, folder, List.of("--archive-key-file", key.toString()));
    }

    private static LiveServer.Answer ok(LiveServer.Answer answer) {
        assertThat(answer.status()).as(answer.body()).isBetween(200, 299);
        return answer;
    }

    private static JsonNode cypher(LiveServer server, String graph, String at, String text) {
        return ok(server.post(
                        "/v1/graphs/%s/query".formatted(graph), Map.of("at", at, "cypher", text)))
                .json()
                .get("rows");
    }

    private static void succeed(LiveServer server, String path) {
        JsonNode ended = server.ended(ok(server.post(path, null)).text("id"));
        assertThat(ended.get("state").asString()).as("%s", ended).isEqualTo("succeeded");
    }

    private static void write(Path folder) throws IOException {
        try (var server = server(folder, Environment.system().clock().instant())) {
            ok(server.post("/v1/graphs", Map.of("name", "notes")));
            Stream.of(
                            "CREATE CONSTRAINT ids FOR (n:Note) REQUIRE n.id IS UNIQUE",
                            "CREATE FULLTEXT INDEX texts FOR (n:Note) ON EACH [n.text]",
                            "CREATE VECTOR INDEX near FOR (n:Note) ON n.v OPTIONS {indexConfig: {`vector.dimensions`: 2, `vector.similarity_function`: 'cosine'}}",
                            "CREATE (:Note:Pinned {id: 1, text: 'hawthorn ' + apoc.text.lpad('', 3000, 'x'), v: [1.0, 0.0], tags: ['a', 'ß']})-[:CITES {weight: -0.5}]->(:Note {id: 2, text: 'hazel', v: [0.0, 1.0], due: date('2026-12-29'), at: datetime('2026-12-29T12:00[Europe/Berlin]'), place: point({x: 1, y: 2})})")
                    .forEach(text -> cypher(server, "notes", "main", text));
            ok(server.post("/v1/graphs/notes/tags", Map.of("name", "first")));
            ok(server.post("/v1/graphs/notes/branches", Map.of("name", "draft")));
            cypher(server, "notes", "main", "MATCH (n:Note) SET n.seen = true");
            cypher(server, "notes", "draft", "CREATE (:Note {id: 3, text: 'holly'})");
            ok(server.post("/v1/graphs/notes/reviews", Map.of("from", "draft")));
            ok(
                    server.post(
                            "/v1/users",
                            Map.of("name", "noor", "password", "only for this fixture")));
            server.towns("towns");
            writeTableReleaseAndErasure(server);
            succeed(server, "/v1/graphs/towns/hibernate");
            succeed(server, "/v1/graphs/notes/backups");
            succeed(server, "/v1/backups");
            // nothing receives the delivery, so the task waits for it
            ok(server.ask(server.token(), "PUT", "/v1/webhooks/hook", Requests.WEBHOOK));
            String delivery = ok(server.post("/v1/webhooks/hook/test", null)).text("id");
            String task =
                    ok(server.post(
                                    "/v1/operations",
                                    Map.of(
                                            "tasks",
                                            List.of(
                                                    Map.of(
                                                            "action",
                                                            "warm",
                                                            "graph",
                                                            "notes",
                                                            "runsAfter",
                                                            List.of(delivery))))))
                            .json()
                            .at("/operations/0/id")
                            .asString();
            Files.writeString(
                    folder.resolve("notes.dump"), ok(server.get("/v1/graphs/notes/dump")).body());
            Files.writeString(
                    folder.resolve("expected.json"),
                    LiveServer.JSON.writeValueAsString(
                            Map.of(
                                    "token",
                                    server.token(),
                                    "delivery",
                                    delivery,
                                    "task",
                                    task,
                                    "answers",
                                    answers(server, "notes"))));
        }
    }

    private static void writeTableReleaseAndErasure(LiveServer server) {
        ok(server.post("/v1/tables/CreateTable", LiveServer.JSON.readTree(TABLE)));
        GraphTour.await(
                server,
                () ->
                        server.post("/v1/tables/DescribeTable", Map.of("TableName", "items"))
                                .body()
                                .contains("ACTIVE"));
        ok(
                server.post(
                        "/v1/tables/PutItem",
                        Map.of("TableName", "items", "Item", LiveServer.JSON.readTree(ITEM))));
        server.towns("released");
        ok(server.post("/v1/graphs/released/release", Map.of("action", "promote")));
        cypher(server, "released", "main", "CREATE (:Town {code: 'C'})");
        GraphTour.done(
                server,
                server.post(
                        "/v1/graphs/released/erase", Map.of("type", "Town", "key", List.of("A"))));
    }

    private static void checkTableReleaseAndErasure(LiveServer server) {
        var query = Map.of("TableName", "items", "IndexName", "by-size");
        assertThat(ok(server.post("/v1/tables/Scan", query)).json().get("Items"))
                .containsExactly(LiveServer.JSON.readTree(ITEM));
        assertThat(LiveFleet.towns(server, "released"))
                .as("the release, without the erased town")
                .isEqualTo("B");
        ok(server.post("/v1/graphs/released/release", Map.of("action", "follow")));
        assertThat(LiveFleet.towns(server, "released")).isEqualTo("B C");
        assertThat(server.get("/v1/graphs/released/log").body()).contains("from all history");
    }

    /** The graph is only in the Raft log, as after a power loss. */
    private static void writeMember(Path folder) throws IOException {
        Path store = folder.resolve("data/store");
        Path earlier = folder.resolve("earlier.zip");
        LiveServer.inCluster(folder).close();
        zip("--create", "--no-manifest", "--file", earlier.toString(), "-C", store.toString(), ".");
        try (var server = LiveServer.inCluster(folder)) {
            server.towns("logged");
        }
        DurableFiles.delete(store);
        zip("--extract", "--file", earlier.toString(), "--dir", store.toString());
        DurableFiles.delete(earlier);
    }

    private static JsonNode answers(LiveServer server, String graph) {
        ObjectNode all = LiveServer.JSON.createObjectNode();
        for (String at : List.of("main", "draft", "first")) {
            QUESTIONS.forEach(text -> all.set(at + ": " + text, cypher(server, graph, at, text)));
        }
        return all.put(
                "commits",
                ok(server.get("/v1/graphs/%s/log".formatted(graph))).json().get("commits").size());
    }

    @ParameterizedTest
    @MethodSource("releases")
    void whatAReleaseHasWrittenGivesItsAnswers(String fixture) throws IOException {
        zip(
                "--extract",
                "--file",
                FIXTURES.resolve(fixture).toString(),
                "--dir",
                folder.toString());
        JsonNode expected = LiveServer.JSON.readTree(folder.resolve("expected.json"));
        Files.writeString(folder.resolve("data/token"), expected.get("token").asString());
        Egress.Archive archive;
        try (var server = server(folder, afterRelease(expected))) {
            archive = server.runtime().core().egress().archive();
            ok(
                    server.ask(
                            server.token(),
                            "PUT",
                            "/v1/graphs/loaded/dump",
                            Files.readString(folder.resolve("notes.dump"))));
            ok(server.post("/v1/restores", Map.of("graph", "notes", "name", "restored")));
            for (String graph : List.of("notes", "loaded", "restored")) {
                assertThat(answers(server, graph)).as(graph).isEqualTo(expected.get("answers"));
            }
            assertThat(LiveFleet.towns(server, "towns")).isEqualTo("A B");
            assertThat(server.get("/v1/users").body()).contains("noor");
            checkTableReleaseAndErasure(server);
            String review =
                    server.get("/v1/graphs/notes/reviews").json().at("/reviews/0/id").asString();
            ok(server.post("/v1/graphs/notes/reviews/%s/merge".formatted(review), Map.of()));
            assertThat(cypher(server, "notes", "main", "MATCH (n) RETURN count(n)"))
                    .hasToString("[[3]]");

            for (String operation : List.of("task", "delivery")) {
                String id = expected.get(operation).asString();
                ok(server.post("/v1/operations/%s/cancel".formatted(id), null));
                assertThat(server.ended(id).get("state").asString())
                        .as(operation)
                        .isEqualTo("cancelled");
            }
            succeed(server, "/v1/operations/%s/retry".formatted(expected.get("task").asString()));
        }

        checkCopies(archive, expected);
    }

    /**
     * Operations expire, so the fixture must not age. The id of an operation begins with its time.
     */
    private static Instant afterRelease(JsonNode expected) {
        long millis =
                expected.get("task")
                        .asString()
                        .substring(3, 13)
                        .chars()
                        .asLongStream()
                        .reduce(
                                0,
                                (sum, digit) ->
                                        32 * sum
                                                + "0123456789abcdefghjkmnpqrstvwxyz"
                                                        .indexOf((int) digit));
        return Instant.ofEpochMilli(millis).plus(Duration.ofMinutes(5));
    }

    private void checkCopies(Egress.Archive archive, JsonNode expected) throws IOException {
        // the port of the fixture can be in use
        Path member = folder.resolve("member/data/cluster/cluster.json");
        try (var free = new ServerSocket(0)) {
            Files.writeString(
                    member,
                    Files.readString(member)
                            .replaceFirst(":\\d+\"", ":" + free.getLocalPort() + '"'));
        }
        try (var server = LiveServer.inCluster(folder.resolve("member"))) {
            assertThat(LiveFleet.towns(server, "logged")).isEqualTo("A B");
        }
        Path fetched = Files.createDirectory(folder.resolve("fetched"));
        Archives.fetch(archive, "control", Optional.empty(), fetched);
        RestoredDataFolder.restore(fetched, folder.resolve("cell/data"), false);
        try (var server = server(folder.resolve("cell"), afterRelease(expected))) {
            assertThat(answers(server, "notes")).isEqualTo(expected.get("answers"));
        }
    }
}
