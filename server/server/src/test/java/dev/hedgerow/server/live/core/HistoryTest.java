package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tags, forks and dumps together with queries, releases, reviews and protection. */
@Timeout(300)
class HistoryTest {
    private static final String G = "/v1/graphs/g";
    private LiveServer server;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        server = new LiveServer(folder);
        server.post(
                "/v1/graphs", Map.of("name", "g", "schema", "node A { k: String @key  n: I32 }"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private String set(String branch, int value) {
        var row = Map.of("type", "A", "data", Map.of("k", "a", "n", value));
        return server.post(G + "/mutate", Map.of("on", branch, "ops", List.of(row))).text("commit");
    }

    private int read(String graph, String at) {
        var answer =
                server.post(
                        "/v1/graphs/" + graph + "/query",
                        Map.of("cypher", "MATCH (a:A) RETURN a.n", "at", at));
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.json().at("/rows/0/0").asInt();
    }

    @Test
    void tagIsReadLikeABranchAndOutlivesItsOwn() {
        set("main", 1);
        server.post(G + "/branches", Map.of("name", "dev"));
        String commit = set("dev", 2);
        server.post(G + "/release", Map.of("action", "promote", "branch", "dev"));
        assertThat(server.post(G + "/tags", Map.of("name", "v2", "at", "dev")).text("commit"))
                .isEqualTo(commit);
        set("dev", 3);
        assertThat(server.delete(G + "/branches/dev").status()).isEqualTo(200);

        assertThat(List.of(read("g", "v2"), read("g", commit))).containsOnly(2);
        for (String path :
                List.of(
                        "/schema?at=v2",
                        "/export?at=v2",
                        "/log?on=v2",
                        "/feed?on=v2",
                        "/diff?from=v2",
                        "/nodes/A/a/history?on=v2")) {
            assertThat(server.get(G + path).status()).as(path).isEqualTo(200);
        }
        assertThat(
                        server.post(
                                        G + "/query",
                                        Map.of("cypher", "MATCH (a:A) RETURN a.n", "merge", "v2"))
                                .json()
                                .at("/rows/0/0")
                                .asInt())
                .isEqualTo(2);
        assertThat(server.post(G + "/branches", Map.of("name", "again", "from", "v2")).status())
                .isEqualTo(201);
        assertThat(server.delete(G + "/tags/v2").status()).isEqualTo(200);
        assertThat(read("g", "again")).isEqualTo(2);
        assertThat(server.get(G + "/branches").json().get("branches")).hasSize(2);
    }

    @Test
    void nothingChangesATag() {
        String commit = set("main", 1);
        server.post(G + "/tags", Map.of("name", "v1"));
        var row = Map.of("type", "A", "data", Map.of("k", "b", "n", 1));

        Map.of(
                        "/mutate",
                        Map.of("on", "v1", "ops", List.of(row)),
                        "/query",
                        Map.of("at", "v1", "cypher", "CREATE (:A {k: 'b', n: 1})"),
                        "/merge",
                        Map.of("from", "main", "into", "v1"),
                        "/revert",
                        Map.of("commit", commit, "on", "v1"),
                        "/revert-to",
                        Map.of("at", commit, "on", "v1"),
                        "/release",
                        Map.of("action", "promote", "branch", "v1"),
                        "/schema/apply",
                        Map.of("on", "v1", "schema", "node A { k: String @key  n: I32  m: I32? }"))
                .forEach((path, body) ->
                        assertThat(server.post(G + path, body).text("detail"))
                                .as(path)
                                .contains("is a tag"));
        assertThat(server.post(G + "/branches", Map.of("name", "v1")).code())
                .isEqualTo("already_exists");
        assertThat(server.post(G + "/tags", Map.of("name", "main")).code())
                .isEqualTo("already_exists");
    }

    @Test
    void dumpKeepsReleasesReviewsAndProtectionAndAForkCopiesWhatReadersSee() {
        set("main", 1);
        server.post(G + "/release", Map.of("action", "promote"));
        String head = set("main", 2);
        server.post(G + "/branches", Map.of("name", "dev"));
        set("dev", 3);
        String review = server.post(G + "/reviews", Map.of("from", "dev")).text("id");
        server.ask(server.token(), "PUT", G + "/branches/main", Map.of("protected", true));

        var loaded =
                server.ask(
                        server.token(),
                        "PUT",
                        "/v1/graphs/copy/dump",
                        server.get(G + "/dump").body());
        server.post(G + "/fork", Map.of("name", "fork"));

        assertThat(loaded.text("commit")).isEqualTo(head);
        assertThat(loaded.text("id")).isNotEqualTo(server.get(G).text("id"));
        assertThat(List.of(read("copy", "main"), read("copy", head), read("fork", "main")))
                .containsExactly(1, 2, 1);
        assertThat(server.get("/v1/graphs/copy/branches").body()).contains("\"protected\":true");
        assertThat(
                        server.post("/v1/graphs/copy/reviews/" + review + "/close", Map.of())
                                .text("state"))
                .isEqualTo("closed");
        assertThat(server.get(G + "/reviews/" + review).text("state")).isEqualTo("open");
    }
}
