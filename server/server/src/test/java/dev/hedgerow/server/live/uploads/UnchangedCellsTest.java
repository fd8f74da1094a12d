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
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** An unchanged cell never changes the graph, whatever the other cells of a release show. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SystemTier
final class UnchangedCellsTest {
    private static final String FILE = "towns.csv";
    private static final String ALL = "MATCH (t:Town) RETURN t.v ORDER BY t.id";
    private static final Map<String, Object> STRING =
            Map.of("files", Map.of(FILE, Map.of("columns", Map.of("v", Map.of("type", "String")))));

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

    /** A file with a row for each of the cells, which bars separate. */
    private static String towns(String cells) {
        var text = new StringBuilder("id,v\n");
        int id = 0;
        for (String cell : cells.split("\\|", -1)) {
            text.append("%d,\"%s\"\n".formatted(++id, cell));
        }
        return text.toString();
    }

    private ImportedGraph create(Kind kind, String text) {
        return ImportedGraph.create(server, "g" + serial++, kind, FILE, text);
    }

    private static void assertNoChange(ImportedGraph graph, String text) {
        String head = graph.head();
        ok(graph.load(Map.of(), FILE, text));
        assertThat(graph.head()).isEqualTo(head);
    }

    private void changeSchema(ImportedGraph graph, String from, String to) {
        JsonNode plan =
                graph.post(
                        "/schema/apply",
                        Map.of(
                                "schema",
                                server.get(graph.path("/schema")).text("text").replace(from, to)));
        assertThat(server.ended(plan.at("/operation/id").asString()).get("state").asString())
                .isEqualTo("succeeded");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            textBlock =
                    """
                    1,234|1,234,567; 7; 1234,1234567
                    1.50|2; 7.5; 1.5,2.0
                    1.000|1.002,50; 7.5; 1000.0,1002.5
                    $1.50|$2; 7.5; 1.50,2.00
                    yes|no; false; true,false
                    31/01/2026|01/02/2026; date('2020-01-01'); 2026-01-31,2026-02-01
                    2026-01-31 12:00|2026-01-31 13:00; datetime('2020-01-01'); 2026-01-31T12:00:00Z,2026-01-31T13:00:00Z
                    """)
    void widenedColumnKeepsItsValuesAndNulls(String two, String edit, String strings) {
        for (Kind kind : List.of(Kind.TYPED, Kind.OPEN)) {
            // The rows: a gap, a filled gap, two values, a correction and a deletion.
            String cells = "NA|NA|" + two + "|" + two;
            ImportedGraph graph = create(kind, towns(cells));
            graph.rows("MATCH (t:Town) WHERE t.id IN [2, 5] SET t.v = " + edit);
            graph.rows("MATCH (t:Town {id: 6}) DELETE t");

            assertThat(graph.load(Map.of(), FILE, towns(cells + "|12E4?")).body())
                    .contains(
                            "towns.csv:8", "got '12E4?'", "--null '12E4?'", "--string towns.csv.v")
                    .doesNotContain("rows have");
            Answer widened = graph.load(STRING, FILE, towns(cells + "|12E4?"));

            ok(widened);
            assertThat(widened.json().get("keptEdits").asInt()).isEqualTo(3);
            assertThat(
                            graph.query(
                                    "MATCH (t:Town) WHERE t.id IN [1, 3, 4, 7] WITH t ORDER BY t.id RETURN collect(t.v + '')"))
                    .isEqualTo("[[[%s,12E4?]]]", strings);
            assertNoChange(graph, towns(cells + "|12E4?"));
            assertNoChange(graph, towns(cells));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "TYPED_LARGE"})
    void schemaChangeToStringLeavesUnchangedCellsAlone(Kind kind) {
        ImportedGraph graph = create(kind, towns("NA|1.50"));
        changeSchema(graph, "v: F64", "v: String");

        assertNoChange(graph, towns("NA|1.50"));
        assertThat(graph.query(ALL)).isEqualTo("[[null],[1.5]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void badCellCanBecomeNull(Kind kind) {
        ImportedGraph graph = create(kind, towns("NA|5|6"));

        ok(graph.load(Map.of("nulls", List.of("6?")), FILE, towns("NA|5|6?")));

        assertThat(graph.query(ALL)).isEqualTo("[[null],[5],[null]]");
        assertThat(graph.load(Map.of(), FILE, towns("NA|x|6?")).body())
                .contains("--null '6?' --null x");
        assertThat(graph.load(Map.of(), FILE, towns("0|007")).body()).contains("got '007'");
        assertNoChange(graph, towns("NA"));
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void decimalMarkOfAColumnIsRemembered(Kind kind) {
        ImportedGraph graph = create(kind, "id;v;w\n1;1.000;1,5\n");

        ok(graph.load(Map.of(), FILE, "id;v;w\n1;1.000;1.5\n"));
        assertThat(graph.query(ALL)).isEqualTo("[[1000]]");

        String contradiction = "id;v\n1;1.000\n2;2.5\n";
        assertThat(graph.load(Map.of(), FILE, contradiction).body()).contains("--decimal-mark");
        ok(graph.load(Map.of("decimalMark", "POINT"), FILE, contradiction));
        assertThat(graph.query(ALL)).isEqualTo("[[1.0],[2.5]]");
    }

    @ParameterizedTest
    @CsvSource({
        "5, 0.5, 5, 7",
        "2026-01-31, 2026-01-31 12:00, 2026-01-31 00:00, date('2020-01-01')"
    })
    void widerNumbersAndTimesChangeNoOtherRow(String old, String wider, String same, String edit) {
        for (Kind kind : List.of(Kind.TYPED, Kind.OPEN)) {
            ImportedGraph graph = create(kind, towns(String.join("|", old, old, old)));
            graph.rows("MATCH (a {id: 1}), (b {id: 2}) DELETE b SET a.v = " + edit);

            Answer answer =
                    graph.load(Map.of(), FILE, towns(String.join("|", same, same, same, wider)));

            ok(answer);
            assertThat(answer.json().at("/written/counts/Town/inserted").asInt()).isEqualTo(1);
            assertThat(answer.json().at("/written/counts/Town/updated").asInt()).isZero();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void widerKeyLeavesUnchangedReferencesAlone(Kind kind) {
        ImportedGraph graph = create(kind, "id\n9\n");
        String shops = "shop_id,zone\nA,1.0\nB,NA\n";
        ok(
                graph.load(
                        Map.of(
                                "files",
                                Map.of(
                                        "shops.csv",
                                        Map.of(
                                                "columns",
                                                Map.of("zone", Map.of("refersTo", "Zone"))))),
                        "shops.csv",
                        shops));

        ok(graph.load(Map.of(), "shops.csv", shops + "C,x\n"));

        assertThat(graph.query("MATCH (s:Shop)-->(z) RETURN s.shop_id, z.id ORDER BY s.shop_id"))
                .isEqualTo("[[A,1],[C,x]]");
    }

    @Test
    void inferredSchemaAcceptsCorrectionsAndADeclaredOneIsNotLoosened() {
        ImportedGraph graph = create(Kind.TYPED, towns("51.5143|1.5"));
        graph.rows("MATCH (t:Town {id: 1}) SET t.v = null");
        graph.rows("MATCH (t:Town {id: 1}) SET t.v = 51.479912");
        changeSchema(graph, "v: F64?", "v: F64");

        assertThat(graph.load(Map.of(), FILE, towns("51.5143|NA")).body())
                .contains("to allow it, use `hedgerow schema relax");
        for (String cypher : List.of("MATCH (t:Town) SET t.v = null", "CREATE (:Town {id: 9})")) {
            assertThat(server.post(graph.path("/query"), Map.of("cypher", cypher)).body())
                    .contains("to allow it, use `hedgerow schema relax");
        }
    }
}
