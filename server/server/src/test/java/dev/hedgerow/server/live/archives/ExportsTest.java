package dev.hedgerow.server.live.archives;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.client.Address;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.Load;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Exports as tables through REST. */
@Timeout(300)
class ExportsTest {
    private static final String G = "/v1/graphs/g";

    @TempDir Path folder;

    private static JsonNode export(LiveServer server, Path to, String format, String at) {
        return server.ended(
                server.post(G + "/export", Map.of("to", to.toString(), "format", format, "at", at))
                        .text("id"));
    }

    @Test
    void earlierCommitOfAnOpenGraphLoadsAgain() throws IOException {
        try (var server = new LiveServer(folder)) {
            server.post("/v1/graphs", Map.of("name", "g"));
            String commit =
                    server.post(
                                    G + "/query",
                                    Map.of(
                                            "cypher",
                                            """
                                            MERGE (a:A:B {k: 1}) SET a.nan = 0.0 / 0.0, a.one = 1.0, a.p = point({x: 1, y: 2}), a.l = [date('2026-01-31')]
                                            CREATE (a)-[:R {d: duration('P1D')}]->(), (a)-[:R]->(a)
                                            """))
                            .text("commit");
            String rows = server.get(G + "/export").body();
            assertThat(rows.lines()).hasSize(4);
            assertThat(server.post(G + "/query", Map.of("cypher", "CREATE (:Later)")).status())
                    .isEqualTo(200);

            for (String format : List.of("parquet", "csv")) {
                Path to = server.files().resolve(format);
                assertThat(export(server, to, format, commit).at("/output/commit").asString())
                        .isEqualTo(commit);

                server.post(
                        "/v1/graphs",
                        Map.of(
                                "name",
                                format,
                                "schema",
                                Files.readString(to.resolve("schema.pg"))));
                try (var client =
                        HedgerowClient.connect(
                                new Address(server.url(""), Optional.of(server.token())))) {
                    client.graph(format)
                            .load(
                                    new Load("main", List.of(), List.of(), List.of(to), "", null),
                                    Load.Listener.NONE);
                }
                assertThat(server.get("/v1/graphs/" + format + "/export").body()).isEqualTo(rows);
            }
        }
    }

    @Test
    void serverWritesOnlyToEmptyAllowedLocationsAndReportsThemAfterAnErasure() throws IOException {
        try (var server = new LiveServer(folder)) {
            server.towns("g");
            Path to = server.files().resolve("one");
            for (String other :
                    List.of(folder + "/x", server.files() + "/../data/x", "s3://lake/x")) {
                assertThat(server.post(G + "/export", Map.of("to", other)).code())
                        .isEqualTo("forbidden");
            }
            String writer =
                    server.post("/v1/tokens", Map.of("name", "w", "right", "write")).text("token");
            assertThat(
                            server.ask(writer, "POST", G + "/export", Map.of("to", to.toString()))
                                    .code())
                    .isEqualTo("forbidden");
            assertThat(server.ask(writer, "GET", G + "/export?format=csv", null).body())
                    .contains("id,code,people\nA,A,\n");

            assertThat(export(server, to, "csv", "main").at("/output/rows").asInt()).isEqualTo(3);
            assertThat(export(server, to, "csv", "main").toString()).contains("is not empty");
            assertThat(server.counter("hedgerow.export.rows")).isEqualTo(6);
            var erasure = server.post(G + "/erase", Map.of("type", "Town", "key", List.of("A")));
            assertThat(server.ended(erasure.text("id")).toString())
                    .contains("written to " + to.toRealPath());
        }
    }
}
