package dev.hedgerow.server.live.uploads;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.schema.Values;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.uploads.ImportedGraph.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** Datasets together with reviews, rules, branches, schema changes and dumps. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SystemTier
final class DatasetTest {
    private static final String FILE = "people.csv";
    private static final String ALL = "MATCH (p:Person) RETURN p.name, p.age ORDER BY p.id";
    private static final Map<String, Object> SYNC = Map.of("sync", true);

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

    private static String people(String rows) {
        return "id,name,age\n" + rows.replace(' ', '\n') + "\n";
    }

    private ImportedGraph create(Kind kind) {
        return ImportedGraph.create(
                server, "g" + serial++, kind, FILE, people("1,Ann,30 2,Bob,40 3,Cy,50"));
    }

    private static JsonNode sync(ImportedGraph graph, String rows) {
        Answer answer = graph.load(SYNC, FILE, people(rows));
        ok(answer);
        return answer.json();
    }

    /** Protects main, with a rule that merges small reviews. */
    private ImportedGraph agentOf(ImportedGraph graph) {
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        graph.path("/branches/main"),
                        Map.of("protected", true)));
        graph.post("/rules", Map.of("merges", Map.of("main", Map.of("rows", 50))));
        return new ImportedGraph(
                server,
                server.post(
                                "/v1/tokens",
                                Map.of(
                                        "name",
                                        graph.name(),
                                        "right",
                                        "write",
                                        "branches",
                                        "agent/"))
                        .text("token"),
                graph.name(),
                "main");
    }

    private JsonNode review(ImportedGraph agent, Consumer<ImportedGraph> work) {
        ImportedGraph branch = agent.fork("agent/" + serial++);
        work.accept(branch);
        return server.get(
                        agent.path(
                                "/reviews/"
                                        + agent.post("/reviews", Map.of("from", branch.branch()))
                                                .get("id")
                                                .asString()))
                .json();
    }

    private void assertReviewSays(ImportedGraph agent, String words, Consumer<ImportedGraph> work) {
        JsonNode review =
                review(
                        agent,
                        work.andThen(branch ->
                                branch.rows("CREATE (:Person {id: 99, name: 'Bait', age: 1})")));
        assertThat(review.get("state").asString()).isEqualTo("open");
        assertThat(review.at("/effect/datasets").toString()).contains(words);
    }

    @ParameterizedTest
    @EnumSource
    void reviewSaysWhatLaterImportsWouldDoAndNoRuleMergesIt(Kind kind) {
        ImportedGraph graph = create(kind);
        graph.rows(
                "MATCH (p:Person {id: 1}) SET p.age = 31 CREATE (:Person {id: 7, name: 'Own', age: 70})");
        ImportedGraph agent = agentOf(graph);

        assertReviewSays(
                agent,
                "A later sync deletes",
                branch -> ok(branch.load(Map.of("overwrite", true), FILE, people("7,Own,70"))));
        assertReviewSays(
                agent,
                "can overwrite",
                branch -> ok(branch.load(Map.of(), FILE, people("1,Ann,31"))));
        assertReviewSays(
                agent,
                "replaces manual edits",
                branch -> ok(branch.load(Map.of("take", "theirs"), FILE, people("1,Ann,32"))));
        assertReviewSays(
                agent,
                "does not write",
                branch -> {
                    ok(branch.load(Map.of(), FILE, people("8,Hidden,1")));
                    branch.rows("MATCH (p:Person {id: 8}) DELETE p");
                });
        assertReviewSays(
                agent,
                "nulls [] → [Bob]",
                branch ->
                        ok(branch.load(Map.of("nulls", List.of("Bob")), FILE, people("3,Cy,50"))));
        assertReviewSays(
                agent,
                "is deleted",
                branch ->
                        ok(
                                server.ask(
                                        agent.token(),
                                        "DELETE",
                                        graph.path("/datasets/default?on=" + branch.branch()),
                                        null)));
        assertThat(
                        server.ask(agent.token(), "DELETE", graph.path("/datasets/default"), null)
                                .status())
                .isEqualTo(403);
        assertThat(
                        review(agent, branch -> ok(branch.load(Map.of(), FILE, people("4,Di,60"))))
                                .get("state")
                                .asString())
                .isEqualTo("merged");

        sync(graph, "1,Ann,30 2,Bob,40");
        assertThat(graph.query(ALL)).isEqualTo("[[Ann,31],[Bob,40],[Own,70]]");
    }

    @Test
    void ruleTreatsTheKeyOfADatasetAsUnique() {
        ImportedGraph agent = agentOf(create(Kind.OPEN));
        for (String nodes :
                List.of(
                        "(:Person {id: 1})",
                        "(:Person {id: '1'})",
                        "(:Person {id: 5}), (:Person {id: 5})")) {
            assertThat(
                            review(agent, branch -> branch.rows("CREATE " + nodes))
                                    .path("notAutomatic")
                                    .asString())
                    .contains("second Person");
        }
        assertThat(
                        review(agent, branch -> branch.rows("CREATE (:Person {id: 5})"))
                                .get("state")
                                .asString())
                .isEqualTo("merged");
    }

    @ParameterizedTest
    @EnumSource
    void rejectedImportIsProposedAgainAndALeftOutRowIsNot(Kind kind) {
        ImportedGraph graph = create(kind);
        Map<String, Object> target = Map.of("graph", graph.name());
        Supplier<String> propose =
                () ->
                        graph.run(target, target, FILE, people("1,Ann,31 2,Bob,41"))
                                .json()
                                .path("review")
                                .asString("");
        graph.post("/reviews/%s/close".formatted(propose.get()), Map.of());
        String review = "/reviews/" + propose.get();
        JsonNode effect = server.get(graph.path(review)).json().get("effect");
        assertThat(effect.get("datasets").toString())
                .contains("records 2 changed rows as imported");
        JsonNode changes = server.get(graph.path(review + "/changes")).json().get("changes");
        assertThat(changes).hasSize(2);
        JsonNode bob =
                changes.valueStream()
                        .filter(each -> each.toString().contains("Bob"))
                        .findFirst()
                        .orElseThrow();
        JsonNode rest =
                graph.post(
                        review + "/leave-out",
                        Map.of(
                                "ids",
                                List.of(bob.at("/view/id")),
                                "ifFrom",
                                effect.get("fromCommit")));
        graph.post(review + "/merge", Map.of("ifFrom", rest.get("commit")));

        assertThat(propose.get()).isEmpty();
        assertThat(graph.query(ALL)).isEqualTo("[[Ann,31],[Bob,40],[Cy,50]]");
    }

    @ParameterizedTest
    @EnumSource
    void hiddenRowsCannotBeReadOrWritten(Kind kind) {
        ImportedGraph graph = create(kind);
        String first = graph.head();
        sync(graph, "1,Ann,31 4,Di,60");
        for (String read :
                List.of("/feed", "/log", "/export", "/diff?from=" + first, "/schema?counts=true")) {
            Answer answer = server.get(graph.path(read));
            ok(answer);
            assertThat(answer.body()).doesNotContain("_Baseline", "_Dataset");
        }
        assertThat(
                        server.post(
                                        graph.path("/load"),
                                        "{\"type\": \"_Dataset\", \"data\": {\"dataset\": \"a\", \"ofNodes\": true, \"table\": \"\"}}")
                                .body())
                .contains("unknown node type '_Dataset'");
    }

    @ParameterizedTest
    @EnumSource
    void baselinesOfTwoBranchesFollowTheMergedRows(Kind kind) {
        ImportedGraph graph = create(kind);
        sync(graph.fork("b"), "1,Anna,32 2,Bob,41 4,Di,60");
        sync(graph, "1,Ann,31 2,Bobby,40 3,Cy,51 4,Di,60");
        graph.post("/merge", Map.of("from", "b", "take", "theirs"));
        assertThat(graph.query(ALL)).isEqualTo("[[Anna,32],[Bobby,41],[Di,60]]");

        assertThat(sync(graph, "1,Ann,31 2,Bob,40 3,Cy,51").get("keptEdits").asInt()).isZero();
        assertThat(graph.query(ALL)).isEqualTo("[[Ann,31],[Bob,40],[Cy,51]]");
    }

    @ParameterizedTest
    @EnumSource
    void editsSurviveWiderKeysAndColumns(Kind kind) {
        ImportedGraph graph = create(kind);
        graph.rows(
                "MATCH (a:Person {id: 1}), (b:Person {id: 2}) SET a.name = 'Anna', a.age = 31 DELETE b");
        var string = Map.of(FILE, Map.of("columns", Map.of("age", Map.of("type", "String"))));
        Answer answer =
                graph.load(
                        Map.of("sync", true, "files", string),
                        FILE,
                        people("1,Ann,30 2,Bob,40 x4,Di,old"));
        assertThat(answer.json().path("keptEdits").asInt()).as(answer.body()).isEqualTo(2);
        assertThat(graph.query(ALL)).isEqualTo("[[Anna,31],[Di,old]]");
    }

    private void changeSchema(ImportedGraph graph, boolean erases, UnaryOperator<String> edit) {
        JsonNode plan =
                graph.post(
                        "/schema/apply",
                        Map.of(
                                "schema",
                                edit.apply(server.get(graph.path("/schema")).text("text")),
                                "allowDataLoss",
                                erases));
        JsonNode ended = server.ended(plan.at("/operation/id").asString());
        assertThat(
                        (erases ? server.ended(ended.findValue("erasure").asString()) : ended)
                                .get("state")
                                .asString())
                .isEqualTo("succeeded");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "TYPED_LARGE"})
    void renamedPropertyKeepsItsColumnAndADroppedOneIsIgnored(Kind kind) {
        ImportedGraph graph = create(kind);
        graph.rows("MATCH (a:Person {id: 1}) SET a.name = 'Anna'");
        changeSchema(
                graph,
                false,
                text ->
                        text.replace("age: I64?", "")
                                .replace("name: String?", "title: String? @rename_from(\"name\")"));
        changeSchema(graph, false, text -> text.replace("@rename_from(\"name\")", ""));
        for (String name : List.of("Bobby", "Robert")) {
            sync(graph, "1,Ann,31 2,%s,41".formatted(name));
            assertThat(graph.query("MATCH (p:Person) RETURN p.title, size(keys(p)) ORDER BY p.id"))
                    .isEqualTo("[[Anna,2],[%s,2]]", name);
        }
    }

    @ParameterizedTest
    @EnumSource
    void conflictOrMissingKeyChangesNeitherRowsNorSchema(Kind kind) {
        ImportedGraph graph = create(kind);
        graph.rows("MATCH (a:Person {id: 1}) SET a.name = 'Anna'");
        String head = graph.head();
        assertThat(graph.load(SYNC, FILE, "id,name,age,mail\n1,Anne,30,a\n").code())
                .isEqualTo("merge_conflict");
        assertThat(graph.load(SYNC, FILE, "number,name\n1,Ann\n").body())
                .contains("id=renamed:number");
        assertThat(graph.load(SYNC, FILE, "name,age\nAnn,30\n").body()).contains("by `id`");
        assertThat(graph.head()).isEqualTo(head);
        assertThat(graph.query("CALL hedgerow.branches() YIELD name RETURN name"))
                .isEqualTo("[[main]]");
    }

    @Test
    void droppedTypeReturnsWithAnotherKey() {
        ImportedGraph graph = create(Kind.TYPED);
        changeSchema(graph, false, _ -> "typed");
        ok(
                graph.load(
                        Map.of("files", Map.of(FILE, Map.of("key", List.of("name")))),
                        FILE,
                        people("1,Ann,30")));
        assertThat(graph.query(ALL)).isEqualTo("[[Ann,30]]");
    }

    @Test
    void columnStaysLeftOutUntilItIsAskedFor() {
        ImportedGraph graph = create(Kind.OPEN);
        for (boolean leftOut : List.of(true, false)) {
            ok(
                    graph.load(
                            Map.of(
                                    "files",
                                    Map.of(
                                            FILE,
                                            Map.of(
                                                    "columns",
                                                    Map.of("age", Map.of("leftOut", leftOut))))),
                            FILE,
                            people("1,Ann,31")));
            sync(graph, "1,Ann,32");
            assertThat(graph.query(ALL)).isEqualTo("[[Ann,%d]]", leftOut ? 30 : 32);
        }
    }

    private static final String DOGS = "dog_id,person_id\nD1,1\nD2,1\nD3,3\n";

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void referenceMovesAwayFromARemovedNodeWithoutAConflict(Kind kind) {
        ImportedGraph graph = create(kind);
        ok(graph.load(Map.of(), "dogs.csv", DOGS));
        ok(
                graph.load(
                        SYNC,
                        FILE,
                        people("1,Ann,30 2,Bob,40"),
                        "dogs.csv",
                        DOGS.replace(",3", ",2")));
        assertThat(graph.query("MATCH (:Dog {dog_id: 'D3'})-->(p) RETURN p.name"))
                .isEqualTo("[[Bob]]");
    }

    @Test
    void referenceNeverBecomesAPropertyAfterASchemaChange() {
        ImportedGraph graph = create(Kind.TYPED);
        ok(graph.load(Map.of(), "dogs.csv", DOGS));
        changeSchema(graph, false, text -> text.replace("column person_id", "its owner"));
        assertThat(graph.load(Map.of(), "dogs.csv", DOGS).body())
                .contains("no longer names that column");
        changeSchema(graph, false, text -> text.replaceAll("edge .*", ""));
        ok(graph.load(Map.of(), "dogs.csv", DOGS));
        assertThat(graph.query("MATCH (d:Dog) RETURN DISTINCT keys(d)")).isEqualTo("[[[dog_id]]]");
    }

    private static Map<String, Object> callsBy(String key) {
        Map<String, String> person = Map.of("refersTo", "Person");
        return Map.of(
                "files",
                Map.of(
                        "calls.csv",
                        Map.of(
                                "ends",
                                List.of("a", "b"),
                                "key",
                                List.of(key),
                                "columns",
                                Map.of("a", person, "b", person))));
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void onlyItsOwnIdMovesARelationship(Kind kind) {
        ImportedGraph graph = create(kind);
        ok(graph.load(callsBy("year"), "calls.csv", "year,a,b\n2020,1,2\n2021,1,2\n"));
        ok(graph.load(Map.of(), "calls.csv", "year,a,b\n2021,2,3\n"));
        assertThat(graph.query("MATCH ()-->() RETURN count(*)")).isEqualTo("[[3]]");

        for (boolean syncs : List.of(false, true)) {
            graph = create(kind);
            String calls = "call_id,a,b,note\n1,1,2,x\n2,1,2,x\n3,1,2,x\n";
            ok(graph.load(callsBy("call_id"), "calls.csv", calls));
            graph.rows(
                    "MATCH ()-[a {call_id: 1}]->(), ()-[b {call_id: 2}]->() SET a.note = 'y' DELETE b");
            String moved = calls.replace("2,x", "3,x");
            assertThat(graph.load(Map.of(), "calls-2.csv", moved).body()).contains("another file");
            assertThat(
                            graph.load(
                                            Map.of("sync", syncs, "answers", Map.of(FILE, "kept")),
                                            "calls.csv",
                                            moved)
                                    .json()
                                    .get("conflicts"))
                    .hasSize(2);
            assertThat(
                            graph.load(
                                            Map.of(
                                                    "sync",
                                                    syncs,
                                                    "take",
                                                    "ours",
                                                    "answers",
                                                    Map.of(FILE, "kept")),
                                            "calls.csv",
                                            moved)
                                    .json()
                                    .at("/written/counts/Call/inserted")
                                    .asInt())
                    .isEqualTo(1);
            assertThat(graph.query("MATCH ()-[c]->(p) RETURN c.call_id, p.id ORDER BY c.call_id"))
                    .isEqualTo("[[1,2],[3,3]]");
        }
    }

    @Test
    void edgeListKeepsThePropertiesOfItsNodes() {
        ImportedGraph graph =
                ImportedGraph.create(
                        server,
                        "g" + serial++,
                        Kind.OPEN,
                        "a.json",
                        "{\"nodes\": [{\"id\": \"a\", \"v\": 1}], \"links\": []}");
        ok(graph.load(Map.of(), "more.edgelist", "a c\n"));
        assertThat(graph.query("MATCH (n)-->() RETURN n.v")).isEqualTo("[[1]]");
    }

    @Test
    void unreadableRowsAndUnequalPartsOfATableAreRejected() {
        ImportedGraph graph = create(Kind.TYPED);
        assertThat(
                        graph.load(
                                        Map.of(
                                                "sync",
                                                true,
                                                "files",
                                                Map.of(FILE, Map.of("skipBadRows", true))),
                                        FILE,
                                        people("1,Ann,30 2,Bob,40,oops 3,Cy,50"))
                                .body())
                .contains("cannot be read");
        assertThat(
                        graph.load(
                                        Map.of(),
                                        FILE,
                                        people("1,Ann,30"),
                                        "people-2.csv",
                                        "id,name\n8,Di\n")
                                .body())
                .contains("its columns differ");
    }

    @Test
    void detectedDateOrderIsRemembered() {
        ImportedGraph graph = create(Kind.TYPED);
        ok(graph.load(Map.of(), FILE, "id,born\n1,25/01/2000\n"));
        ok(graph.load(Map.of(), FILE, "id,born\n1,03/02/2000\n"));
        assertThat(graph.query("MATCH (p:Person {id: 1}) RETURN p.born.month")).isEqualTo("[[2]]");
    }

    @Test
    void newColumnsOfTwoBranchesMergeAndNoResolutionWritesAMapping() {
        ImportedGraph graph = create(Kind.TYPED);
        ok(graph.fork("a").load(Map.of("nulls", List.of("a")), FILE, people("1,Ann,30")));
        ok(graph.fork("b").load(Map.of(), FILE, "id,mail\n1,m\n"));
        ok(graph.load(Map.of("nulls", List.of("b")), FILE, "id,phone\n1,p\n"));
        graph.post("/merge", Map.of("from", "b"));
        var forged =
                Map.of(
                        "entity",
                        "_Dataset[default, true, Person]",
                        "property",
                        "options",
                        "value",
                        "{");
        assertThat(
                        server.post(
                                        graph.path("/merge"),
                                        Map.of("from", "a", "resolutions", List.of(forged)))
                                .body())
                .contains("only imports");
    }

    @Test
    void mergeDoesNotBringBackAPartOfADeletedDataset() {
        ImportedGraph graph = create(Kind.OPEN);
        ok(graph.fork("b").load(Map.of(), "dogs.csv", DOGS));
        ok(server.delete(graph.path("/datasets/default")));
        graph.post("/merge", Map.of("from", "b"));
        assertThat(server.get(graph.path("/datasets")).json().get("datasets")).isEmpty();
        sync(graph, "1,Ann,30");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void unchangedReferenceDoesNotBringBackADeletedNode(Kind kind) {
        ImportedGraph graph = create(kind);
        ok(graph.load(Map.of("dataset", "dogs"), "dogs.csv", DOGS));
        graph.rows("MATCH (p:Person {id: 3}) DETACH DELETE p");
        ok(graph.load(Map.of("dataset", "dogs"), "dogs.csv", DOGS));
        assertThat(graph.query(ALL)).isEqualTo("[[Ann,30],[Bob,40]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void shorterListDeletesOnlyTheEdgeThatIsGone(Kind kind) {
        ImportedGraph graph = create(kind);
        var columns = Map.of("columns", Map.of("cast", Map.of("refersTo", "[Person]")));
        ok(
                graph.load(
                        Map.of("files", Map.of("films.csv", columns)),
                        "films.csv",
                        "film_id,cast\nF1,1|2|3\nF2,1|2\n"));
        ok(graph.load(Map.of(), "films.csv", "film_id,cast\nF1,1|3\n"));
        assertThat(
                        graph.query(
                                "MATCH (f:Film)-->(p) RETURN f.film_id AS a, p.id AS b ORDER BY a, b"))
                .isEqualTo("[[F1,1],[F1,3],[F2,1],[F2,2]]");
    }

    @Test
    void hardDropErasesTheValuesOfBaselines() {
        ImportedGraph graph = create(Kind.TYPED);
        sync(graph, "1,Hd5rT2pQ8,30");
        assertThat(FileSearch.filesWith(server.data(), "Hd5rT2pQ8")).isNotEmpty();
        changeSchema(graph, true, text -> text.replace("name: String?", ""));
        assertThat(FileSearch.filesWith(server.data(), "Hd5rT2pQ8")).isEmpty();
        assertThat(sync(graph, "1,Ann,31").at("/written/counts/Person/updated").asInt())
                .isEqualTo(1);
    }

    @Test
    void hardDropErasesTheDigestsOfOverruledValues() {
        ImportedGraph graph = create(Kind.TYPED);
        graph.rows("MATCH (p:Person {id: 1}) SET p.name = 'Anna'");
        ok(graph.load(Map.of("take", "ours"), FILE, people("1,Anne,30")));
        String digest =
                HexFormat.of()
                        .formatHex(
                                Digests.sha256(HexFormat.of().formatHex(Values.encode("Ann"))),
                                0,
                                12);
        assertThat(FileSearch.filesWith(server.data(), digest)).isNotEmpty();
        changeSchema(graph, true, text -> text.replaceFirst("name: String\\??", ""));
        assertThat(FileSearch.filesWith(server.data(), digest)).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "TYPED_LARGE"})
    void conversionIsAnEditThatUnchangedCellsLeaveAlone(Kind kind) {
        ImportedGraph graph = create(kind);
        changeSchema(
                graph,
                false,
                text ->
                        text.replaceFirst("name: String\\??", "$0 @convert(\"toUpper(name)\")")
                                .replaceFirst("age: I64\\??", "$0 @convert(\"age * 12\")"));
        String head = graph.head();
        sync(graph, "1,Ann,30 2,Bob,40 3,Cy,50");
        assertThat(graph.head()).isEqualTo(head);

        sync(graph, "1,ANN,30 2,Bob,40 3,Cy,50 4,Di,60");
        assertThat(graph.query(ALL)).isEqualTo("[[ANN,360],[BOB,480],[CY,600],[Di,60]]");
        assertThat(graph.load(Map.of(), FILE, people("2,Bob,41")).code())
                .isEqualTo("merge_conflict");
    }

    @Test
    void filesMustHaveTheKeysThatAConversionHasMade() {
        ImportedGraph graph = create(Kind.TYPED);
        changeSchema(
                graph,
                false,
                text ->
                        text.replace("id: I64", "id: I64 @convert(\"id + 100\")")
                                .replaceFirst(
                                        "name: String\\??", "$0 @convert(\"toUpper(name)\")"));
        assertThat(graph.load(SYNC, FILE, people("1,Ann,30 2,Bob,40 3,Cy,50")).body())
                .contains("from before a @convert, which made it Person[101]");

        sync(graph, "101,Ann,31 102,Bob,40 103,Cy,50 104,Di,60");

        assertThat(graph.query(ALL)).isEqualTo("[[ANN,31],[BOB,40],[CY,50],[Di,60]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void compositeReferenceIsRememberedAndReplaced(Kind kind) {
        ImportedGraph graph = create(kind);
        ok(
                graph.load(
                        Map.of(
                                "files",
                                Map.of(
                                        "races.csv",
                                        Map.of("key", List.of("season", "round")),
                                        "laps.csv",
                                        Map.of(
                                                "columns",
                                                Map.of(
                                                        "season+round",
                                                        Map.of("refersTo", "races"))))),
                        "races.csv",
                        "season,round,place\n2026,1,Spa\n2026,2,Monza\n2027,1,Baku\n",
                        "laps.csv",
                        "lap_id,season,round\nL1,2026,1\nL2,2026,1\n"));
        ok(graph.load(Map.of(), "laps.csv", "lap_id,season,round\nL2,2027,1\n"));
        assertThat(graph.query("MATCH (l:Lap)-->(r) RETURN r.place ORDER BY l.lap_id"))
                .isEqualTo("[[Spa],[Baku]]");
    }

    @ParameterizedTest
    @EnumSource
    void dumpKeepsDatasetsAndDeletingOneKeepsItsRows(Kind kind) {
        ImportedGraph graph = create(kind);
        sync(graph, "1,Ann,30 2,Bob,41 3,Cy,50");
        graph.rows("MATCH (a:Person {id: 1}) SET a.age = 31");
        var copy = new ImportedGraph(server, server.token(), "g" + serial++, "main");
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        copy.path("/dump"),
                        server.get(graph.path("/dump")).body()));
        sync(copy, "1,Ann,30 2,Bob,42");
        ok(server.delete(copy.path("/datasets/default")));
        assertThat(server.delete(copy.path("/datasets/default")).status()).isEqualTo(404);

        assertThat(copy.load(SYNC, FILE, people("1,Ann,30")).code()).isEqualTo("merge_conflict");
        sync(copy, "2,Bob,42 5,Eve,1");
        sync(copy, "6,Fay,2");
        assertThat(copy.query(ALL)).isEqualTo("[[Ann,31],[Bob,42],[Fay,2]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void syncKeepsWhatOtherTablesAndDatasetsNeed(Kind kind) {
        ImportedGraph graph = create(kind);
        ok(graph.load(Map.of(), "dogs.csv", "dog_id,person_id\nD1,1\nD2,1\nD3,3\nD4,1\nD5,1\n"));
        ok(graph.load(Map.of(), "dogs.csv", "dog_id,person_id\nD5,9\n"));
        ok(graph.load(Map.of("dataset", "crm"), FILE, "id,mail\n2,bob@example.com\n"));
        ok(
                graph.load(
                        Map.of("sync", true, "answers", Map.of("dogs.csv", "kept")),
                        FILE,
                        people("1,Ann,30")));
        assertThat(graph.query("MATCH (p:Person) RETURN p.id, COUNT { (p)--() } ORDER BY p.id"))
                .isEqualTo("[[1,3],[2,0],[9,1]]");
    }

    @Test
    void branchesDoNotPairUnequalParallelRelationships() {
        ImportedGraph graph =
                ImportedGraph.create(server, "g" + serial++, Kind.OPEN, "a.edgelist", "a b 1\n");
        ok(graph.fork("b").load(SYNC, "a.edgelist", "a b 1\na b 2\na b 4\n"));
        ok(graph.load(SYNC, "a.edgelist", "a b 4\na b 3\na b 1\n"));
        graph.post("/merge", Map.of("from", "b"));
        assertThat(graph.query("MATCH ()-[r]->() RETURN toInteger(r.weight) AS w ORDER BY w"))
                .isEqualTo("[[1],[2],[3],[4]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void graphMlRelationshipsGetNoInferredKey(Kind kind) {
        ImportedGraph graph =
                ImportedGraph.create(server, "g" + serial++, kind, "a.graphml", payments(10));
        String all = "MATCH ()-[r]->() RETURN r.amount, r.approved ORDER BY r.amount, r.approved";
        graph.query("MATCH ()-[r]->() SET r.approved = true");

        assertThat(graph.load(Map.of(), "a.graphml", payments(9000)).status()).isEqualTo(422);
        assertThat(graph.load(SYNC, "a.graphml", payments(9000)).code())
                .isEqualTo("merge_conflict");
        ok(graph.load(SYNC, "a.graphml", payments(5, 10, 5)));
        assertThat(graph.query(all)).isEqualTo("[[5,false],[5,false],[10,true]]");
        ok(graph.load(SYNC, "a.graphml", payments(10, 5)));
        assertThat(graph.query(all)).isEqualTo("[[5,false],[10,true]]");
    }

    @Test
    void graphMlRelationshipsKeepTheirChosenKey() {
        ImportedGraph graph = create(Kind.OPEN);
        ok(graph.load(Map.of("by", Map.of("Edge", "amount")), "a.graphml", payments(1, 2)));
        ok(graph.load(Map.of(), "a.graphml", payments(2).replace("false", "true")));
        assertThat(graph.query("MATCH ()-[r:Edge]->() RETURN r.approved ORDER BY r.amount"))
                .isEqualTo("[[false],[true]]");
    }

    private static String payments(int... amounts) {
        return
"""
<graphml><key id='a' for='edge' attr.name='amount' attr.type='long'/>
<key id='b' for='edge' attr.name='approved' attr.type='boolean'/>
<graph edgedefault='directed'><node id='x'/><node id='y'/>%s</graph></graphml>
"""
                .formatted(
                        IntStream.of(amounts)
                                .mapToObj(
                                        "<edge source='x' target='y'><data key='a'>%d</data><data key='b'>false</data></edge>"
                                                ::formatted)
                                .collect(Collectors.joining()));
    }
}
