package dev.hedgerow.server.live.uploads;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.uploads.ImportedGraph.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * The limit of one outgoing relationship, on every write path of an open graph, and as imports
 * declare it.
 */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SystemTier
final class ToOneTest {
    private static final String RULE = "open\nnode Town { @card(IN, 0..1, name: \"one\") }";
    private static final String TOO_MANY = "at least 2 outgoing relationships of type IN";
    private static final String LINK =
            "MATCH (t {id: %d}), (r:Region {id: %d}) CREATE (t)-[:IN]->(r)";

    private LiveServer small;
    private LiveServer bulk;
    private int serial;

    @BeforeAll
    void start(@TempDir Path one, @TempDir Path other) throws IOException {
        small = new LiveServer(one);
        bulk = LiveServer.withBulkPaths(other, List.of());
    }

    @AfterAll
    void stop() {
        small.close();
        bulk.close();
    }

    /** Town 1 is in one region, town 2 in none, and shop 3 in two. */
    private ImportedGraph towns(LiveServer server) {
        var graph = new ImportedGraph(server, server.token(), "g" + serial++, "main");
        ok(server.post("/v1/graphs", Map.of("name", graph.name())));
        graph.rows(
                """
                CREATE (n:Region {id: 10}), (s:Region {id: 11}), (:Town {id: 2}),
                  (n)<-[:IN]-(:Town {id: 1})-[:NEAR]->(s), (n)<-[:IN]-(:Shop {id: 3})-[:IN]->(s)
                """);
        return graph;
    }

    private static void apply(ImportedGraph graph, String schema) {
        JsonNode plan = graph.post("/schema/apply", Map.of("schema", schema, "on", graph.branch()));
        if (plan.hasNonNull("operation")) {
            assertThat(
                            graph.server()
                                    .ended(plan.at("/operation/id").asString())
                                    .get("state")
                                    .asString())
                    .isEqualTo("succeeded");
        }
    }

    private static ImportedGraph limited(ImportedGraph graph) {
        apply(graph, RULE);
        return graph;
    }

    private static Answer write(ImportedGraph graph, String cypher) {
        return graph.server().cypher(graph.token(), graph.name(), graph.branch(), cypher);
    }

    private static Answer merge(ImportedGraph into, String from) {
        return into.server().post(into.path("/merge"), Map.of("from", from, "into", into.branch()));
    }

    private static void assertRejected(Answer answer, String words) {
        assertThat(answer.status()).as(answer.body()).isBetween(400, 499);
        assertThat(answer.body()).contains(words);
    }

    @Test
    void transactionCannotAddASecondRelationshipOrTheLabel() {
        ImportedGraph graph = limited(towns(small));

        assertRejected(write(graph, LINK.formatted(1, 11)), "Town {id: 1} would have " + TOO_MANY);
        assertRejected(write(graph, LINK.formatted(1, 10)), "DROP CONSTRAINT one");
        assertRejected(write(graph, "MATCH (s:Shop) SET s:Town"), TOO_MANY);
        assertRejected(
                write(graph, "CREATE (t:Town) WITH t MATCH (r:Region) CREATE (t)-[:IN]->(r)"),
                TOO_MANY);
        graph.rows(LINK.formatted(3, 10));
        graph.rows("MATCH ({id: 1})-[r:IN]->() DELETE r WITH 1 AS x " + LINK.formatted(1, 11));
        graph.rows("DROP CONSTRAINT one");
        graph.rows(LINK.formatted(1, 10));
    }

    @Test
    void declarationChecksTheStoredNodesOfItsLabel() {
        ImportedGraph graph = towns(small);
        String shops = RULE.replace("Town", "Shop");

        assertThat(graph.post("/schema/plan", Map.of("schema", shops)).toString())
                .contains("Shop {id: 3} would have " + TOO_MANY);
        Answer applied = small.post(graph.path("/schema/apply"), Map.of("schema", shops));
        assertThat(
                        applied.status() >= 400
                                ? applied.body()
                                : small.ended(applied.json().at("/operation/id").asString())
                                        .toString())
                .contains(TOO_MANY);
        graph.rows(LINK.formatted(3, 10));
    }

    private static String id(ImportedGraph graph, int id) {
        return graph.rows("MATCH (n {id: %d}) RETURN elementId(n)".formatted(id))
                .at("/0/0")
                .asString();
    }

    private static String node(String id, String label) {
        return "{\"op\": \"upsert\", \"type\": \"Node\", \"data\": {\"id\": \"%s\", \"labels\": [\"%s\"]}}\n"
                .formatted(id, label);
    }

    private static String edge(String from, String to, int id) {
        return "{\"edge\": \"Relationship\", \"from\": \"%s\", \"to\": \"%s\", \"data\": {\"id\": \"%s\", \"type\": \"IN\"}}\n"
                .formatted(from, to, new UUID(1, id));
    }

    /** A preview takes the path of a bulk load. */
    @ParameterizedTest
    @ValueSource(strings = {"", "?dryRun=true"})
    void loadJudgesANodeByItsLabelsAfterwards(String query) {
        ImportedGraph graph = limited(towns(small));
        String path = graph.path("/load" + query);
        String fresh = new UUID(2, 2).toString();
        String north = id(graph, 10);
        String second = edge(id(graph, 1), north, 1);
        String two = edge(fresh, north, 2) + edge(fresh, north, 3);

        for (String rows : List.of(second, node(id(graph, 3), "Town"), node(fresh, "Town") + two)) {
            assertRejected(small.ask(small.token(), "POST", path, rows), TOO_MANY);
        }
        String allowed =
                second
                        + node(id(graph, 1), "Village")
                        + node(fresh, "Shop")
                        + two
                        + edge(id(graph, 2), north, 4);
        ok(small.ask(small.token(), "POST", path, allowed));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void mergeChecksALabelFromOneSideAgainstRelationshipsFromTheOther(boolean isBulk) {
        ImportedGraph main = limited(towns(isBulk ? bulk : small));
        main.rows("CREATE (:Farm {id: 4})");
        ImportedGraph linked = main.fork("linked");
        linked.rows(LINK.formatted(4, 10));
        linked.rows(LINK.formatted(4, 11));
        main.rows("MATCH (f:Farm) SET f:Town CREATE (:Other)");

        assertRejected(merge(main, "linked"), TOO_MANY);
        assertRejected(merge(linked, "main"), TOO_MANY);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void mergeChecksARuleFromOneSideAgainstRowsFromTheOther(boolean isBulk) {
        ImportedGraph main = towns(isBulk ? bulk : small);
        ImportedGraph rule = limited(main.fork("rule"));
        main.rows(LINK.formatted(1, 11));

        assertRejected(merge(main, "rule"), TOO_MANY);
        assertRejected(merge(rule, "main"), TOO_MANY);
        rule.rows("MATCH (:Town)-[r:IN]->() DELETE r");
        ok(merge(main, "rule"));
        assertRejected(write(main, LINK.formatted(1, 10)), TOO_MANY);
    }

    private static final String REGIONS = "code,name\nN,North\nS,South\nW,West\n";
    private static final String SECOND_REGION =
            "MATCH (t:Town {id: 1}), (r:Region {code: 'W'}) CREATE (t)-[:HasRegion]->(r)";
    private static final String REGIONS_OF_BON =
            "MATCH (:Town {id: 1})-[:HasRegion]->(r) RETURN r.code ORDER BY r.code";

    private static String[] release(String regionOfBon) {
        return new String[] {
            "regions.csv",
            REGIONS,
            "towns.csv",
            "id,name,region_code\n1,Bon,%s\n2,Kiel,N\n3,Ulm,S\n".formatted(regionOfBon)
        };
    }

    private ImportedGraph imported(Kind kind) {
        return ImportedGraph.create(small, "g" + serial++, kind, release("N"));
    }

    private static String schema(ImportedGraph graph) {
        return graph.server().get(graph.path("/schema")).text("text");
    }

    @ParameterizedTest
    @EnumSource
    void importDeclaresTheLimitOnceAndTheErrorSaysHowToRemoveIt(Kind kind) {
        ImportedGraph graph = imported(kind);
        ok(graph.load(Map.of(), release("S")));
        Answer second = write(graph, SECOND_REGION);

        if (kind.isOpen()) {
            assertRejected(second, "DROP CONSTRAINT import_");
            graph.rows(second.body().replaceAll("(?s).*(DROP CONSTRAINT \\w+).*", "$1"));
        } else {
            assertRejected(second, "HasRegion card out`");
            apply(graph, schema(graph).replace(" @card(0..1)", ""));
        }
        graph.rows("MATCH ()-[r:HasRegion]->() DELETE r");
        ok(graph.load(Map.of("overwrite", true), release("N")));
        ok(graph.load(Map.of("dataset", "other"), release("N")));
        graph.rows(SECOND_REGION);
        assertThat(graph.query(REGIONS_OF_BON)).isEqualTo("[[N],[W]]");
    }

    @ParameterizedTest
    @EnumSource
    void limitDoesNotPreventASecondDataset(Kind kind) {
        ImportedGraph graph = imported(kind);

        ok(
                graph.load(
                        Map.of("dataset", "shops"),
                        "shops.jsonl",
                        "{\"id\": 1, \"name\": \"A\", \"region_code\": [\"N\", \"S\"]}\n"));
        ok(graph.load(Map.of("dataset", "moved", "take", "theirs"), release("S")));
        assertThat(graph.query(REGIONS_OF_BON)).isEqualTo("[[S]]");
        assertRejected(write(graph, SECOND_REGION), "0..1 are allowed");

        Answer lists =
                graph.load(
                        Map.of("dataset", "lists"),
                        "towns.jsonl",
                        "{\"id\": 1, \"name\": \"Bon\", \"region_code\": [\"S\", \"W\"]}\n");
        ok(lists);
        assertThat(lists.body())
                .contains(kind.isOpen() ? "drop cardinality constraint" : "relax @card");
        assertThat(graph.query(REGIONS_OF_BON)).isEqualTo("[[S],[W]]");
    }

    @Test
    void importLimitsOnlyLabelsWithoutSuchRelationships() {
        ImportedGraph used = towns(small);
        used.rows("MATCH (s:Shop), (t:Town {id: 2}) DETACH DELETE t CREATE (s)-[:HasRegion]->(s)");
        used.rows("MATCH (t:Town) REMOVE t:Town");
        ImportedGraph own = used.fork("own");
        own.rows("CREATE (:Town {id: 9})-[:HasRegion]->(:Area)");
        String before = used.head();

        assertThat(used.load(Map.of("dryRun", true), release("N")).body())
                .contains("add cardinality constraint");
        assertThat(used.head()).isEqualTo(before);
        ok(own.load(Map.of(), release("N")));
        ok(used.load(Map.of(), release("N")));
        own.rows(SECOND_REGION);
        assertRejected(write(used, SECOND_REGION), "0..1 are allowed");

        used.post("/revert", Map.of("commit", used.head()));
        assertThat(schema(used)).doesNotContain("@card");
    }

    @Test
    void importInAReviewBringsTheLimitUnlessTheCallerMayNotChangeTheSchema() {
        ImportedGraph graph = towns(small);
        graph.rows("MATCH (t:Town) DETACH DELETE t");
        String token =
                small.post(
                                "/v1/tokens",
                                Map.of(
                                        "name",
                                        graph.name(),
                                        "right",
                                        "write",
                                        "branches",
                                        "agent/"))
                        .text("token");
        ImportedGraph agent = new ImportedGraph(small, token, graph.name(), "main").fork("agent/a");
        ok(agent.load(Map.of(), release("N")));
        agent.rows(SECOND_REGION);

        Map<String, Object> target = Map.of("graph", graph.name());
        Answer review = graph.run(target, target, release("N"));
        ok(review);
        ok(merge(graph, review.json().at("/written/branch").asString()));
        assertRejected(write(graph, SECOND_REGION), "0..1 are allowed");
    }

    @ParameterizedTest
    @EnumSource
    void releaseThatLostAConflictCanBeImportedLater(Kind kind) {
        for (String side : List.of("ours", "theirs")) {
            ImportedGraph main = imported(kind);
            ok(main.fork("other").load(Map.of("sync", true), release("S")));
            ok(main.load(Map.of("sync", true), release("W")));
            main.post("/merge", Map.of("from", "other", "take", side));
            String loser = side.equals("ours") ? "S" : "W";

            ok(main.load(Map.of("sync", true), release(loser)));

            assertThat(main.query(REGIONS_OF_BON)).isEqualTo("[[%s]]".formatted(loser));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void reviewOfAMoveWarnsOnlyIfTheTargetHasDeletedTheOldReference(Kind kind) {
        ImportedGraph main = imported(kind);
        ok(main.fork("next").load(Map.of(), release("S")));
        String review =
                main.path(
                        "/reviews/"
                                + main.post("/reviews", Map.of("from", "next"))
                                        .get("id")
                                        .asString());
        assertThat(small.get(review).json().at("/effect/datasets").toString())
                .contains("as imported")
                .doesNotContain("stops tracking");

        main.rows("MATCH (:Town {id: 1})-[r]->() DELETE r");
        main.rows(SECOND_REGION.replace("'W'", "'S'"));

        assertThat(small.get(review).json().at("/effect/datasets").toString())
                .contains("already deleted on the target branch")
                .doesNotContain("sync keeps");
    }

    @Test
    void tokenForSomeBranchesWithdrawsTheLimitThere() {
        String town = "{\"id\": 1, \"name\": \"Bon\", \"region_code\": %s}\n";
        ImportedGraph main =
                ImportedGraph.create(
                        small,
                        "g" + serial++,
                        Kind.OPEN,
                        "regions.csv",
                        REGIONS,
                        "towns.jsonl",
                        town.formatted("\"N\""));
        assertRejected(write(main, SECOND_REGION), "DROP CONSTRAINT");
        String token =
                ok(small.post(
                                "/v1/tokens",
                                Map.of("name", "lists", "right", "write", "branches", "ag/")))
                        .text("token");
        ImportedGraph branch = new ImportedGraph(small, token, main.name(), "main").fork("ag/1");

        ok(branch.load(Map.of(), "towns.jsonl", town.formatted("[\"N\", \"S\"]")));

        assertThat(branch.query(REGIONS_OF_BON)).isEqualTo("[[N],[S]]");
    }
}
