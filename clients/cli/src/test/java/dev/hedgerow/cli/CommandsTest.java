package dev.hedgerow.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cli.session.SavedLogin;
import dev.hedgerow.cli.session.Versions;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Failure;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands for tokens, the current graph and the doctor, and exit codes. */
@SystemTier
class CommandsTest {
    private static final String NO_OPERATIONS = "{\"operations\": []}";

    @TempDir Path home;
    private final AnsweringServer server = new AnsweringServer();

    @AfterEach
    void stop() {
        server.close();
    }

    private int run(String... arguments) {
        return run(Map.of(), arguments);
    }

    private int run(Map<String, String> more, String... arguments) {
        Map<String, String> environment = new HashMap<>(more);
        environment.put("HOME", home.toString());
        return server.run(environment, arguments);
    }

    private String out() {
        return server.out();
    }

    private String err() {
        return server.err();
    }

    @ParameterizedTest
    @EnumSource
    void everyFailureHasTheExitCodeOfItsKind(Failure failure) {
        server.skipPauses();
        server.status(400);
        server.answers(
                "/v1/graphs/g", "{\"code\": \"%s\", \"detail\": \"d\"}".formatted(failure.code()));
        int expected =
                switch (failure.kind()) {
                    case FAILED -> 1;
                    case WRONG_USE -> 2;
                    case NOT_FOUND -> 3;
                    case CONFLICT -> 4;
                    case REFUSED -> 5;
                    case NOT_ALLOWED -> 6;
                    case UNAVAILABLE -> 7;
                };

        assertThat(run("graph", "show", "g")).isEqualTo(expected);
        boolean hasAdvice =
                failure == Failure.GRAPH_NOT_FOUND || failure == Failure.BRANCH_NOT_FOUND;
        assertThat(err())
                .matches("hedgerow: d\n" + (hasAdvice ? ".*:\n  hedgerow \\w+ list.*\n" : ""));
        assertThat(out()).isEmpty();
    }

    @Test
    void refusedLoginHasEndedUnlessAPasswordWasWrong() {
        var _ =
                new SavedLogin(
                                server.url(),
                                Optional.of("default/mia"),
                                Optional.empty(),
                                "hg_old",
                                Long.MAX_VALUE,
                                Optional.empty())
                        .save(home.resolve(".hedgerow/login.json"));
        String refusal = "{\"code\": \"unauthenticated\", \"detail\": \"d\", \"context\": {%s}}";

        server.status(401);
        server.answers("/v1/graphs/g", refusal.formatted(""));
        server.answers("/v1/graphs/h", refusal.formatted("\"credential\": \"password\""));

        assertThat(run("graph", "show", "h")).isEqualTo(6);
        assertThat(err()).isEqualTo("hedgerow: d\n");
        assertThat(run("graph", "show", "g")).isEqualTo(6);
        assertThat(err())
                .contains(
                        "Your sign-in has expired or was revoked: use 'hedgerow auth login "
                                + server.url());
    }

    @ParameterizedTest
    @ValueSource(strings = {"clone https://db.example/shop", "pull shop", "push shop@mine"})
    void credentialForAnOriginGoesOnlyToAServerThatWasConfirmedForIt(String command) {
        var _ =
                new SavedLogin(
                                "https://db.example",
                                Optional.of("default/mia"),
                                Optional.empty(),
                                "hg_secret",
                                Long.MAX_VALUE,
                                Optional.empty())
                        .save(home.resolve(".hedgerow/login.json"));
        server.answers(
                "/v1/graphs/shop/source",
                """
                {"graph": "shop", "address": "https://db.example/shop", "mode": "clone", "state": "fresh", "quietMs": 0,
                 "limitMs": 0, "allowProtected": true, "types": [], "notes": [], "skipped": [], "history": []}
                """);
        for (String path : List.of("/v1/clones", "/v1/graphs/shop/pull", "/v1/graphs/shop/push")) {
            server.answers(path, 404, "{\"code\": \"not_found\", \"detail\": \"d\"}");
        }
        String[] words = command.split(" ", -1);
        var password = Map.of("HEDGEROW_SOURCE_PASSWORD", "hg_secret_too");

        assertThat(run("auth", "forward", "https://other.example")).isZero();
        assertThat(run("auth", "forward", "https://db.example", "--url", "http://127.0.0.1:1"))
                .isZero();
        assertThat(List.of(run(words), run(password, words))).containsOnly(6);
        assertThat(err())
                .contains("hedgerow auth forward https://db.example --url " + server.url());
        assertThat(server.asked().toString()).doesNotContain("hg_secret");

        assertThat(run("auth", "forward", "https://db.example")).isZero();
        assertThat(List.of(run(words), run(password, words))).doesNotContain(6);
        assertThat(server.asked().toString()).contains("\"hg_secret\"", "hg_secret_too");

        assertThat(run("auth", "forward", "https://db.example", "--remove")).isZero();
        assertThat(run(words)).isEqualTo(6);
    }

    @Test
    void deletionOfAUserPrintsItsIdAndAnEmptyAuditLogIsNotSilent() {
        server.answers("/v1/users/mia", "{\"name\": \"mia\", \"id\": \"us_1\"}");
        server.answers("/v1/audit", "{\"entries\": [], \"cursor\": \"\", \"more\": false}");

        assertThat(run("auth", "user", "delete", "mia")).isZero();
        assertThat(out()).contains("hedgerow audit --user us_1");
        assertThat(run("audit", "--user", "mai")).isZero();
        assertThat(err()).contains("No audit entries match the user or token 'mai'");
    }

    @Test
    void failureAsJsonHasCodeAndPlaces() {
        server.status(404);
        server.answers(
                "/v1/graphs/g", "{\"code\": \"graph_not_found\", \"detail\": \"There is none\"}");

        assertThat(run("graph", "show", "g", "--output", "json")).isEqualTo(3);
        assertThat(err()).contains("\"code\" : \"graph_not_found\"", "\"violations\" : [ ]");
    }

    @Test
    void tokenIsMadeWithItsScopeAndShownAlone() {
        server.answers(
                "/v1/tokens",
                """
                {"id": "to_1", "token": "hg_secret", "name": "agent", "tenant": "default",
                 "right": "write", "graphs": ["flights"], "branches": "agent/",
                 "issuer": "admin", "createdAt": "2026-01-01T00:00:00Z"}\
                """);

        int code =
                run(
                        "token",
                        "create",
                        "agent",
                        "--right",
                        "write",
                        "--graph",
                        "flights",
                        "--branches",
                        "agent/",
                        "--valid",
                        "2h");

        assertThat(code).isZero();
        assertThat(out()).isEqualTo("hg_secret\n");
        assertThat(err()).contains("to_1", "to write flights, branches agent/*", "shown only now");
        assertThat(server.asked().getFirst())
                .contains(
                        "\"right\":\"write\"",
                        "\"graphs\":[\"flights\"]",
                        "\"branches\":\"agent/\"",
                        "\"validSeconds\":7200");
        assertThat(run("token", "create", "agent", "--valid", "soon")).isEqualTo(2);
        assertThat(err()).contains("Invalid duration 'soon': expected an integer with a unit");
        assertThat(run("token", "create", "agent", "--right", "own")).isEqualTo(2);
    }

    @Test
    void keyIsMadeForSomeTablesAndPrintedAsAShellWantsIt() {
        server.answers(
                "/v1/keys",
                """
                {"id": "AK1", "secret": "s", "name": "ada", "tables": ["shop-*"],
                 "actions": ["write"], "issuer": "admin", "createdAt": "2026-01-01T00:00:00Z"}\
                """);

        int code =
                run(
                        "table",
                        "key",
                        "create",
                        "ada",
                        "--table",
                        "shop-*",
                        "--action",
                        "write",
                        "--valid",
                        "1d");

        assertThat(code).isZero();
        assertThat(out()).isEqualTo("AWS_ACCESS_KEY_ID=AK1\nAWS_SECRET_ACCESS_KEY=s\n");
        assertThat(err()).contains("AK1 for ada, write on shop-*", "shown only now");
        assertThat(server.asked().getFirst())
                .contains(
                        "\"tables\":[\"shop-*\"]",
                        "\"actions\":[\"write\"]",
                        "\"validSeconds\":86400");
    }

    @Test
    void scanReadsAllPagesAndPrintsOneItemOnEachLine() {
        server.answers("{\"Items\": [{\"id\": {\"S\": \"a\"}}]}");

        assertThat(
                        run(
                                "table",
                                "scan",
                                "items",
                                "--filter",
                                "n > :n",
                                "--values",
                                "{\":n\":{\"N\":\"1\"}}"))
                .isZero();
        assertThat(out()).isEqualTo("{\"id\":{\"S\":\"a\"}}\n");
        assertThat(err()).contains("1 item of items");
        assertThat(server.asked().getLast())
                .startsWith("POST /v1/tables/Scan ")
                .contains("\"FilterExpression\":\"n > :n\"", "{\":n\":{\"N\":\"1\"}}");
    }

    @Test
    void itemThatIsNotThereIsAnExitCode() {
        server.answers("{}");

        assertThat(run("table", "get", "items", "{\"id\":{\"S\":\"a\"}}")).isEqualTo(3);
        assertThat(err()).contains("items has no such item");
        assertThat(run("table", "get", "items", "{id")).isEqualTo(2);
        assertThat(run("table", "delete", "items")).isEqualTo(2);
        assertThat(err()).contains("--whole");
        assertThat(run("table", "delete", "items", "--whole")).isEqualTo(2);
        assertThat(err()).contains("deletes items and all its items", "--yes");
        assertThat(run("table", "delete", "items", "--whole", "--yes")).isZero();
        assertThat(server.asked().getLast()).startsWith("POST /v1/tables/DeleteTable ");
    }

    @Test
    void currentGraphIsSetOnceAndWrittenAsAPoint() {
        String commits = "{\"graph\": \"flights\", \"branch\": \"dev\", \"commits\": []}";
        server.answers("/v1/graphs/flights/log", commits);
        assertThat(run("log", ".")).isEqualTo(2);
        assertThat(err()).contains("There is no current graph", "hedgerow use GRAPH");

        assertThat(run("use", "flights@dev")).isZero();
        assertThat(run("log", ".")).isZero();
        assertThat(server.asked().getLast()).startsWith("GET /v1/graphs/flights/log?on=dev");
        assertThat(run("log", ".@main")).isZero();
        assertThat(server.asked().getLast()).startsWith("GET /v1/graphs/flights/log?on=main");
        server.answers("/v1/graphs/other/log", commits);
        assertThat(run(Map.of("HEDGEROW_GRAPH", "other"), "log", ".")).isZero();
        assertThat(server.asked().getLast()).startsWith("GET /v1/graphs/other/log");
        server.forget();
        assertThat(run("use")).isZero();
        assertThat(out()).isEqualTo("The current graph is flights@dev; refer to it as '.'\n");
        assertThat(Files.exists(home.resolve(".hedgerow/graph"))).isTrue();
    }

    @Test
    void currentGraphBelongsToItsServer() {
        server.answers("{\"graph\": \"flights\", \"branch\": \"main\", \"commits\": []}");
        assertThat(run("use", "flights")).isZero();
        try (var other = new AnsweringServer()) {
            Map<String, String> environment = Map.of("HOME", home.toString());
            assertThat(other.run(environment, "log", ".")).isEqualTo(2);
            assertThat(other.err()).contains("There is no current graph");
        }

        assertThat(run("log", ".")).isZero();
        assertThat(run("use", "--none")).isZero();
        assertThat(run("log", ".")).isEqualTo(2);
    }

    @Test
    void K8_clusterVerifyFindsAMemberWithOtherData() {
        String member = "{\"id\":\"%s\",\"address\":\"%s:1\",\"role\":\"voter\"}";
        String checksum = "{\"member\":\"%s\",\"at\":\"co_1\",\"rows\":7,\"crc\":\"%s\"}";
        String members = member.formatted("a", "a") + "," + member.formatted("b", "b");
        server.answers("/v1/cluster", "{\"id\":\"c\",\"members\":[%s]}".formatted(members));
        server.answers("/v1/cluster/members/a/checksum", checksum.formatted("a", "01"));
        server.answers("/v1/cluster/members/b/checksum", checksum.formatted("b", "01"));
        assertThat(run("cluster", "verify")).isZero();
        assertThat(server.asked()).last().asString().contains("b/checksum?at=co_1");

        server.answers("/v1/cluster/members/b/checksum", checksum.formatted("b", "02"));
        assertThat(run("cluster", "verify")).isEqualTo(1);
        assertThat(server.out()).contains("do not have the same data");
    }

    @Test
    void doctorSaysWhatIsWrongAndWhatToDo() {
        server.answers(
                "/v1/ranges",
                """
                {"ranges": [], "groups": [{"group": 0, "term": 1, "committed": 9, "replicas": [
                  {"member": "in_1", "address": "a:1", "role": "leader", "behind": 0, "clockOffsetMillis": 2},
                  {"member": "in_2", "address": "b:1", "role": "voter", "behind": 0, "clockOffsetMillis": -60000},
                  {"member": "in_3", "address": "c:1", "role": "voter"}]}]}\
                """);
        server.answers("/v1/version", "{\"version\": \"9\"}");
        server.answers("/readyz", "{\"status\": \"ready\", \"checks\": []}");
        server.answers(
                "/v1/tokens/self",
                "{\"name\": \"admin\", \"tenant\": \"default\", \"right\": \"administer\"}");
        server.answers(
                "/v1/graphs",
                """
                {"graphs": [{"id": "gr_1", "name": "flights", "createdAt": "2026-01-01T00:00:00Z",
                             "freshness": {"state": "behind", "commits": 2, "lagMs": 90000}}]}\
                """);
        server.answers("/v1/operations", NO_OPERATIONS);
        server.answers(
                "/v1/volumes",
                """
                {"volumes": [{"id": "vo_1", "state": "attached", "sizeBytes": 100000000000,
                              "usedBytes": 99900000000, "graphs": 1, "slots": 50},
                             {"id": "vo_2", "state": "lost", "sizeBytes": 1, "usedBytes": 0,
                              "graphs": 0, "slots": 50}]}\
                """);

        server.answers(
                "/v1/archive",
                """
                {"location": "/a", "keys": ["k2"], "neededKeys": ["k1", "k2"], "plaintext": false,
                 "checked": 2, "skipped": 0, "problems": ["The hibernated graph gr_2: damaged"]}\
                """);

        assertThat(run("doctor")).isEqualTo(1);
        assertThat(out())
                .contains("The hibernated graph gr_2: damaged", "lacks the keys k1")
                .contains("pinned release, 2 commits behind", "hedgerow release promote flights")
                .contains("vo_2 is lost")
                .contains("behind the cluster's time", "hedgerow cluster remove in_3")
                .doesNotContain("member a:1")
                .contains(
                        "the CLI version is %s, but the server version is 9"
                                .formatted(Versions.own()))
                .contains("100 MB of 100 GB free, 1 of 50 graphs", "free disk space")
                .contains("admin, to administer all graphs");
    }

    private void answerAsToAScopedToken() {
        server.answers("/v1/ranges", 403, "{\"code\": \"forbidden\", \"detail\": \"no\"}");
        server.answers("/v1/version", "{\"version\": \"%s\"}".formatted(Versions.own()));
        server.answers("/readyz", "{\"status\": \"ready\", \"checks\": []}");
        server.answers(
                "/v1/tokens/self",
                "{\"name\": \"ada\", \"tenant\": \"default\", \"right\": \"read\", \"graphs\": [\"a\"]}");
        server.answers("/v1/graphs", "{\"graphs\": []}");
        server.answers("/v1/operations", NO_OPERATIONS);
        server.answers("/v1/archive", 403, "{\"code\": \"forbidden\", \"detail\": \"no\"}");
        server.answers("/v1/volumes", 403, "{\"code\": \"forbidden\", \"detail\": \"no\"}");
    }

    @Test
    void doctorForgetsAFailureThatALaterRunHasRepaired() {
        answerAsToAScopedToken();
        String operation =
                """
                {"id": "op_0%d%024d", "kind": "warm", "state": "%s", "request": {"graph": "%s"}, "lane": "normal",
                 "actor": "ada", "tenant": "default", "createdAt": "2026-01-01T00:00:00Z"}\
                """;
        int otherCell = 1;
        List<String> newestFirst =
                List.of(
                        operation.formatted(4, 0, "failed", "a"),
                        operation.formatted(3, 0, "succeeded", "a"),
                        operation.formatted(2, 0, "failed", "a"),
                        operation.formatted(1, 0, "failed", "b"),
                        operation.formatted(0, otherCell, "failed", "a"));
        server.answers("/v1/operations", "{\"operations\": %s}".formatted(newestFirst));

        assertThat(run("doctor")).isZero();
        assertThat(out()).contains("op_04", "op_01", "op_00").doesNotContain("op_02");
    }

    @Test
    void doctorDoesNotWarnAboutTheScopeOfAToken() {
        answerAsToAScopedToken();

        assertThat(run("doctor")).isZero();
        assertThat(out()).contains("this token sees only some graphs").doesNotContain("warning");
    }

    @Test
    void exportOntoAFullDiskNamesItsFile() {
        server.answers("/v1/graphs/g/export", "{}\n".repeat(10_000));

        assertThat(run("export", "g", "--to", "/dev/full")).isEqualTo(1);
        assertThat(err()).isEqualTo("hedgerow: Cannot write /dev/full: No space left on device\n");
    }

    @Test
    void shellCanCompleteCommands() {
        assertThat(run("completion", "bash")).isZero();
        assertThat(out()).contains("complete -F", "warm", "--min-commit");
        server.forget();
        assertThat(run("completion", "zsh")).isZero();
        assertThat(out()).startsWith("autoload -U +X compinit").contains("bashcompinit");
        assertThat(run("completion", "fish")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "export g",
                "query g RETURN",
                "log g",
                "operation list",
                "--version",
                "help"
            })
    void outputOntoAFullDiskFails(String command) throws IOException {
        server.answers("/v1/graphs/g/export", "{}\n".repeat(10_000));
        server.answers("/v1/graphs/g/query", "{\"columns\": [], \"rows\": [], \"statistics\": {}}");
        server.answers("/v1/graphs/g/log", "{\"commits\": []}");
        server.answers("/v1/operations", NO_OPERATIONS);

        try (var full = new FileOutputStream("/dev/full")) {
            assertThat(server.run(full, Map.of(), command.split(" "))).isEqualTo(1);
        }
        assertThat(err()).contains("hedgerow: Cannot write the output: No space left on device");
    }

    @Test
    void schemaIsAppliedWithoutATerminalOnlyWithYes() throws IOException {
        String schema =
                Files.writeString(home.resolve("shop.pg"), "node A { a: String }").toString();
        server.answers(
                """
                {"graph": "g", "branch": "main", "version": 1, "result": 2, "steps": ["add A"], "refusals": []}\
                """);
        server.answers(
                "/v1/schema/plan",
                """
                {"plans": [{"steps": ["add A"], "refusals": [], "graphs": ["g"]}]}\
                """);

        for (String graphs : List.of("g", "g*")) {
            server.forget();
            assertThat(run("schema", "apply", graphs, schema)).isEqualTo(2);
            assertThat(out()).contains("add A");
            assertThat(err()).contains("Nothing was changed: add --yes");
        }
        assertThat(server.asked()).noneMatch(request -> request.contains("/apply"));

        assertThat(run("schema", "apply", "g", schema, "--yes")).isZero();
        assertThat(server.asked().getLast()).startsWith("POST /v1/graphs/g/schema/apply");
    }

    @Test
    void checksRunAtOneCommitAndAFailureSetsTheExitCode() {
        server.answers(
                "/v1/graphs/g/stored-queries",
                """
                {"graph": "g", "commit": "co_1", "queries": [
                 {"name": "priced", "kind": "check", "cypher": "RETURN 1", "parameters": {}, "commit": "co_0"},
                 {"name": "total", "kind": "watched", "cypher": "RETURN 2", "parameters": {}, "commit": "co_0"}]}\
                """);
        server.answers(
                """
                {"graph": "g", "at": "co_1", "commit": "co_1", "columns": [{"name": "sku", "type": "STRING"}],
                 "rows": [["tea"]], "truncated": false, "statistics": {"rows": 1}}\
                """);

        assertThat(run("check", "run", "g@dev")).isEqualTo(4);

        assertThat(out()).isEqualTo("FAILED  priced\n  sku\n  tea\n");
        assertThat(server.asked().getLast())
                .contains("/stored-queries/priced/run", "\"at\":\"co_1\"");
    }

    @Test
    void schemaFileIsARequiredArgument() throws IOException {
        Path schema = Files.writeString(home.resolve("shop.pg"), "node A { a: String }");
        server.answers("{\"graph\": \"g\", \"branch\": \"main\", \"steps\": [], \"refusals\": []}");

        assertThat(run("schema", "plan", "g", schema.toString())).isZero();
        assertThat(run("schema", "apply", "g", schema.toString())).isZero();
        assertThat(run("schema", "apply", "g")).isEqualTo(2);
        assertThat(err()).contains("Too few arguments", "and FILE.pg, got only");
    }

    @Test
    void planOfManyGraphsIsGroupedOverAllPages() throws IOException {
        Path schema = Files.writeString(home.resolve("shop.pg"), "node A { a: String }");
        server.answers(
                "/v1/schema/plan",
                """
                {"plans": [
                  {"steps": ["add A.b: I32?"], "refusals": [], "graphs": ["cust/1", "cust/2"]},
                  {"steps": [], "refusals": [{"place": "A.a", "problem": "it is gone"}],
                   "graphs": ["cust/3"]}]}
                """);

        assertThat(run("schema", "plan", "cust/*", schema.toString())).isEqualTo(5);

        assertThat(out())
                .contains("2 graphs:", "  add A.b: I32?", "  in cust/1, cust/2")
                .contains("1 graph cannot be migrated:", "  A.a: it is gone");
        assertThat(run("schema", "plan", "cust/*@dev", schema.toString())).isEqualTo(2);
    }

    @Test
    void freshnessOfAllGraphsBeginsWithTheWorst() {
        server.answers(
                "/v1/graphs",
                """
                {"graphs": [{"name": "a", "freshness": {"state": "fresh"}},
                            {"name": "b", "freshness": {"state": "behind", "lagMs": 5}},
                            {"name": "c", "freshness": {"state": "behind", "lagMs": 7000}}]}\
                """);

        assertThat(run("release", "list")).isZero();
        assertThat(out().lines().skip(1).map(line -> line.substring(0, 1)))
                .containsExactly("c", "b", "a");
    }

    @Test
    void operationsNameTheirGraphs() {
        server.answers(
                "/v1/operations",
                """
                {"operations": [{"id": "op_1", "kind": "warm", "state": "running",
                  "targets": [{"kind": "graph", "id": "gr_1", "mode": "shared", "name": "shop"},
                              {"kind": "volume", "id": "vo_1", "mode": "shared"}],
                  "steps": [{"name": "build", "state": "done"}, {"name": "swap", "state": "running"}],
                  "progress": {"done": 9, "total": 9, "unit": "rows", "text": "build"},
                  "createdAt": "2026-01-01T00:00:00Z"}]}\
                """);

        assertThat(run("operation", "list")).isZero();
        assertThat(out()).contains("shop, volume vo_1").doesNotContain("gr_1");
    }

    @Test
    void mergeWithConflictsSaysHowToSettleThem() {
        server.status(409);
        server.answers(
                """
                {"code": "merge_conflict", "detail": "1 conflict; nothing was merged",
                 "conflicts": [{"entity": "A[2]", "kind": "property", "property": "u",
                                "base": {}, "ours": {"value": "p"},
                                "theirs": {"value": "q"}}]}\
                """);

        assertThat(run("merge", "g", "dev")).isEqualTo(4);
        assertThat(out()).contains("--resolve 'A[2].u=theirs'", "--take theirs");
    }

    @Test
    void mergePreviewNamesChangesOfTheSchema() {
        server.answers(
                """
                {"graph": "g", "from": "dev", "into": "main", "fromCommit": "co_2", "intoCommit": "co_1",
                 "counts": {}, "changes": [], "schema": ["add A.b: I32?"], "conflicts": [],
                 "violations": [], "truncated": false}\
                """);

        assertThat(run("merge", "g", "dev", "--dry-run")).isZero();
        assertThat(out())
                .contains("Merging dev (co_2) into main (co_1): no rows changed, no conflicts")
                .contains("schema: add A.b: I32?");
    }

    @Test
    void stoppedServerIsNamedByItsFolder() {
        String data = home.resolve("data").toString();

        assertThat(server.run(Map.of("HEDGEROW_URL", ""), "status", "--data", data)).isEqualTo(7);
        assertThat(err())
                .contains(
                        "No server is running on the data directory " + data, "hedgerow up --data");
    }

    @Test
    void helpHasAPageAboutLoadingFiles() {
        assertThat(run("help", "loading-files")).isZero();
        assertThat(out()).startsWith("# Loading files").contains("--sync", "JSONL");
    }

    @Test
    @LongTier
    void helpPrintsEveryPageOfTheDocuments() throws IOException {
        List<String> pages;
        Path docs = Repository.file("docs");
        try (Stream<Path> files = Files.walk(docs)) {
            pages =
                    files.filter(file -> file.toString().endsWith(".md"))
                            .filter(page -> !page.startsWith(docs.resolve("internals")))
                            .map(page -> page.getFileName().toString().replace(".md", ""))
                            .filter(page -> !page.equals("README"))
                            .toList();
        }

        assertThat(run("help", "--all")).isZero();
        assertThat(out()).contains(pages);
        assertThat(pages)
                .hasSizeGreaterThanOrEqualTo(5)
                .doesNotHaveDuplicates()
                .allSatisfy(page -> {
                    server.forget();
                    assertThat(run("help", page)).isZero();
                    assertThat(out()).startsWith("# ");
                });
    }

    @Test
    void helpHasAPageAboutCypher() {
        assertThat(run("help", "cypher")).isZero();
        assertThat(out()).startsWith("# Cypher").contains("ZONED DATETIME", "elementId(n)");
    }

    @Test
    void helpHasAPageAboutTheSchemaLanguage() {
        assertThat(run("help", "schema-language")).isZero();
        assertThat(out()).startsWith("# The schema language").contains("@key", "Decimal(p,s)");
    }
}
