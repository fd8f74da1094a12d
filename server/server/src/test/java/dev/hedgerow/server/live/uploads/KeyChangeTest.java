package dev.hedgerow.server.live.uploads;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.uploads.ImportedGraph.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A later import gives a table another key, and keeps the edits. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SystemTier
final class KeyChangeTest {
    private static final Map<String, Object> SYNC = Map.of("sync", true);
    private static final String TOWNS = "id,tag,size\n1,a,10\n2,b,20\n3,c,30\n";

    private LiveServer server;
    private int serial;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = new LiveServer(folder);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private ImportedGraph create(Kind kind, String... files) {
        return ImportedGraph.create(server, "g" + serial++, kind, files);
    }

    private static Map<String, Object> key(String file, String... columns) {
        return Map.of("sync", true, "files", Map.of(file, Map.of("key", List.of(columns))));
    }

    private String keys(ImportedGraph graph) {
        return server.get(graph.path("/datasets"))
                .json()
                .findValues("key")
                .toString()
                .replace("\"", "");
    }

    private static long commits(ImportedGraph graph) {
        return graph.rows("CALL hedgerow.log() YIELD commit RETURN count(*)").at("/0/0").asLong();
    }

    @ParameterizedTest
    @EnumSource
    void numberedNodesGetAKey(Kind kind) {
        String file = "readings.csv";
        ImportedGraph graph = create(kind, file, "size,tag\n1,a\n1,b\n1,c\n");
        assertThat(keys(graph)).contains("row_number");
        graph.rows("MATCH (a {tag: 'a'}), (b {tag: 'b'}) SET a.size = 9 DELETE b");
        String shifted = "size,tag\n4,new\n1,a\n1,b\n2,c\n";
        assertThat(graph.load(SYNC, file, shifted).body()).contains("--key");
        long commits = commits(graph);

        ok(graph.load(key(file, "tag"), file, shifted));

        String all = "MATCH (r:Reading) RETURN r.tag, r.size, size(keys(r)) ORDER BY r.tag";
        assertThat(graph.query(all)).isEqualTo("[[a,9,2],[c,2,2],[new,4,2]]");
        assertThat(commits(graph)).isEqualTo(commits + 1);
        ok(graph.load(SYNC, file, "size,tag\n1,b\n5,new\n1,a\n"));
        assertThat(graph.query(all)).isEqualTo("[[a,9,2],[new,5,2]]");
    }

    @ParameterizedTest
    @EnumSource
    void nodesKeepTheirRelationshipsAndReferencesKeepTheOldKey(Kind kind) {
        String shops = "shop_id,town_id\nS1,1\nS2,3\n";
        String visits = "shop_id,town_id,times\nS1,1,5\nS1,3,5\nS2,1,5\n";
        ImportedGraph graph =
                create(kind, "towns.csv", TOWNS, "shops.csv", shops, "visits.csv", visits);
        graph.rows("MATCH (a:Town {id: 1}), (b:Town {id: 2}) SET a.size = 11 DELETE b");
        graph.rows("MATCH (:Shop {shop_id: 'S2'})-[v:Visit]->() SET v.times = 6");

        ok(
                graph.load(
                        key("towns.csv", "tag"),
                        "towns.csv",
                        TOWNS,
                        "shops.csv",
                        shops,
                        "visits.csv",
                        visits));
        // The publisher numbers its rows again.
        ok(
                graph.load(
                        SYNC,
                        "towns.csv",
                        "id,tag,size\n7,a,10\n2,b,20\n1,c,31\n",
                        "shops.csv",
                        "shop_id,town_id\nS1,7\nS2,1\nS3,7\n",
                        "visits.csv",
                        "shop_id,town_id,times\nS1,7,5\nS1,1,5\nS2,7,5\n"));

        assertThat(graph.query("MATCH (t:Town) RETURN t.id, t.tag, t.size ORDER BY t.tag"))
                .isEqualTo("[[7,a,11],[1,c,31]]");
        assertThat(graph.query("MATCH (s)-[:HasTown]->(t) RETURN t.tag ORDER BY s.shop_id"))
                .isEqualTo("[[a],[c],[a]]");
        assertThat(
                        graph.query(
                                "MATCH (s)-[v:Visit]->(t) RETURN t.tag, v.times ORDER BY s.shop_id, t.tag"))
                .isEqualTo("[[a,5],[c,5],[a,6]]");
    }

    @ParameterizedTest
    @CsvSource({
        "TYPED, row_number, 1",
        "TYPED_LARGE, row_number, 1",
        "OPEN, row_number, 1",
        "OPEN_LARGE, row_number, 1",
        "TYPED, line, 2",
        "OPEN, line, 2"
    })
    void relationshipsGetAnotherKey(Kind kind, String guessed, int secondLine) {
        String file = "visits.csv";
        String header = "shop_id,town_id,line,badge,times\n";
        String rows = "S1,1,1,x,5\nS1,1,%d,y,5\nS2,1,1,x,5\n".formatted(secondLine);
        Function<String, String[]> files =
                visits ->
                        new String[] {
                            "towns.csv",
                            TOWNS,
                            "shops.csv",
                            "shop_id\nS1\nS2\n",
                            file,
                            header + visits
                        };
        ImportedGraph graph = create(kind, files.apply(rows));
        assertThat(keys(graph)).contains(guessed);
        graph.rows(
                "MATCH (:Shop {shop_id: 'S1'})-[v {badge: 'y'}]->(), (:Shop {shop_id: 'S2'})-[w]->() SET v.times = 9 DELETE w");

        ok(graph.load(key(file, "badge"), files.apply("S1,1,1,z,1\n" + rows)));

        String all = "MATCH ()-[v]->() RETURN v.badge, v.times, size(keys(v)) ORDER BY v.badge";
        assertThat(graph.query(all)).isEqualTo("[[x,5,3],[y,9,3],[z,1,3]]");
        ok(graph.load(SYNC, files.apply("S2,1,1,x,5\nS1,1,3,y,5\nS1,1,1,x,6\n")));
        assertThat(graph.query(all)).isEqualTo("[[x,6,3],[y,9,3]]");
        assertThat(keys(graph)).contains("[badge]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void keyThatCannotIdentifyTheRowsChangesNothing(Kind kind) {
        String file = "towns.csv";
        ImportedGraph graph = create(kind, file, TOWNS.replace("b,", "a,"));
        String head = graph.head();

        assertThat(graph.load(key(file, "code"), file, "id,tag,size,code\n1,a,10,x\n").body())
                .contains("no property for the column 'code'");
        assertThat(graph.load(key(file, "tag"), file, TOWNS.replace("b,", ",")).body())
                .contains("empty cells", "remove these rows from the file");
        assertThat(graph.load(key(file, "tag"), file, TOWNS).body())
                .contains(kind.isOpen() ? "several nodes match" : "Town[1]");
        assertThat(graph.head()).isEqualTo(head);
    }

    /**
     * The publisher has renumbered two edited rows, so the baseline has each of their tags twice.
     */
    @ParameterizedTest
    @CsvSource({"TYPED, 0", "TYPED, 7", "TYPED_LARGE, 7", "OPEN, 0", "OPEN, 7", "OPEN_LARGE, 7"})
    void deletedRowsDoNotCompeteForTheNewKey(Kind kind, int id) {
        String file = "towns.csv";
        ImportedGraph graph = create(kind, file, TOWNS);
        graph.rows("MATCH (a:Town {id: 1}), (b:Town {id: 2}) SET a.size = 9 DELETE b");
        String renumbered = "id,tag,size\n%d,a,11\n%d,b,21\n3,c,30\n".formatted(id, 2 * id - 1);
        ok(graph.load(Map.of("sync", true, "take", "ours"), file, renumbered));
        graph.rows("MATCH (t:Town) WHERE t.id = 1 OR t.tag = 'b' DELETE t");
        graph.rows("MATCH (t:Town {tag: 'a'}) SET t.size = 10");

        ok(graph.load(key(file, "tag"), file, renumbered));

        assertThat(graph.query("MATCH (t:Town) RETURN t.tag, t.size ORDER BY t.tag"))
                .isEqualTo("[[a,10],[c,30]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void referenceBecomesPartOfTheKeyAsItsRefusalSays(Kind kind) {
        String file = "shops.csv";
        String shops = "shop_id,town_id,name\nS1,1,x\nS2,3,x\n";
        ImportedGraph graph = create(kind, "towns.csv", TOWNS, file, shops);
        graph.rows(
                "MATCH (s:Shop {shop_id: 'S1'})-[r]->(), (t:Town {id: 2}) DELETE r CREATE (s)-[:HasTown]->(t)");
        Map<String, Object> key = key(file, "town_id", "name");
        assertThat(graph.load(key, "towns.csv", TOWNS, file, shops).body())
                .contains("shops.csv:town_id=town_id");

        ok(
                graph.load(
                        Map.of(
                                "files",
                                Map.of(
                                        file,
                                        Map.of(
                                                "columns",
                                                Map.of("town_id", Map.of("name", "town_id"))))),
                        file,
                        shops));
        ok(graph.load(key, "towns.csv", TOWNS, file, shops));
        ok(graph.load(SYNC, "towns.csv", TOWNS, file, shops.replace("S", "T") + "T3,3,y\n"));

        assertThat(
                        graph.query(
                                "MATCH (s:Shop)-->(t) RETURN s.shop_id, s.town_id, t.id ORDER BY s.shop_id"))
                .isEqualTo("[[T1,1,2],[T2,3,3],[T3,3,3]]");
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void newKeyLocksNoOtherDatasetOut(boolean addsColumn) {
        String file = "towns.csv";
        Map<String, Object> other = Map.of("dataset", "areas");
        var key = new HashMap<>(key(file, "tag"));
        key.put("dataset", "default");
        ImportedGraph graph = create(Kind.TYPED, file, TOWNS);
        ok(graph.load(other, file, "id,area\n1,5\n"));
        String head = graph.head();
        assertThat(graph.load(key, file, TOWNS).body())
                .contains("dataset 'areas'", "columns added", "dataset delete");
        assertThat(graph.head()).isEqualTo(head);

        ok(
                addsColumn
                        ? graph.load(other, file, "id,area,tag\n1,5,a\n")
                        : server.ask(
                                server.token(), "DELETE", graph.path("/datasets/areas"), null));
        ok(graph.load(key, file, TOWNS));

        assertThat(keys(graph)).contains("[tag]");
        if (addsColumn) {
            ok(graph.load(other, file, "id,area,tag\n1,6,a\n"));
        }
        assertThat(graph.query("MATCH (t:Town {tag: 'a'}) RETURN t.area"))
                .isEqualTo(addsColumn ? "[[6]]" : "[[5]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void errorsNameRenamedColumnsAsTheFileDoes(Kind kind) {
        String file = "towns.csv";
        ImportedGraph graph = create(kind, file, TOWNS);
        String renamed = TOWNS.replace("id,tag,size", "nr,label,people");
        ok(
                graph.load(
                        Map.of(
                                "answers",
                                Map.of(
                                        "towns.csv.id",
                                        "renamed:nr",
                                        "towns.csv.tag",
                                        "renamed:label",
                                        "towns.csv.size",
                                        "renamed:people")),
                        file,
                        renamed));

        assertThat(graph.load(SYNC, file, renamed + "4,d,46?\n").body())
                .contains("people must be I64", "--string towns.csv.people");
        assertThat(graph.load(SYNC, file, renamed + "3,d,40\n").body())
                .contains("the nr of another row");
        assertThat(graph.load(key(file, "label"), file, renamed + "4,,40\n").body())
                .contains("[label]", "'label' has empty cells");
    }

    @Test
    void reviewOfAKeyChangeMerges() {
        ImportedGraph graph = create(Kind.TYPED, "towns.csv", TOWNS);
        graph.rows("MATCH (a:Town {id: 1}) SET a.size = 11");
        Map<String, Object> choices =
                Map.of(
                        "graph",
                        graph.name(),
                        "files",
                        Map.of("towns.csv", Map.of("key", List.of("tag"))));
        String review =
                "/reviews/"
                        + graph.run(choices, Map.of("graph", graph.name()), "towns.csv", TOWNS)
                                .text("review");

        graph.post(
                review + "/merge",
                Map.of("ifFrom", server.get(graph.path(review)).json().at("/effect/fromCommit")));

        ok(graph.load(SYNC, "towns.csv", "id,tag,size\n5,a,10\n"));
        assertThat(graph.query("MATCH (t:Town) RETURN t.id, t.size")).isEqualTo("[[5,11]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void liveRowKeepsItsBaselineBesideADeletedOneWithItsNewKey(Kind kind) {
        String file = "towns.csv";
        String size = "MATCH (t:Town {tag: 'a'}) RETURN t.size";
        ImportedGraph graph = create(kind, file, TOWNS);
        graph.rows("MATCH (t:Town {id: 1}) DELETE t");
        String renumbered = TOWNS.replace("1,a,10", "7,a,15");
        ok(graph.load(SYNC, file, renumbered));
        ok(graph.load(key(file, "tag"), file, renumbered));

        ok(graph.load(SYNC, file, renumbered.replace("15", "10")));
        assertThat(graph.query(size)).isEqualTo("[[10]]");

        graph.rows("MATCH (t:Town {tag: 'a'}) DELETE t");
        ok(graph.load(SYNC, file, renumbered.replace("15", "10")));
        assertThat(graph.query(size)).isEqualTo("[]");
    }

    @Test
    void correctedValueOfTheNewKeyDuplicatesNoRow() {
        String file = "towns.csv";
        ImportedGraph graph = create(Kind.TYPED, file, TOWNS);
        graph.rows("MATCH (t:Town {id: 2}) SET t.tag = 'x'");

        assertThat(graph.load(key(file, "tag"), file, TOWNS).body())
                .contains("corrected value in its new key");

        ok(graph.load(key(file, "tag"), file, TOWNS.replace("2,b", "2,x")));
        assertThat(graph.query("MATCH (t:Town) RETURN t.tag ORDER BY t.id"))
                .isEqualTo("[[a],[x],[c]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void referencesFollowTheNewKeyAsTheirRefusalSays(Kind kind) {
        ImportedGraph graph = create(kind, release("1", "3"));
        graph.rows("MATCH (:Shop {shop_id: 'S2'})-[v:Visit]->() SET v.times = 6");
        graph.rows(
                "MATCH (s:Shop {shop_id: 'S1'})-[r:HasTown]->(), (t:Town {id: 2}) DELETE r CREATE (s)-[:HasTown]->(t)");
        ok(graph.load(key("towns.csv", "tag"), release("1", "3")));
        String[] options = {
            "refers to Town.id",
            "--ref shops.csv.town_id=Town.tag",
            "--ref visits.csv.town_id=Town.tag"
        };

        assertThat(graph.load(SYNC, release("a", "c")).body()).contains(options);
        assertThat(graph.load(SYNC, release("8", "9")).body())
                .contains(options)
                .contains("a sync would delete");
        ok(graph.load(references("towns.tag"), release("a", "c")));
        assertThat(graph.load(SYNC, release("1", "3")).body())
                .contains("refers to Town.tag", "a sync would delete");
        ok(graph.load(SYNC, release("a", "c")));
        ok(graph.load(references("towns.id"), release("1", "3")));

        assertThat(graph.query("MATCH (s)-[:HasTown]->(t) RETURN t.tag ORDER BY s.shop_id"))
                .isEqualTo("[[b],[c]]");
        assertThat(
                        graph.query(
                                "MATCH (s)-[v:Visit]->(t) RETURN t.tag, v.times ORDER BY s.shop_id, t.tag"))
                .isEqualTo("[[a,5],[c,5],[a,6]]");
    }

    private static String[] release(String first, String second) {
        return new String[] {
            "towns.csv",
            TOWNS,
            "shops.csv",
            "shop_id,town_id\nS1,%s\nS2,%s\n".formatted(first, second),
            "visits.csv",
            "shop_id,town_id,times\nS1,%1$s,5\nS1,%2$s,5\nS2,%1$s,5\n".formatted(first, second)
        };
    }

    private static Map<String, Object> references(String target) {
        var file = Map.of("columns", Map.of("town_id", Map.of("refersTo", target)));
        return Map.of("sync", true, "files", Map.of("shops.csv", file, "visits.csv", file));
    }
}
