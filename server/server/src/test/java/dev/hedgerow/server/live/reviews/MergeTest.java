package dev.hedgerow.server.live.reviews;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Eventually;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Merges over HTTP. */
@Timeout(300)
class MergeTest {
    private static final String SCHEMA = "node A { k: String @key  u: String? @unique }";

    @TempDir Path folder;

    private static void write(LiveServer server, String branch, String key) {
        var row = Map.of("type", "A", "data", Map.of("k", key, "u", "same"));
        var written = server.post("/v1/graphs/g/mutate", Map.of("on", branch, "ops", List.of(row)));
        assertThat(written.status()).as(written.body()).isEqualTo(200);
    }

    @Test
    void indexOfAMergeIsFilledByAnOperationOfItsCommit() throws IOException {
        try (var server = new LiveServer(folder)) {
            var indexed = Map.of("schema", SCHEMA.replace("u:", "b: I32? @index  u:"));
            server.post("/v1/graphs", Map.of("name", "g", "schema", SCHEMA));
            server.post("/v1/graphs/g/branches", Map.of("name", "dev"));
            server.ended(
                    server.post(
                                    "/v1/graphs/g/schema/apply",
                                    Map.of("on", "dev", "schema", indexed.get("schema")))
                            .json()
                            .at("/operation/id")
                            .asString());
            write(server, "main", "a");

            server.post("/v1/graphs/g/merge", Map.of("from", "dev"));

            assertThat(server.get("/v1/operations").body()).contains("fill-indexes");

            Eventually.holds(() ->
                    assertThat(server.post("/v1/graphs/g/schema/plan", indexed).json().get("steps"))
                            .isEmpty());
        }
    }

    @Test
    void mergePreviewShowsSchemaChangesAndViolations() throws IOException {
        try (var server = new LiveServer(folder)) {
            server.post("/v1/graphs", Map.of("name", "g", "schema", SCHEMA));
            server.post("/v1/graphs/g/branches", Map.of("name", "dev"));
            var changed =
                    server.post(
                            "/v1/graphs/g/schema/apply",
                            Map.of("on", "dev", "schema", SCHEMA.replace("u:", "b: I32?  u:")));
            assertThat(
                            server.ended(changed.json().get("operation").get("id").asString())
                                    .get("state")
                                    .asString())
                    .isEqualTo("succeeded");
            write(server, "main", "1");
            write(server, "dev", "2");

            var preview = server.post("/v1/graphs/g/merge/dry-run", Map.of("from", "dev")).json();
            assertThat(preview.get("schema"))
                    .singleElement()
                    .satisfies(step -> assertThat(step.asString()).isEqualTo("add A.b: I32?"));
            assertThat(preview.get("violations")).hasSize(1);
            assertThat(server.post("/v1/graphs/g/merge", Map.of("from", "dev")).text("detail"))
                    .startsWith("The merged rows would break a rule; nothing was merged");
        }
    }
}
