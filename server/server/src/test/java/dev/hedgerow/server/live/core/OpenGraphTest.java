package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Eventually;
import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Open graphs over HTTP. */
@Timeout(300)
@SystemTier
final class OpenGraphTest {
    private static final String GRAPH = "/v1/graphs/g";
    private static final String UNIQUE = "CREATE CONSTRAINT FOR (p:P) REQUIRE p.mail IS UNIQUE";

    @TempDir Path folder;

    private LiveServer started(String... statements) throws IOException {
        var server = new LiveServer(folder);
        ok(server.post("/v1/graphs", Map.of("name", "g")));
        List.of(statements).forEach(each -> rows(server, "main", each));
        ok(server.post(GRAPH + "/branches", Map.of("name", "dev")));
        return server;
    }

    private static JsonNode ok(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isLessThan(300);
        return answer.json();
    }

    private static JsonNode rows(LiveServer server, String at, String cypher) {
        return ok(server.post(GRAPH + "/query", Map.of("cypher", cypher, "at", at))).get("rows");
    }

    private static String text(JsonNode json) {
        return json.toString().replace("\\\"", "").replace("\"", "");
    }

    @Test
    void answersShowLabelsAndCaptionsAndNoSystemTypes() throws IOException {
        try (var server =
                started("MERGE (a:P:Q {name: 'Ada'}) MERGE (b:P {name: 'Bob'}) CREATE ({x: 1})")) {
            rows(
                    server,
                    "dev",
                    "MATCH (a:Q), (b {name: 'Bob'}) CREATE (a)-[:KNOWS {since: date('2020-01-01')}]->(b) SET a.name = 'Ida' REMOVE a:Q");
            JsonNode ida = rows(server, "dev", "MATCH (n {name: 'Ida'}) RETURN n").at("/0/0");
            JsonNode diff = ok(server.get(GRAPH + "/diff?from=main&to=dev"));
            JsonNode schema = ok(server.get(GRAPH + "/schema?at=dev&counts=true"));

            assertThat(text(ida.get("caption"))).isEqualTo("P {name: Ida}");
            assertThat(text(rows(server, "dev", "MATCH (n {x: 1}) RETURN n").at("/0/0/labels")))
                    .isEqualTo("[]");
            assertThat(diff.get("changes"))
                    .extracting(change ->
                            change.at("/view/subject").asString()
                                    + text(change.path("entity"))
                                    + text(change.get("data")))
                    .containsExactly(
                            "P \"Ida\"{labelsBefore:[P,Q],labels:[P]}{name:Ida}",
                            "P \"Ida\" -KNOWS-> P \"Bob\"{since:{$date:2020-01-01}}");
            assertThat(text(schema.get("counts"))).isEqualTo("{P:2,KNOWS:1}");
            assertThat(text(schema.at("/edges/0/properties")))
                    .isEqualTo("[{name:since,type:Date,nullable:true}]");
            assertThat(diff + server.get(GRAPH).body() + server.get(GRAPH + "/log?on=dev").body())
                    .doesNotContain("Retired");
            String key = ida.get("key").asString();
            assertThat(ok(server.get(GRAPH + "/nodes/P/" + key + "/history?on=dev")).get("commits"))
                    .hasSize(2);
            assertThat(text(ok(server.get(GRAPH + "/nodes/Q/" + key)).at("/node/properties")))
                    .isEqualTo("{name:Ada}");
            assertThat(server.get(GRAPH + "/nodes/Q/" + key + "?at=dev").status()).isEqualTo(404);
            assertThat(rows(server, "dev", "CALL db.schema.visualization()")).hasSize(1);
        }
    }

    @Test
    void unifyKeepsEntitiesApartWhoseIdsCollide() throws IOException {
        try (var server = started("CREATE (:Shop)")) {
            for (String branch : List.of("main", "dev")) {
                rows(
                        server,
                        branch,
                        "MATCH (s:Shop) MERGE (c:Cart {user: 1}) CREATE (c)-[:HAS]->(:Item {of: '%1$s'}) MERGE (s)-[r:OWES {month: 1}]->(s) SET r.to = '%1$s'"
                                .formatted(branch));
                rows(
                        server,
                        branch,
                        "MATCH (c:Cart), ()-[r:OWES]->() REMOVE c:Cart SET c:Order, r.month = 2");
            }
            assertThat(server.post(GRAPH + "/merge", Map.of("from", "dev")).body())
                    .contains("id-collision", "branch unify");
            ok(server.post(GRAPH + "/branches", Map.of("name", "older", "from", "dev")));
            ok(server.post(GRAPH + "/branches", Map.of("name", "oldest", "from", "dev")));
            rows(server, "older", "MATCH (o:Order) SET o.paid = true");
            rows(server, "main", "MATCH (o:Order) SET o.gift = true");

            ok(server.post(GRAPH + "/merge/unify", Map.of("from", "dev")));
            ok(server.post(GRAPH + "/merge", Map.of("from", "dev")));

            assertThat(
                            text(
                                    rows(
                                            server,
                                            "main",
                                            "MATCH (o:Order)-->(i) WITH o, collect(i.of) AS items RETURN items ORDER BY items")))
                    .isEqualTo("[[[dev]],[[main]]]");
            assertThat(
                            text(
                                    rows(
                                            server,
                                            "main",
                                            "MATCH ()-[r:OWES]->() RETURN r.to ORDER BY r.to")))
                    .isEqualTo("[[dev],[main]]");
            assertThat(server.post(GRAPH + "/merge", Map.of("from", "older")).body())
                    .as("a fork from before the new ids")
                    .contains("id-collision");
            rows(server, "oldest", "MATCH (o:Order) CREATE (o)-[:HAS]->(:Item {of: 'oldest'})");
            assertThat(server.post(GRAPH + "/merge", Map.of("from", "oldest")).body())
                    .as("a fork that only adds a relationship")
                    .contains("id-collision");

            ok(server.post(GRAPH + "/merge/unify", Map.of("from", "oldest")));
            ok(server.post(GRAPH + "/merge", Map.of("from", "oldest")));

            assertThat(
                            text(
                                    rows(
                                            server,
                                            "main",
                                            "MATCH (o:Order)-->(i) WITH o, i ORDER BY i.of WITH o, collect(i.of) AS items RETURN items ORDER BY items")))
                    .isEqualTo("[[[dev,oldest]],[[main]]]");
            assertThat(rows(server, "main", "MATCH ()-[r:OWES]->() RETURN r")).hasSize(2);
        }
    }

    @Test
    void reviewShowsACollisionThatItsBranchHasResolvedByAJoin() throws IOException {
        try (var server = started("CREATE (:Shop)")) {
            for (String branch : List.of("main", "dev")) {
                rows(server, branch, "MERGE (c:Cart {user: 1})");
                rows(server, branch, "MATCH (c:Cart) REMOVE c:Cart SET c:Order");
            }
            String collision =
                    server.post(GRAPH + "/merge", Map.of("from", "dev"))
                            .json()
                            .at("/conflicts/0/entity")
                            .asString();
            var join = List.of(Map.of("entity", collision, "take", "theirs"));
            ok(
                    server.post(
                            GRAPH + "/merge",
                            Map.of("from", "main", "into", "dev", "resolutions", join)));

            String review =
                    ok(server.post(GRAPH + "/reviews", Map.of("from", "dev", "title", "t")))
                            .get("id")
                            .asString();

            assertThat(server.get(GRAPH + "/reviews/" + review).body())
                    .contains("resolved 1 id collision");
        }
    }

    @Test
    void entityThatIsCreatedAgainIsShownAndNotUnifiedWithTheDeletedOne() throws IOException {
        try (var server = started(UNIQUE)) {
            rows(server, "main", "CREATE (:P {mail: 'a', at: 1})");
            rows(server, "dev", "CREATE (:P {mail: 'a', at: 1})");
            assertThat(ok(server.get(GRAPH + "/diff?from=main&to=dev")).get("changes")).isEmpty();
            ok(server.post(GRAPH + "/merge", Map.of("from", "dev")));
            rows(server, "dev", "MATCH (p:P) DELETE p CREATE (:P {mail: 'a', at: 1})");

            assertThat(server.post(GRAPH + "/merge/dry-run", Map.of("from", "dev")).body())
                    .contains("\"recreated\":1");

            rows(server, "main", "MATCH (p:P) SET p.secret = 1");
            assertThat(server.post(GRAPH + "/merge/unify", Map.of("from", "dev")).body())
                    .contains("a uniqueness constraint allows only one");
        }
    }

    @Test
    void unifiedDuplicateThatHasLostItsIdentityIsNoCollision() throws IOException {
        try (var server = started(UNIQUE)) {
            rows(server, "main", "CREATE (:P {mail: 'a', ours: 1})");
            rows(server, "main", "MATCH (p:P) SET p.mail = 'b'");
            rows(server, "dev", "CREATE (:P {mail: 'b', theirs: 1})");

            ok(server.post(GRAPH + "/merge/unify", Map.of("from", "dev")));
            ok(server.post(GRAPH + "/merge", Map.of("from", "dev")));

            assertThat(text(rows(server, "main", "MATCH (p:P) RETURN p.ours, p.theirs")))
                    .isEqualTo("[[1,1]]");
        }
    }

    @Test
    void propertiesOfNodesCountAgainstTheSizeOfAResult() throws IOException {
        try (var server = started("CREATE (:M {e: [j IN range(1, 1536) | j / 7.0]})")) {
            var query = Map.of("cypher", "MATCH (m:M) RETURN [i IN range(1, 3000) | m]");

            assertThat(ok(server.post(GRAPH + "/query", query)).path("truncated").asBoolean())
                    .isTrue();
        }
    }

    /** More than one transaction holds. */
    @Test
    void checksRunOnAMergeOfManyVectors() throws IOException {
        try (var server = started()) {
            for (int i = 0; i < 14; i++) {
                rows(
                        server,
                        "dev",
                        "WITH [j IN range(1, 1536) | j / 7.0] AS e UNWIND range(1, 100) AS i CREATE (:M {uses: 0, e: e})");
            }
            Map.of("passes", "m.uses < 0", "fails", "m.uses = 0", "breaks", "1 / m.uses = 1")
                    .forEach((name, test) ->
                            ok(
                                    server.ask(
                                            server.token(),
                                            "PUT",
                                            GRAPH + "/stored-queries/" + name,
                                            Map.of(
                                                    "kind",
                                                    "check",
                                                    "cypher",
                                                    "MATCH (m:M) WHERE %s RETURN m.uses"
                                                            .formatted(test)))));

            String review =
                    GRAPH
                            + "/reviews/"
                            + server.post(GRAPH + "/reviews", Map.of("from", "dev")).text("id");

            JsonNode effect = ok(server.get(review)).get("effect");
            assertThat(text(effect.get("failedChecks"))).isEqualTo("[breaks,fails]");
            assertThat(effect.get("checksNotRun").propertyNames()).containsExactly("breaks");
            assertThat(server.post(review + "/merge", Map.of()).body())
                    .contains("fails fails and is not checked by breaks", "by zero");
            ok(
                    server.ask(
                            server.token(),
                            "PUT",
                            "/v1/tiers/standard",
                            Map.of("queryBytes", 40 << 20)));
            var onChanges =
                    Map.of(
                            "kind",
                            "check",
                            "cypher",
                            "CALL hedgerow.changes() YIELD kind WITH kind WHERE kind = '' RETURN kind");
            ok(server.ask(server.token(), "PUT", GRAPH + "/stored-queries/changes", onChanges));
            // Only the check that reads the changes needs them in memory.
            Eventually.holds(() -> {
                // a new commit, because the result before is cached
                rows(server, "main", "CREATE (:Other)");
                assertThat(server.post(review + "/merge", Map.of()).body())
                        .contains(
                                "fails fails and is not checked by breaks",
                                "is not checked by changes, which could not run",
                                "memory")
                        .doesNotContain("passes");
            });
        }
    }

    @Test
    void unifiedDuplicatesMergeWithThePropertiesAndRelationshipsOfBoth() throws IOException {
        try (var server = started(UNIQUE, "MERGE (:Town {name: 'Ulm'})")) {
            String link =
                    "MATCH (t:Town), (a:P {mail: 'a'}), (b:P {mail: 'b'}) MERGE (a)-[:IN]->(t) MERGE (a)-[:KNOWS]->(b) CREATE (a)-[:%s]->(a)";
            rows(server, "main", "UNWIND ['a', 'b'] AS m MERGE (p:P {name: m}) RETURN p");
            rows(server, "main", "MATCH (p:P) SET p.mail = p.name");
            rows(server, "main", link.formatted("OURS"));
            rows(
                    server,
                    "dev",
                    "UNWIND ['a', 'b'] AS m CREATE (:P:Dev {mail: m, born: date('2000-01-01'), score: 1.0})");
            rows(server, "dev", link.formatted("THEIRS"));
            String id =
                    ok(server.post(GRAPH + "/merge/dry-run", Map.of("from", "dev")))
                            .at("/conflicts/0/entity")
                            .asString();
            var chosen =
                    server.post(
                            GRAPH + "/merge",
                            Map.of(
                                    "from",
                                    "dev",
                                    "resolutions",
                                    List.of(Map.of("entity", id, "take", "ours"))));
            assertThat(chosen.text("detail")).contains("by choosing a side");

            JsonNode first =
                    ok(
                            server.post(
                                    GRAPH + "/merge/unify",
                                    Map.of("from", "dev"),
                                    "Idempotency-Key",
                                    "k"));
            JsonNode repeated =
                    ok(
                            server.post(
                                    GRAPH + "/merge/unify",
                                    Map.of("from", "dev"),
                                    "Idempotency-Key",
                                    "k"));
            JsonNode next = ok(server.post(GRAPH + "/merge/unify", Map.of("from", "dev")));
            ok(server.post(GRAPH + "/merge", Map.of("from", "dev")));

            assertThat(repeated.get("counts")).isNotEmpty().isEqualTo(first.get("counts"));
            assertThat(next.get("counts")).isEmpty();
            assertThat(
                            text(
                                    rows(
                                            server,
                                            "main",
                                            "MATCH (p:P:Dev) RETURN p.name, p.mail, p.born.year, p.score ORDER BY p.name")))
                    .isEqualTo("[[a,a,2000,1.0],[b,b,2000,1.0]]");
            assertThat(
                            text(
                                    rows(
                                            server,
                                            "main",
                                            "MATCH ({name: 'a'})-[r]->(m) RETURN type(r), m.name ORDER BY type(r)")))
                    .isEqualTo("[[IN,Ulm],[KNOWS,b],[OURS,a],[THEIRS,a]]");
        }
    }

    @Test
    void nodeThatBothBranchesHaveIsNotUnified() throws IOException {
        try (var server = started(UNIQUE, "CREATE (:P {mail: 'a', balance: 10})")) {
            rows(server, "main", "MATCH (p) SET p.mail = 'b'");
            rows(server, "dev", "CREATE (:P {mail: 'b', balance: 0})");

            assertThat(server.post(GRAPH + "/merge/unify", Map.of("from", "dev")).text("detail"))
                    .contains("exists on both branches");
        }
    }

    @Test
    void revokedTokenCommitsNoFurtherBatch() throws IOException {
        try (var server = started();
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            JsonNode token =
                    ok(server.post("/v1/tokens", Map.of("name", "robin", "right", "write")));
            String head = server.get(GRAPH).text("commit");
            var batches =
                    Map.of(
                            "cypher",
                            "UNWIND range(1, 5000) AS i CALL (i) { CREATE (:B) } IN TRANSACTIONS OF 1 ROW");
            var answer =
                    CompletableFuture.supplyAsync(
                            () ->
                                    server.ask(
                                            token.get("token").asString(),
                                            "POST",
                                            GRAPH + "/query",
                                            batches),
                            threads);
            assertThat(ok(server.get(GRAPH + "/feed?waitMs=30000&after=" + head)).get("commits"))
                    .isNotEmpty();

            ok(server.delete("/v1/tokens/" + token.get("id").asString()));

            assertThat(answer.join().code()).isEqualTo("unauthenticated");
            assertThat(rows(server, "main", "MATCH (n) RETURN count(n)").at("/0/0").asInt())
                    .isLessThan(5_000);
        }
    }

    @Test
    void rowsWithoutIdsGetThoseOfMerge() throws IOException {
        try (var server = started(UNIQUE)) {
            rows(server, "dev", "MERGE (:P {mail: 'a'}) MERGE (:Town {name: 'Ulm'})");
            String file =
                    """
                    {"type": "Node", "data": {"labels": ["P"], "properties": {"mail": "a"}}}
                    {"type": "Node", "data": {"labels": ["Town"], "identity": [":Town", ".name"], "properties": {"name": "Ulm"}}}
                    """;
            ok(server.post(GRAPH + "/load", file, "Content-Type", "application/x-ndjson"));

            String ids = "MATCH (n) RETURN elementId(n) AS id ORDER BY id";
            assertThat(rows(server, "main", ids)).hasSize(2).isEqualTo(rows(server, "dev", ids));
        }
    }

    @Test
    void thirtyConcurrentIndexesAreCreatedBesideWriters() throws IOException {
        try (var server = started();
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var all =
                    IntStream.range(0, 60)
                            .mapToObj(i ->
                                    CompletableFuture.runAsync(
                                            () ->
                                                    rows(
                                                            server,
                                                            "main",
                                                            i % 2 == 0
                                                                    ? "CREATE INDEX FOR (n:L%d) ON (n.p%1$d)"
                                                                            .formatted(i)
                                                                    : "MERGE (:L%d {p%1$d: 1})"
                                                                            .formatted(i - 1)),
                                            threads))
                            .toList();
            all.forEach(CompletableFuture::join);

            assertThat(rows(server, "main", "SHOW RANGE INDEXES")).hasSize(30);
            assertThat(rows(server, "main", "MATCH (n) RETURN n")).hasSize(30);
        }
    }

    @Test
    void erasedNodeIsInNoFile() throws IOException {
        String marker = "kQ7x2-marker";
        try (var server =
                started(
                        UNIQUE,
                        "MERGE (p:P {mail: '%s-mail'}) SET p.note = '%1$s-note' CREATE (p)-[:R {why: '%1$s-why'}]->(:Other)"
                                .formatted(marker))) {
            rows(server, "dev", "MATCH (p:P) SET p.mail = '%s-new'".formatted(marker));
            String id =
                    rows(server, "main", "MATCH (p:P) RETURN elementId(p)").at("/0/0").asString();
            server.ended(ok(server.post(GRAPH + "/compact", null)).get("id").asString());
            assertThat(FileSearch.filesWith(server.data(), marker)).isNotEmpty();

            JsonNode ended =
                    server.ended(
                            ok(server.post(
                                            GRAPH + "/erase",
                                            Map.of("type", "Node", "key", List.of(id))))
                                    .get("id")
                                    .asString());

            assertThat(ended.get("state").asString()).as(ended.toString()).isEqualTo("succeeded");
            assertThat(FileSearch.filesWith(server.data(), marker)).isEmpty();
            assertThat(
                            text(
                                    rows(
                                            server,
                                            "dev",
                                            "MATCH (n) OPTIONAL MATCH (n)-[r]-() RETURN labels(n), r")))
                    .isEqualTo("[[[Other],null]]");
        }
    }
}
