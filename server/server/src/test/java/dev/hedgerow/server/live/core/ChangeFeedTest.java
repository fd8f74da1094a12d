package dev.hedgerow.server.live.core;

import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The change feed over HTTP. {@link FeatureModelTest} follows it through all features. */
@Timeout(120)
final class ChangeFeedTest {
    private static final String GRAPHS = "/v1/graphs/";

    private static final String TYPES =
            """
            node Item {
              shop: String
              day: Date
              @key(shop, day)
              size: I64? @default(1)
              big: U64?
              price: Decimal(30,2)?
              ratio: F32?
              v: Vector(2)?
              extra: Json?
            }
            node Note { text: String }
            edge About: Note -> Item @multi
            edge Rated: Note -> Item { by: String @key  stars: I32? }
            """;

    @TempDir static Path folder;
    private static LiveServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static void create(String graph, String schema) {
        ok(server.post("/v1/graphs", Map.of("name", graph, "schema", schema)));
    }

    private static String run(String graph, String cypher) {
        return ok(server.post(GRAPHS + graph + "/query", Map.of("cypher", cypher))).text("commit");
    }

    private static void load(String graph, String lines) {
        var type = Map.of("Content-Type", "application/x-ndjson");
        ok(server.ask(server.token(), "POST", GRAPHS + graph + "/load", lines, type));
    }

    private static void apply(String graph, String schema) {
        Answer plan = ok(server.post(GRAPHS + graph + "/schema/apply", Map.of("schema", schema)));
        if (plan.json().has("operation")) {
            done(server, plan);
        }
    }

    private static List<String> export(String graph, String at) {
        return ok(server.get(GRAPHS + graph + "/export?at=" + at)).body().lines().sorted().toList();
    }

    /** Passes the feed to {@code schema apply} and {@code load} of another graph, unchanged. */
    private static void replicate(String graph, String replica) {
        var lines = new StringBuilder();
        JsonNode page = ok(server.get(GRAPHS + graph + "/feed?limit=1")).json();
        // A fork has the seed from which an open graph derives its ids.
        ok(server.post(GRAPHS + graph + "/fork", Map.of("name", replica, "at", page.get("next"))));
        while (!page.get("commits").isEmpty()) {
            String next = page.get("next").asString();
            page = ok(server.get(GRAPHS + graph + "/feed?maxRows=2&after=" + next)).json();
            for (JsonNode part : page.get("commits")) {
                assertThat(part.get("needsSnapshot").asBoolean()).isFalse();
                if (part.has("schema")) {
                    apply(replica, part.get("schema").asString());
                }
                part.get("changes").forEach(row -> lines.append(row).append('\n'));
                if (part.get("last").asBoolean()) {
                    if (!lines.isEmpty()) {
                        load(replica, lines.toString());
                    }
                    lines.setLength(0);
                    assertThat(export(replica, "main"))
                            .isEqualTo(export(graph, part.get("commit").asString()));
                }
            }
        }
    }

    @Test
    void loadReadsTheFeedOfATypedGraph() {
        create("typed", TYPES);
        load(
                "typed",
                """
                {"type":"Item","data":{"shop":"a","day":"2026-01-31","big":18446744073709551615,"price":"1234567890123456789012.34","ratio":0.1,"v":[0.1,2],"extra":{"a":[null]}}}
                {"type":"Item","data":{"shop":"b","day":"2026-01-31"}}
                {"type":"Note","id":"n1","data":{"text":"one"}}
                {"edge":"About","from":"n1","to":["a","2026-01-31"]}
                {"edge":"Rated","from":"n1","to":["a","2026-01-31"],"data":{"by":"ann","stars":3}}
                """);
        run("typed", "MATCH (i:Item {shop: 'a'}) SET i.size = null, i.ratio = null");
        apply("typed", TYPES.replace("text: String", "body: String @rename_from(\"text\")"));
        run("typed", "MATCH (n:Note) DETACH DELETE n");
        run("typed", "MATCH (i:Item {shop: 'b'}) DELETE i");
        var query = Map.of("cypher", "RETURN 7");
        ok(server.ask(server.token(), "PUT", GRAPHS + "typed/stored-queries/seven", query));

        replicate("typed", "typed-replica");

        assertThat(ok(server.get(GRAPHS + "typed-replica/stored-queries")).body())
                .contains("RETURN 7");
    }

    @Test
    void loadReadsTheFeedOfAnOpenGraph() {
        create("open", "open");
        run("open", "MERGE (a:A:B {k: 1}) MERGE (b:A {k: 2}) MERGE (a)-[:R {on: date()}]->(b)");
        run("open", "CREATE CONSTRAINT FOR (a:A) REQUIRE a.k IS UNIQUE");
        run("open", "MATCH (a:B) SET a.k = 3, a.big = 9007199254740993, a.whole = 1.0");
        run("open", "MATCH (a:B) DETACH DELETE a");

        replicate("open", "open-replica");

        assertThat(ok(server.get(GRAPHS + "open/feed")).body()).contains("identity", "RetiredId");
    }

    @Test
    void pageNamesTheGraphItsHeadAndItsRelease() {
        create("pinned", "open");
        String released = run("pinned", "CREATE (:A)");
        assertThat(ok(server.get(GRAPHS + "pinned/feed")).json().has("release")).isFalse();
        ok(server.post(GRAPHS + "pinned/release", Map.of("action", "promote")));
        String head = run("pinned", "CREATE (:A)");

        Answer page = ok(server.get(GRAPHS + "pinned/feed?limit=1"));

        assertThat(page.text("graphId")).isEqualTo(server.get(GRAPHS + "pinned").text("id"));
        assertThat(page.text("head")).isEqualTo(head);
        assertThat(page.text("release")).isEqualTo(released);
    }

    @ParameterizedTest
    @ValueSource(strings = {"open", "node Sale { k: I64 @key }"})
    void commitThatADumpLacksIsRefusedAfterItsRestore(String schema) {
        String name = "sales" + schema.length();
        String graph = GRAPHS + name;
        create(name, schema);
        String kept = run(name, "CREATE (:Sale {k: 1})");
        String dump = ok(server.get(graph + "/dump")).body();
        String lost = run(name, "CREATE (:Sale {k: 2})");
        ok(server.delete(graph));
        ok(server.ask(server.token(), "PUT", graph + "/dump", dump));
        run(name, "CREATE (:Sale {k: 3})");

        assertThat(server.get(graph + "/feed?after=" + lost).code()).isEqualTo("commit_not_found");
        assertThat(server.post(graph + "/query", atLeast(lost)).code())
                .isEqualTo("commit_not_found");
        ok(server.get(graph + "/feed?after=" + kept));
        ok(server.post(graph + "/query", atLeast(kept)));
    }

    private static Map<String, String> atLeast(String commit) {
        return Map.of("cypher", "MATCH (s:Sale) RETURN s.k", "minCommit", commit);
    }
}
