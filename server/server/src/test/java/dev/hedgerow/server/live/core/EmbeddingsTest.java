package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.testsupport.EmbeddingServer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** {@code @embed} through the REST API. */
@Timeout(240)
final class EmbeddingsTest {
    private static final String G = "/v1/graphs/notes";
    private static final String SCHEMA =
            "node Note { id: String @key  body: String?  v: Vector(6)? @embed(\"body\") }";

    private final EmbeddingServer provider = new EmbeddingServer();
    @TempDir Path folder;
    private LiveServer server;

    @BeforeEach
    void start() throws IOException {
        server = LiveServer.withModels(folder, provider.model("m"));
        ok(server.post("/v1/graphs", Map.of("name", "notes", "schema", SCHEMA)));
    }

    @AfterEach
    void stop() {
        server.close();
        provider.close();
    }

    private static JsonNode ok(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isLessThan(300);
        return answer.json();
    }

    private JsonNode query(String at, String cypher) {
        return ok(server.post(G + "/query", Map.of("cypher", cypher, "at", at)));
    }

    private Answer awaited(String at) {
        return server.post(
                G + "/query",
                Map.of(
                        "cypher",
                        "MATCH (n:Note) RETURN n.v ORDER BY n.id",
                        "at",
                        at,
                        "waitForVectors",
                        true,
                        "timeoutMs",
                        120_000));
    }

    private static String vectors(String... texts) {
        return LiveServer.JSON.writeValueAsString(
                Stream.of(texts).map(text -> List.of(EmbeddingServer.vector(text))).toList());
    }

    private void assertVectors(String at, String... texts) {
        assertThat(ok(awaited(at)).get("rows").toString()).isEqualTo(vectors(texts));
    }

    /** Polls, without a query that could start the work. */
    private void until(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            server.environment().clock().sleep(Duration.ofMillis(10));
        }
    }

    @Test
    void writeAloneStartsTheWorkAndEqualTextsAreEmbeddedOnce() {
        List<Map<String, Object>> rows =
                IntStream.range(0, 100)
                        .<Map<String, Object>>mapToObj(i ->
                                Map.of(
                                        "type",
                                        "Note",
                                        "data",
                                        Map.of("id", "n" + i, "body", "text " + i % 40)))
                        .toList();
        String commit =
                ok(server.post(G + "/mutate", Map.of("ops", rows))).get("commit").asString();
        until(() -> provider.texts().size() >= 40);
        assertThat(ok(awaited("main")).get("commit").asString())
                .as("vectors make no commit")
                .isEqualTo(commit);
        assertThat(provider.texts()).hasSize(40);
        assertThat(ok(server.get(G + "/nodes/Note/n1")).at("/node/properties").toString())
                .contains("text 1")
                .doesNotContain("[");
    }

    @Test
    void vectorOfAHiddenTextIsComputedAndHidden() {
        ok(server.post(G + "/hidden", Map.of("hide", List.of("Note.body"))));
        String agent =
                ok(server.post("/v1/tokens", Map.of("name", "agent"))).get("token").asString();
        query("main", "CREATE (:Note {id: '1', body: 'a'})");

        assertVectors("main", "a");
        assertThat(
                        ok(server.cypher(agent, "notes", "main", "MATCH (n) RETURN properties(n)"))
                                .get("rows")
                                .toString())
                .isEqualTo("[[{\"id\":\"1\"}]]");
        assertThat(server.ask(agent, "POST", G + "/search", Map.of("text", "a")).body())
                .doesNotContain("\"1\"");
    }

    @Test
    void protectedBranchGetsVectorsAndItsReviewStaysCurrent() {
        query("main", "CREATE (:Note {id: '1', body: 'a'})");
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        G + "/branches/main",
                        Map.of("protected", true, "allowSelfMerge", true)));
        ok(server.post(G + "/branches", Map.of("name", "draft")));
        String commit = query("draft", "MATCH (n:Note) SET n.body = 'ee'").get("commit").asString();
        String review =
                ok(server.post(G + "/reviews", Map.of("from", "draft"))).get("id").asString();
        assertVectors("main", "a");
        assertVectors("draft", "ee");
        assertThat(ok(server.get(G + "/diff?from=main&to=draft")).get("changes").toString())
                .contains("\"body\":\"ee\",\"v\":null");
        assertThat(
                        ok(server.post(
                                        G + "/query",
                                        Map.of(
                                                "cypher",
                                                "MATCH (n:Note) RETURN n.v",
                                                "merge",
                                                "draft")))
                                .get("rows")
                                .toString())
                .isEqualTo(vectors("ee"));
        ok(server.post(G + "/reviews/" + review + "/merge", Map.of("ifFrom", commit)));
        assertThat(query("main", "MATCH (n:Note) RETURN n.v").get("rows").toString())
                .isEqualTo(vectors("ee"));
        assertThat(provider.texts()).containsExactlyInAnyOrder("a", "ee");
    }

    @Test
    void mutationAndLoadDropTheGivenVectorOfAnOldText() {
        query(
                "main",
                "UNWIND ['1', '2'] AS id CREATE (:Note {id: id, body: 'a', v: [9, 9, 9, 9, 9, 9]})");
        ok(
                server.post(
                        G + "/mutate",
                        Map.of(
                                "ops",
                                List.of(
                                        Map.of(
                                                "op",
                                                "update",
                                                "type",
                                                "Note",
                                                "data",
                                                Map.of("id", "1", "body", "e"))))));
        ok(
                server.post(
                        G + "/load",
                        "{\"type\": \"Note\", \"data\": {\"id\": \"2\", \"body\": \"o\"}}\n",
                        "Content-Type",
                        "application/x-ndjson"));
        assertVectors("main", "e", "o");
    }

    @Test
    void failingProviderDelaysOnlyVectorsAndTheWorkSurvivesARestart() throws IOException {
        provider.answer(_ -> new EmbeddingServer.Answer(503, "down"));
        query("main", "CREATE (:Note {id: '1', body: 'a'})");
        Answer waited = awaited("main");
        assertThat(waited.code()).isEqualTo("unavailable");
        assertThat(waited.body()).contains("1 row has no vector yet", "'m'", "503");
        assertThat(server.post(G + "/release", Map.of("action", "promote")).code())
                .isEqualTo("unavailable");
        assertThat(ok(server.get("/v1/operations")).toString()).contains("embed", "503");
        assertThat(query("main", "MATCH (n:Note) RETURN n.body, n.v").get("rows").toString())
                .isEqualTo("[[\"a\",null]]");
        server.close();
        provider.answer(EmbeddingServer::vectors);
        server = LiveServer.withModels(folder, provider.model("m"));
        until(() -> server.counter("hedgerow.embedding.texts") > 0);
        assertVectors("main", "a");
        ok(server.post(G + "/release", Map.of("action", "promote")));
    }

    @Test
    void checkOfVectorsDoesNotPassBeforeTheyAreComputed() {
        var check =
                Map.of("kind", "check", "cypher", "MATCH (n:Note) WHERE size(n.v) > 0 RETURN n.id");
        ok(server.ask(server.token(), "PUT", G + "/stored-queries/similar", check));
        ok(server.post(G + "/branches", Map.of("name", "dev")));
        provider.answer(_ -> new EmbeddingServer.Answer(503, "down"));
        query("dev", "CREATE (:Note {id: '1', body: 'a'})");
        String merge =
                G
                        + "/reviews/%s/merge"
                                .formatted(
                                        server.post(G + "/reviews", Map.of("from", "dev"))
                                                .text("id"));

        assertThat(server.post(merge, Map.of()).body())
                .contains("check_failed", "not computed yet");
        provider.answer(EmbeddingServer::vectors);
        until(() -> server.post(merge, Map.of()).body().contains("fails similar"));
    }

    @Test
    void rejectedTextDoesNotHoldUpTheOthers() {
        provider.answer(request ->
                request.texts().contains("poison")
                        ? new EmbeddingServer.Answer(400, "{\"error\": \"too long\"}")
                        : EmbeddingServer.vectors(request));
        query(
                "main",
                "UNWIND ['a', 'poison', 'e', 'i'] AS text CREATE (:Note {id: text, body: text})");
        assertThat(awaited("main").body())
                .contains("1 row has no vector yet", "Note.body", "too long");
        assertThat(
                        query("main", "MATCH (n:Note) WHERE n.v IS NULL RETURN n.id")
                                .get("rows")
                                .toString())
                .isEqualTo("[[\"poison\"]]");
    }

    @Test
    @Timeout(45)
    void textThatCrashesTheProviderHoldsUpNeitherOtherBranchesNorLaterRows() {
        provider.answer(request ->
                request.texts().contains("poison")
                        ? new EmbeddingServer.Answer(500, "")
                        : EmbeddingServer.vectors(request));
        ok(server.post(G + "/branches", Map.of("name", "poisoned")));
        query("poisoned", "CREATE (:Note {id: '1', body: 'poison'})");
        assertThat(awaited("poisoned").body()).contains("Note.body", "500");

        query("main", "CREATE (:Note {id: '2', body: 'a'})");
        assertVectors("main", "a");
        query("poisoned", "CREATE (:Note {id: '3', body: 'later'})");
        until(() -> provider.texts().contains("later"));
    }

    @Test
    void mergeDropsAGivenVectorWhoseTextTheOtherSideHasChanged() {
        query("main", "CREATE (:Note {id: '1', body: 'a'})");
        ok(server.post(G + "/branches", Map.of("name", "given")));
        query("given", "MATCH (n:Note) SET n.v = [9, 9, 9, 9, 9, 9]");
        query("main", "MATCH (n:Note) SET n.body = 'e'");

        ok(server.post(G + "/merge", Map.of("from", "given", "into", "main")));

        assertVectors("main", "e");
    }

    @Test
    void wrongDimensionAndUnknownModelAreErrorsThatASchemaChangeEnds() {
        apply(SCHEMA.replace("v: Vector(6)", "w: Vector(3)? @embed(\"body\")  v: Vector(6)"));
        query("main", "CREATE (:Note {id: '1', body: 'a'})");
        assertThat(awaited("main").body())
                .contains("Note.w is a Vector(3), but the embedding model 'm' returns 6 numbers");
        apply(SCHEMA.replace("\"body\"", "\"body\", model: \"other\""));
        assertThat(awaited("main").body()).contains("no embedding model 'other'");
        apply(SCHEMA);
        assertVectors("main", "a");
    }

    private void apply(String schema) {
        JsonNode ended =
                server.ended(
                        ok(server.post(G + "/schema/apply", Map.of("schema", schema)))
                                .at("/operation/id")
                                .asString());
        assertThat(ended.get("state").asString()).as(ended.toString()).isEqualTo("succeeded");
    }

    @Test
    void procedureEmbedsASearchText() {
        assertThat(
                        query("main", "CALL hedgerow.embed('eau') YIELD vector RETURN vector")
                                .get("rows")
                                .toString())
                .isEqualTo(vectors("eau"));
        assertThat(
                        server.post(
                                        G + "/query",
                                        Map.of("cypher", "CALL hedgerow.embed('a', 'other')"))
                                .body())
                .contains("no embedding model 'other', only 'm'");
    }

    @Test
    void erasureInAnOpenGraphRemovesTheVectorOfItsText() {
        String marker = "vEctOr-mArker-vEctOr-000";
        markSecrets(marker);
        String open = "/v1/graphs/open";
        ok(server.post("/v1/graphs", Map.of("name", "open")));
        Function<String, JsonNode> run =
                cypher ->
                        ok(
                                server.post(
                                        open + "/query",
                                        Map.of(
                                                "cypher",
                                                cypher,
                                                "waitForVectors",
                                                true,
                                                "timeoutMs",
                                                120_000)));
        String all =
                "CALL db.index.vector.queryNodes('meaning', 9, [1, 1, 1, 1, 1, 1]) YIELD node RETURN node.body";
        var _ =
                run.apply(
                        "CREATE VECTOR INDEX meaning FOR (n:Note) ON n.v OPTIONS {indexConfig: {`hedgerow.embed`: 'body', `vector.similarity_function`: 'euclidean'}}");
        var _ = run.apply("CREATE (:Note {body: 'a'})");
        var _ = run.apply(all);
        String id =
                run.apply("CREATE (n:Note {body: 'secret'}) RETURN elementId(n)")
                        .at("/rows/0/0")
                        .asString();
        var _ = run.apply(all);
        assertThat(FileSearch.filesWith(server.data(), marker)).isNotEmpty();
        JsonNode report =
                server.ended(
                        ok(server.post(open + "/erase", Map.of("type", "Node", "key", List.of(id))))
                                .get("id")
                                .asString());
        assertThat(report.toString()).contains("\"computed vectors\":1");
        assertThat(FileSearch.filesWith(server.data(), marker)).isEmpty();
        assertThat(run.apply(all).get("rows").toString()).isEqualTo("[[\"a\"]]");
        assertThat(provider.texts()).containsOnlyOnce("a");
    }

    /** The vector of each secret has the bytes of the marker. */
    private void markSecrets(String marker) {
        var elements = new float[EmbeddingServer.DIMENSIONS];
        ByteBuffer.wrap(marker.getBytes(StandardCharsets.US_ASCII)).asFloatBuffer().get(elements);
        String marked =
                LiveServer.JSON.writeValueAsString(
                        Map.of("data", List.of(Map.of("embedding", elements))));
        provider.answer(request ->
                request.texts().getFirst().startsWith("secret")
                        ? new EmbeddingServer.Answer(200, marked)
                        : EmbeddingServer.vectors(request));
    }

    @Test
    void G12_erasureRemovesTheVectorsOfAllTextsThatTheNodeEverHad() {
        String marker = "vEctOr-mArker-vEctOr-000";
        markSecrets(marker);
        query("main", "CREATE (:Note {id: 'kept', body: 'a'})");
        assertVectors("main", "a");
        ok(server.post(G + "/branches", Map.of("name", "gone")));
        for (String branch : List.of("main", "gone")) {
            query(branch, "CREATE (:Note {id: 'erased', body: 'secret of %s'})".formatted(branch));
            ok(awaited(branch));
        }
        ok(server.delete(G + "/branches/gone"));
        assertThat(FileSearch.filesWith(server.data(), marker)).isNotEmpty();
        JsonNode report =
                server.ended(
                        ok(server.post(
                                        G + "/erase",
                                        Map.of("type", "Note", "key", List.of("erased"))))
                                .get("id")
                                .asString());
        assertThat(report.toString()).contains("\"computed vectors\":2");
        assertThat(FileSearch.filesWith(server.data(), marker)).isEmpty();
        assertVectors("main", "a");
        assertThat(provider.texts()).containsOnlyOnce("a");
    }

    @Test
    void rateLimitUsesNoAttemptOfAJobThatProgresses() {
        provider.answer(request ->
                provider.requests().size() % 2 == 1
                        ? EmbeddingServer.vectors(request)
                        : new EmbeddingServer.Answer(429, "slow down"));
        query(
                "main",
                "UNWIND range(1, 96) AS i CREATE (:Note {id: toString(i), body: 'text ' + i})");
        until(() -> server.counter("hedgerow.embedding.texts") == 96);
        assertThat(server.get("/v1/operations").json().findValues("texts"))
                .as("each slice that has progressed succeeds")
                .extracting(JsonNode::asInt)
                .filteredOn(texts -> texts > 0)
                .hasSizeGreaterThanOrEqualTo(2)
                .containsOnly(32);
    }
}
