package dev.hedgerow.server.live.uploads;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.uploads.ImportedGraph.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;

/** What a team has decided outlives the rows and values of the publisher. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SystemTier
final class DecisionsTest {
    private static final String FILE = "people.csv";
    private static final String TOWNS = "town_id,name\nA,Bonn\nB,Graz\nOWN,Lyon\n";
    private static final String ALL = "MATCH (p:Person) RETURN p.id, p.name ORDER BY p.id";
    private static final String STATE =
            "MATCH (p:Person) RETURN p.id, p.name, [(p)-->(t) | t.town_id] ORDER BY p.id";
    private static final Map<String, Object> SYNC = Map.of("sync", true);
    private static final Map<String, Object> OURS = Map.of("sync", true, "take", "ours");

    /** What a release can have for one cell. */
    private static final List<String> CELLS = List.of("A", "B", "", "no row");

    private static final int RELEASES = 4;
    private static final int SERIES = 256;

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

    enum Edit {
        CORRECT("SET p.name = 'OWN'", "OWN"),

        DELETE("DETACH DELETE p", "no row"),
        MOVE(
                "MATCH (p)-[r]->(), (t:Town {town_id: 'OWN'}) DELETE r CREATE (p)-[:HasTown]->(t)",
                "OWN");

        final String cypher;
        final String cell;

        Edit(String cypher, String cell) {
            this.cypher = cypher;
            this.cell = cell;
        }
    }

    private static String cell(int series, int release) {
        return release < 0 ? "A" : CELLS.get(series >> (2 * release) & 3);
    }

    private static String people(Edit edit, int release) {
        return IntStream.range(0, SERIES)
                .filter(id -> !cell(id, release).equals("no row"))
                .mapToObj(id ->
                        (edit == Edit.MOVE ? "%d,A,%s\n" : "%d,%s,A\n")
                                .formatted(id, cell(id, release)))
                .collect(Collectors.joining("", "id,name,town_id\n", "999,,\n"));
    }

    Stream<Arguments> edits() {
        return Stream.of(Kind.TYPED_LARGE, Kind.OPEN)
                .flatMap(kind -> Stream.of(Edit.values()).map(edit -> Arguments.of(kind, edit)));
    }

    /** Each row follows another one of all series of four releases. The team keeps its own side. */
    @ParameterizedTest
    @MethodSource("edits")
    void editSurvivesEverySeriesAndEachQuestionIsAskedOnce(Kind kind, Edit edit) {
        var graph =
                ImportedGraph.create(
                        server, "g" + serial++, kind, FILE, people(edit, -1), "towns.csv", TOWNS);
        graph.rows("MATCH (p:Person) WHERE p.id < 999 " + edit.cypher);
        String edited = graph.query(STATE);

        for (int release = 0; release < RELEASES; release++) {
            int expected = 0;
            for (int id = 0; id < SERIES; id++) {
                var asked = new HashSet<>(List.of("A", edit.cell));
                for (int earlier = 0; earlier < release; earlier++) {
                    asked.add(cell(id, earlier));
                }
                expected += asked.contains(cell(id, release)) ? 0 : 1;
            }
            String file = people(edit, release);
            assertThat(graph.load(SYNC, FILE, file, "towns.csv", TOWNS).body())
                    .as("release %d", release)
                    .contains("\"%d conflicts".formatted(expected));
            ok(graph.load(OURS, FILE, file, "towns.csv", TOWNS));
            assertThat(graph.query(STATE)).as("release %d", release).isEqualTo(edited);
            String head = graph.head();
            ok(graph.load(SYNC, FILE, file, "towns.csv", TOWNS));
            assertThat(graph.head()).isEqualTo(head);
        }
    }

    private ImportedGraph create(Kind kind, String rows) {
        return ImportedGraph.create(
                server, "g" + serial++, kind, FILE, file(rows), "towns.csv", TOWNS);
    }

    private static String file(String rows) {
        return "id,name,town_id\n" + rows.replace(' ', '\n') + "\n9,,\n8,Zoe,B\n";
    }

    private static void sync(ImportedGraph graph, Map<String, ?> options, String rows) {
        ok(graph.load(options, FILE, file(rows), "towns.csv", TOWNS));
    }

    private static String first(ImportedGraph graph) {
        return graph.query("MATCH (p:Person {id: 1}) RETURN p.name, [(p)-->(t) | t.town_id]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED_LARGE", "OPEN"})
    void clearedValueAndReferenceStayClearedWhenTheyReturn(Kind kind) {
        ImportedGraph graph = create(kind, "1,Ann,A");
        graph.rows("MATCH (p:Person {id: 1})-[r]->() SET p.name = null DELETE r");
        for (String rows : List.of("1,,", "1,Ann,A", "1,,")) {
            sync(graph, SYNC, rows);
            assertThat(first(graph)).isEqualTo("[[null,[]]]");
        }
        for (String rows : List.of("1,Anna,B", "1,Ann,A")) {
            sync(graph, SYNC, rows);
            assertThat(first(graph))
                    .isEqualTo("[[%s,[%s]]]", rows.split(",", -1)[1], rows.split(",", -1)[2]);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED_LARGE", "OPEN"})
    void decisionNeverOverwritesOrDeletesALaterEdit(Kind kind) {
        ImportedGraph graph = create(kind, "1,Ann,A 2,Bob,A");
        graph.rows(
                "MATCH (a:Person {id: 1}), (b:Person {id: 2}) SET a.name = 'Anna' DETACH DELETE b");
        sync(graph, OURS, "1,,A");
        graph.rows(
                "MATCH (a:Person {id: 1}) SET a.name = 'Annie' CREATE (:Person {id: 2, name: 'Bob'})");

        for (String rows : List.of("1,,A", "1,Ann,A", "1,Ann,A 2,Bob,A")) {
            sync(graph, SYNC, rows);
            assertThat(graph.query(ALL)).startsWith("[[1,Annie],[2,Bob],");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED_LARGE", "OPEN"})
    void takingTheFilesEndsADecision(Kind kind) {
        ImportedGraph graph = create(kind, "1,Ann,A");
        graph.rows("MATCH (p:Person {id: 1}) SET p.name = 'Anna' WITH p " + Edit.MOVE.cypher);
        sync(graph, OURS, "1,Anne,B");
        sync(graph, Map.of("sync", true, "take", "theirs"), "2,Bob,A");
        assertThat(first(graph)).isEqualTo("[]");

        sync(graph, SYNC, "1,Ann,A");

        assertThat(first(graph)).isEqualTo("[[Ann,[A]]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED_LARGE", "OPEN"})
    void returnedRowIsOwnedAgainAndFollowsItsReference(Kind kind) {
        ImportedGraph graph = create(kind, "1,Ann,A");
        graph.rows("MATCH (p:Person {id: 1}) SET p.name = 'Anna'");
        sync(graph, OURS, "2,Bob,A");
        sync(graph, SYNC, "1,Anna,B");
        assertThat(first(graph)).isEqualTo("[[Anna,[B]]]");

        sync(graph, SYNC, "2,Bob,A");

        assertThat(first(graph)).isEqualTo("[]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED_LARGE", "OPEN"})
    void rowOfTwoDatasetsGoesWithTheLastInEitherOrder(Kind kind) {
        for (List<String> order :
                List.of(List.of("default", "other"), List.of("other", "default"))) {
            ImportedGraph graph = create(kind, "1,Ann,A");
            ok(graph.load(Map.of("dataset", "other"), FILE, file("1,Ann,A"), "towns.csv", TOWNS));

            sync(graph, Map.of("sync", true, "dataset", order.getFirst()), "2,Bob,A");
            assertThat(first(graph)).as("%s", order).isEqualTo("[[Ann,[A]]]");
            sync(graph, Map.of("sync", true, "dataset", order.getLast()), "2,Bob,A");
            assertThat(first(graph)).as("%s", order).isEqualTo("[]");
        }
    }

    /** Edits of a shared value, of values that one dataset can lack, and of a reference. */
    private static final String SHARED_EDITS =
            """
            MATCH (a:Person {id: 3}), (b:Person {id: 4}), (c:Person {id: 5}), (d:Person {id: 6})-[r]->(), (t:Town {town_id: 'OWN'})
            SET a.name = 'OWN', b.age = 99, c.age = null DELETE r CREATE (d)-[:HasTown]->(t)\
            """;

    /** Row 9 always stays. A change gives row 2 another name, and empties that of row 7. */
    private static String shared(String header, boolean isChanged, int firstId) {
        return IntStream.rangeClosed(firstId, 9)
                .mapToObj(id ->
                        header.replace("town_id", "A")
                                .replace("id", "" + id)
                                .replace("age", "30")
                                .replace("size", "170")
                                .replace(
                                        "name",
                                        isChanged && id == 2
                                                ? "New"
                                                : isChanged && id == 7 ? "" : "Ann"))
                .collect(Collectors.joining("\n", header + "\n", "\n"));
    }

    private static Answer supply(
            ImportedGraph graph, Map<String, ?> options, String dataset, String people) {
        var all = new HashMap<String, Object>(options);
        all.put("dataset", dataset);
        return graph.load(all, FILE, people, "towns.csv", TOWNS);
    }

    /**
     * Dataset a has all columns but size, and has changed two rows. Users have edited rows 3 to 6,
     * and deleted row 8.
     */
    private ImportedGraph sharedGraph(Kind kind, UnaryOperator<String> headers, String order) {
        var graph = new ImportedGraph(server, server.token(), "g" + serial++, "main");
        String first = order.substring(0, 1);
        String[] files = {FILE, shared(headers.apply(first), false, 1), "towns.csv", TOWNS};
        if (kind.isOpen()) {
            ok(server.post("/v1/graphs", Map.of("name", graph.name())));
        }
        ok(
                kind.isOpen()
                        ? graph.load(Map.of("dataset", first), files)
                        : graph.run(
                                Map.of("dataset", first),
                                Map.of("graph", graph.name(), "create", true),
                                files));
        String second = order.substring(1);
        Map<String, ?> reference =
                Map.of(
                        "files",
                        Map.of(
                                FILE,
                                Map.of(
                                        "columns",
                                        Map.of("town_id", Map.of("refersTo", "towns.csv")))));
        ok(
                supply(
                        graph,
                        second.equals("a") ? reference : Map.of(),
                        second,
                        shared(headers.apply(second), false, 1)));
        ok(supply(graph, SYNC, "a", shared(headers.apply("a"), true, 1)));
        graph.rows(SHARED_EDITS);
        graph.rows("MATCH (p:Person {id: 8}) DETACH DELETE p");
        return graph;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "TYPED;id,name,age,town_id",
                "OPEN;id,name,age,town_id",
                "TYPED;id,name,size",
                "OPEN;id,name,size"
            })
    void sharedRowsEndAlikeInEveryOrder(Kind kind, String headerOfB) {
        UnaryOperator<String> headers =
                dataset -> dataset.equals("a") ? "id,name,age,town_id" : headerOfB;
        String all =
                "MATCH (p:Person) RETURN p.id, p.name, p.age, [(p)-->(t) | t.town_id] ORDER BY p.id";
        for (String imports : List.of("ab", "ba")) {
            ImportedGraph start = sharedGraph(kind, headers, imports);
            String before = start.query(all);
            for (String order : List.of("ab", "ba")) {
                ImportedGraph graph = start.fork(order);
                String first = order.substring(0, 1);
                String last = order.substring(1);
                String name = "imported by %s, given up by %s".formatted(imports, order);
                ok(supply(graph, SYNC, first, shared(headers.apply(first), false, 9)));
                assertThat(graph.query(all)).as(name).isEqualTo(before);

                String rest = shared(headers.apply(last), false, 9);
                assertThat(supply(graph, SYNC, last, rest).json().get("conflicts"))
                        .as(name)
                        .hasSize(4);
                ok(supply(graph, OURS, last, rest));
                assertThat(graph.query(all))
                        .as(name)
                        .isEqualTo(
                                "[[3,OWN,30,[A]],[4,Ann,99,[A]],[5,Ann,null,[A]],[6,Ann,30,[OWN]],[9,Ann,30,[A]]]");

                // Nobody takes the deletions for a user's when the rows return.
                ok(supply(graph, SYNC, "a", shared(headers.apply("a"), true, 1)));
                assertThat(graph.query(all)).as(name).isEqualTo(before);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void columnThatBothDatasetsDropKeepsOnlyEditsInEveryOrder(Kind kind) {
        String header = "id,name,age,town_id";
        var dropped = Map.of("sync", true, "answers", Map.of(FILE + ".name", "dropped"));
        for (String imports : List.of("ab", "ba")) {
            ImportedGraph start = sharedGraph(kind, _ -> header, imports);
            for (String order : List.of("ab", "ba")) {
                ImportedGraph graph = start.fork(order);
                for (String dataset : List.of(order.substring(0, 1), order.substring(1))) {
                    ok(supply(graph, dropped, dataset, shared("id,age,town_id", false, 1)));
                }
                assertThat(
                                graph.query(
                                        "MATCH (p:Person) WHERE p.name IS NOT NULL RETURN p.id, p.name"))
                        .as("%s, %s", imports, order)
                        .isEqualTo("[[3,OWN]]");
            }
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED_LARGE", "OPEN"})
    void reviewListsDecisionsWithoutAWarningAndNoRuleMergesThem(Kind kind) {
        ImportedGraph graph = create(kind, "1,Ann,A 2,Bob,A");
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        graph.path("/branches/main"),
                        Map.of("protected", true)));
        graph.post("/rules", Map.of("merges", Map.of("main", Map.of("rows", 50))));
        graph.rows(
                "MATCH (a:Person {id: 1}), (b:Person {id: 2}) SET a.name = 'Anna' DETACH DELETE b");
        var said = new ArrayList<String>();
        for (String rows : List.of("1,Anne,A", "1,Anne,A 2,Bob,A")) {
            ImportedGraph branch = graph.fork("week" + serial++);
            sync(branch, OURS, rows);
            String path =
                    "/reviews/"
                            + graph.post("/reviews", Map.of("from", branch.branch()))
                                    .get("id")
                                    .asString();
            JsonNode effect = server.get(graph.path(path)).json().get("effect");
            assertThat(effect.get("datasetWarning").asBoolean()).as("%s", effect).isFalse();
            said.add(effect.get("datasets").toString());
            graph.post(path + "/merge", Map.of());
        }

        assertThat(said.getFirst()).contains("whose manual edits stay", "its files no longer have");
        assertThat(said.getLast()).contains("in its files again");
        assertThat(graph.query(ALL)).startsWith("[[1,Anna],[8,");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED_LARGE", "OPEN"})
    void erasureForgetsTheRepeatedKeys(Kind kind) {
        ImportedGraph graph = create(kind, "1,Ann,A");
        String twice = "1,Anne,A 1,Ann,A";
        sync(graph, Map.of("repeated", "LAST"), twice);
        sync(graph, Map.of(), twice);
        String key =
                kind.isOpen()
                        ? graph.rows("MATCH (p:Person {id: 1}) RETURN elementId(p)")
                                .at("/0/0")
                                .asString()
                        : "1";

        server.ended(
                graph.post(
                                "/erase",
                                Map.of(
                                        "type",
                                        kind.isOpen() ? "Node" : "Person",
                                        "key",
                                        List.of(key)))
                        .get("id")
                        .asString());

        assertThat(graph.load(Map.of(), FILE, file(twice)).body()).contains("--repeated");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void conflictOfANewRelationshipNamesBothEndsByCaption(Kind kind) {
        ImportedGraph graph = create(kind, "1,Ann,");
        graph.rows("MATCH (p:Person {id: 1}) DELETE p");

        String problem =
                graph.load(Map.of(), FILE, file("1,Ann,A"))
                        .json()
                        .at("/conflicts/0/problem")
                        .asString();

        assertThat(problem.substring(problem.indexOf("the files add it"))).contains("Ann", "Bonn");
    }
}
