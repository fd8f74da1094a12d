package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.testsupport.EmbeddingServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Hybrid search over REST. The "meaning" of a text is the proportion of its vowels. */
@Timeout(240)
final class SearchTest {
    private static final String SCHEMA =
            """
            interface Written { id: String }
            node Note implements Written {
                @key(id)
                body: String? @index(text)
                v: Vector(6)? @embed("body") @index(metric: cosine)
            }
            node Memo implements Written { @key(id)  body: String @index(text) }
            node Quote { id: String @key  body: String  v: Vector(6)? @embed("body") }
            edge Cites: Note -> Memo { why: String @index(text) }
            """;

    private static final EmbeddingServer PROVIDER = new EmbeddingServer();
    @TempDir static Path folder;
    private static LiveServer server;

    @BeforeAll
    static void start() throws IOException {
        server = LiveServer.withModels(folder, PROVIDER.model("m"));
        ok(server.post("/v1/graphs", Map.of("name", "typed", "schema", SCHEMA)));
        query(
                "typed",
                "main",
                """
                CREATE (n:Note {id: 'words', body: 'banana banana iiii oooo uuuu eeee'}), (:Note {id: 'both', body: 'a banana ee'}),
                  (:Note {id: 'meaning', body: 'papaya'}), (:Quote {id: 'q', body: 'cocoon'}),
                  (n)-[:Cites {why: 'kiwi'}]->(:Memo {id: 'memo', body: 'kiwi 🦔 kiwi'})\
                """);
        ok(server.post("/v1/graphs", Map.of("name", "open")));
        query("open", "main", "CREATE FULLTEXT INDEX names FOR (n:Thing) ON EACH [n.name]");
        query(
                "open",
                "main",
                "CREATE VECTOR INDEX near FOR (n:Thing) ON n.v OPTIONS {indexConfig: {`vector.dimensions`: 6}}");
        query(
                "open",
                "main",
                "CREATE (:Thing {name: 'red fox', v: [1, 0, 0, 0, 0, 1]}), (:Thing:Pet {name: 'old red dog', v: [0, 1, 0, 0, 0, 1]})");
    }

    @AfterAll
    static void stop() {
        server.close();
        PROVIDER.close();
    }

    private static JsonNode ok(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isLessThan(300);
        return answer.json();
    }

    private static JsonNode query(String graph, String at, String cypher) {
        return ok(
                server.post(
                        "/v1/graphs/" + graph + "/query",
                        Map.of("cypher", cypher, "at", at, "timeoutMs", 120_000)));
    }

    private static Answer search(String graph, Object... fields) {
        var body =
                new HashMap<Object, Object>(Map.of("waitForVectors", true, "timeoutMs", 120_000));
        for (int i = 0; i < fields.length; i += 2) {
            body.put(fields[i], fields[i + 1]);
        }
        return server.post("/v1/graphs/" + graph + "/search", body);
    }

    private static List<String> hits(String graph, Object... fields) {
        return ok(search(graph, fields))
                .get("hits")
                .valueStream()
                .map(hit ->
                        hit.has("edge")
                                ? hit.at("/edge/type")
                                : hit.at(
                                        graph.equals("typed")
                                                ? "/node/key"
                                                : "/node/properties/name"))
                .map(JsonNode::asString)
                .toList();
    }

    @Test
    void fusionCombinesBothRankingsWithTheirWeights() {
        assertThat(hits("typed", "text", "banana", "vectorWeight", 0))
                .containsExactly("words", "both");
        assertThat(hits("typed", "text", "banana", "textWeight", 0))
                .containsExactly("meaning", "both", "words", "q");
        assertThat(hits("typed", "text", "banana", "limit", 3))
                .containsExactly("words", "both", "meaning");
        JsonNode best = ok(search("typed", "text", "banana", "vectorWeight", 2)).at("/hits/0");
        assertThat(best.at("/node/key").asString()).isEqualTo("both");
        assertThat(best.get("score").asDouble()).isCloseTo(1.0 / 62 + 2.0 / 62, within(1e-12));
        assertThat(List.of(best.get("textRank").asInt(), best.get("vectorRank").asInt()))
                .containsExactly(2, 2);
        assertThat(best.at("/node/properties").propertyNames())
                .containsExactlyInAnyOrder("id", "body");
    }

    @Test
    void passageMarksTheWordsOrBeginsTheEmbeddedText() {
        assertThat(
                        ok(search("typed", "text", "kiwi", "types", List.of("Memo")))
                                .at("/hits/0/passage")
                                .toString())
                .isEqualTo(
                        LiveServer.JSON
                                .readTree(
                                        "{\"property\":\"body\",\"text\":\"kiwi 🦔 kiwi\",\"matches\":[[0,4],[8,12]]}")
                                .toString());
        assertThat(
                        ok(search("typed", "text", "kiwi", "types", List.of("Quote")))
                                .at("/hits/0/passage")
                                .toString())
                .isEqualTo("{\"property\":\"body\",\"text\":\"cocoon\",\"matches\":[]}");
    }

    @Test
    void typesSelectNodesEdgesInterfacesAndLabels() {
        assertThat(hits("typed", "text", "kiwi", "vectorWeight", 0))
                .containsExactlyInAnyOrder("memo", "Cites");
        assertThat(hits("typed", "text", "kiwi", "types", List.of("Cites")))
                .containsExactly("Cites");
        assertThat(hits("typed", "text", "kiwi", "types", List.of("Written")))
                .containsExactlyInAnyOrder("memo", "words", "both", "meaning");
        assertThat(hits("open", "text", "red", "types", List.of("Pet"), "limit", 1))
                .containsExactly("old red dog");
        assertThat(hits("open", "text", "red", "types", List.of("Absent"))).isEmpty();
    }

    @Test
    void vectorsWithoutEmbedNeedAVectorOrAModel() {
        JsonNode words = ok(search("open", "text", "red"));
        assertThat(words.get("warnings").toString()).contains("Thing.v was not searched");
        assertThat(words.at("/hits/0/node/properties").toString())
                .isEqualTo("{\"name\":\"red fox\"}");
        assertThat(hits("open", "vector", List.of(0, 1, 0, 0, 0, 1)))
                .containsExactly("old red dog", "red fox");
        assertThat(hits("open", "text", "a", "model", "m"))
                .containsExactly("red fox", "old red dog");
    }

    @Test
    void searchReadsItsBranchOrCommitAndCountsMissingVectors() {
        ok(server.post("/v1/graphs/typed/branches", Map.of("name", "draft")));
        String first =
                query("typed", "draft", "CREATE (:Note {id: 'new', body: 'mango'})")
                        .get("commit")
                        .asString();
        assertThat(hits("typed", "text", "mango", "at", "draft", "limit", 1))
                .containsExactly("new");
        var released = new CompletableFuture<Boolean>();
        PROVIDER.answer(request -> {
            var _ = !request.texts().contains("late fig") || released.join();
            return EmbeddingServer.vectors(request);
        });
        try {
            query("typed", "draft", "MATCH (n:Note {id: 'new'}) SET n.body = 'late fig'");
            JsonNode early =
                    ok(search("typed", "text", "fig", "at", "draft", "waitForVectors", false));
            assertThat(early.get("missingVectors").asInt()).isOne();
            assertThat(early.get("hits").valueStream().filter(hit -> hit.has("textRank")))
                    .singleElement()
                    .matches(hit -> !hit.has("vectorRank"));
        } finally {
            released.complete(true);
        }
        assertThat(ok(search("typed", "text", "fig", "at", "draft")).get("missingVectors").asInt())
                .isZero();
        assertThat(hits("typed", "text", "mango", "at", first, "limit", 1)).containsExactly("new");
        assertThat(hits("typed", "text", "mango")).doesNotContain("new");
    }

    @Test
    void textHasNoSyntax() {
        assertThat(hits("typed", "text", "(banana AND \"", "vectorWeight", 0))
                .containsExactly("words", "both");
    }

    @Test
    void typedGraphWithoutAnIndexIsScanned() {
        String schema =
"""
node Town { name: String @key  size: I32?  tags: [String]? }
node Lake { name: String @key  size: String? }
edge Near: Town -> Lake { why: String }
""";
        ok(server.post("/v1/graphs", Map.of("name", "plain", "schema", schema)));
        assertThat(hits("plain", "text", "swan")).isEmpty();
        query(
                "plain",
                "main",
                "CREATE (:Town {name: 'Ulm', size: 1, tags: ['swan']})-[:Near {why: 'a swan'}]->(:Lake {name: 'Swan', size: 'large'})");

        assertThat(hits("plain", "text", "swan")).containsExactlyInAnyOrder("Ulm", "Swan", "Near");
        assertThat(hits("plain", "text", "swan", "types", List.of("Lake"))).containsExactly("Swan");
        assertThat(search("plain", "text", "swan", "types", List.of("Town")).body())
                .contains("@index(text)", "Town.name, Town.tags.");
    }

    @Test
    void openGraphWithoutAnIndexIsScannedAndItsAdviceRuns() {
        ok(server.post("/v1/graphs", Map.of("name", "loose")));
        assertThat(hits("loose", "text", "swan")).isEmpty();
        query(
                "loose",
                "main",
                "CREATE (:`A b` {`c``d`: 'swan', n: 1})-[:SAW {why: 'swan'}]->(:B {text: 'a swan'})");
        assertThat(hits("loose", "text", "swan")).hasSize(3);

        for (List<String> types : List.of(List.of("SAW"), List.of("A b", "B"))) {
            String at = "try" + types.size();
            ok(server.post("/v1/graphs/loose/branches", Map.of("name", at)));
            String warning =
                    ok(search("loose", "text", "swan", "types", types, "at", at))
                            .at("/warnings/0")
                            .asString();
            query("loose", at, warning.substring(warning.indexOf("CREATE")));

            JsonNode indexed = ok(search("loose", "text", "swan", "at", at));
            assertThat(indexed.get("hits")).hasSameSizeAs(types);
            assertThat(indexed.get("warnings")).isEmpty();
        }
    }

    @Test
    void scanLeavesOutWhatExceedsItsLimitAndSaysSo() {
        ok(server.post("/v1/graphs", Map.of("name", "wide")));
        query(
                "wide",
                "main",
                "CREATE (w:Wide), (:Small {text: 'swan'}) SET w = apoc.map.fromPairs([i IN range(0, 64) | ['p' + i, 'swan']])");

        JsonNode found = ok(search("wide", "text", "swan"));

        assertThat(found.get("hits")).hasSize(1);
        assertThat(found.at("/warnings/1").asString()).contains("left out Wide");
        assertThat(search("wide", "text", "swan", "types", List.of("Wide")).body())
                .contains("invalid_request", "no index to search", "CREATE FULLTEXT INDEX");
    }

    @Test
    void requestThatCannotBeAnsweredSaysWhy() {

        assertThat(search("typed", "text", " ").body()).contains("requires 'text' or 'vector'");
        assertThat(search("typed", "text", "a", "types", List.of("Nate")).body())
                .contains("no type 'Nate'", "Note");
        assertThat(search("typed", "text", "a", "vector", List.of(1, 2)).body())
                .contains("Note.v was not searched: it has 6 dimensions, but the vector has 2");
        assertThat(search("typed", "text", "a", "model", "m").body())
                .contains("applies only to vector indexes without @embed");
        assertThat(search("open", "text", "a", "model", "x").body())
                .contains("no embedding model 'x'");
        assertThat(search("open", "vector", List.of(0, 0, 0, 0, 0, 0)).body())
                .contains("invalid_request", "\"Vector coordinates");
        assertThat(search("typed", "text", "a", "types", List.of("Memo"), "textWeight", 0).body())
                .contains("weight of 0");
        assertThat(search("typed", "text", "a", "limit", 201).body())
                .contains("'limit' must be between 1 and 200");
        assertThat(search("typed", "text", "a", "textWeight", -1).body())
                .contains("'textWeight' must be between 0 and 1000");
    }

    private static final String FACTS =
            "CREATE VECTOR INDEX %s IF NOT EXISTS FOR %s ON f.embedding OPTIONS {indexConfig: {%s}}";

    private static void createFacts(String graph) {
        ok(server.post("/v1/graphs", Map.of("name", graph)));
        query(graph, "main", "CREATE FULLTEXT INDEX words FOR (f:Fact) ON EACH [f.name]");
        query(graph, "main", FACTS.formatted("meaning", "(f:Fact)", "`hedgerow.embed`: 'name'"));
        query(
                graph,
                "main",
                "CREATE (:Fact {name: 'papaya'})-[:SAYS {`it\'s`: 'banana'}]->(:Fact {name: 'kiwi'})");
    }

    @Test
    void indexOfAnOpenGraphEmbedsItsTexts() {
        createFacts("facts");
        assertThat(hits("facts", "text", "banana")).containsExactly("papaya", "kiwi");
        assertThat(ok(search("facts", "text", "banana")).at("/hits/0/passage/text").asString())
                .isEqualTo("papaya");
        query(
                "facts",
                "main",
                FACTS.formatted(
                        "says",
                        "()-[f:SAYS]-()",
                        "`hedgerow.embed`: \"it's\", `hedgerow.model`: 'm'"));
        String shown =
                "SHOW INDEXES YIELD name, createStatement WHERE name = 'says' RETURN createStatement";
        String statement = query("facts", "main", shown).at("/rows/0/0").asString();
        query("facts", "main", "DROP INDEX says");
        query("facts", "main", statement);
        assertThat(statement).contains("`hedgerow.model`: 'm'");
        assertThat(hits("facts", "text", "banana"))
                .containsExactlyInAnyOrder("SAYS", "papaya", "kiwi");
        assertThat(
                        query("facts", "main", "MATCH (f)-[r]->() RETURN f, r, f.embedding AS v")
                                .get("rows")
                                .toString())
                .doesNotContain("embedding");

        ok(server.post("/v1/graphs/facts/branches", Map.of("name", "draft")));
        query("facts", "draft", "CREATE (:Fact {name: 'cocoon'})");
        String nearest =
                "CALL hedgerow.embed('ooo') YIELD vector CALL db.index.vector.queryNodes('meaning', 1, vector) YIELD node RETURN node.name";
        Answer preview =
                server.post(
                        "/v1/graphs/facts/query",
                        Map.of(
                                "cypher",
                                nearest,
                                "merge",
                                "draft",
                                "waitForVectors",
                                true,
                                "timeoutMs",
                                120_000));
        assertThat(ok(preview).at("/rows/0/0").asString()).isEqualTo("cocoon");
    }

    @Test
    void invalidEmbedOptionsAreRefused() {
        Map.of(
                        "`hedgerow.embed`: 'name', `hedgerow.model`: 'x'",
                        "no embedding model 'x', only 'm'",
                        "`hedgerow.model`: 'm'",
                        "a model needs the option embed",
                        "`hedgerow.embed`: 'embedding'",
                        "another name for its vectors",
                        "`hedgerow.embed`: null",
                        "hedgerow.embed must be a string",
                        "`hedgerow.embed`: ''",
                        "embed must be a name")
                .forEach((options, message) ->
                        assertThat(
                                        server.post(
                                                        "/v1/graphs/open/query",
                                                        Map.of(
                                                                "cypher",
                                                                FACTS.formatted(
                                                                        "wrong",
                                                                        "(f:Fact)",
                                                                        options)))
                                                .body())
                                .contains(message));
    }

    @Test
    void wordsAreSearchedWhileTheModelFailsOrIsSilent() {
        createFacts("unlucky");
        var release = new CompletableFuture<Boolean>();
        PROVIDER.answer(request ->
                request.texts().contains("kiwi fails")
                                || (request.texts().contains("kiwi hangs") && release.join())
                        ? new EmbeddingServer.Answer(503, "down")
                        : EmbeddingServer.vectors(request));
        try {
            JsonNode failed = ok(search("unlucky", "text", "kiwi fails", "waitForVectors", false));
            assertThat(failed.get("hits")).hasSize(1);
            assertThat(failed.get("warnings").toString())
                    .contains("Semantic search was skipped", "503");
            JsonNode silent =
                    ok(
                            search(
                                    "unlucky",
                                    "text",
                                    "kiwi hangs",
                                    "waitForVectors",
                                    false,
                                    "timeoutMs",
                                    2_000));
            assertThat(silent.get("hits")).hasSize(1);
            assertThat(silent.get("warnings").toString())
                    .contains("did not answer within 1,000 ms");
            assertThat(search("unlucky", "text", "kiwi fails").body())
                    .contains("unavailable", "503");
        } finally {
            release.complete(true);
            PROVIDER.answer(EmbeddingServer::vectors);
        }
    }
}
