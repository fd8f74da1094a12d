package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.server.live.BoltDrivers;
import dev.hedgerow.server.live.ForgedProvider;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.neo4j.driver.AccessMode;
import org.neo4j.driver.Bookmark;
import org.neo4j.driver.SessionConfig;
import org.neo4j.driver.exceptions.Neo4jException;
import tools.jackson.databind.JsonNode;

/** A statement has the same outcome, commit message and error on every port. */
@Timeout(120)
final class CypherPortsTest {
    private static ForgedProvider files;
    private static LiveServer server;
    private static int bolt;

    enum Port {
        REST,
        REST_STREAM,
        MCP,
        BOLT
    }

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        files = new ForgedProvider();
        server = files.server(folder, "--csv-hosts", files.host());
        bolt = server.openBolt(BoltLimits.DEFAULT);
    }

    @AfterAll
    static void stop() {
        server.close();
        files.close();
    }

    /** A writer of a new open graph. */
    private record Writer(Port port, String graph, String id, String token) {
        static Writer of(Port port, String prefix) {
            String graph = prefix + port.name().toLowerCase(Locale.ROOT);
            assertThat(server.post("/v1/graphs", Map.of("name", graph)).status()).isEqualTo(201);
            var token = server.post("/v1/tokens", Map.of("name", "ann", "right", "write"));
            return new Writer(port, graph, token.text("id"), token.text("token"));
        }

        /** Returns the error's text; empty if the statement succeeds. */
        Optional<String> run(String cypher, boolean isReadOnly) {
            return switch (port) {
                case REST -> overRest(cypher, isReadOnly, "application/json");
                case REST_STREAM -> overRest(cypher, isReadOnly, "application/x-ndjson");
                case MCP -> overMcp(cypher, isReadOnly);
                case BOLT -> overBolt(cypher, isReadOnly);
            };
        }

        private Optional<String> overRest(String cypher, boolean isReadOnly, String type) {
            var answer =
                    server.ask(
                            token,
                            "POST",
                            "/v1/graphs/%s/query".formatted(graph),
                            Map.of("cypher", cypher, "readOnly", isReadOnly),
                            Map.of("Accept", type));
            // A stream that has begun has its problem in the last line.
            return Optional.of(answer.body())
                    .filter(body -> answer.status() != 200 || body.contains("{\"problem\":"));
        }

        private Optional<String> overMcp(String cypher, boolean isReadOnly) {
            JsonNode result =
                    server.tool(
                                    token,
                                    isReadOnly ? "query" : "write",
                                    Map.of(
                                            "graph",
                                            graph,
                                            isReadOnly ? "at" : "branch",
                                            "main",
                                            "cypher",
                                            cypher))
                            .json()
                            .get("result");
            return Optional.of(result.at("/content/0/text").asString())
                    .filter(_ -> result.path("isError").asBoolean(false));
        }

        private Optional<String> overBolt(String cypher, boolean isReadOnly) {
            var config =
                    SessionConfig.builder()
                            .withDefaultAccessMode(isReadOnly ? AccessMode.READ : AccessMode.WRITE)
                            .build();
            try (var drivers = new BoltDrivers();
                    var session = drivers.connect(bolt, graph, token).session(config)) {
                var _ = session.run(cypher).list();
                return Optional.empty();
            } catch (Neo4jException e) {
                return Optional.of(String.valueOf(e.getMessage()));
            }
        }

        /**
         * Returns a clause that revokes the token, when its statement is authorized and has begun.
         */
        String revocation() {
            files.serve("/" + graph, () -> server.delete("/v1/tokens/" + id).status());
            return "LOAD CSV FROM '%s/%s' AS row".formatted(files.issuer(), graph);
        }

        String revoked() {
            return "The access token %s was revoked or has expired; ask for another one"
                    .formatted(id);
        }

        /** Returns the actor and the message of the newest commit. */
        String head() {
            JsonNode commit =
                    server.get("/v1/graphs/%s/log".formatted(graph)).json().at("/commits/0");
            return commit.get("actor").asString()
                    + ": "
                    + commit.get("message").asString()
                    + commit.path("summary").asString("");
        }
    }

    @ParameterizedTest
    @EnumSource
    void commandForAnIndexNamesItsOwnCommit(Port port) {
        var ann = Writer.of(port, "index");
        String cypher = "CREATE FULLTEXT INDEX notes FOR (n:Note) ON EACH [n.body]";
        String path = "/v1/graphs/" + ann.graph();

        String answer =
                switch (port) {
                    case REST, REST_STREAM ->
                            server.ask(
                                            ann.token(),
                                            "POST",
                                            path + "/query",
                                            Map.of("cypher", cypher),
                                            Map.of(
                                                    "Accept",
                                                    port == Port.REST
                                                            ? "application/json"
                                                            : "application/x-ndjson"))
                                    .body();
                    case MCP ->
                            server.tool(
                                            ann.token(),
                                            "write",
                                            Map.of(
                                                    "graph",
                                                    ann.graph(),
                                                    "branch",
                                                    "main",
                                                    "cypher",
                                                    cypher))
                                    .body();
                    case BOLT -> {
                        try (var drivers = new BoltDrivers();
                                var session =
                                        drivers.connect(bolt, ann.graph(), ann.token()).session()) {
                            var _ = session.run(cypher).consume();
                            yield session.lastBookmarks().stream()
                                    .map(Bookmark::value)
                                    .toList()
                                    .toString();
                        }
                    }
                };

        assertThat(answer)
                .contains(server.get(path + "/log").json().at("/commits/0/commit").asString());
    }

    @ParameterizedTest
    @EnumSource
    void writeCommandAndRejectionsAreTheSameOnEveryPort(Port port) {
        var ann = Writer.of(port, "write");

        assertThat(ann.run("CREATE (:Person {name: 'Ada', born: 1815})", false)).isEmpty();
        assertThat(ann.head()).isEqualTo("ann: Insert Person \"Ada\"");

        assertThat(ann.run("CREATE INDEX born FOR (p:Person) ON (p.born)", false)).isEmpty();
        String indexed = ann.head();
        assertThat(indexed).isEqualTo("ann: schema version 2: add index 'born' on Person(born)");

        assertThat(ann.run("CREATE (:Person)", true).orElseThrow())
                .contains("Cannot change the graph in a read-only request");
        assertThat(ann.run("DROP INDEX born", true).orElseThrow())
                .contains("Cannot change the schema in a read-only request");

        String load = ann.revocation() + " CREATE (:Person {name: row[0]})";
        assertThat(ann.run(load, false).orElseThrow()).contains(ann.revoked());
        assertThat(ann.head()).isEqualTo(indexed);
    }

    @ParameterizedTest
    @EnumSource
    void summaryHasNoLiteralsOfAVector(Port port) {
        var ann = Writer.of(port, "vector");

        assertThat(ann.run("CREATE (:V {e: [%s1.0]})".formatted("0.5, ".repeat(10_000)), false))
                .isEmpty();
        assertThat(ann.head()).matches("ann: Insert V \"[0-9a-f-]{36}\"");
    }

    @ParameterizedTest
    @EnumSource
    void revocationDuringABatchNamesTheCommittedBatches(Port port) {
        var ann = Writer.of(port, "batches");

        String batches =
                "UNWIND [0, 1000000] AS n CALL (n) { CALL (n) { WITH n WHERE n > 0 %s RETURN count(*) AS rows } UNWIND range(0, n) AS i UNWIND range(0, n) AS j WITH sum(i * j %% 7) AS s CREATE (:Sum {s: s}) } IN TRANSACTIONS OF 1 ROW"
                        .formatted(ann.revocation());

        assertThat(ann.run(batches, false).orElseThrow())
                .contains(ann.revoked(), "Transactions committed: 1");
    }

    @ParameterizedTest
    @EnumSource
    void longReadEndsWithItsToken(Port port) {
        var ann = Writer.of(port, "read");
        String endless =
                ann.revocation()
                        + " UNWIND range(1, 1000000) AS i UNWIND range(1, 1000000) AS j RETURN sum(i % j)";

        assertThat(ann.run(endless, true).orElseThrow()).contains(ann.revoked());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void longReadThatAnErasureOvertakesHasNoResult(boolean isInTransaction) {
        var ann = Writer.of(Port.REST, "erased-" + isInTransaction);
        assertThat(ann.run("CREATE (:Person {name: 'secret'})", false)).isEmpty();
        String graph = "/v1/graphs/" + ann.graph();
        String id =
                server.cypher(server.token(), ann.graph(), "main", "MATCH (p) RETURN elementId(p)")
                        .json()
                        .at("/rows/0/0")
                        .asString();
        String file = "/erase-" + isInTransaction;
        files.serve(
                file,
                () -> {
                    String erasure =
                            server.post(
                                            graph + "/erase",
                                            Map.of("type", "Node", "key", List.of(id)))
                                    .text("id");
                    assertThat(server.ended(erasure).get("state").asString())
                            .isEqualTo("succeeded");

                    return 1;
                });

        String read =
                "MATCH (p) LOAD CSV FROM '%s' AS row RETURN p.name"
                        .formatted(files.issuer() + file);
        String all = graph + "/transactions";

        assertThat(
                        isInTransaction
                                ? server.ask(
                                                server.token(),
                                                "POST",
                                                "%s/%s/statements"
                                                        .formatted(
                                                                all,
                                                                server.ask(
                                                                                server.token(),
                                                                                "POST",
                                                                                all,
                                                                                Map.of())
                                                                        .text("id")),
                                                Map.of("number", 1, "cypher", read))
                                        .body()
                                : ann.run(read, true).orElseThrow())
                .contains("An erasure has changed")
                .doesNotContain("secret");
    }
}
