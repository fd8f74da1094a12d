package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Eventually;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.GraphTour;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** {@code hedgerow apply} over REST. The tests share a server, and each has graphs of its own. */
@SystemTier
@Timeout(180)
final class ApplyTest {
    private static final String TYPED = "node Item { code: String @key  n: I64? }";
    private static final String COUNT = "MATCH (i:Item) SET i.n = i.n + 1";
    private static final String ENDLESS =
            "UNWIND range(1, 1000000) AS a UNWIND range(1, 1000000) AS b WITH max(a + b) AS endless "
                    + COUNT;
    private static LiveServer server;

    private final Map<String, String> files = new TreeMap<>(Map.of("10_count.cypher", COUNT));

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        server = new LiveServer(folder);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static Answer ok(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isLessThan(300);
        return answer;
    }

    private static Answer post(String path, Map<String, ?> body) {
        return ok(server.post("/v1/graphs/" + path, body));
    }

    private static String rows(String graph, String cypher) {
        return post(graph + "/query", Map.of("cypher", cypher)).json().get("rows").toString();
    }

    private static String counter(String graph) {
        return rows(graph, "MATCH (i:Item {code: 'a'}) RETURN i.n");
    }

    private static void create(String graph, String schema) {
        ok(server.post("/v1/graphs", Map.of("name", graph, "schema", schema)));
        rows(graph, "CREATE (:Item {code: 'a', n: 0})");
    }

    private static JsonNode log(String graph) {
        return ok(server.get("/v1/graphs/" + graph + "/log")).json().get("commits");
    }

    private static String head(String graph) {
        return log(graph).get(0).get("commit").asString();
    }

    private Answer begin(String token, String pattern, String branch) {
        return server.ask(
                token,
                "POST",
                "/v1/schema/apply",
                Map.of("graphs", pattern, "files", files, "on", branch));
    }

    private static String outcome(Answer begun) {
        JsonNode ended = server.ended(ok(begun).text("id"));
        JsonNode report = ended.path("output");
        return "%s %s/%s/%s %s %s"
                .formatted(
                        ended.get("state").asString(),
                        report.path("changed"),
                        report.path("unchanged"),
                        report.path("failed"),
                        report.path("failures"),
                        ended.path("failure"));
    }

    private String apply(String pattern) {
        return outcome(begin(server.token(), pattern, "main"));
    }

    private String plan(String pattern) {
        return ok(server.post("/v1/schema/plan", Map.of("graphs", pattern, "files", files))).body();
    }

    @ParameterizedTest
    @ValueSource(strings = {"typed", "open"})
    void eachStepIsOneCommitAndRunsOnce(String graph) {
        create(graph, graph.equals("open") ? "open" : TYPED);
        String schema =
                graph.equals("open")
                        ? "open\nnode Item { n: Any? @unique }"
                        : TYPED.replace("I64?", "I64? @unique");
        files.putAll(
                Map.of(
                        "9_unique.pg",
                        schema,
                        "11_same.pg",
                        schema,
                        "12_none.cypher",
                        "MATCH (i:Item {code: 'z'}) DELETE i",
                        "V20__two.cypher",
                        "// twice\n%s;\nRETURN 1;\n%s RETURN i;\n".formatted(COUNT, COUNT),
                        "21_empty.cypher",
                        "// nothing",
                        "README.md",
                        "#".repeat(1_200_000),
                        "queries/above.cypher",
                        "// Large items\n// @param n: I64 = 1\n// @param f: F64 = 1.0\nMATCH (i:Item) WHERE i.n > $n * $f RETURN i.code",
                        "mutations/count.cypher",
                        COUNT,
                        "checks/signed.cypher",
                        "MATCH (i:Item) WHERE i.n < 0 RETURN i"));
        int before = log(graph).size();
        assertThat(plan(graph))
                .containsSubsequence("9_unique.pg", "10_count.cypher", "store 'above'");
        assertThat(log(graph)).hasSize(before);

        Answer first = begin(server.token(), graph, "main");
        assertThat(apply(graph)).startsWith("succeeded 0/1/0");
        assertThat(outcome(first)).startsWith("succeeded 1/0/0");
        files.replaceAll((_, text) -> text.replace("\n", "\r\n"));
        assertThat(apply(graph)).startsWith("succeeded 0/1/0");

        assertThat(log(graph)).hasSize(before + 7);
        assertThat(counter(graph)).isEqualTo("[[3]]");
        assertThat(post(graph + "/stored-queries/above/run", Map.of()).body())
                .contains("[[\"a\"]]");
        assertThat(server.get("/v1/graphs/" + graph + "/stored-queries").body())
                .contains("\"check\"", "\"Large items\"");
        assertThat(
                        log(graph)
                                + ok(server.get("/v1/graphs/" + graph + "/feed")).body()
                                + first.body())
                .doesNotContain("_Migration", "credential");
        assertThat(
                        server.post(
                                        "/v1/graphs/" + graph + "/mutate",
                                        Map.of(
                                                "ops",
                                                List.of(
                                                        Map.of(
                                                                "type",
                                                                "_Migration",
                                                                "data",
                                                                Map.of("number", 30)))))
                                .code())
                .isEqualTo("rows_invalid");
    }

    @Test
    void failedStepLeavesNothingAndTheNextRunContinues() {
        List.of("f-1", "f-2").forEach(graph -> create(graph, TYPED));
        rows("f-1", "CREATE (:Item {code: 'b'})");
        files.put("20_add.cypher", COUNT + "; CREATE (:Item {code: 'b'})");

        assertThat(apply("f-*")).startsWith("failed 1/0/1").contains("20_add.cypher: ", "f-1");
        assertThat(counter("f-1")).isEqualTo("[[1]]");

        rows("f-1", "MATCH (i:Item {code: 'b'}) DELETE i");
        assertThat(apply("f-*")).startsWith("succeeded 1/1/0");
        assertThat(List.of(counter("f-1"), counter("f-2"))).containsOnly("[[2]]");
    }

    @Test
    void directoryMustBeginWithTheAppliedSteps() {
        create("past", TYPED);
        apply("past");
        files.put("20_more.cypher", COUNT);
        files.put("5_late.cypher", COUNT);
        assertThat(apply("past")).contains("5_late.cypher is out of order");
        files.remove("5_late.cypher");
        files.put("10_count.cypher", COUNT + "0");
        assertThat(List.of(apply("past"), plan("past")))
                .allMatch(text -> text.contains("has changed since"));
        files.remove("10_count.cypher");
        assertThat(apply("past")).contains("is missing from the directory");
        assertThat(counter("past")).isEqualTo("[[1]]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            textBlock =
                    """
                    010_twin.cypher    | RETURN 1                                                      | must be unique
                    20_typo.cyper      | RETURN 1                                                      | Unknown file
                    old/20_x.cypher    | RETURN 1                                                      | Unknown file
                    20.cypher          | MATCH (n) CALL (n) { DELETE n } IN TRANSACTIONS               | one transaction
                    20.cypher          | CALL apoc.periodic.iterate('RETURN 1 AS n', 'CREATE ()', {})  | one transaction
                    20.cypher          | DROP DATABASE past                                            | one transaction
                    20.cypher          | CALL hedgerow.branch.create('b')                              | one transaction
                    20.cypher          | EXPLAIN CREATE ()                                             | one transaction
                    20.cypher          | RETURN $x                                                     | parameters
                    20.cypher          | RETURN 1; RETRUN 2                                            | cypher_invalid
                    20.pg              | node {                                                        | schema_invalid
                    checks/c.cypher    | RETRUN 1                                                      | cypher_invalid
                    queries/q.cypher   | // @parm x: I64                                               | @param NAME
                    """)
    void invalidDirectoryStartsNothing(String file, String text, String problem) {
        files.put(file, text);
        assertThat(begin(server.token(), "none", "main").body()).contains(problem);
    }

    @Test
    void forkInheritsRecordsAndCaptionsButAReusedNameDoesNot() {
        create("template", TYPED);
        post("template/rules", Map.of("captions", Map.of("Item", "n")));
        apply("template");
        post("template/fork", Map.of("name", "fork"));

        assertThat(apply("fork")).startsWith("succeeded 0/1/0");
        assertThat(server.get("/v1/graphs/fork/rules").json().at("/captions/Item").toString())
                .isEqualTo("\"n\"");
        ok(server.delete("/v1/graphs/fork"));
        create("fork", TYPED);
        assertThat(apply("fork")).startsWith("succeeded 1/0/0");
    }

    @Test
    void recordsAreMergedAndRevertedWithTheirRows() {
        create("vc", TYPED);
        String start = head("vc");
        for (String branch : List.of("one", "two")) {
            post("vc/branches", Map.of("name", branch));
            assertThat(outcome(begin(server.token(), "vc", branch))).startsWith("succeeded 1/0/0");
        }
        post("vc/reviews", Map.of("from", "one"));
        assertThat(server.get("/v1/graphs/vc/reviews/1").body())
                .contains("10_count.cypher counts as applied");
        post("vc/merge", Map.of("from", "one"));
        assertThat(apply("vc")).startsWith("succeeded 0/1/0");
        assertThat(server.post("/v1/graphs/vc/merge", Map.of("from", "two")).body())
                .contains("merge_conflict", "_Migration[10].execution");
        post("vc/reviews", Map.of("from", "two"));
        assertThat(ok(server.get("/v1/graphs/vc/reviews/2/conflicts")).body())
                .contains("_Migration");

        post("vc/revert-to", Map.of("at", start));
        assertThat(apply("vc")).startsWith("succeeded 1/0/0");
        post("vc/revert", Map.of("commit", head("vc")));
        assertThat(apply("vc")).startsWith("succeeded 1/0/0");
        assertThat(counter("vc")).isEqualTo("[[1]]");
    }

    /** A new key is published as a bulk load. */
    @Test
    void bulkCommitListsItsRecord() {
        create("bulk", TYPED);
        files.put("0_schema.pg", TYPED);
        apply("bulk");
        String start = head("bulk");
        files.put("20_key.pg", "node Item { code: String  n: I64 @key }");
        assertThat(apply("bulk")).startsWith("succeeded 1/0/0");
        assertThat(log("bulk").get(1).get("commit").asString()).isEqualTo(start);
        assertThat(apply("bulk")).startsWith("succeeded 0/1/0");
        post("bulk/revert-to", Map.of("at", start));
        assertThat(apply("bulk")).startsWith("succeeded 1/0/0");
    }

    @Test
    @LongTier
    void largeStatementsCommitWithTheirRecords() {
        create("large", TYPED.replace("}", " text: String? }"));
        String start = head("large");
        files.put(
                "1_fill.cypher",
                "UNWIND range(1, 20000) AS i CREATE (:Item {code: toString(i), n: 0, text: '%s'})"
                        .formatted("x".repeat(1_000)));
        for (int round = 0; round < 2; round++) {
            int before = log("large").size();
            assertThat(apply("large")).startsWith("succeeded 1/0/0");
            assertThat(apply("large")).startsWith("succeeded 0/1/0");
            assertThat(log("large")).hasSize(before + 2);
            assertThat(rows("large", "MATCH (i:Item) RETURN sum(i.n)")).isEqualTo("[[20001]]");
            post("large/revert-to", Map.of("at", start));
        }
    }

    @Test
    void protectedBranchIsOnlyMigratedForAnAdministrator() {
        create("locked", TYPED);
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        "/v1/graphs/locked/branches/main",
                        Map.of("protected", true)));
        String writer =
                server.post("/v1/tokens", Map.of("name", "writer", "right", "write")).text("token");
        for (var each :
                Map.of("1.pg", TYPED, "1.cypher", "RETURN 1", "checks/c.cypher", "RETURN 1")
                        .entrySet()) {
            assertThat(
                            outcome(
                                    server.ask(
                                            writer,
                                            "POST",
                                            "/v1/schema/apply",
                                            Map.of(
                                                    "graphs",
                                                    "locked",
                                                    "files",
                                                    Map.ofEntries(each)))))
                    .startsWith("failed 0/0/1")
                    .contains("protected");
        }
        Answer refused = begin(writer, "locked", "main");
        assertThat(outcome(refused)).startsWith("failed 0/0/1");
        assertThat(outcome(server.post("/v1/operations/" + refused.text("id") + "/retry", null)))
                .startsWith("succeeded 1/0/0");
    }

    @Test
    void restrictedTokensAndOtherTenantsChangeNothing() {
        create("mine", TYPED);
        String agent =
                server.post(
                                "/v1/tokens",
                                Map.of("name", "agent", "right", "write", "branches", "agent/"))
                        .text("token");
        assertThat(begin(agent, "mine", "agent/x").code()).isEqualTo("forbidden");
        String other =
                ok(server.post("/v1/tenants", Map.of("name", "other")))
                        .json()
                        .findValue("token")
                        .asString();
        ok(server.ask(other, "POST", "/v1/graphs", Map.of("name", "mine")));
        assertThat(outcome(begin(other, "*", "main"))).startsWith("succeeded 1/0/0");
        assertThat(counter("mine")).isEqualTo("[[0]]");
    }

    @Test
    void cancellationEndsAStatementAndRevocationAQueuedApply() {
        create("slow", TYPED);
        files.put("20.cypher", ENDLESS);
        Answer running = begin(server.token(), "slow", "main");
        Eventually.holds(
                () -> assertThat(server.get("/v1/running-queries").body()).contains("endless"));
        Answer token = server.post("/v1/tokens", Map.of("name", "gone", "right", "write"));
        files.remove("20.cypher");
        files.put("20.pg", TYPED.replace("}", " more: I64? }"));
        Answer queued = begin(token.text("token"), "slow", "main");
        String before = head("slow");
        ok(server.delete("/v1/tokens/" + token.text("id")));

        ok(server.post("/v1/operations/" + running.text("id") + "/cancel", null));

        assertThat(outcome(running)).startsWith("cancelled");
        assertThat(outcome(queued)).startsWith("failed 0/0/1").contains("revoked");
        assertThat(head("slow")).isEqualTo(before);
        assertThat(apply("slow")).startsWith("succeeded 1/0/0");
        assertThat(counter("slow")).isEqualTo("[[1]]");
    }

    @Test
    @LongTier
    void recordsSurviveErasureHibernationBackupsAndDumps() {
        create("kept", TYPED);
        rows("kept", "CREATE (:Item {code: 'b', n: 0})");
        apply("kept");
        assertThat(outcome(post("kept/erase", Map.of("type", "Item", "key", List.of("b")))))
                .startsWith("succeeded");
        assertThat(outcome(server.post("/v1/graphs/kept/backups", null))).startsWith("succeeded");
        String dump = server.get("/v1/graphs/kept/dump").body();
        assertThat(outcome(server.post("/v1/graphs/kept/hibernate", null))).startsWith("succeeded");
        files.put("20.cypher", COUNT);
        assertThat(apply("kept")).startsWith("succeeded 1/0/0");
        ok(server.post("/v1/restores", Map.of("graph", "kept", "name", "kept-restored")));
        ok(server.ask(server.token(), "PUT", "/v1/graphs/kept-dumped/dump", dump));

        assertThat(apply("kept*")).startsWith("succeeded 2/1/0");
        assertThat(List.of(counter("kept"), counter("kept-restored"), counter("kept-dumped")))
                .containsOnly("[[2]]");
    }

    @Test
    void graphCreatedFromALaterSchemaKeepsItsData() {
        create("late", TYPED);
        files.putAll(Map.of("1_first.pg", "node Item { code: String @key }", "2_more.pg", TYPED));
        assertThat(plan("late")).contains("would drop data");
        assertThat(apply("late")).startsWith("failed 0/0/1").contains("would drop data");
        assertThat(counter("late")).isEqualTo("[[0]]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    open node C { mail: Any? @unique }          | open node P { name: Any? @index }
                    open node C { mail: Any? @index }           | open
                    node C { mail: String @unique }             | node C { mail: String }
                    node C { mail: String }                     | node C { mail: String? }
                    node C { n: I64 @range(0..9) }              | node C { n: I64 @range(0..) }
                    node C { n: I64 @default(1) }               | node C { n: I64 }
                    node C { n: F64 }                           | node C { n: F32 }
                    node C { n: enum(a, b) }                    | node C { n: String }
                    node C { n: I64 @merge(max) }               | node C { n: I64 @description("x") }
                    node C { n: I64 } edge E: C -> C @card(0..1) | node C { n: I64 } edge E: C -> C
                    """)
    void firstSchemaRemovesNothingEvenAfterAStatement(String schema, String first) {
        String name = "first-" + Integer.toHexString((schema + first).hashCode());
        ok(server.post("/v1/graphs", Map.of("name", name, "schema", schema)));
        String before = server.get("/v1/graphs/%s/log".formatted(name)).body();
        files.putAll(Map.of("1_rows.cypher", "MATCH (c:C) DETACH DELETE c", "2_first.pg", first));

        assertThat(apply(name)).startsWith("failed 0/0/1").contains("2_first.pg would drop");
        assertThat(server.get("/v1/graphs/%s/log".formatted(name)).body()).isEqualTo(before);
    }

    @Test
    void terminatedStatementFailsOnlyItsGraph() {
        List.of("term-1", "term-2").forEach(graph -> create(graph, TYPED));
        rows("term-2", "MATCH (i:Item) DELETE i");
        files.put("10_count.cypher", "MATCH (:Item) " + ENDLESS);
        Answer begun = begin(server.token(), "term-*", "main");
        GraphTour.await(server, () -> server.get("/v1/running-queries").body().contains("endless"));
        ok(
                server.delete(
                        "/v1/running-queries/"
                                + server.get("/v1/running-queries")
                                        .json()
                                        .at("/queries/0/id")
                                        .asString()));
        assertThat(outcome(begun)).startsWith("failed 1/0/1").contains("terminated");
    }
}
