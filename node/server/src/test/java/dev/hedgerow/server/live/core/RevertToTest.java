package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Reverts to earlier states over HTTP. */
@Timeout(300)
class RevertToTest {
    @TempDir Path folder;

    private static String write(LiveServer server, String key, int value) {
        var row = Map.of("type", "A", "data", Map.of("k", key, "n", value));
        return server.post("/v1/graphs/g/mutate", Map.of("ops", List.of(row))).text("commit");
    }

    @Test
    void revertIsPreviewedAndWrittenAsOneCommit() throws IOException {
        try (var server = new LiveServer(folder)) {
            var schema = "node A { k: String @key  n: I32 }";
            server.post("/v1/graphs", Map.of("name", "g", "schema", schema));
            String good = write(server, "a", 1);
            String head = write(server, "a", 2);

            var preview =
                    server.post("/v1/graphs/g/revert-to", Map.of("at", good, "preview", true))
                            .json();
            assertThat(preview.get("commit").asString()).isEqualTo(head);
            var change = preview.get("diff").get(0);
            assertThat(change.get("before").get("n").asInt()).isEqualTo(2);
            assertThat(change.get("data").get("n").asInt()).isEqualTo(1);

            var moved = server.post("/v1/graphs/g/revert-to", Map.of("at", good, "ifHead", good));
            assertThat(moved.status()).as(moved.body()).isEqualTo(412);
            var reverted =
                    server.post("/v1/graphs/g/revert-to", Map.of("at", good, "ifHead", head));
            assertThat(reverted.status()).as(reverted.body()).isEqualTo(200);
            assertThat(reverted.json().get("counts").get("A").get("updated").asInt()).isEqualTo(1);
            assertThat(server.get("/v1/graphs/g/nodes/A/a").body()).contains("\"n\":1");
            assertThat(server.get("/v1/graphs/g/commits").json().get("commits")).hasSize(4);

            String unknown = "co_" + "0".repeat(12) + "1";
            assertThat(server.post("/v1/graphs/g/revert-to", Map.of("at", unknown)).text("code"))
                    .isEqualTo("commit_not_found");
        }
    }
}
