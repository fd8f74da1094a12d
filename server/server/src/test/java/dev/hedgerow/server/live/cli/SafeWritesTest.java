package dev.hedgerow.server.live.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cli.Main;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.server.live.LiveServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With default options, no command drops data or passes a check. */
@Timeout(600)
final class SafeWritesTest {
    @TempDir static Path folder;
    private static LiveServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder.resolve("server"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** The output and the errors, after the exit code unless it is 0. */
    private static String run(String... words) {
        var out = new ByteArrayOutputStream();
        var variables =
                Map.of(
                        "HEDGEROW_URL",
                        "http://127.0.0.1:" + server.port(),
                        "HEDGEROW_TOKEN",
                        server.token(),
                        "HOME",
                        folder.toString());
        int code =
                Main.run(
                        List.of(words),
                        Terminal.plain(out, new PrintStream(out, true, StandardCharsets.UTF_8)),
                        server.environment(),
                        variables);
        return (code == 0 ? "" : "exit " + code + " ") + out.toString(StandardCharsets.UTF_8);
    }

    private static String ok(String... words) {
        String output = run(words);
        assertThat(output).doesNotStartWith("exit");
        return output;
    }

    private static String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private static List<String> rows(String graph, String cypher) {
        return ok("query", graph, cypher, "--format", "csv")
                .lines()
                .skip(1)
                .filter(line -> !line.startsWith("warning: "))
                .toList();
    }

    @Test
    void everyMergeIntoAProtectedBranchTakesTheSameOverride() {
        ok("graph", "create", "rota");
        ok(
                "check",
                "add",
                "rota",
                "alone",
                "MATCH (d:Doctor) WITH count(d) AS n WHERE n > 0 RETURN n");
        ok("branch", "create", "rota", "live");
        ok("branch", "protect", "rota", "live");
        for (String branch : List.of("a", "b", "c", "d")) {
            ok("branch", "create", "rota", branch);
            ok("query", "rota@" + branch, "CREATE (:Doctor)");
        }
        ok("tag", "create", "rota@a", "hired");
        String call = "CALL hedgerow.merge('c', {into: 'live'%s})";

        assertThat(run("merge", "rota", "hired", "--into", "live"))
                .contains("exit", "fails alone", "--reason");
        assertThat(run("cherry-pick", "rota@live", "b"))
                .contains("exit", "fails alone", "--reason");
        assertThat(run("query", "rota", call.formatted(""))).contains("exit", "fails alone");
        assertThat(
                        server.tool(
                                        server.token(),
                                        "merge",
                                        Map.of("graph", "rota", "from", "d", "into", "live"))
                                .body())
                .contains("fails alone");
        assertThat(rows("rota@live", "MATCH (d) RETURN count(d)")).containsExactly("0");

        ok("merge", "rota", "hired", "--into", "live", "--reason", "agreed");
        ok("cherry-pick", "rota@live", "b", "--reason", "agreed");
        ok("query", "rota", call.formatted(", reason: 'agreed'"));
        server.tool(
                server.token(),
                "merge",
                Map.of("graph", "rota", "from", "d", "into", "live", "reason", "agreed"));
        assertThat(rows("rota@live", "MATCH (d) RETURN count(d)")).containsExactly("4");
        assertThat(server.audit(""))
                .filteredOn(each -> each.contains("override checks|rota"))
                .hasSize(4);
    }

    @Test
    @LongTier
    void checkSeesAMergeOfAMillionRows() throws IOException {
        ok("graph", "create", "big");
        ok("query", "big", "CREATE (:Item {id: -1})-[:NEXT]->(:Item {id: -2})");
        ok(
                "check",
                "add",
                "big",
                "few",
                "MATCH (:Item)-[n:NEXT]->() WITH count(n) AS n WHERE n >= 500000 RETURN n");
        ok("branch", "create", "big", "bulk");
        ok("query", "big@bulk", "MATCH (i:Item {id: -1}) DETACH DELETE i");
        ok(
                "load",
                "big@bulk",
                "--node",
                "Item=" + file("items.csv", lines("id", id -> id + "")),
                "--relationship",
                "Item:NEXT:Item="
                        + file("next.csv", lines("from,to", id -> id + "," + (id + 1) % 500_000)));

        assertThat(run("merge", "big", "bulk")).contains("exit", "fails few");

        ok("query", "big@bulk", "MATCH (:Item {id: 0})-[n:NEXT]->() DELETE n");
        ok("merge", "big", "bulk");
        assertThat(rows("big", "MATCH ()-[n]->() RETURN count(n)")).containsExactly("499999");
    }

    private static String lines(String header, IntFunction<String> row) {
        return IntStream.range(0, 500_000)
                .mapToObj(row)
                .collect(Collectors.joining("\n", header + "\n", "\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"merge", "replace"})
    void rowThatMatchesParallelRelationshipsIsRefused(String mode) throws IOException {
        String graph = "bank-" + mode;
        ok("graph", "create", graph);
        ok(
                "query",
                graph,
                "CREATE (a:A {id: 1}), (b:A {id: 2}), (a)-[:PAID {n: 10}]->(b), (a)-[:PAID {n: 20}]->(b)");
        String paid = "A:PAID:A=" + file("paid.csv", "from,to,n\n1,2,30\n");

        assertThat(run("load", graph, "--relationship", paid, "--mode", mode))
                .contains("exit", "2 parallel PAID", "--by PAID=", "--mode insert");

        ok("load", graph, "--relationship", paid, "--by", "PAID=n");
        ok("load", graph, "--relationship", "A:PAID:A=" + file("ends.csv", "from,to\n1,2\n"));
        assertThat(rows(graph, "MATCH ()-[p]->() RETURN p.n ORDER BY p.n"))
                .containsExactly("10", "20", "30");
    }

    @Test
    void firstImportRefusesDifferingRowsWithOneKey() throws IOException {
        String people =
                IntStream.rangeClosed(1, 300)
                        .mapToObj(id -> id + ",person " + id + "\n")
                        .collect(Collectors.joining("", "id,name\n", ""));
        String differing = file("people.csv", people + "7,somebody else\n");

        assertThat(run("import", "crm", differing, "--yes"))
                .contains("exit", "--repeated", "--key");

        ok("import", "crm", differing, "--repeated", "first", "--yes");
        assertThat(rows("crm", "MATCH (p {id: 7}) RETURN p.name")).containsExactly("person 7");
        ok("import", "twice", file("people.csv", people + "7,person 7\n"), "--yes");
    }

    @Test
    void graphFileRemovesAPropertyOnlyInASync() throws IOException {
        String release = "graph [ node [ id 1 label \"Ada\" town \"Oslo\" %s ] ]";
        ok("import", "club", file("club.gml", release.formatted("age 35")), "--yes");
        String next = file("club.gml", release.formatted(""));

        ok("import", "club@main", next, "--yes");
        assertThat(rows("club", "MATCH (n) RETURN count(n.age)")).containsExactly("1");

        ok("import", "club@main", next, "--sync", "--yes");
        assertThat(rows("club", "MATCH (n) RETURN count(n.age)")).containsExactly("0");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "mutate | merge | A B 1 9 none", "mutate | update | A B 1 9 none",
                        "mutate | upsert | B none 9 none",
                "load | merge | A B 1 9 none", "load | update | A B 1 9 none",
                        "load | upsert | B none 9 none"
            })
    void onlyUpsertReplacesARowOfAnOpenGraph(String route, String op, String expected)
            throws IOException {
        String graph = route + "-" + op;
        ok("graph", "create", graph);
        String id =
                rows(graph, "CREATE (n:A {kept: 1, changed: 2, removed: 3}) RETURN elementId(n)")
                        .getFirst();
        String row =
                """
                {"op": "%s", "type": "Node", "data": {"id": "%s", "labels": ["B"], "properties": {"changed": 9, "removed": null}}}
                """
                        .formatted(op, id);

        if (route.equals("load")) {
            ok("load", graph, file("row.jsonl", row));
        } else {
            var ops = Map.of("ops", List.of(LiveServer.JSON.readTree(row)));
            assertThat(server.post("/v1/graphs/%s/mutate".formatted(graph), ops).status())
                    .isEqualTo(200);
        }

        assertThat(
                        rows(
                                graph,
                                "MATCH (n) UNWIND labels(n) + [n.kept, n.changed, n.removed] AS each RETURN coalesce(toString(each), 'none')"))
                .containsExactly(expected.split(" "));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void importDropsRowsAndValuesOnlyWithAnOption(boolean isOpen) throws IOException {
        String graph = "drops-" + isOpen;
        if (isOpen) {
            ok("graph", "create", graph);
        } else {
            ok(
                    "graph",
                    "create",
                    graph,
                    file("drops.pg", "node Town { code: String @key  size: I64? }"));
        }
        String towns = file("towns.csv", "code,size\nA,1\nB,2\n");
        ok(importing(graph, towns, "--key", "towns=code"));
        String sizes = "MATCH (t:Town) RETURN t.code, t.size ORDER BY t.code";

        file("towns.csv", "code,size\nA,1\nB\n");
        assertThat(run(importing(graph, towns))).contains("exit", "line 3", "--pad-short-rows");
        assertThat(rows(graph, sizes)).containsExactly("A,1", "B,2");
        ok(importing(graph, towns, "--pad-short-rows"));
        assertThat(rows(graph, sizes)).containsExactly("A,1", "B,");

        file("towns.csv", "code,size\nA,3\n,2\n");
        assertThat(run(importing(graph, towns, "--sync")))
                .contains("exit", "usable value in code", "--skip-bad-rows");
        assertThat(rows(graph, sizes)).containsExactly("A,1", "B,");
        ok(importing(graph, towns, "--skip-bad-rows"));
        assertThat(rows(graph, sizes)).containsExactly("A,3", "B,");
    }

    private static String[] importing(String... words) {
        return Stream.concat(Stream.of("import", "--yes"), Stream.of(words)).toArray(String[]::new);
    }

    @Test
    void firstImportRejectsARelationshipWithoutAnEnd() throws IOException {
        String roads = file("roads.csv", "source,target\nA,B\nB,\n");
        ok("graph", "create", "roads");

        assertThat(
                        run(
                                importing(
                                        "roads",
                                        "--relationship",
                                        "ROAD=" + roads + ":from=source,to=target")))
                .contains("exit", "usable value", "--skip-bad-rows");

        ok(
                importing(
                        "roads",
                        "--relationship",
                        "ROAD=" + roads + ":from=source,to=target",
                        "--skip-bad-rows"));
        assertThat(rows("roads", "MATCH ()-[r]->() RETURN count(r)")).containsExactly("1");
    }

    @Test
    void importTakesAnInfinityForNullOnlyWithAnOption() {
        String scores =
                Repository.file(
                                "graphs/imports/src/test/resources/dev/hedgerow/imports/parquet/not-finite.parquet")
                        .toString();
        ok("graph", "create", "scores");

        assertThat(run(importing("scores", scores)))
                .contains("exit", "must be finite", "--null=Infinity");

        ok(importing("scores", scores, "--null=Infinity"));
    }

    @Test
    void importThatChangesTheSchemaRunsTheChecks() throws IOException {
        ok(
                "graph",
                "create",
                "fleet",
                file("fleet.pg", "node Ship { code: String @key  crew: I64? }"));
        ok("check", "add", "fleet", "manned", "MATCH (s:Ship {crew: 0}) RETURN s");
        String ships = file("ships.csv", "code,crew,flag\nA,0,red\nB,2,blue\n");

        assertThat(run(importing("fleet", ships)))
                .contains("exit", "fails manned", "through a review");

        assertThat(rows("fleet", "MATCH (s) RETURN count(s)")).containsExactly("0");
        assertThat(ok("schema", "show", "fleet")).doesNotContain("flag");
        assertThat(ok("branch", "list", "fleet", "-o", "json")).doesNotContain("import");
    }

    @Test
    void checkThatASchemaChangeHasMadeImpossibleDoesNotPass() throws IOException {
        String item = "node Item { k: I64 @key  price: %s }";
        ok("graph", "create", "prices", file("prices.pg", item.formatted("I64?")));
        ok("check", "add", "prices", "free", "MATCH (i:Item) WHERE i.price <= 0 RETURN i");
        ok(
                "schema",
                "apply",
                "prices",
                file("prices.pg", item.formatted("String? @convert(\"toString(price)\")")),
                "--yes");
        ok("branch", "create", "prices", "gift");
        ok("query", "prices@gift", "CREATE (:Item {k: 1, price: '0'})");

        assertThat(run("merge", "prices", "gift"))
                .contains("exit", "not checked by free", "Impossible comparison");
        assertThat(run("check", "run", "prices")).contains("exit", "Impossible comparison");

        ok("check", "add", "prices", "free", "MATCH (i:Item) WHERE i.price = '0' RETURN i");
        assertThat(run("merge", "prices", "gift")).contains("exit", "fails free");
    }

    /** A graph with one item, and a directory whose second migration multiplies its price. */
    private static String cents(String graph, boolean isOpen) throws IOException {
        if (isOpen) {
            ok("graph", "create", graph);
        } else {
            ok(
                    "graph",
                    "create",
                    graph,
                    file("cents.pg", "node Item { k: I64 @key  price: I64? }"));
        }
        Path directory = Files.createDirectory(folder.resolve(graph));
        file(graph + "/1_seed.cypher", "CREATE (:Item {k: 1, price: 2})");
        ok("apply", graph, directory.toString());
        file(graph + "/2_cents.cypher", "MATCH (i:Item) SET i.price = i.price * 100");
        return directory.toString();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void loadedExportDoesNotRunItsMigrationsAgain(boolean isOpen) throws IOException {
        String graph = "exported-" + isOpen;
        String directory = cents(graph, isOpen);
        ok("apply", graph, directory);
        String export = directory + ".export";
        ok("export", graph, "--format", "parquet", "--to", export);
        ok("graph", "create", graph + "-copy", export + "/schema.pg");

        ok("load", graph + "-copy", export);
        ok("apply", graph + "-copy", directory);

        assertThat(rows(graph + "-copy", "MATCH (i:Item) RETURN i.price")).containsExactly("200");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void loadedLinesDoNotRunTheirMigrationsAgain(boolean isOpen) throws IOException {
        String graph = "lines-" + isOpen;
        String directory = cents(graph, isOpen);
        ok("apply", graph, directory);
        String export = directory + ".jsonl";
        assertThat(ok("export", graph, "--to", export)).contains("Exported 1 row ");
        ok("graph", "create", graph + "-copy", file("copy.pg", ok("schema", "show", graph)));

        ok("load", graph + "-copy", export);
        ok("apply", graph + "-copy", directory);
        ok("load", graph, export);

        assertThat(rows(graph + "-copy", "MATCH (i:Item) RETURN i.price")).containsExactly("200");
    }

    @Test
    void convertedGraphDoesNotRunItsMigrationsAgain() throws IOException {
        String directory = cents("loose", true);
        ok("apply", "loose", directory);

        ok("graph", "convert", "loose", "strict");
        ok("apply", "strict", directory);

        assertThat(rows("strict", "MATCH (i:Item) RETURN i.price")).containsExactly("200");
    }

    @Test
    void revertToAStateRunsTheChecksAndADryRunSaysThatItDoesNot() throws IOException {
        ok("graph", "create", "ward", file("ward.pg", "node Bed { k: I64 @key }"));
        ok("query", "ward", "CREATE (:Bed {k: 1})");
        ok("tag", "create", "ward", "unstaffed");
        ok("schema", "add-property", "ward", "Bed", "nurse", "String");
        ok("query", "ward", "MATCH (b:Bed) SET b.nurse = 'Ann'");
        ok("tag", "create", "ward", "staffed");
        ok("query", "ward", "CREATE (:Bed {k: 2, nurse: 'Bo'})");
        assertThat(ok("revert", "ward", "--to", "staffed", "--dry-run")).doesNotContain("checks");
        ok("check", "add", "ward", "tended", "MATCH (b:Bed) WHERE b.nurse IS NULL RETURN b.k");
        ok("branch", "create", "ward", "side");
        ok("revert", "ward@side", "--to", "unstaffed");
        String nurses = "MATCH (b:Bed) RETURN coalesce(b.nurse, 'none') ORDER BY b.k";

        assertThat(run("revert", "ward", "--to", "unstaffed"))
                .contains("exit", "revert fails tended", "--reason");
        assertThat(rows("ward", nurses)).containsExactly("Ann", "Bo");
        assertThat(
                        List.of(
                                ok("revert", "ward", "--to", "unstaffed", "--dry-run"),
                                ok("merge", "ward", "side", "--dry-run"),
                                ok("cherry-pick", "ward", "side", "--dry-run")))
                .allMatch(output -> output.contains("has not run the checks of main"));

        ok("revert", "ward", "--to", "staffed");
        assertThat(rows("ward", nurses)).containsExactly("Ann");
        ok("revert", "ward", "--to", "unstaffed", "--reason", "closed");
        assertThat(rows("ward", nurses)).containsExactly("none");
        assertThat(ok("log", "ward", "-o", "json")).contains("Reason: closed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void migrationThatHasMissedRowsOfMainDoesNotMerge(boolean isOpen) throws IOException {
        String graph = "missed-" + isOpen;
        String directory = cents(graph, isOpen);
        ok("branch", "create", graph, "early");
        ok("apply", graph + "@early", directory);
        ok("query", graph, "CREATE (:Item {k: 2, price: 3})");
        String refusal = "migration 2_cents.cypher (it has missed newer rows of main";

        assertThat(run("merge", graph, "early")).contains("exit", refusal, "--reason");
        assertThat(run("cherry-pick", graph, "early")).contains("exit", refusal);
        ok("merge", graph, "main", "--into", "early");
        ok("review", "open", graph, "early");
        assertThat(run("review", "show", graph, "1")).contains(refusal);
        assertThat(run("review", "merge", graph, "1")).contains("exit", refusal);
        ok("branch", "create", graph, "detour");
        ok("merge", graph, "early", "--into", "detour");
        assertThat(run("merge", graph, "detour")).contains("exit", refusal);
        ok("review", "close", graph, "1");
        ok("branch", "delete", graph, "early", "--yes");
        assertThat(run("merge", graph, "detour")).contains("exit", refusal);

        ok("branch", "create", graph, "late");
        ok("query", graph + "@late", "CREATE (:Item {k: 3, price: 4})");
        ok("merge", graph, "late");
        ok("apply", graph + "@late", directory);
        ok("merge", graph, "late");
        assertThat(rows(graph, "MATCH (i:Item) RETURN i.price ORDER BY i.k"))
                .containsExactly("200", "300", "400");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void migrationMissesTheRowsOfADeletedBranchUnlessItHadThem(boolean hadThem) throws IOException {
        String graph = "deleted-" + hadThem;
        String directory = cents(graph, true);
        List.of("work", "cents").forEach(branch -> ok("branch", "create", graph, branch));
        ok("query", graph + "@work", "CREATE (:Item {k: 2, price: 3})");
        if (hadThem) {
            ok("merge", graph, "work", "--into", "cents");
        }
        ok("apply", graph + "@cents", directory);
        ok("merge", graph, "work");
        ok("branch", "delete", graph, "work", "--yes");

        assertThat(run("merge", graph, "cents"))
                .contains(hadThem ? "Merged" : "has missed newer rows");
    }

    @Test
    void migrationHasStillMissedRowsAfterItsRevertIsReverted() throws IOException {
        String directory = cents("redone", true);
        ok("branch", "create", "redone", "early");
        ok("apply", "redone@early", directory);
        ok("revert", "redone@early", "early");
        ok("tag", "create", "redone@early", "undone");
        ok("query", "redone", "CREATE (:Item {k: 2, price: 3})");
        ok("merge", "redone", "main", "--into", "early");
        ok("revert", "redone@early", "undone");

        assertThat(run("merge", "redone", "early")).contains("has missed newer rows");

        ok("revert", "redone@early", "early");
        ok("apply", "redone@early", directory);
        ok("merge", "redone", "early");
        assertThat(rows("redone", "MATCH (i:Item) RETURN i.price ORDER BY i.k"))
                .containsExactly("200", "300");
    }

    @Test
    void exportRestoresItsRowsExactly() {
        ok("graph", "create", "again");
        ok("query", "again", "CREATE (:A {n: 1})-[:R {n: 1}]->(:A {n: 1})");
        String export = folder.resolve("again.jsonl").toString();
        ok("export", "again", "--to", export);
        ok("query", "again", "MATCH (a)-[r]->() SET a.n = 2, a.newer = 5, r.n = 2, r.newer = 6");
        String values = "MATCH (a)-[r]->() RETURN a.n, a.newer, r.n, r.newer";

        ok("load", "again", export);

        assertThat(rows("again", values)).containsExactly("1,,1,");
    }

    @Test
    void noFormatCutsAResultSilently() {
        ok("graph", "create", "numbers");
        String numbers = "UNWIND range(1, 10001) AS i RETURN i";

        assertThat(ok("query", "numbers", numbers, "--format", "markdown")).endsWith("| 10001 |\n");
        assertThat(ok("query", "numbers", numbers, "--format", "markdown", "--max-rows", "2"))
                .contains("truncated to 2 rows");
        assertThat(ok("query", "numbers", numbers, "-o", "json"))
                .contains("truncated to 10,000 rows");
    }
}
