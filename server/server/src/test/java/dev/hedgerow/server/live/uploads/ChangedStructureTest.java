package dev.hedgerow.server.live.uploads;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.uploads.ImportedGraph.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/**
 * Releases that rename, drop or split columns and files. Each question is answered by an offered
 * answer.
 */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SystemTier
final class ChangedStructureTest {
    private static final String TOWNS = "towns.csv";
    private static final String FIRST = "id,name,people 1,Bon,330 2,Kiel,24 3,Ulm,128 4,Hof,46";
    private static final String PEOPLE = "MATCH (t:Town) RETURN t.people ORDER BY t.id";
    private static final String REGIONS = "code,name N,North S,South W,West";
    private static final String REGION =
            "MATCH (t:Town)-->(r:Region) RETURN t.id, r.code ORDER BY t.id";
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

    /** Spaces separate the lines. */
    private static String[] files(String... namesAndTexts) {
        return Stream.of(namesAndTexts).map(each -> each.replace(' ', '\n')).toArray(String[]::new);
    }

    private ImportedGraph create(Kind kind, String... files) {
        return ImportedGraph.create(server, "g" + serial++, kind, files(files));
    }

    private ImportedGraph corrected(Kind kind) {
        ImportedGraph graph = create(kind, TOWNS, FIRST);
        graph.rows("MATCH (a:Town {id: 2}), (b:Town {id: 4}) SET a.people = 247 DELETE b");
        return graph;
    }

    private static void sync(ImportedGraph graph, String... files) {
        ok(graph.load(SYNC, files(files)));
    }

    /**
     * Imports with one more answer after each stop, which must have written nothing.
     *
     * @param options those of offered answers; with a star, it must be the first one
     */
    private static void answer(
            ImportedGraph graph,
            Map<String, Object> choices,
            List<String> options,
            String... files) {
        String head = graph.head();
        var answers = new HashMap<String, String>();
        var request = new HashMap<>(choices);
        request.put("answers", answers);
        for (String option : options) {
            Answer stop = graph.load(request, files(files));
            assertThat(stop.code()).as(stop.body()).isEqualTo("answer_required");
            assertThat(graph.head()).isEqualTo(head);
            JsonNode chosen =
                    stop.json()
                            .get("questions")
                            .valueStream()
                            .flatMap(each ->
                                    each.get("answers")
                                            .valueStream()
                                            .limit(option.endsWith("*") ? 1 : 100))
                            .filter(each ->
                                    each.get("option")
                                            .asString()
                                            .endsWith(
                                                    " "
                                                            + ShellWords.quoted(
                                                                    option.replace("*", ""))))
                            .findFirst()
                            .orElseThrow(() -> new AssertionError(option + " in " + stop.body()));
            chosen.get("answers")
                    .forEachEntry((subject, value) -> answers.put(subject, value.asString()));
            chosen.optional("dataset").ifPresent(name -> request.put("dataset", name.asString()));
        }
        ok(graph.load(request, files(files)));
    }

    @ParameterizedTest
    @EnumSource
    void renamedColumnKeepsItsCorrectionsUnderEitherName(Kind kind) {
        ImportedGraph graph = corrected(kind);
        String renamed =
                "id,name,area,population 1,Bon,24,336 2,Kiel,128,24 3,Ulm,330,128 4,Hof,,46";
        answer(graph, SYNC, List.of("towns.csv.people=renamed:population*"), TOWNS, renamed);
        assertThat(graph.query(PEOPLE)).isEqualTo("[[336],[247],[128]]");
        String head = graph.head();
        sync(graph, TOWNS, renamed);
        assertThat(graph.head()).isEqualTo(head);

        sync(graph, TOWNS, renamed.replace("population", "people").replace("336", "337"));
        assertThat(graph.query(PEOPLE)).isEqualTo("[[337],[247],[128]]");
        sync(graph, TOWNS, renamed);
        assertThat(graph.query("MATCH (t:Town) RETURN t.people, size(keys(t)) ORDER BY t.id"))
                .isEqualTo("[[336,4],[247,4],[128,4]]");

        for (int i = 0; i < 2; i++) {
            sync(graph, TOWNS, "id,name,area,population,people 1,Bon,24,338,many 2,Kiel,128,24,");
            assertThat(graph.query("MATCH (t:Town {id: 1}) RETURN t.people, t.people_2"))
                    .isEqualTo("[[338,many]]");
        }
    }

    @Test
    void renameThatKeepsTheCaseOfTheValuesComesFirst() {
        ImportedGraph graph = create(Kind.TYPED, TOWNS, "id,name,big 1,Bon,TRUE 2,Kiel,FALSE");
        answer(
                graph,
                SYNC,
                List.of("towns.csv.name=renamed:title*", "towns.csv.big=renamed:large*"),
                TOWNS,
                "id,sign,title,large 1,BON,Bon,TRUE 2,KIEL,Kiel,FALSE");
    }

    @Test
    void byteOrderMarkInsideTheHeaderNeedsNoAnswer() {
        ImportedGraph graph = corrected(Kind.TYPED);
        sync(graph, TOWNS, FIRST.replace("people", "\uFEFFpeople").replace("330", "336"));
        assertThat(graph.query(PEOPLE)).isEqualTo("[[336],[247],[128]]");
    }

    @ParameterizedTest
    @EnumSource
    void droppedColumnClearsOnlyItsUneditedValuesAndCanReturn(Kind kind) {
        ImportedGraph graph = corrected(kind);
        ok(
                graph.load(
                        Map.of("dataset", "other"),
                        files("towns-2.csv", "id,name,people 3,Ulm,128 9,Graz,303")));
        String without = "id,name 1,Bon 2,Kiel 3,Ulm 4,Hof";
        answer(graph, SYNC, List.of("towns.csv.people=dropped"), TOWNS, without);
        assertThat(graph.query(PEOPLE)).isEqualTo("[[null],[247],[128],[303]]");
        sync(graph, TOWNS, without + " 5,Jena");

        sync(graph, TOWNS, FIRST);
        ok(graph.load(Map.of(), files(TOWNS, without)));
        assertThat(graph.query(PEOPLE)).isEqualTo("[[330],[247],[128],[303]]");
        assertThat(graph.load(SYNC, files(TOWNS, FIRST.replace("people", "population"))).code())
                .isEqualTo("answer_required");
        sync(graph, TOWNS, without);
        assertThat(graph.query(PEOPLE)).isEqualTo("[[null],[247],[128],[303]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void keptColumnStaysAndPartialUpdatesAskOnlyAboutRenames(Kind kind) {
        ImportedGraph graph = corrected(kind);
        ok(graph.load(Map.of(), files(TOWNS, "id,name 1,Bonn")));
        ok(graph.load(Map.of(), files(TOWNS, "id,mayor 1,Ann")));
        answer(graph, Map.of(), List.of("towns.csv.mayor=renamed:head*"), TOWNS, "id,head 1,Ann");
        String without = "id,name,head 1,Bonn,Ann 2,Kiel, 3,Ulm, 5,Jena,Bob";
        answer(graph, SYNC, List.of("towns.csv.people=kept"), TOWNS, without);
        sync(graph, TOWNS, without.replace("name", "Name"));
        assertThat(graph.query(PEOPLE)).isEqualTo("[[330],[247],[128],[null]]");
        sync(graph, TOWNS, "id,name,head,people 1,Bonn,Ann,336 2,Kiel,,24");
        sync(graph, TOWNS, without);
        assertThat(
                        graph.query(
                                "MATCH (t:Town) WHERE t.id < 3 RETURN t.people, t.mayor ORDER BY t.id"))
                .isEqualTo("[[336,Ann],[247,null]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void keyAndReferenceColumnsAreRenamedAndDropped(Kind kind) {
        ImportedGraph graph =
                create(
                        kind,
                        "regions.csv",
                        REGIONS,
                        TOWNS,
                        "id,name,region_code 11,Bon,W 12,Kiel,W 13,Ulm,S");
        graph.rows(
                "MATCH (t:Town {id: 12})-[r]->(), (n:Region {code: 'N'}) DELETE r CREATE (t)-[:HasRegion]->(n)");
        String renamed = "title,number,area Bon,11,W Kiel,12,W Ulm,13,W";
        answer(
                graph,
                Map.of(),
                List.of(
                        "towns.csv.id=renamed:number*",
                        "towns.csv.name=renamed:title*",
                        "towns.csv.region_code=renamed:area*"),
                TOWNS,
                renamed);
        sync(graph, "regions.csv", REGIONS, TOWNS, renamed + " Hof,14,S");
        assertThat(graph.query(REGION)).isEqualTo("[[11,W],[12,N],[13,W],[14,S]]");

        String[] without = {"regions.csv", REGIONS, TOWNS, "title,number Bon,11 Kiel,12 Ulm,13"};
        answer(graph, SYNC, List.of("towns.csv.area=dropped"), without);
        sync(graph, without);
        assertThat(graph.query(REGION)).isEqualTo("[[12,N]]");
        sync(graph, "regions.csv", REGIONS, TOWNS, renamed);
        assertThat(graph.query(REGION)).isEqualTo("[[11,W],[12,N],[13,W]]");
        assertThat(graph.query("MATCH (t:Town) RETURN DISTINCT size(keys(t))")).isEqualTo("[[2]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void endpointOfARelationshipTableIsRenamed(Kind kind) {
        ImportedGraph graph =
                create(
                        kind,
                        "users.csv",
                        "user_id U1 U2",
                        "films.csv",
                        "film_id F1 F2",
                        "ratings.csv",
                        "user_id,film_id,stars U1,F1,5 U2,F1,4 U1,F2,3");
        answer(
                graph,
                Map.of(),
                List.of("ratings.csv.film_id=renamed:movie*", "ratings.csv.stars=renamed:score"),
                "ratings.csv",
                "user_id,score,movie U1,1,F1");
        ok(graph.load(Map.of(), files("ratings.csv", "user_id,score,movie U2,2,F1")));
        assertThat(graph.query("MATCH ()-[r]->() RETURN r.stars ORDER BY r.stars"))
                .isEqualTo("[[1],[2],[3]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void renamedAndSplitFilesKeepTheirTable(Kind kind) {
        ImportedGraph graph = corrected(kind);
        answer(
                graph,
                SYNC,
                List.of("towns.csv=renamed:places.csv*"),
                "places.csv",
                FIRST.replace("330", "331"));
        sync(graph, "places.csv", FIRST.replace("330", "332"));
        sync(graph, TOWNS, FIRST.replace("330", "333"));
        sync(graph, "places.csv", FIRST.replace("330", "334"));
        assertThat(graph.query(PEOPLE)).isEqualTo("[[334],[247],[128]]");

        String north = "id,name,people 1,Bon,334 2,Kiel,24";
        String south = "id,name,people 3,Ulm,128 4,Hof,46";
        answer(
                graph,
                SYNC,
                List.of("places.csv=renamed:north.csv,south.csv*"),
                "north.csv",
                north,
                "south.csv",
                south);
        sync(graph, "north.csv", north, "south.csv", south.replace("128", "129"));
        assertThat(graph.query("MATCH (t) RETURN t.people ORDER BY t.id"))
                .isEqualTo("[[334],[247],[129]]");
        answer(
                graph,
                Map.of("sync", true, "dataset", "default"),
                List.of("south.csv=dropped"),
                "north.csv",
                north);
        sync(graph, "north.csv", north);
        assertThat(graph.query(PEOPLE)).isEqualTo("[[334],[247]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void rowsThatMoveToASecondFileStayInTheirTable(Kind kind) {
        ImportedGraph graph = corrected(kind);
        ok(graph.load(Map.of(), files("clubs.csv", "id,name,people 1,Chess,8 2,Choir,20")));
        answer(
                graph,
                Map.of(),
                List.of("towns.csv=renamed:ports.csv*"),
                TOWNS,
                "id,name,people 1,Bon,330",
                "ports.csv",
                "id,name,people 2,Kiel,24 7,Emden,50");
        assertThat(graph.query(PEOPLE)).isEqualTo("[[330],[247],[128],[50]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void missingFileIsKeptOrDropped(Kind kind) {
        String towns = "id,name,region_code 1,Bon,W 2,Kiel,N 3,Ulm,S";
        ImportedGraph graph = create(kind, "regions.csv", REGIONS, TOWNS, towns);
        answer(graph, SYNC, List.of("regions.csv=kept"), TOWNS, towns);
        sync(graph, "regions.csv", REGIONS, TOWNS, towns);
        sync(graph, TOWNS, towns);

        graph.rows("MATCH (t:Town {id: 1}) SET t.name = 'Bonn'");
        answer(graph, SYNC, List.of("towns.csv=dropped"), "regions.csv", REGIONS);
        sync(graph, "regions.csv", REGIONS);
        assertThat(graph.query("MATCH (n) RETURN n.name ORDER BY n.name"))
                .isEqualTo("[[Bonn],[North],[South],[West]]");
        sync(graph, "regions.csv", REGIONS, TOWNS, towns);
        assertThat(graph.query("MATCH (t:Town)-->() RETURN t.name ORDER BY t.id"))
                .isEqualTo("[[Bonn],[Kiel],[Ulm]]");
        assertThat(graph.load(SYNC, files("regions.csv", REGIONS)).code())
                .isEqualTo("answer_required");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void newColumnGetsASuggestedReference(Kind kind) {
        ImportedGraph graph = create(kind, "regions.csv", REGIONS, TOWNS, FIRST);
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        "/v1/imports/suggested/files/towns.csv",
                        "id,name,people,region_code\n1,Bon,330,W\n2,Kiel,24,N\n"));
        JsonNode problem =
                server.post("/v1/imports/suggested/proposal", Map.of("graph", graph.name()))
                        .json()
                        .at("/problems/0");
        assertThat(problem.toString()).contains("POSSIBLE_REFERENCE", "region_code", "Region");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void filesOfANamedDatasetStartNoSecondOneUnasked(Kind kind) {
        ImportedGraph graph = create(kind, "regions.csv", REGIONS);
        ok(graph.load(Map.of("dataset", "atlas"), files("towns-1.csv", FIRST)));
        answer(graph, Map.of(), List.of("atlas*"), "towns-2.csv", FIRST.replace("330", "336"));
        assertThat(graph.query(PEOPLE)).isEqualTo("[[336],[24],[128],[46]]");
        answer(graph, Map.of(), List.of("default"), TOWNS, "id,name,people 9,Graz,303");
        ok(graph.load(Map.of(), files(TOWNS, "id,name,people 9,Graz,304")));
    }

    @Test
    void sparseHeaderlessAndOmittedColumnsAreComparedAsTheyAreRead() {
        String[] unusual = {
            "notes.jsonl", "{\"id\":1} {\"id\":2,\"text\":\"a\"}", "fares.csv", "1,10 2,20 3,35"
        };
        sync(create(Kind.TYPED, unusual), unusual);

        ImportedGraph graph = create(Kind.OPEN, "regions.csv", REGIONS);
        ok(
                graph.load(
                        Map.of(
                                "files",
                                Map.of(
                                        TOWNS,
                                        Map.of(
                                                "columns",
                                                Map.of("people", Map.of("leftOut", true))))),
                        files(TOWNS, FIRST)));
        answer(
                graph,
                Map.of(),
                List.of("towns.csv.people=renamed:population"),
                TOWNS,
                FIRST.replace("people", "population"));
        assertThat(graph.query("MATCH (t:Town) RETURN DISTINCT size(keys(t))")).isEqualTo("[[2]]");
    }

    private static Map<String, Object> answering(String subject, String answer) {
        return Map.of("sync", true, "answers", Map.of(subject, answer));
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void formerKeyCannotBeDroppedWhileReferencesUseIt(Kind kind) {
        String towns = "id,name,region_code 1,Bon,N 2,Kiel,S";
        ImportedGraph graph = create(kind, TOWNS, towns, "regions.csv", REGIONS);
        ok(
                graph.load(
                        Map.of("files", Map.of("regions.csv", Map.of("key", List.of("name")))),
                        files("regions.csv", REGIONS)));
        String[] release = files(TOWNS, towns, "regions.csv", "name North South West");

        assertThat(graph.load(answering("regions.csv.code", "dropped"), release).body())
                .contains("code=kept")
                .doesNotContain("code=dropped");

        ok(graph.load(answering("regions.csv.code", "kept"), release));
        ok(graph.load(SYNC, release));
        assertThat(graph.query(REGION)).isEqualTo("[[1,N],[2,S]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void columnThatOneFileDropsStaysInAPartialUpdateOfAnother(Kind kind) {
        ImportedGraph graph =
                create(
                        kind,
                        "towns-1.csv",
                        "id,name,people 1,Bon,330",
                        "towns-2.csv",
                        "id,name,people 2,Kiel,24");
        ok(
                graph.load(
                        answering("towns-2.csv.people", "dropped"),
                        files(
                                "towns-1.csv",
                                "id,name,people 1,Bon,330",
                                "towns-2.csv",
                                "id,name 2,Kiel")));

        ok(graph.load(Map.of(), files("towns-1.csv", "id,name 1,Bonn")));

        assertThat(graph.query(PEOPLE)).isEqualTo("[[330],[null]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void keptColumnCanReturnUnderAnotherName(Kind kind) {
        ImportedGraph graph = corrected(kind);
        ok(
                graph.load(
                        answering("towns.csv.people", "kept"),
                        files(TOWNS, "id,name 1,Bon 2,Kiel 3,Ulm 4,Hof")));
        String[] release =
                files(TOWNS, FIRST.replace("people", "population").replace("330", "336"));

        assertThat(graph.load(SYNC, release).body()).contains("people=renamed:population");

        ok(graph.load(answering("towns.csv.people", "renamed:population"), release));
        assertThat(graph.query(PEOPLE)).isEqualTo("[[336],[247],[128]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void relationshipValuesAreComparedByTheirEnds(Kind kind) {
        ImportedGraph graph =
                create(
                        kind,
                        "users.csv",
                        "user_id U1 U2",
                        "films.csv",
                        "film_id F1 F2",
                        "ratings.csv",
                        "user_id,film_id,stars U1,F1,5 U2,F1,4 U1,F2,3");
        // The views have the same values in other rows.
        String renamed = "user_id,film_id,views,score U1,F1,4,5 U2,F1,3,4 U1,F2,5,2";
        answer(
                graph,
                Map.of(),
                List.of("ratings.csv.stars=renamed:score*"),
                "ratings.csv",
                renamed);
        answer(graph, Map.of(), List.of("ratings.csv=renamed:votes.csv*"), "votes.csv", renamed);
        assertThat(graph.query("MATCH ()-[r]->() RETURN r.stars ORDER BY r.stars"))
                .isEqualTo("[[2],[4],[5]]");
    }

    @ParameterizedTest
    @EnumSource
    void droppedColumnWithEditsCanReturnUnderAnotherName(Kind kind) {
        for (String edit : List.of("247", "null")) {
            ImportedGraph graph = create(kind, TOWNS, "id,people 1,330 2,24");
            graph.rows("MATCH (t:Town {id: 2}) SET t.people = " + edit);
            ok(graph.load(answering("towns.csv.people", "dropped"), files(TOWNS, "id 1 2")));

            answer(
                    graph,
                    SYNC,
                    List.of("towns.csv.people=renamed:size"),
                    TOWNS,
                    "id,size 1,336 2,24");

            assertThat(graph.query(PEOPLE)).isEqualTo("[[336],[%s]]".formatted(edit));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void droppedColumnIsOfferedOnceAndThenOnlyForLikelyMatches(Kind kind) {
        ImportedGraph graph = create(kind, TOWNS, "id,people,rank 1,330,1 2,24,2");
        ok(
                graph.load(
                        answering("towns.csv.rank", "dropped"),
                        files(TOWNS, "id,people 1,330 2,24")));
        ok(graph.load(answering("towns.csv.people", "dropped"), files(TOWNS, "id 1 2")));
        sync(graph, TOWNS, "id,a 1,x 2,y");

        graph.rows("MATCH (t:Town {id: 2}) SET t.people = 247");
        String release = "id,a,b 1,x,7 2,y,8";
        answer(graph, SYNC, List.of("towns.csv.people=dropped"), TOWNS, release);
        String head = graph.head();
        sync(graph, TOWNS, release);
        ok(graph.load(answering("towns.csv.people", "dropped"), files(TOWNS, release)));
        assertThat(graph.head()).isEqualTo(head);
        sync(graph, TOWNS, "id,a,b,c 1,x,7,5 2,y,8,6");

        assertThat(graph.load(SYNC, files(TOWNS, "id,a,b,c,size 1,x,7,5,1 2,y,8,6,247")).body())
                .contains("people=renamed:size");
        assertThat(graph.load(SYNC, files(TOWNS, "id,a,b,c,new_rank 1,x,7,5,2")).body())
                .contains("rank=renamed:new_rank");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void droppedReferenceCanReturnUnderAnotherName(Kind kind) {
        ImportedGraph graph =
                create(kind, "regions.csv", REGIONS, TOWNS, "id,region_code 11,W 12,W 13,S");
        graph.rows("MATCH (:Town {id: 12})-[r]->() DELETE r");
        ok(
                graph.load(
                        answering("towns.csv.region_code", "dropped"),
                        files("regions.csv", REGIONS, TOWNS, "id 11 12 13")));

        answer(
                graph,
                Map.of(),
                List.of("towns.csv.region_code=renamed:area*"),
                TOWNS,
                "id,area 11,W 12,W 13,S");

        assertThat(graph.query(REGION)).isEqualTo("[[11,W],[13,S]]");
    }

    @Test
    void storedAnswerDoesNotRelaxALaterDeclaration() {
        ImportedGraph graph = create(Kind.TYPED, TOWNS, FIRST);
        String[] release = files(TOWNS, "id,name 1,Bon 2,Kiel 3,Ulm 4,Hof");
        ok(graph.load(answering("towns.csv.people", "kept"), release));
        String required =
                server.get(graph.path("/schema"))
                        .text("text")
                        .replace("people: I64?", "people: I64");
        server.ended(
                graph.post("/schema/apply", Map.of("schema", required))
                        .at("/operation/id")
                        .asString());

        ok(graph.load(SYNC, release));

        assertThat(server.get(graph.path("/schema")).text("text")).isEqualTo(required);
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void numberedRowsCanDropAColumn(Kind kind) {
        ImportedGraph graph = create(kind, "readings.csv", "size,tag 1,a 1,a 2,b");

        ok(
                graph.load(
                        answering("readings.csv.tag", "dropped"),
                        files("readings.csv", "size 1 1 2")));

        assertThat(graph.query("MATCH (r:Reading) RETURN count(r), count(r.tag)"))
                .isEqualTo("[[3,0]]");
    }

    @ParameterizedTest
    @EnumSource(names = {"TYPED", "OPEN"})
    void omittedColumnStaysOmittedUnderBothNames(Kind kind) {
        ImportedGraph graph = create(kind, TOWNS, "id,name 1,Bon");
        var omitted = Map.of(TOWNS, Map.of("columns", Map.of("pin", Map.of("leftOut", true))));
        ok(graph.load(Map.of("files", omitted), files(TOWNS, "id,name,pin 1,Bon,secret")));
        sync(graph, TOWNS, "id,name,PIN 1,Bon,secret");

        sync(graph, TOWNS, "id,name,PIN,pin 1,Bon,secret,secret");

        assertThat(graph.query("MATCH (t:Town) RETURN properties(t)")).doesNotContain("secret");
    }

    @Test
    void filesWithOneHeaderGetOneQuestion() {
        ImportedGraph graph =
                create(
                        Kind.TYPED,
                        "towns-1.csv",
                        "id,people 1,330",
                        "towns-2.csv",
                        "id,people 2,24");

        assertThat(
                        graph.load(
                                        SYNC,
                                        files(
                                                "towns-1.csv",
                                                "id,size 1,330",
                                                "towns-2.csv",
                                                "id,size 2,24"))
                                .json()
                                .get("questions"))
                .hasSize(1);
    }
}
