package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** What a person reads in a review is what is merged, and what they leave out is not. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ReviewGroupsTest {
    private static final String SCHEMA =
            """
            node A { k: String @key  name: String?  x: I64?  y: I64?  v: Vector(40)? }
            edge R: A -> A @multi { k: String  x: I64? }
            """;
    private static final String STATE =
            "MATCH (e:A) RETURN e.k, e {.name, .x, .y, .v} AS row UNION ALL MATCH (a)-[e]->(b) RETURN e.k, {x: e.x, from: a.k, to: b.k} AS row";

    private LiveServer server;
    private String graph = "";
    private int serial;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = new LiveServer(folder);
    }

    @AfterAll
    void stop() {
        server.close();
    }

    private void create(boolean isOpen) {
        String name = "g" + serial++;
        graph = "/v1/graphs/" + name;
        ok(
                server.post(
                        "/v1/graphs",
                        isOpen ? Map.of("name", name) : Map.of("name", name, "schema", SCHEMA)));
    }

    private JsonNode post(String path, Map<String, ?> body) {
        return ok(server.post(graph + path, body)).json();
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private JsonNode run(String at, String cypher, Object... values) {
        return post("/query", Map.of("at", at, "cypher", cypher.formatted(values))).get("rows");
    }

    private JsonNode get(String path) {
        return ok(server.get(graph + path)).json();
    }

    private String open(String branch) {
        return "/reviews/" + post("/reviews", Map.of("from", branch)).get("id").asString();
    }

    private Map<String, JsonNode> state(String at) {
        var rows = new TreeMap<String, JsonNode>();
        run(at, STATE).forEach(row -> rows.put(row.get(0).asString(), row.get(1)));
        return rows;
    }

    private List<JsonNode> pages(String path, String member) {
        var all = new ArrayList<JsonNode>();
        String after = "";
        do {
            JsonNode page = get(path + "&after=" + after);
            page.get(member).forEach(all::add);
            after = page.path("next").asString("");
        } while (!after.isEmpty());
        return all;
    }

    /** By group, its rows as their kind of change and their key. */
    private Map<String, List<String>> expanded(String review) {
        var groups = new LinkedHashMap<String, List<String>>();
        for (JsonNode group : pages(review + "/groups?limit=7", "groups")) {
            List<String> rows =
                    pages(
                                    review
                                            + "/changes?limit=17&group="
                                            + group.get("id").asString(),
                                    "changes")
                            .stream()
                            .map(row ->
                                    row.get("op").asString()
                                            + " "
                                            + row.get(row.has("data") ? "data" : "before")
                                                    .get("k")
                                                    .asString())
                            .toList();
            assertThat(rows).hasSize(group.get("rows").asInt());
            assertThat(groups.put(group.get("id").asString(), rows)).isNull();
        }
        return groups;
    }

    private void change(Random random, String branch) {
        String some =
                "WITH e ORDER BY e.k SKIP %d LIMIT %d"
                        .formatted(random.nextInt(10), random.nextInt(3) == 0 ? 25 : 2);
        int n = serial++;
        switch (random.nextInt(7)) {
            case 0 -> run(branch, "MATCH (e:A) %s DETACH DELETE e", some);
            case 1 -> run(branch, "MATCH ()-[e]->() %s DELETE e", some);
            case 2 -> run(branch, "MATCH ()-[e]->() %s SET e.x = %d", some, n);
            case 3 ->
                    run(
                            branch,
                            "MATCH (e:A) %s SET e.x = %d, e.v = [i IN range(1, 40) | i + %<d.0]",
                            some,
                            n);
            case 4 ->
                    run(
                            branch,
                            "MATCH (e:A) %s MATCH (a:A) WITH e, head(collect(a)) AS a CREATE (a)-[:R {k: 'r%d' + e.k}]->(e)",
                            some,
                            n);
            default -> grow(branch, random.nextBoolean() ? 22 : 2);
        }
    }

    private void grow(String branch, int nodes) {
        run(
                branch,
                "UNWIND range(1, %d) AS i MERGE (a:A {k: 'n%d.' + i}) SET a.name = 'same' WITH collect(a) AS made"
                        + " UNWIND range(1, size(made) - 1) AS i WITH made[i] AS a, made[i / 2] AS b CREATE (a)-[:R {k: 'e' + a.k}]->(b)",
                nodes,
                serial++);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void groupsHaveExactlyTheRowsOfTheMerge(boolean isOpen) {
        var random = new Random(Seeds.next());
        create(isOpen);
        for (int round = 0; round < Scale.of(40, 4); round++) {
            grow("main", 25);
            String branch = "b" + round;
            post("/branches", Map.of("name", branch));
            // rows of both branches are merged by property, so that the result is on neither
            run("main", "CREATE (:A {k: 'main%d'})", round);
            run(branch, "MATCH (e:A) WITH e ORDER BY e.k DESC LIMIT 1 SET e.x = %d", serial++);
            IntStream.range(0, 4).forEach(_ -> change(random, branch));
            Set<String> kept = state(branch).keySet();
            state("main").keySet().stream()
                    .filter(k -> k.startsWith("n") && kept.contains(k))
                    .reduce((_, last) -> last)
                    .ifPresent(k -> run("main", "MATCH (e:A {k: '%s'}) SET e.y = %d", k, serial++));
            String review = open(branch);
            if (random.nextBoolean()) {
                leaveOutAGroup(random, review);
            }
            List<String> shown = expanded(review).values().stream().flatMap(List::stream).toList();
            Map<String, JsonNode> before = state("main");
            post(
                    review + "/merge",
                    Map.of("ifFrom", get(review).at("/effect/fromCommit").asString()));
            Map<String, JsonNode> after = state("main");
            assertThat(shown)
                    .containsExactlyInAnyOrderElementsOf(
                            Stream.concat(before.keySet().stream(), after.keySet().stream())
                                    .distinct()
                                    .filter(k -> !Objects.equals(before.get(k), after.get(k)))
                                    .map(k ->
                                            (!before.containsKey(k)
                                                            ? "insert "
                                                            : after.containsKey(k)
                                                                    ? "update "
                                                                    : "delete ")
                                                    + k)
                                    .toList());
        }
    }

    private void leaveOutAGroup(Random random, String review) {
        Map<String, List<String>> groups = expanded(review);
        String id = List.copyOf(groups.keySet()).get(random.nextInt(groups.size()));
        JsonNode left =
                post(
                        review + "/leave-out",
                        Map.of(
                                "ids",
                                List.of(id),
                                "ifFrom",
                                get(review).at("/effect/fromCommit").asString(),
                                "withDependents",
                                true,
                                "splitMoves",
                                true));
        List<String> all = groups.values().stream().flatMap(List::stream).toList();
        assertThat(expanded(review).values().stream().flatMap(List::stream))
                .isSubsetOf(all)
                .doesNotContainAnyElementsOf(Objects.requireNonNull(groups.get(id)))
                .hasSize(all.size() - left.get("rows").asInt());
    }

    private String text(String review) {
        return pages(review + "/groups?limit=100", "groups").stream()
                .map(group -> group.get("text").asString())
                .collect(Collectors.joining("\n"));
    }

    @Test
    void reviewOfAnAgentReadsAsSentences() {
        create(true);
        run(
                "main",
                """
                CREATE (a:Airport {name: 'Abilene', uuid: randomUUID()}), (h:Airport {name: 'Hartsfield', summary: 'It is an airport in Atlanta', e: [i IN range(1, 384) | 1.0]}),
                  (a)-[:RELATES_TO]->(h), (h)-[:RELATES_TO]->(a) FOREACH (i IN range(1, 1200) | CREATE (:Entity {id: i, code: 'c'}))\
                """);
        post("/branches", Map.of("name", "dev"));
        run(
                "dev",
                """
                MATCH (a {name: 'Abilene'}), (h {name: 'Hartsfield'}) DETACH DELETE a
                SET h.summary = 'It is the busiest airport in Atlanta', h.e = [i IN range(1, 384) | i %% 2 * 1.0]
                CREATE (:Airline {name: 'Blue Heron', uuid: randomUUID(), at: datetime()})-[:RELATES_TO {fact: 'It flies from Atlanta'}]->(h)
                WITH 1 AS one MATCH (e:Entity) SET e.seen = 1\
                """);
        String review = open("dev");

        assertThat(text(review))
                .startsWith(
                        """
                        - Airport "Abilene"  also uuid (with 2 RELATES_TO)
                            RELATES_TO.(source): Airport "Hartsfield"
                            RELATES_TO.(target): Airport "Hartsfield"
                        + Airline "Blue Heron"  also at, uuid
                            + Airline "Blue Heron" -RELATES_TO-> Airport "Hartsfield"  fact: "It flies from Atlanta"
                        ~ Airport "Hartsfield"  summary: "It is[- an-]{+ the busiest+} airport in Atlanta", e: vector(384), similarity 0.71
                        ~ seen becomes 1 on 1,200 Entity, such as:
                        """);
        assertThat(get(review + "/groups").get("summary").propertyNames())
                .containsExactly("Airline", "Airport", "Entity", "RELATES_TO");
        post("/rules", Map.of("captions", Map.of("Entity", "code")));
        assertThat(text(review)).contains("~ Entity \"c\" [");
    }

    /** Opens a review that replaces relationships. {@code "ab cd"} stands for a → b and c → d. */
    private String rewire(boolean isOpen, String before, String after) {
        String connect =
                "UNWIND split('%s', ' ') AS k MERGE (a:A {k: left(k, size(k) - 1)}) MERGE (b:A {k: right(k, 1)}) CREATE (a)-[:R {k: k}]->(b)";
        create(isOpen);
        run("main", "CREATE (:A {k: 'y'}), (:A {k: 'z'})");
        run("main", connect, before);
        post("/branches", Map.of("name", "dev"));
        run("dev", "MATCH ()-[r]->() DELETE r");
        run("dev", connect, after);
        return open("dev");
    }

    private JsonNode leaveOutRows(String review, List<String> keys, String... flags) {
        var request = new HashMap<String, Object>(conditions(review));
        request.put(
                "ids",
                get(review + "/changes")
                        .get("changes")
                        .valueStream()
                        .filter(row ->
                                keys.contains(
                                        row.at(row.has("data") ? "/data/k" : "/before/k")
                                                .asString()))
                        .map(row -> row.at("/view/id").asString())
                        .toList());
        Stream.of(flags).forEach(flag -> request.put(flag, true));
        return post(review + "/leave-out", request);
    }

    private List<String> relationships() {
        return state("dev").keySet().stream().filter(k -> k.length() > 1).toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void movedRelationshipIsShownAndLeftOutAsOneChange(boolean isOpen) {
        String review = rewire(isOpen, "ax bx cx de", "ay by cy ze");
        assertThat(text(review)).startsWith("~ 1 R moved\n    - A \"a\" -R-> A \"x\"");
        assertThat(expanded(review).values())
                .hasSize(4)
                .contains(List.of("delete de", "insert ze"));

        leaveOut(review, "/groups/0");
        assertThat(leaveOutRows(review, List.of("by")).has("commit")).isFalse();
        leaveOutRows(review, List.of("by"), "withDependents");
        leaveOutRows(review, List.of("cx"), "splitMoves");

        assertThat(relationships()).containsExactly("ax", "bx", "cx", "cy", "ze");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void movesDependOnTheirDeletedOrCreatedEnd(boolean isOpen) {
        String review = rewire(isOpen, "ax bx cw", "ay by cn");
        run("dev", "MATCH (x:A {k: 'x'}) DELETE x");

        leaveOutRows(review, List.of("x"), "withDependents");
        assertThat(relationships()).containsExactly("ax", "bx", "cn");
        leaveOutRows(review, List.of("n"), "withDependents");
        assertThat(state("dev")).isEqualTo(state("main"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void ambiguousMoveWarnsBeforeTheLeaveOut(boolean isOpen) {
        // a has two new targets, and b and c swap theirs
        String review = rewire(isOpen, "ax bv cw", "ay az bw cv");
        assertThat(text(review)).doesNotContain("moved");
        for (String half : List.of("ax", "bw")) {
            JsonNode warning = leaveOutRows(review, List.of(half), "withDependents");
            assertThat(warning.has("commit")).isFalse();
            assertThat(warning.get("counterparts")).hasSize(2);
        }

        leaveOutRows(review, List.of("ax", "ay", "az"));
        leaveOutRows(review, List.of("bw"), "splitMoves");

        assertThat(relationships()).containsExactly("ax", "cv");
    }

    @Test
    void manyMovesAreOneGroupThatIsPagedInPairs() {
        String before =
                IntStream.range(0, 25)
                        .mapToObj(i -> "d" + i + "x")
                        .collect(Collectors.joining(" "));
        String review = rewire(true, before, before.replace("d7x", "d7z").replace('x', 'y'));

        assertThat(text(review))
                .startsWith("~ 25 R moved")
                .contains("! new.(target) is A \"z\" in only 1 of 25");
        assertThat(String.join(",", expanded(review).values().iterator().next()))
                .matches("(delete (d\\d+)x,insert \\2[yz],?){25}");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void columnSummaryFindsARareValueAmongManyDistinctOnes(boolean isOpen) {
        create(isOpen);
        post("/branches", Map.of("name", "dev"));
        run(
                "dev",
                "UNWIND range(1, 500) AS i CREATE (:A {k: 'k' + i, x: i, y: CASE i WHEN 321 THEN -1 ELSE i %% 40 END})");
        String review = open("dev");

        JsonNode column = get(review + "/groups").at("/groups/0/columns/2");
        assertThat(column.get("distinct").asInt()).isEqualTo(41);
        assertThat(column.get("values").valueStream().map(each -> each.get("rare").asBoolean()))
                .containsExactly(false, false, false, true);
        String id = column.at("/values/3/change").asString();
        assertThat(get(review + "/changes?group=" + id).at("/changes/0/data/k").asString())
                .isEqualTo("k321");
        assertThat(text(review).lines().map(String::strip))
                .endsWith(
                        "! y is -1 in only 1 of 500: A \"k321\" (%s)".formatted(id),
                        "x: from 1 to 500",
                        "y: from -1 to 39",
                        "Not shown: k, x, y of 497 more rows");

        post(review + "/merge", Map.of());
        run("dev", "MATCH (a:A) DELETE a");
        assertThat(text(open("dev"))).contains("500 A deleted", "! y is -1 in only 1 of 500");
    }

    /** Writes a chain of five functions to main, and again to the branch agent/index. */
    private void rebuild() {
        String build =
                """
                UNWIND range(1, 4) AS i MERGE (a:F {k: 'f' + i}) MERGE (b:F {k: 'f' + (i + 1)})
                MERGE (a)-[:CALLS {k: 'c' + i}]->(b) SET a.x = 1\
                """;
        create(true);
        run("main", build);
        post("/branches", Map.of("name", "agent/index"));
        run("agent/index", "MATCH (n) DETACH DELETE n");
        run("agent/index", build);
    }

    private void leaveOut(String review, String group) {
        String id = get(review + "/groups").at(group + "/id").asString();
        String seen = get(review).at("/effect/fromCommit").asString();
        post(review + "/leave-out", Map.of("ids", List.of(id), "ifFrom", seen));
    }

    private Map<String, String> conditions(String review) {
        JsonNode effect = get(review).get("effect");
        return Map.of(
                "ifFrom",
                effect.get("fromCommit").asString(),
                "ifResolutions",
                effect.get("resolutions").asString());
    }

    @Test
    void recreatedRowsAreCountedApartUnlessAValueOrALabelDiffers() {
        rebuild();
        run("agent/index", "MATCH (a {k: 'f1'}), (b {k: 'f2'}) SET a.x = 1.0, b:G");
        String review = open("agent/index");

        JsonNode preview = post("/merge/dry-run", Map.of("from", "agent/index"));
        for (JsonNode each : List.of(preview, get(review).get("effect"))) {
            assertThat(each.get("recreated").asInt()).isEqualTo(7);
            assertThat(each.get("counts"))
                    .hasToString("{\"Node\":{\"inserted\":0,\"updated\":2,\"deleted\":0}}");
        }
        assertThat(preview.get("changes")).hasSize(2);
        assertThat(preview.get("truncated").asBoolean()).isFalse();
        assertThat(get(review + "/changes").get("changes")).hasSize(2);
        assertThat(get(review + "/groups").get("summary").propertyNames())
                .containsExactly("F", "F:G");
        assertThat(text(review).lines())
                .hasSize(3)
                .startsWith("~ 7 rows deleted and created again with equal values");
        assertThat(expanded(review).values()).extracting(List::size).containsExactly(7, 1, 1);
    }

    @Test
    void recreatedRowsStayAfterALeaveOutOfOthersAndCanBeLeftOut() {
        rebuild();
        run("agent/index", "MATCH (a {k: 'f1'}) SET a.x = 2 CREATE (:F {k: 'new'})");
        String review = open("agent/index");

        leaveOut(review, "/groups/2");
        assertThat(get(review).at("/effect/recreated").asInt()).isEqualTo(8);
        Map<String, String> withRecreated = conditions(review);
        leaveOut(review, "/groups/0");

        assertThat(text(review)).isEqualTo("+ F \"new\"  as k");
        assertThat(conditions(review).get("ifResolutions"))
                .isNotEqualTo(withRecreated.get("ifResolutions"));
        assertThat(post(review + "/merge", conditions(review)).get("counts"))
                .hasToString("{\"Node\":{\"inserted\":1,\"updated\":0,\"deleted\":0}}");
    }

    @Test
    void recreatedRowsAloneNeedAPersonAndStillConflict() {
        rebuild();
        ok(server.ask(server.token(), "PUT", graph + "/branches/main", Map.of("protected", true)));
        post("/rules", Map.of("merges", Map.of("main", Map.of("rows", 100))));
        String robin =
                ok(server.post(
                                "/v1/tokens",
                                Map.of(
                                        "name",
                                        "indexer",
                                        "right",
                                        "write",
                                        "branches",
                                        "agent/index$")))
                        .text("token");
        var merge = Map.of("graph", graph.substring("/v1/graphs/".length()), "from", "agent/index");

        assertThat(server.tool(robin, "dry_run_merge", merge).body())
                .contains("9 rows deleted and created again with equal values");
        assertThat(server.tool(robin, "merge", merge).body()).contains("notAutomatic");
        JsonNode review = get("/reviews").at("/reviews/0");
        assertThat(review.get("notAutomatic").asString()).contains("delet");

        run("main", "MATCH (a {k: 'f1'}) SET a.y = 1");
        assertThat(
                        get("/reviews/" + review.get("id").asString())
                                .at("/effect/openConflicts")
                                .asInt())
                .isPositive();
    }

    @Test
    void undoOfACreationConflictsWithAReindex() {
        String grant = "MERGE (a:A {k: 'a'}) MERGE (a)-[:R {k: 'r'}]->(a)";
        create(true);
        run("main", "MERGE (:A {k: 'a'})");
        post("/branches", Map.of("name", "dev"));
        run("dev", grant);
        String review = "/reviews/" + post("/reviews", Map.of("from", "dev")).get("id").asString();
        post(review + "/merge", Map.of());
        run("main", "MATCH (a) DETACH DELETE a");
        run("main", grant);

        String undo = "/reviews/" + post(review + "/undo", Map.of()).get("id").asString();

        assertThat(get(undo).at("/effect/openConflicts").asInt()).isEqualTo(1);
        assertThat(get(undo + "/conflicts").toString())
                .contains("it was deleted and created again on main and deleted on ");
    }

    @Test
    void nodeWithOnlyAUuidHasItsOwnAsItsCaption() {
        String id = "438cebbb-2c6e-4c1f-9d55-0e1f2a3b4c5d";
        create(true);
        post("/branches", Map.of("name", "dev"));
        run("dev", "CREATE (:P {id: '" + id + "'})");

        assertThat(text(open("dev"))).startsWith("+ P \"" + id);
    }

    @Test
    void captionCannotPoseAsAnotherNodeOrControlATerminal() {
        create(true);
        run("main", "CREATE (:P {name: 'Papa'})");
        post("/branches", Map.of("name", "dev"));
        List<String> names =
                List.of("Р\u0430pa ", "\033[2J\u202Eevil\u200B\n+ P \"x\"", "<b>x</b>");
        post(
                "/query",
                Map.of(
                        "at",
                        "dev",
                        "parameters",
                        Map.of("names", names),
                        "cypher",
                        "MATCH (p) UNWIND $names AS name CREATE (:`P\033 \"y\"` {name: name})-[:KNOWS]->(p)"));

        String text = text(open("dev"));

        assertThat(text)
                .doesNotContain("\033", "\u202E", "\u200B")
                .hasLineCount(6)
                .contains("`P\\u{1B} \"y\"` \"\\u{1B}[2J\\u{202E}evil\\u{200B}\\n+ P \\\"x\\\"\"")
                .containsPattern(
                        "pa \" \\[[-0-9a-f]{36}] \\(mixes Latin and Cyrillic\\) -KNOWS-> P \"Papa\" \\[[-0-9a-f]{36}]");
    }

    @Test
    void rowsWithOneIdAreStillListed() {
        ok(
                server.post(
                        "/v1/graphs",
                        Map.of("name", "twins", "schema", "node P { k: String @key }")));
        graph = "/v1/graphs/twins";
        post("/branches", Map.of("name", "dev"));
        run("dev", "CREATE (:P {k: 'kd8dbcc309d35'}), (:P {k: 'k6a8ba9535632'}), (:P {k: 'z'})");

        // which is also how a review is shown that is too large for its index
        assertThat(expanded(open("dev")).values())
                .singleElement()
                .asInstanceOf(InstanceOfAssertFactories.LIST)
                .hasSize(3);
    }

    @Test
    void reviewerLeavesOutWhatTheyHaveSeenAndBecomesNoAuthor() {
        create(false);
        ok(server.ask(server.token(), "PUT", graph + "/branches/main", Map.of("protected", true)));
        post("/branches", Map.of("name", "agent/a"));
        run("agent/a", "CREATE (:A {k: 'good'})-[:R {k: 'r'}]->(:A {k: 'bad'})");
        String review = open("agent/a");
        String seen = get(review).get("commit").asString();
        String bad = get(review + "/groups").at("/groups/0/id").asString();
        String mia =
                ok(server.post("/v1/tokens", Map.of("name", "mia", "right", "write")))
                        .text("token");
        String robin =
                ok(server.post(
                                "/v1/tokens",
                                Map.of("name", "robin", "right", "write", "branches", "agent/")))
                        .text("token");
        String path = graph + review + "/leave-out";
        var request =
                new HashMap<String, Object>(
                        Map.of("ids", List.of(bad), "ifFrom", seen, "reason", "It is wrong"));

        assertThat(server.ask(robin, "POST", path, request).code()).isEqualTo("forbidden");
        JsonNode refused = ok(server.ask(mia, "POST", path, request)).json();
        assertThat(refused.toString()).startsWith("{\"rows\":2,\"dependents\":1,");
        assertThat(refused.get("changes").valueStream().map(row -> row.get("text").asString()))
                .containsExactly("+ A \"good\" -R-> A \"bad\"  k: \"r\"");
        request.put("withDependents", true);
        String rest = ok(server.ask(mia, "POST", path, request)).text("commit");
        assertThat(ok(server.ask(mia, "POST", path, request)).text("commit")).isEqualTo(rest);
        assertThat(server.post(path, request).code()).isEqualTo("precondition_failed");
        ok(server.ask(mia, "POST", graph + review + "/merge", Map.of("ifFrom", rest)));

        assertThat(state("main")).containsOnlyKeys("good");
        assertThat(get(review).at("/timeline/1").toString()).contains("mia", "It is wrong", "bad");
    }

    @ParameterizedTest
    @ValueSource(strings = {"main", "staging"})
    void reviewIntoTheBranchOfAnAgentDoesNotLetItChangeTheSource(String from) {
        create(false);
        List.of("staging", "agent/a").forEach(name -> post("/branches", Map.of("name", name)));
        String agent =
                ok(server.post(
                                "/v1/tokens",
                                Map.of("name", "wren", "right", "write", "branches", "agent/")))
                        .text("token");
        run(from, "CREATE (:A {k: 'a'})");
        JsonNode opened = post("/reviews", Map.of("from", from, "into", "agent/a"));
        String review = "/reviews/" + opened.get("id").asString();
        var request =
                Map.of(
                        "ids",
                        List.of(get(review + "/groups").at("/groups/0/id").asString()),
                        "ifFrom",
                        opened.get("commit").asString());

        assertThat(server.ask(agent, "POST", graph + review + "/leave-out", request).code())
                .isEqualTo("forbidden");
    }
}
