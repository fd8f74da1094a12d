package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Modes, preview and null words of a load, over HTTP. */
@Timeout(300)
class LoadOptionsTest {
    private static final Map<String, String> LINES = Map.of("Content-Type", "application/x-ndjson");
    private static final Map<String, String> FORM =
            Map.of("Content-Type", "multipart/form-data; boundary=x");

    @TempDir Path folder;
    private LiveServer server;

    /** Creates a graph with the towns A and B, and a road between them. */
    @BeforeEach
    void start() throws IOException {
        server = new LiveServer(folder);
        var _ = server.towns("towns");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private Answer load(String query, String rows) {
        return server.ask(server.token(), "POST", "/v1/graphs/towns/load" + query, rows, LINES);
    }

    private JsonNode people(String code) {
        return server.get("/v1/graphs/towns/nodes/Town/" + code)
                .json()
                .at("/node/properties/people");
    }

    @Test
    void syncIsPreviewedAndDeletesWhatTheRowsLack() {
        String row = "{\"type\":\"Town\",\"data\":{\"code\":\"A\",\"people\":7}}\n";

        JsonNode preview = load("?mode=sync&dryRun=true", row).json();
        assertThat(preview.at("/counts/Town/deleted").asInt()).isEqualTo(1);
        assertThat(preview.get("diff")).hasSize(3);
        assertThat(server.get("/v1/graphs/towns/nodes/Town/B").status()).isEqualTo(200);

        JsonNode written = load("?mode=sync", row).json();
        assertThat(written.get("counts")).isEqualTo(preview.get("counts"));
        assertThat(written.get("read").asInt()).isEqualTo(1);
        assertThat(server.get("/v1/graphs/towns/nodes/Town/B").status()).isEqualTo(404);
        assertThat(load("?mode=overwrite", row).status()).isEqualTo(400);
    }

    @Test
    void formSaysWhichWordsAreNullAndWhatBecomesOfOtherProperties() {
        assertThat(form("merge", "code,people\nA,5\nB,NA\n").status()).isEqualTo(200);
        assertThat(people("A").asInt()).isEqualTo(5);
        assertThat(people("B").isNull()).isTrue();
        assertThat(form("merge", "code\nA\n").status()).isEqualTo(200);
        assertThat(people("A").asInt()).isEqualTo(5);
        assertThat(form("replace", "code\nA\n").status()).isEqualTo(200);
        assertThat(people("A").isNull()).isTrue();
    }

    private Answer form(String mode, String csv) {
        String field = "--x\r\nContent-Disposition: form-data; name=\"%s\"\r\n\r\n%s\r\n";
        String body =
                field.formatted("mode", mode)
                        + field.formatted("nulls", "NA")
                        + field.formatted("node", "Town=t.csv")
                        + "--x\r\nContent-Disposition: form-data; name=\"file\"; filename=\"t.csv\"\r\n\r\n"
                        + csv
                        + "\r\n--x--\r\n";
        return server.ask(server.token(), "POST", "/v1/graphs/towns/load", body, FORM);
    }
}
