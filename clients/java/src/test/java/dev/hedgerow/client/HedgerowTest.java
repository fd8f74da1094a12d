package dev.hedgerow.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.hedgerow.api.Counts;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.api.Row;
import dev.hedgerow.api.ServerEndpoints;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.Violation;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class HedgerowTest {
    private static final String JSON = "application/json";
    private static final String WRITTEN =
            """
            {"graph": "flights", "branch": "main", "commit": "co_1", "replayed": false,
             "counts": {"Airport": {"inserted": 2, "updated": 0, "deleted": 1}}, "future": 1}\
            """;

    @TempDir Path folder;
    private FakeServer fakeServer;
    private HedgerowClient server;

    @BeforeEach
    void start() throws IOException {
        fakeServer = new FakeServer();
        server = at(fakeServer.url());
    }

    @AfterEach
    void stop() {
        fakeServer.close();
    }

    private static HedgerowClient at(URI url) {
        Address address = new Address(url, Optional.of("secret"));
        return HedgerowClient.connect(address, Environment.system(), Duration.ofSeconds(5));
    }

    @Test
    void writeCarriesTokenAndKeyAndSaysWhatItCounted() {
        fakeServer.then(200, JSON, WRITTEN);
        Row row = Row.upsert("Airport", Map.of("iata", "ABE"));

        WriteResult writeResult =
                server.graph("flights").mutate("main", List.of(row), Optional.empty());

        assertThat(writeResult.counts().get("Airport")).isEqualTo(new Counts(2, 0, 1));
        assertThat(writeResult.diff()).isEmpty();
        FakeServer.Call call = fakeServer.calls.getFirst();
        assertThat(call.line()).isEqualTo("POST /v1/graphs/flights/mutate");
        assertThat(call.token()).isEqualTo("Bearer secret");
        assertThat(call.key()).hasSize(26);
        assertThat(call.body())
                .isEqualTo(
                        "{\"on\":\"main\",\"ops\":[{\"op\":\"upsert\",\"type\":\"Airport\","
                                + "\"data\":{\"iata\":\"ABE\"}}]}");
    }

    @Test
    void closedClientSendsNothingAndDoesNotRetry() {
        server.close();

        assertThatThrownBy(
                        () -> server.graph("flights").mutate("main", List.of(), Optional.empty()))
                .isInstanceOf(ClientException.class)
                .hasMessageContaining("The client is closed");
        assertThat(fakeServer.calls).isEmpty();
    }

    @Test
    void lostConnectionRepeatsTheWriteWithTheSameKey() {
        fakeServer.then(200, JSON, WRITTEN).then(0, JSON, "").then(200, JSON, WRITTEN);
        List<Row> rows = List.of(Row.delete("Airport", Map.of("iata", "ABE")));
        server.graph("flights").mutate("main", rows, Optional.empty());

        server.graph("flights").mutate("main", rows, Optional.empty());

        assertThat(fakeServer.calls).hasSize(3);
        assertThat(fakeServer.calls.get(1).key())
                .isEqualTo(fakeServer.calls.get(2).key())
                .isNotEqualTo(fakeServer.calls.get(0).key());
    }

    @Test
    void writeWithAnUnknownOutcomeIsRepeatedWithTheSameKey() {
        fakeServer
                .then(500, "application/problem+json", "{\"code\": \"outcome_unknown\"}")
                .then(200, JSON, WRITTEN);

        server.graph("flights").mutate("main", List.of(), Optional.empty());

        assertThat(fakeServer.calls)
                .extracting(FakeServer.Call::key)
                .hasSize(2)
                .containsOnly(fakeServer.calls.getFirst().key());
    }

    @Test
    void writeThatFindsAFullDiskIsRepeatedOnTheOtherServersOfACluster() {
        String full = "{\"code\": \"disk_full\"}";
        List<Row> none = List.of();
        fakeServer
                .then(503, "application/problem+json", full)
                .then(503, "application/problem+json", full)
                .then(200, JSON, WRITTEN);

        assertThatThrownBy(() -> server.graph("flights").mutate("main", none, Optional.empty()))
                .hasFieldOrPropertyWithValue("code", "disk_full");
        Address cluster =
                new Address(
                        List.of(fakeServer.url(), fakeServer.url()),
                        Optional.of("secret"),
                        TrustedCertificates.PUBLIC);
        HedgerowClient.connect(cluster, Environment.system(), Duration.ofSeconds(5))
                .graph("flights")
                .mutate("main", none, Optional.empty());

        assertThat(fakeServer.calls).hasSize(3);
    }

    @Test
    void requestIsRetriedWhileTheServerShutsDown() {
        fakeServer
                .then(503, "application/problem+json", "{\"code\": \"shutting_down\"}")
                .then(200, JSON, "{\"graphs\": []}");

        assertThat(server.graphs().list(Optional.empty(), Optional.empty()).graphs()).isEmpty();
    }

    @Test
    void problemKeepsItsCodeSentencePlacesAndExitCode() {
        fakeServer.then(
                422,
                "application/problem+json",
                """
                {"type": "urn:hedgerow:problem:schema_invalid", "title": "t", "status": 422,
                 "detail": "The schema is not valid", "code": "schema_invalid",
                 "violations": [{"place": "a.pg:1:2", "problem": "p", "fix": "f"}]}\
                """);

        var failure =
                catchThrowableOfType(
                        ClientException.class, () -> server.graphs().create("flights", "node"));

        assertThat(failure.failure()).contains(Failure.SCHEMA_INVALID);
        assertThat(failure.kind().exitCode()).isEqualTo(5);
        assertThat(failure.detail()).isEqualTo("The schema is not valid");
        assertThat(failure.violations()).containsExactly(new Violation("a.pg:1:2", "p", "f"));
    }

    @Test
    void unknownCodeIsTreatedByItsStatus() {
        fakeServer.then(409, JSON, "{\"code\": \"from_the_future\", \"detail\": \"d\"}");

        var failure =
                catchThrowableOfType(ClientException.class, () -> server.graphs().show("flights"));

        assertThat(failure.failure()).isEmpty();
        assertThat(failure.kind()).isEqualTo(Failure.Kind.CONFLICT);
    }

    @Test
    void otherServerIsReportedAsNoServer() {
        fakeServer.then(404, "text/html", "<html>");

        var failure =
                catchThrowableOfType(
                        ClientException.class, () -> server.call(ServerEndpoints.VERSION));

        assertThat(failure.detail()).contains("points to a Hedgerow server");
    }

    @Test
    void refusedFirstConnectionIsNotWaitedFor() {
        fakeServer.close();

        var failure =
                catchThrowableOfType(
                        ClientException.class, () -> server.call(ServerEndpoints.VERSION));

        assertThat(failure.kind()).isEqualTo(Failure.Kind.UNAVAILABLE);
        assertThat(failure.detail()).contains("hedgerow up");
    }

    @Test
    void absentFieldsAreEmpty() {
        fakeServer.then(
                200,
                JSON,
                """
                {"id": "gr_1", "name": "flights", "tenant": "default", "schemaVersion": 1,
                 "createdAt": "2026-01-01T00:00:00Z", "branch": "main", "commit": "co_1"}\
                """);

        Graph graph = server.graphs().show("flights");

        assertThat(graph.freshness()).isEmpty();
        assertThat(graph.counts()).isEmpty();
    }

    @Test
    void rowsOfAnAnswerMayHoldNull() {
        fakeServer.then(
                200,
                JSON,
                """
                {"graph": "g", "at": "main", "commit": "co_1",
                 "columns": [{"name": "a", "type": "INTEGER"}], "rows": [[1], [null]],
                 "truncated": false, "statistics": {"rows": 2}}\
                """);

        QueryResult queryResult =
                server.graph("g").query(Query.builder("RETURN 1").minCommit("co_1").build());

        assertThat(queryResult.rows().get(1).getFirst()).isNull();
        assertThat(fakeServer.calls.getFirst().body())
                .isEqualTo("{\"cypher\":\"RETURN 1\",\"minCommit\":\"co_1\"}");
    }

    @Test
    void loadSendsTheFormAndHearsOfProgress() throws IOException {
        Path file = folder.resolve("airports.csv");
        Files.writeString(file, "iata\nABE\n");
        fakeServer.then(
                200,
                "text/event-stream",
                "event: progress\ndata: {\"done\": 1}\n\n: beat\n\nevent: written\ndata: "
                        + WRITTEN.replace("\n", " ")
                        + "\n\n");
        List<Long> done = new ArrayList<>();
        List<String> servers = List.of("Airport=" + file + ":iata=code");
        Load load = new Load("main", servers, List.of(), List.of(), "first", "key-1");

        WriteResult writeResult = server.graph("flights").load(load, hears(done));

        assertThat(writeResult.commit()).isEqualTo("co_1");
        assertThat(done).containsExactly(1L);
        FakeServer.Call call = fakeServer.calls.getFirst();
        assertThat(call.key()).isEqualTo("key-1");
        assertThat(call.type()).startsWith("multipart/form-data; boundary=");
        assertThat(call.body())
                .contains("name=\"on\"\r\n\r\nmain\r\n")
                .contains("name=\"node\"\r\n\r\nAirport=" + file + ":iata=code\r\n")
                .contains("filename=\"" + file + "\"")
                .contains("\r\n\r\niata\nABE\n\r\n--")
                .endsWith("--\r\n");
    }

    @Test
    @Timeout(60)
    void pipeIsSentAsAFile() throws IOException, InterruptedException {
        Path pipe = folder.resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
        fakeServer.then(200, "application/json", WRITTEN);
        Thread.startVirtualThread(() -> {
            try {
                Files.writeString(pipe, "iata\nABE\n");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        Load load = new Load("main", List.of("Airport=" + pipe), List.of(), List.of(), "", null);

        server.graph("flights").load(load, hears(new ArrayList<>()));

        assertThat(fakeServer.calls.getFirst().body())
                .contains("filename=\"" + pipe + "\"")
                .contains("\r\n\r\niata\nABE\n\r\n--");
    }

    @Test
    void compressedFileIsSentUnpacked() throws IOException {
        Path file = folder.resolve("airports.csv.gz");
        try (var packed = new GZIPOutputStream(Files.newOutputStream(file))) {
            packed.write("iata\nABE\n".getBytes(StandardCharsets.UTF_8));
        }
        Path broken = Files.writeString(folder.resolve("broken.gz"), "iata\nABE\n");
        fakeServer.then(200, "application/json", WRITTEN);

        server.graph("flights").load(servers(file), hears(new ArrayList<>()));

        assertThat(fakeServer.calls.getFirst().body()).contains("\r\n\r\niata\nABE\n\r\n--");
        assertThatThrownBy(() ->
                        server.graph("flights").load(servers(broken), hears(new ArrayList<>())))
                .hasMessageContaining("broken.gz is not a gzip file");
    }

    @Test
    void dashLoadsTheStandardInput() {
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream("iata\nABE\n".getBytes(StandardCharsets.UTF_8)));
        fakeServer.then(200, "application/json", WRITTEN);
        try {
            server.graph("flights").load(servers(Path.of("-")), hears(new ArrayList<>()));
        } finally {
            System.setIn(before);
        }

        assertThat(fakeServer.calls.getFirst().body()).contains("\r\n\r\niata\nABE\n\r\n--");
    }

    private static Load servers(Path file) {
        return new Load("main", List.of("Airport=" + file), List.of(), List.of(), "", null);
    }

    private static Load.Listener hears(List<Long> done) {
        return new Load.Listener() {
            @Override
            public void sent(long bytes, long total) {
                assertThat(bytes).isLessThanOrEqualTo(total);
            }

            @Override
            public void working(Operation.Progress progress) {
                done.add(progress.done());
            }
        };
    }

    @Test
    void watchingConnectsAgainUntilTheOperationHasEnded() {
        fakeServer
                .then(200, "text/event-stream", event("running"))
                .then(200, "text/event-stream", event("running") + event("succeeded"));
        List<String> states = new ArrayList<>();

        Operation ended = server.operations().watch("op_1", o -> states.add(o.state()));

        assertThat(ended.succeeded()).isTrue();
        assertThat(states).containsExactly("running", "running", "succeeded");
    }

    private static String event(String state) {
        return "event: operation\ndata: {\"id\": \"op_1\", \"state\": \"" + state + "\"}\n\n";
    }

    @Test
    void exportThatBreaksOffWithAProblemFails() {
        fakeServer.then(
                200,
                "application/x-ndjson",
                "{\"type\":\"A\"}\n{\"problem\": {\"code\": \"corrupt\", \"detail\": \"d\"}}\n"
                        .replace("\"problem\": {", "\"problem\":{"));

        try (Export export = server.graph("g").export(Optional.empty())) {
            assertThat(export.commit()).isEqualTo("co_0000000000001");
            assertThat(export.next()).contains("{\"type\":\"A\"}");
            var failure = catchThrowableOfType(ClientException.class, export::next);
            assertThat(failure.failure()).contains(Failure.CORRUPT);
        }
    }
}
