package dev.hedgerow.server.live.uploads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Imports of files that a browser sends. */
@Timeout(300)
class ImportTest {
    private static final String PEOPLE = "id,name,town\n1,Ada,Bonn\n2,Bob,Kiel\n";
    private static final String IMPORT = "/v1/imports/i1";

    @TempDir Path folder;

    private static LiveServer.Answer send(LiveServer server, String token, String content) {
        return server.ask(token, "PUT", IMPORT + "/files/people.csv", content);
    }

    private static Object town(String type) {
        return Map.of("people.csv", Map.of("columns", Map.of("town", Map.of("type", type))));
    }

    private static List<String> uploads(LiveServer server) throws IOException {
        try (var files = Files.list(server.data().resolve("uploads"))) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.startsWith("import-"))
                    .toList();
        }
    }

    @Test
    void importCreatesAGraphOrLeavesNothing() throws IOException {
        try (var server = new LiveServer(folder)) {
            var load = Map.of("graph", "people", "create", true);
            send(server, server.token(), PEOPLE);
            server.post(IMPORT + "/proposal", Map.of("files", town("I64")));

            var refused = server.post(IMPORT + "/load", load);
            assertThat(refused.body()).contains("people.csv:2").doesNotContain("uploads");
            assertThat(server.get("/v1/graphs/people").code()).isEqualTo("graph_not_found");

            server.post(IMPORT + "/proposal", Map.of("files", town("String")));
            var loaded = server.post(IMPORT + "/load", load);
            assertThat(server.ended(server.newest("import")).get("state").asString())
                    .isEqualTo("succeeded");
            assertThat(loaded.json().at("/written/counts/Person/inserted").asInt()).isEqualTo(2);
            assertThat(server.post(IMPORT + "/load", load).body()).isEqualTo(loaded.body());
            assertThat(uploads(server)).isEmpty();
        }
    }

    /** An agent may not write to main, so it can import too. */
    @Test
    void importIntoAGraphOpensAReview() throws IOException {
        try (var server = new LiveServer(folder)) {
            send(server, server.token(), PEOPLE);
            server.post(IMPORT + "/proposal", Map.of());
            server.post(IMPORT + "/load", Map.of("graph", "people", "create", true));
            var agent = Map.of("name", "agent", "right", "write", "branches", "agent/");
            String token = server.post("/v1/tokens", agent).text("token");

            send(server, token, PEOPLE.replace("Kiel", "Rom") + "3,Eve,Rom\n");
            var update = Map.of("graph", "people");
            server.ask(token, "POST", IMPORT + "/proposal", update);
            String review = server.ask(token, "POST", IMPORT + "/load", update).text("review");

            var changes = server.get("/v1/graphs/people/reviews/%s/changes".formatted(review));
            assertThat(changes.json().at("/counts/Person").toString())
                    .isEqualTo("{\"inserted\":1,\"updated\":1,\"deleted\":0}");
            assertThat(server.get("/v1/graphs/people").json().at("/counts/Person").asInt())
                    .isEqualTo(2);
        }
    }

    @Test
    void filesBelongToOneTokenAndDoNotSurviveARestart() throws IOException {
        try (var server = new LiveServer(folder)) {
            var reader = Map.of("name", "reader", "right", "read");
            var writer = Map.of("name", "writer", "right", "write");
            String reading = server.post("/v1/tokens", reader).text("token");
            String other = server.post("/v1/tokens", writer).text("token");

            assertThat(send(server, reading, PEOPLE).code()).isEqualTo("forbidden");
            assertThat(uploads(server)).isEmpty();
            send(server, server.token(), PEOPLE);
            assertThat(server.ask(other, "POST", IMPORT + "/proposal", Map.of()).code())
                    .isEqualTo("not_found");
            String outside = IMPORT + "/files/..%2F..%2Ftoken";
            assertThat(server.ask(server.token(), "PUT", outside, "x").code())
                    .isEqualTo("invalid_request");
            assertThat(uploads(server)).hasSize(1);
        }
        try (var server = new LiveServer(folder)) {
            assertThat(uploads(server)).isEmpty();
            assertThat(server.post(IMPORT + "/proposal", Map.of()).code()).isEqualTo("not_found");
        }
    }

    private static LiveServer.Answer propose(LiveServer server, String script) {
        server.ask(server.token(), "PUT", IMPORT + "/files/a.cypher", script);
        return server.post(IMPORT + "/proposal", Map.of());
    }

    @Test
    void runningScriptIsListedAndCanBeCancelled() throws Exception {
        try (var server = new LiveServer(folder);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(propose(server, "CREATE (:`UNIQUE IMPORT LABEL`)").body())
                    .contains("a.cypher is truncated");
            Future<LiveServer.Answer> slow =
                    threads.submit(
                            () -> propose(server, "CREATE (:A); CALL apoc.util.sleep(600000);"));
            String id = "";
            while (id.isEmpty() && !slow.isDone()) {
                id = server.get("/v1/running-queries").json().at("/queries/0/id").asString("");
            }
            assertThat(
                            server.ask(server.token(), "DELETE", "/v1/running-queries/" + id, "")
                                    .status())
                    .isEqualTo(200);
            assertThat(slow.get().body()).containsIgnoringCase("cancelled");
        }
    }

    @Test
    void scriptBecomesOneCommitOrNoGraph() throws IOException {
        try (var server = new LiveServer(folder)) {
            server.post("/v1/graphs", Map.of("name", "other"));
            String start =
                    "CREATE CONSTRAINT ON (a:A) ASSERT a.k IS UNIQUE;\nCREATE (:A:B {k: 1})-[:R {t: 'a;b'}]->(:A {k: 2});\n";
            for (String refused :
                    List.of(
                            "CREATE (:A {k: 1})",
                            "USE other CREATE ()",
                            "USE script RETURN 1",
                            "DROP DATABASE other",
                            "CREATE DATABASE x",
                            "SHOW DATABASES",
                            "CREATE USER a SET PASSWORD 'b'",
                            "LOAD CSV FROM 'file:///a.cypher' AS r RETURN r",
                            "CALL apoc.cypher.run('CALL apoc.load.json(\"a\")', {})",
                            ":use other",
                            ":begin\nCREATE ()",
                            "CREATE ({a: 'cut")) {
                assertThat(propose(server, start + refused).body())
                        .as(refused)
                        .contains("rows_invalid", "a.cypher:3");
                assertThat(
                                server.post(IMPORT + "/load", Map.of("graph", "g", "create", true))
                                        .code())
                        .isEqualTo("not_found");
            }
            assertThat(server.get("/v1/graphs").json().get("graphs").findValuesAsString("name"))
                    .containsExactly("other");

            assertThat(propose(server, start).json().at("/graph/labels").toString())
                    .isEqualTo("{\"A\":2,\"B\":1}");
            server.post(IMPORT + "/load", Map.of("graph", "g", "create", true));

            assertThat(
                            server.post(
                                            "/v1/graphs/g/query",
                                            Map.of("cypher", "MATCH (:B)-[r]->(a) RETURN r.t, a.k"))
                                    .json()
                                    .get("rows")
                                    .toString())
                    .isEqualTo("[[\"a;b\",2]]");
            assertThat(
                            server.post(
                                            "/v1/graphs/g/query",
                                            Map.of("cypher", "CREATE (:A {k: 2})"))
                                    .code())
                    .isEqualTo("rows_invalid");
            assertThat(uploads(server)).isEmpty();
        }
    }

    @Test
    void archiveStandsForItsFilesWhichGetItsSeparator() throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(bytes)) {
            zip.putNextEntry(new ZipEntry("data/links.txt"));
            zip.write("source target\na b\nb c\n".getBytes(StandardCharsets.UTF_8));
            zip.putNextEntry(new ZipEntry("data/towns.jsonl"));
            zip.write("{\"id\": 1}".getBytes(StandardCharsets.UTF_8));
        }
        try (var server = new LiveServer(folder)) {
            for (int i = 0; i < 2; i++) {
                assertThat(
                                server.ask(
                                                server.token(),
                                                "PUT",
                                                IMPORT + "/files/a.zip",
                                                bytes.toByteArray())
                                        .status())
                        .isEqualTo(200);
            }
            assertThat(
                            server.ask(
                                            server.token(),
                                            "PUT",
                                            IMPORT + "/files/b.zip",
                                            bytes.toByteArray())
                                    .body())
                    .contains("rename one");
            server.post(
                    IMPORT + "/proposal",
                    Map.of("files", Map.of("a.zip", Map.of("separator", " "))));

            var counts =
                    server.post(IMPORT + "/load", Map.of("graph", "g", "create", true))
                            .json()
                            .at("/written/counts");
            assertThat(
                            Stream.of("Node", "Link", "Town")
                                    .map(type -> counts.at("/" + type + "/inserted").asInt()))
                    .containsExactly(3, 2, 1);
        }
    }
}
