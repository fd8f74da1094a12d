package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The files and the background work of search indexes in a server. */
@Timeout(300)
final class SearchIndexesTest {
    private static final String SCHEMA =
            """
            node Doc {
                id: I64 @key
                text: String? @index(text, analyzer: keyword)
                v: Vector(%d)? @index(metric: l2, m: 2, ef_construction: 2)
            }
            """;
    private static final int DIMENSIONS = 4_096;

    @TempDir Path folder;

    private static JsonNode ok(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isLessThan(300);
        return answer.json();
    }

    private static String rows(
            LiveServer server, String graph, String cypher, Map<String, Object> parameters) {
        return ok(server.post(
                        "/v1/graphs/" + graph + "/query",
                        Map.of("cypher", cypher, "parameters", parameters, "timeoutMs", 200_000)))
                .get("rows")
                .toString();
    }

    private static List<Path> indexFiles(LiveServer server) {
        return FileSearch.below(server.data()).stream()
                .filter(file -> server.data().relativize(file).toString().contains("search"))
                .toList();
    }

    @Test
    void erasedTextAndVectorAreInNoIndexFile() throws IOException {
        String word = "kQ7x2-MARKER-of-a-text";
        String coordinates = "kQ7x2-marker-of-a-vector";
        var floats =
                ByteBuffer.wrap(coordinates.getBytes(StandardCharsets.UTF_8))
                        .order(ByteOrder.LITTLE_ENDIAN)
                        .asFloatBuffer();
        List<Double> vector =
                IntStream.range(0, DIMENSIONS)
                        .mapToObj(i -> i < floats.limit() ? floats.get(i) : 0.0)
                        .toList();
        String count =
                "CALL db.index.fulltext.queryNodes('Doc_text', $text) YIELD node RETURN count(*)";
        try (var server = new LiveServer(folder)) {
            ok(
                    server.post(
                            "/v1/graphs",
                            Map.of("name", "g", "schema", SCHEMA.formatted(DIMENSIONS))));
            rows(
                    server,
                    "g",
                    "CREATE (:Doc {id: 0, text: $word, v: $v})",
                    Map.of("word", word, "v", vector));
            for (int first = 1; first <= 280; first += 40) {
                rows(
                        server,
                        "g",
                        "UNWIND range($first, $first + 39) AS i CREATE (:Doc {id: i, text: $text, v: $v})",
                        Map.of(
                                "first",
                                first,
                                "text",
                                "x".repeat(4_000),
                                "v",
                                Collections.nCopies(DIMENSIONS, first)));
            }
            rows(server, "g", "CALL db.awaitIndexes()", Map.of());
            for (String marker : List.of(word, coordinates)) {
                assertThat(FileSearch.filesWith(server.data(), marker).toString())
                        .contains("search");
            }

            JsonNode ended =
                    server.ended(
                            ok(server.post(
                                            "/v1/graphs/g/erase",
                                            Map.of("type", "Doc", "key", List.of("0"))))
                                    .get("id")
                                    .asString());

            assertThat(ended.get("state").asString()).as(ended.toString()).isEqualTo("succeeded");
            rows(server, "g", "CALL db.awaitIndexes()", Map.of());
            assertThat(indexFiles(server)).isNotEmpty();
            assertThat(FileSearch.filesWith(server.data(), "kQ7x2")).isEmpty();
            assertThat(rows(server, "g", count, Map.of("text", "kQ*"))).isEqualTo("[[0]]");
            assertThat(rows(server, "g", count, Map.of("text", "x*"))).isEqualTo("[[280]]");
        }
    }

    @Test
    void smallGraphsGetNoFilesAndNoBackgroundWork() throws IOException {
        int graphs = Scale.of(200, 20);
        try (var server = new LiveServer(folder)) {
            for (int i = 0; i < graphs; i++) {
                ok(
                        server.post(
                                "/v1/graphs",
                                Map.of("name", "g" + i, "schema", SCHEMA.formatted(2))));
                rows(
                        server,
                        "g" + i,
                        "UNWIND range(1, 20) AS i CREATE (:Doc {id: i, text: 't' + i, v: [i, 1]})",
                        Map.of());

                assertThat(
                                rows(
                                        server,
                                        "g" + i,
                                        """
                                        CALL db.index.fulltext.queryNodes('Doc_text', 't7') YIELD node AS a
                                        CALL db.index.vector.queryNodes('Doc_v', 1, [9, 1]) YIELD node AS b RETURN a.id, b.id
                                        """,
                                        Map.of()))
                        .isEqualTo("[[7,9]]");
                assertThat(server.counter("hedgerow.search.indexed"))
                        .as("only the texts")
                        .isEqualTo(20.0 * (i + 1));
            }

            assertThat(indexFiles(server)).isEmpty();
        }
    }
}
