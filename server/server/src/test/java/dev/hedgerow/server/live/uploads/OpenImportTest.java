package dev.hedgerow.server.live.uploads;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Imports into graphs that exist. {@code test_snapshots.py} compares them with NetworkX. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class OpenImportTest {
    private static final Map<String, Object> SYNC = Map.of("sync", true, "dataset", "default");

    private LiveServer server;
    private String token = "";
    private String graph = "";
    private int serial;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = new LiveServer(folder);
    }

    @AfterAll
    void stop() throws IOException {
        server.close();
    }

    @BeforeEach
    void name() {
        graph = "g" + serial++;
        token = server.token();
    }

    /** The proposal if that fails, and else the answer to the load. */
    private Answer run(
            Map<String, Object> choices, Map<String, Object> load, String... namesAndTexts) {
        String path = "/v1/imports/i" + serial++;
        for (int i = 0; i < namesAndTexts.length; i += 2) {
            ok(server.ask(token, "PUT", path + "/files/" + namesAndTexts[i], namesAndTexts[i + 1]));
        }
        Answer proposal = server.ask(token, "POST", path + "/proposal", choices);
        Answer answer =
                proposal.status() == 200
                        ? server.ask(token, "POST", path + "/load", load)
                        : proposal;
        ok(server.ask(token, "DELETE", path, null));
        return answer;
    }

    private void create(Map<String, Object> choices, String... files) {
        ok(run(choices, Map.of("graph", graph, "create", true), files));
    }

    private Answer update(Map<String, Object> options, String... files) {
        var choices = new HashMap<>(options);
        choices.put("graph", graph);
        choices.putIfAbsent("on", "main");
        var load = new HashMap<String, Object>(Map.of("graph", graph, "on", choices.get("on")));
        List.of("dryRun", "take")
                .forEach(name -> load.compute(name, (_, _) -> choices.remove(name)));
        return run(choices, load, files);
    }

    private static List<String> counts(Answer answer) {
        ok(answer);
        return answer.json()
                .at("/written/counts")
                .propertyStream()
                .map(each ->
                        "%s +%s ~%s -%s"
                                .formatted(
                                        each.getKey(),
                                        each.getValue().get("inserted"),
                                        each.getValue().get("updated"),
                                        each.getValue().get("deleted")))
                .sorted()
                .toList();
    }

    private String query(String cypher) {
        Answer answer =
                server.post("/v1/graphs/%s/query".formatted(graph), Map.of("cypher", cypher));
        ok(answer);
        return answer.json().get("rows").toString().replace('"', '\'');
    }

    private String head() {
        return query("CALL hedgerow.log() YIELD commit RETURN commit LIMIT 1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                    edgelist | a b/b c/ | b c/a b/c d/ | EDGE | Node
                    tsv | a\tr\tb/b\tr\ta/ | a\tr\tb/b\tr\ta/b\tr\tc/ | r | Node
                    nt | <x:a> <x:p#r> <x:b> ./ | <x:a> <x:p#r> <x:b> ./<x:a> <x:p#r> <x:c> ./ | r | Resource
                    gml | graph [ node [ id 1 label "a" ] ] | graph [ node [ id 0 label "b" ] node [ id 1 label "a" ] edge [ source 0 target 1 ] ] | EDGE | Node
                    json | {"nodes": [{"name": "a"}], "links": []} | {"nodes": [{"name": "b"}, {"name": "a"}], "links": [{"source": 0, "target": 1}]} | EDGE | Node
                    gexf | <gexf><graph><nodes><node id="a"></node></nodes></graph></gexf> | <gexf><graph><nodes><node id="b"></node><node id="a"></node></nodes><edges><edge source="a" target="b"></edge></edges></graph></gexf> | EDGE | Node
                    cypher | CREATE CONSTRAINT FOR (p:P) REQUIRE p.k IS UNIQUE; CREATE (:P {k: 1, at: date('2020-01-01')}); | CREATE (:P {k: 2})-[:R {x: [1.5]}]->(:P {k: 1, at: date('2020-01-01')}); | R | P
                    """)
    void eachFormatFindsItsNodesAgainInAFileOfAnotherName(
            String suffix, String old, String newer, String type, String label) {
        create(Map.of(), "a." + suffix, old.replaceAll("(?<!<)/", "\n"));
        String text = newer.replaceAll("(?<!<)/", "\n");

        assertThat(counts(update(SYNC, "b." + suffix, text)))
                .containsExactlyInAnyOrder(label + " +1 ~0 -0", type + " +1 ~0 -0");
        String head = head();
        assertThat(counts(update(Map.of(), "c." + suffix, text))).isEmpty();
        assertThat(head()).isEqualTo(head);
    }

    @Test
    void tableOfRelationshipsKeepsItsChoices() {
        String table = "home,away\na,b\n";
        ok(server.post("/v1/graphs", Map.of("name", graph)));
        ok(
                update(
                        Map.of(
                                "files",
                                Map.of("games.csv", Map.of("ends", List.of("home", "away")))),
                        "games.csv",
                        table));

        assertThat(counts(update(Map.of(), "games.csv", table + "b,a\n")))
                .containsExactly("Game +1 ~0 -0");
    }

    @Test
    void formatWithoutStableIdsNeedsKeysWhichTheGraphRemembers() {
        create(Map.of(), "a.cypher", "CREATE (:P {k: 1, a: 1});");

        assertThat(update(Map.of(), "a.cypher", "CREATE (:P {k: 1});").body())
                .contains("no stable ids", "--by");
        assertThat(update(Map.of("by", Map.of("Q", "k")), "a.cypher", "CREATE (:P {k: 1});").body())
                .contains("A key was given for Q");
        assertThat(
                        counts(
                                update(
                                        Map.of("by", Map.of("P", "k")),
                                        "a.cypher",
                                        "CREATE (:P {k: 1, b: 2});")))
                .containsExactly("P +0 ~1 -0");
        assertThat(query("MATCH (n) RETURN n.a, n.b")).isEqualTo("[[1,2]]");
        assertThat(counts(update(Map.of(), "b.cypher", "CREATE (:P {k: 2});")))
                .containsExactly("P +1 ~0 -0");
        assertThat(query("SHOW CONSTRAINTS")).isEqualTo("[]");
    }

    @Test
    void syncCoversTheRowsOfItsDatasetAndNothingElse() {
        create(
                Map.of("by", Map.of("P", "k", "Town", "k")),
                "a.cypher",
                "CREATE (a:P:Old {k: 1})-[:IN]->(:Town {k: 1}), (a)-[:R]->(b:P {k: 2}), (a)-[:OLD]->(a), (:P {k: 3}), (:P {k: 4});");
        ok(
                update(
                        Map.of("by", Map.of("Other", "k"), "dataset", "other"),
                        "a.cypher",
                        "CREATE (o:Other {k: 1})-[:R]->(o);"));
        query(
                "MATCH (a:P {k: 1}), (b:P {k: 2}), (c:P {k: 3}) SET c:Starred, a:Starred CREATE (:P {own: true})-[:R]->(a), (:Note)-[:ABOUT]->(b)");
        String script = "CREATE (:New:P {k: 1});";

        assertThat(update(SYNC, "a.cypher", script).json().get("conflicts")).hasSize(2);
        List<String> preview =
                counts(
                        update(
                                Map.of("sync", true, "take", "theirs", "dryRun", true),
                                "a.cypher",
                                script));

        assertThat(preview)
                .contains(
                        "ABOUT +0 ~0 -1",
                        "IN +0 ~0 -1",
                        "OLD +0 ~0 -1",
                        "R +0 ~0 -1",
                        "P +0 ~0 -2",
                        "Town +0 ~0 -1");
        assertThat(counts(update(Map.of("sync", true, "take", "theirs"), "a.cypher", script)))
                .isEqualTo(preview);
        assertThat(query("MATCH (n) RETURN labels(n) AS l, n.k, COUNT { (n)-->() } ORDER BY l"))
                .isEqualTo(
                        "[[['Note'],null,0],[['Other'],1,1],[['P'],null,1],[['P','Starred','New'],1,0]]");
    }

    @Test
    void previewNamesTheEndsThatDoNotChange() {
        create(Map.of(), "a.edgelist", "ada bob\n");

        assertThat(update(Map.of("dryRun", true), "a.edgelist", "bob ada\n").body())
                .contains("ada", "bob");
    }

    @Test
    void gmlOfNetworkxIsFoundByItsLabels() {
        create(Map.of(), "a.gml", "graph [ node [ id 0 label \"a\" ] ]");

        assertThat(counts(update(SYNC, "a.gml", "graph [ node [ id 1 label \"a\" ] ]")))
                .containsExactly("Node +0 ~1 -0");
    }

    @Test
    void nodeIsFoundByEachOfItsLabels() {
        create(
                Map.of("by", Map.of("A", "k", "P", "k")),
                "a.cypher",
                "CREATE (:P {k: 1}), (:A {k: 2}), (:A {k: 3}), (:P {k: 3});");
        query("MATCH (n) CREATE (:Note)-[:ABOUT]->(n)");

        assertThat(
                        update(
                                        SYNC,
                                        "a.cypher",
                                        "CREATE (:A:P {k: 3}), (:A:P {k: 4}), (:P {k: 4});")
                                .body())
                .contains("match different nodes", "P with k '4' already appears in");
        ok(
                update(
                        Map.of("sync", true, "take", "theirs"),
                        "a.cypher",
                        "CREATE (:A:P {k: 1}), (:A:P {k: 2});"));
        assertThat(query("MATCH (:Note)-->(n:A:P) RETURN n.k ORDER BY n.k")).isEqualTo("[[1],[2]]");
    }

    @Test
    void sourcesThatShareALabelOrTypeStayApart() {
        create(
                Map.of("by", Map.of("P", "k", "Unit", "k")),
                "hr.cypher",
                "CREATE (:P {k: 1})-[:IN]->(:Unit {k: 1});");
        ok(
                update(
                        Map.of("by", Map.of("Account", "k"), "dataset", "crm"),
                        "crm.cypher",
                        "CREATE (:P {k: 1})-[:IN]->(:Account {k: 1});"));

        assertThat(counts(update(SYNC, "hr.cypher", "CREATE (:P {k: 1})-[:IN]->(:Unit {k: 1});")))
                .isEmpty();
        assertThat(
                        counts(
                                update(
                                        Map.of("sync", true, "dataset", "crm"),
                                        "crm.cypher",
                                        "CREATE (:P {k: 1}), (:Account {k: 1});")))
                .containsExactly("IN +0 ~0 -1");
    }

    @Test
    void branchesThatImportedFilesOfOtherNamesBothMerge() {
        ok(server.post("/v1/graphs", Map.of("name", graph)));
        for (String branch : List.of("a", "b")) {
            ok(server.post("/v1/graphs/%s/branches".formatted(graph), Map.of("name", branch)));
            ok(update(Map.of("on", branch), branch + ".edgelist", "x " + branch + "\n"));
        }

        List.of("a", "b")
                .forEach(branch ->
                        ok(
                                server.post(
                                        "/v1/graphs/%s/merge".formatted(graph),
                                        Map.of("from", branch))));

        assertThat(query("MATCH (n) RETURN n.id ORDER BY n.id")).isEqualTo("[['a'],['b'],['x']]");
        assertThat(update(SYNC, "c.json", "{\"nodes\": [], \"links\": []}").body())
                .contains("contain no nodes");
    }

    @Test
    void relationshipTypeHasItsOwnKey() {
        String script =
                "CREATE (a:L {id: 1})-[:L]->(a), (a)-[:K {k: 1}]->(a), (a)-[:K {k: 2}]->(a), (:L:`a\nb` {id: 2});";
        create(Map.of("by", Map.of("L", "id", "K", "k")), "a.cypher", script);

        assertThat(counts(update(SYNC, "a.cypher", script))).isEmpty();
        assertThat(counts(update(Map.of(), "a.cypher", "CREATE (a:L {id: 1})-[:K {k: 3}]->(a);")))
                .containsExactly("K +1 ~0 -0");
    }

    @Test
    void badSnapshotGetsAllItsProblemsAndChangesNothing() {
        create(Map.of("by", Map.of("P", "k")), "a.cypher", "CREATE (:P {k: 1}), (:P {k: 1});");
        String head = head();

        Answer refused =
                update(
                        SYNC,
                        "a.cypher",
                        "CREATE (:P {k: 1}), (:P {k: 2}), (:P {k: 2}), (:P)-[:NEW]->(:Q {k: 1});");

        assertThat(refused.body())
                .contains(
                        "several nodes match P with k '1'",
                        "P with k '2' already appears in",
                        "(:P) has no key",
                        "(:Q) has no key")
                .doesNotContain("uploads");
        assertThat(update(SYNC, "a.json", "{\"nodes\": [{\"a\": 1}], \"links\": []}").body())
                .contains("no stable ids");
        assertThat(head()).isEqualTo(head);
    }

    @Test
    void keysWithFractionsStayStrings() {
        ok(server.post("/v1/graphs", Map.of("name", graph)));
        ok(update(Map.of(), "versions.csv", "id,name\n1.10,ash\n1.2,beech\n1.2.1,cedar\n"));

        assertThat(counts(update(SYNC, "versions.csv", "id,name\n1.10,ash\n1.2,beech\n")))
                .containsExactly("Version +0 ~0 -1");
        assertThat(counts(update(Map.of(), "versions.csv", "id,name\n1.1,elm\n1.20,fir\n3,oak\n")))
                .containsExactly("Version +3 ~0 -0");
        assertThat(query("MATCH (v) RETURN v.id ORDER BY v.name"))
                .isEqualTo("[['1.10'],['1.2'],['1.1'],['1.20'],['3']]");
    }

    @Test
    void laterTablesOfRelationshipsKeepTheKeyOfTheFirst() {
        ok(server.post("/v1/graphs", Map.of("name", graph)));
        for (String orders :
                List.of(
                        "C1,P1,1,2026-01-01,1\nC1,P1,1,2026-01-02,2\nC2,P2,1,2026-01-01,3\n",
                        "C1,P1,1,2026-02-01,4\nC2,P1,1,2026-02-01,5\nC2,P2,1,2026-02-01,6\n",
                        "C1,P1,1,2026-03-01,7\nC1,P1,2,2026-03-02,8\nC2,P2,1,2026-02-01,9\n")) {
            ok(
                    update(
                            Map.of(),
                            "customers.csv",
                            "customer_id,name\nC1,Ann\nC2,Bob\n",
                            "products.csv",
                            "product_id,name\nP1,tea\nP2,cup\n",
                            "orders.csv",
                            "customer_id,product_id,line,day,qty\n" + orders));
        }

        assertThat(query("MATCH ()-[o]->() RETURN o.qty ORDER BY o.qty"))
                .isEqualTo("[[1],[2],[3],[4],[5],[7],[8],[9]]");
    }

    @Test
    void graphFileReplacesParallelRelationshipsOnlyInASync() {
        create(Map.of(), "a.edgelist", "a b 1\na b 2\n");

        assertThat(update(Map.of(), "a.edgelist", "a b 3\n").body()).contains("--sync", "--by");
        assertThat(counts(update(Map.of(), "a.edgelist", "a b 1\na b 2\na b 3\n")))
                .containsExactly("EDGE +1 ~0 -0");
        assertThat(counts(update(SYNC, "a.edgelist", "a b 2\na b 4\n")))
                .containsExactly("EDGE +1 ~0 -2");
    }

    @Test
    void tablesChangeOnlyTheirColumns() {
        create(
                Map.of(),
                "a.cypher",
                "CREATE (:Person {mail: 'a', id: 9, own: 1}), (:Person {mail: 'x'}), (:Town {id: '1'});");

        List<String> counts =
                counts(
                        update(
                                Map.of("by", Map.of("Person", "mail"), "sync", true),
                                "people.csv",
                                "mail,born,town_id\na,2000-01-31,1\nb,,2\n",
                                "towns.csv",
                                "id,name\n1,Bonn\n2,Kiel\n"));

        assertThat(counts).contains("Person +1 ~1 -0", "Town +1 ~1 -0");
        assertThat(
                        query(
                                "MATCH (p:Person)-->(t) RETURN p.own, p.born.day, t.id, t.name ORDER BY p.mail"))
                .isEqualTo("[[1,31,'1','Bonn'],[null,null,2,'Kiel']]");
        Map<String, String> kept =
                Map.of("towns.csv", "kept", "people.born", "kept", "people.town_id", "kept");
        assertThat(
                        counts(
                                update(
                                        Map.of("sync", true, "answers", kept),
                                        "people.csv",
                                        "id,mail\n1,a\n2,b\n")))
                .containsExactly("Person +0 ~2 -0");
        assertThat(update(SYNC, "people.csv", "id,x\n1,a\n2,b\n").body())
                .contains("lacks the key column 'mail'");
    }

    @Test
    void agentSyncsItsOwnBranchOrOpensAReview() {
        create(Map.of(), "a.edgelist", "a b\n");
        token =
                server.post(
                                "/v1/tokens",
                                Map.of("name", graph, "right", "write", "branches", "agent/"))
                        .text("token");
        ok(
                server.ask(
                        token,
                        "POST",
                        "/v1/graphs/%s/branches".formatted(graph),
                        Map.of("name", "agent/a")));

        assertThat(update(SYNC, "a.edgelist", "a c\n").code()).isEqualTo("forbidden");
        assertThat(counts(update(Map.of("sync", true, "on", "agent/a"), "a.edgelist", "a c\n")))
                .containsExactly("EDGE +1 ~0 -1", "Node +1 ~0 -1");
        assertThat(
                        run(Map.of("graph", graph), Map.of("graph", graph), "a.edgelist", "a c\n")
                                .text("review"))
                .isNotEmpty();
        assertThat(query("MATCH (n) RETURN n.id ORDER BY n.id")).isEqualTo("[['a'],['b']]");
    }

    @Test
    void serverExtendsATypedSchemaForAPreviewAndForTheLoad() {
        create(Map.of(), "people.csv", "id,name\n1,Ada\n");
        String newer = "id,name,town\n1,Ada,Bonn\n";
        String head = head();

        assertThat(counts(update(Map.of("dryRun", true), "people.csv", newer)))
                .containsExactly("Person +0 ~1 -0");
        assertThat(head()).isEqualTo(head);
        assertThat(query("CALL hedgerow.branches() YIELD name RETURN name"))
                .isEqualTo("[['main']]");
        ok(update(Map.of(), "people.csv", newer));
        assertThat(query("MATCH (p:Person) RETURN p.town")).isEqualTo("[['Bonn']]");
        assertThat(update(Map.of(), "a.edgelist", "a b\n").body())
                .contains("only into an open graph");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void captionIsStoredOnceAndOnlyByWhoMayChangeIt(boolean isOpen) {
        String rules = "/v1/graphs/%s/rules".formatted(graph);
        Supplier<String> captions =
                () -> server.get(rules).json().get("captions").toString().replace("\"", "");
        String[] brands = {
            "brands.csv", "brand_id,owner_name,brand_name\n1,Ann,Heron\n2,Bob,Otter\n"
        };
        Map<String, Object> owner = Map.of("captions", Map.of("Brand", "owner_name"));
        if (isOpen) {
            ok(server.post("/v1/graphs", Map.of("name", graph)));
            ok(update(Map.of(), brands));
        } else {
            create(Map.of(), brands);
        }
        assertThat(captions.get()).isEqualTo("{Brand:brand_name}");

        ok(server.post(rules, Map.of("captions", Collections.singletonMap("Brand", null))));
        ok(update(Map.of(), brands));
        ok(update(Map.of("dryRun", true, "captions", owner.get("captions")), brands));
        token = server.post("/v1/tokens", Map.of("name", graph, "right", "write")).text("token");
        ok(update(Map.of(), "shops.csv", "shop_id,shop_name\n7,North\n8,South\n"));
        assertThat(update(owner, brands).status()).isEqualTo(403);
        assertThat(captions.get()).isEqualTo("{}");

        token = server.token();
        assertThat(update(Map.of("captions", Map.of("Brand", "nmae")), brands).body())
                .contains("got 'nmae'");
        ok(update(owner, brands));
        assertThat(captions.get()).isEqualTo("{Brand:owner_name}");
    }

    @Test
    void labelWithNodesKeepsItsCaption() {
        ok(server.post("/v1/graphs", Map.of("name", graph)));
        query("CREATE (:Person {id: 1, name: 'Ann'})");

        ok(
                update(
                        Map.of("by", Map.of("Person", "id")),
                        "people.csv",
                        "id,title\n1,Engineer\n2,Engineer\n"));

        assertThat(server.get("/v1/graphs/%s/rules".formatted(graph)).json().get("captions"))
                .isEmpty();
    }
}
