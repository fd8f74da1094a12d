package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.Query;
import dev.hedgerow.api.Row;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.packagedserver.PackagedCommand;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Invalid input of every kind: the error names the position and the fix, and nothing is written.
 */
@Timeout(300)
@SystemTier
class BadInputTest {
    private static final String SCHEMA =
            """
            node Town {
                @key(code)
                code: String
                people: I64?
            }
            edge Road: Town -> Town { km: F64 }
            """;

    @TempDir static Path folder;
    private static PackagedServer server;
    private static PackagedCommand command;
    private static HedgerowClient client;
    private static GraphClient towns;
    private static String head;

    @BeforeAll
    static void start() {
        server = AcceptanceFixture.server(folder);
        server.start();
        command = AcceptanceFixture.command(folder);
        client = server.client(Duration.ofMinutes(2));
        var _ = client.graphs().create("towns", SCHEMA);
        towns = client.graph("towns");
        Row town = Row.upsert("Town", Map.of("code", "A", "people", 7));
        head = towns.mutate("main", List.of(town), Optional.empty()).commit();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @AfterEach
    void refusedWriteChangesNothing() {
        assertThat(towns.show().commit()).isEqualTo(head);
        assertThat(towns.show().counts()).containsEntry("Town", 1L);
        assertThat(client.graphs().list(Optional.empty(), Optional.empty()).graphs()).hasSize(1);
    }

    private static void refused(ClientException failure, String code, int status, String place) {
        assertThat(failure.code()).isEqualTo(code);
        assertThat(failure.status()).isEqualTo(status);
        assertThat(failure.violations()).isNotEmpty();
        assertThat(failure.violations().getFirst().place()).isEqualTo(place);
        assertThat(failure.detail()).contains(place);
    }

    private static void ended(PackagedCommand.Result result, int code, String... expected) {
        // the JVM of a server prints this before any code of ours runs
        String own = result.err().replaceFirst("^WARNING: Using incubator modules.*\n", "");
        assertThat(own).startsWith("hedgerow: ").contains(expected);
        assertThat(result.err()).doesNotContain("Exception", "\tat ", "[error]");
        assertThat(result.out()).isEmpty();
        assertThat(result.code()).isEqualTo(code);
    }

    @Test
    void malformedSchemaIsRefusedWithItsLine() throws IOException {
        String text = "node Town {\n  @key(code)\n  code: Strin\n}\n";
        var failure = AcceptanceFixture.failure(() -> client.graphs().create("bad", text));
        refused(failure, "schema_invalid", 422, "bad.pg:3:9");
        assertThat(failure.violations().getFirst().toString()).contains("String");
        Files.writeString(folder.resolve("bad.pg"), "node Town {\n");
        var created = command.run(server, "graph", "create", "bad", "bad.pg");
        ended(created, 5, "bad.pg:1:", "not closed", "add `}`");
    }

    @Test
    void malformedRowIsRefusedAndTheGoodOnesWithIt() {
        List<Row> rows =
                List.of(
                        Row.upsert("Town", Map.of("code", "B")),
                        Row.upsert("Town", Map.of("code", "C", "people", "many")),
                        Row.upsert("Town", Map.of("code", "D", "peeple", 3)),
                        Row.upsertEdge("Road", "A", "NOWHERE", Map.of("km", 1.5)));
        var failure = AcceptanceFixture.failure(() -> towns.mutate("main", rows, Optional.empty()));
        refused(failure, "rows_invalid", 422, "ops:2");
        assertThat(failure.violations().toString())
                .contains("many", "I64", "ops:3", "peeple", "did you mean `people`?");
    }

    @Test
    void edgeToNowhereIsRefused() {
        var road = Row.upsertEdge("Road", "A", "NOWHERE", Map.of("km", 1.5));
        var failure =
                AcceptanceFixture.failure(
                        () -> towns.mutate("main", List.of(road), Optional.empty()));
        refused(failure, "rows_invalid", 422, "ops:1");
        assertThat(failure.detail()).contains("NOWHERE");
    }

    @Test
    void malformedCsvIsRefusedWithItsFileAndLine() throws IOException {
        Files.writeString(folder.resolve("towns.csv"), "code,people\nB,5\nC,lots\nD,6\n");
        var loaded = command.run(server, "load", "towns", "--node", "Town=towns.csv");
        ended(loaded, 5, "towns.csv:3", "lots", "I64", "nothing was written");
        Files.writeString(folder.resolve("torn.csv"), "code,people\nB,5\nC\n");
        ended(command.run(server, "load", "towns", "--node", "Town=torn.csv"), 5, "torn.csv:3");
        var missing = command.run(server, "load", "towns", "--node", "Town=none.csv");
        ended(missing, 3, "none.csv");
        Files.writeString(folder.resolve("roads.csv"), "a,b,km\nA,A,1\n");
        var unmapped =
                command.run(
                        server, "load", "towns", "--relationship", "Road=roads.csv:from=x,to=b");
        ended(unmapped, 5, "roads.csv", "x");
    }

    @Test
    void malformedCypherIsRefusedWithItsLineAndColumn() {
        var failure =
                AcceptanceFixture.failure(() -> towns.query(Query.of("MATCH (t:Town)\nRETRN t")));
        refused(failure, "cypher_invalid", 422, "2:1");
        assertThat(failure.detail()).contains("RETURN");
        var open = command.run(server, "query", "towns", "MATCH (t RETURN t");
        ended(open, 5, "1:10", "RETURN");
    }

    @Test
    void cypherAgainstTheSchemaIsRefused() {
        String text = "CREATE (:Town {code: 'Y'}), (:Town {code: 'Z', people: 'many'})";
        var written = command.run(server, "query", "towns", text);
        ended(written, 5, "Nothing was written", "Town", "people", "many", "I64");
        var missing = command.run(server, "query", "towns", "CREATE (:Town {people: 3})");
        ended(missing, 5, "Town", "code", "key");
    }

    @Test
    void malformedJsonIsRefusedWithItsLineAndColumn() throws Exception {
        HttpResponse<String> answer = posted("{\"on\":\"main\",\n \"ops\":[{\"op\":");
        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.headers().firstValue("Content-Type"))
                .contains("application/problem+json");
        assertThat(answer.body()).contains("\"invalid_request\"", "body:2:");
        HttpResponse<String> unknown = posted("{\"on\":\"main\",\"opps\":[]}");
        assertThat(unknown.statusCode()).isEqualTo(400);
        assertThat(unknown.body()).contains("opps");
        Path torn = Files.writeString(folder.resolve("torn-row.jsonl"), "{\"op\":");
        ended(command.run(server, "load", "towns", torn.toString()), 5, "torn-row.jsonl:1", "JSON");
    }

    private static HttpResponse<String> posted(String body) throws Exception {
        URI url = URI.create(server.url() + "/v1/graphs/towns/mutate");
        var request =
                HttpRequest.newBuilder(url)
                        .header("Authorization", "Bearer " + server.token().orElseThrow())
                        .header("Content-Type", "application/json")
                        .timeout(Duration.ofMinutes(2))
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request, HttpResponse.BodyHandlers.ofString());
        }
    }

    @Test
    @LongTier
    void unknownTokenIsRefusedAndSaysWhereOneIs() {
        ended(
                command.run(server, "log", "towns", "--token", "wrong"),
                6,
                "token",
                "data directory");
        var shown = command.run(server, "--token", "hr_0000", "graph", "show", "towns");
        ended(shown, 6, "token");
    }

    @Test
    @LongTier
    void missingObjectIsNamed() {
        ended(command.run(server, "graph", "show", "twons"), 3, "twons");
        ended(command.run(server, "log", "towns@nowhere"), 3, "nowhere");
        var nobody = Map.of("HEDGEROW_URL", "http://127.0.0.1:1", "HEDGEROW_TOKEN", "x");
        ended(command.run(nobody, "graph", "list"), 7, "127.0.0.1:1", "hedgerow up");
        ended(command.run(server, "qurey", "towns", "RETURN 1"), 2, "qurey");
    }

    @Test
    void malformedSettingKeepsTheServerFromStarting() throws IOException {
        ended(command.run(Map.of(), "up", "--prot", "1"), 2, "--prot", "did you mean `port`?");
        ended(
                command.run(Map.of(), "up", "--operation-workers", "0"),
                2,
                "--operation-workers",
                "'0'",
                "1 to 64");
        ended(command.run(Map.of(), "up", "--port"), 2, "--port");
        var environment = Map.of("HEDGEROW_PORT", "high");
        ended(command.run(environment, "up"), 2, "HEDGEROW_PORT", "'high'");
        Files.writeString(folder.resolve("server.properties"), "port=0\noperation-wokers=2\n");
        var file = command.run(Map.of(), "up", "--config", "server.properties");
        ended(file, 2, "server.properties", "operation-wokers", "operation-workers");
        assertThat(folder.resolve("hedgerow-data")).doesNotExist();
    }
}
