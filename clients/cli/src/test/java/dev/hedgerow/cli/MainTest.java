package dev.hedgerow.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@SystemTier
class MainTest {
    private static final Set<String> VERBS =
            Set.of(
                    "Add", "Back", "Bring", "Cancel", "Check", "Choose", "Close", "Count", "Create",
                    "Delete", "Erase", "Loosen", "Manage", "Explain", "Export", "Hide", "Find",
                    "Follow", "Forget", "Free", "Give", "Insert", "Keep", "Let", "Limit", "List",
                    "Load", "Merge", "Migrate", "Move", "Open", "Pin", "Print", "Read", "Rename",
                    "Resolve", "Return", "Revoke", "Run", "Serve", "Set", "Show", "Sign", "Start",
                    "Undo", "Wake", "Write");

    private final AnsweringServer server = new AnsweringServer();

    @AfterEach
    void stop() {
        server.close();
    }

    private int run(String... arguments) {
        return server.run(Map.of(), arguments);
    }

    private String out() {
        return server.out();
    }

    private String err() {
        return server.err();
    }

    @Test
    void withoutArgumentsItExplainsItself() {
        assertThat(run()).isZero();
        assertThat(out())
                .containsSubsequence(
                        "Getting started:", "demo ", "up ", "hedgerow import", "--output")
                .contains("load", "query", "merge");
        assertThat(err()).isEmpty();
    }

    @Test
    void everyVerbExplainsItself() {
        for (String verb : List.of("graph create", "load", "query", "merge", "demo")) {
            String[] arguments = (verb + " --help").split(" ");
            assertThat(run(arguments)).as(verb).isZero();
        }
        assertThat(out()).contains("Usage: hedgerow load", "--relationship", "--url");
    }

    @Test
    void helpOfACommandHasOnlyItsOwnOptions() {
        assertThat(run("merge", "--help")).isZero();

        assertThat(out())
                .startsWith("Usage: hedgerow merge GRAPH FROM [OPTIONS]")
                .contains("--dry-run")
                .doesNotContain("--token", "--verbose", "--version");
    }

    @Test
    void helpListsOnlyEverydayCommands() {
        assertThat(run("help")).isZero();
        assertThat(out())
                .contains("  query ", "  merge ", "help --all")
                .contains("  blame ", "  clone ", "  push ", "  check ", "  auth ")
                .doesNotContain("  fleet ", "Servers:");
        assertThat(out().lines()).hasSizeLessThanOrEqualTo(66);
    }

    @Test
    void helpMarksPreviews() {
        assertThat(run("help", "--all")).isZero();
        assertThat(out()).containsSubsequence("  tenant ", "Previews", "  clone ", "  fleet ");
        assertThat(run("graph", "--help")).isZero();
        assertThat(out()).contains("another cell (preview)").containsOnlyOnce("(preview)");
    }

    @Test
    void deviceFlowAsksForTheAudienceAndScopesOfTheServer() {
        server.answers(
                "/v1/sign-in",
                """
                {"passwords": false, "provider": {"issuer": "i", "clientId": "c", "publicUrl": "u",
                  "tokenEndpoint": "%1$s/token", "deviceEndpoint": "%1$s/device",
                  "audience": "graphs", "scopes": "openid offline_access"}}
                """
                        .formatted(server.url()));
        server.answers("/device", 400, "{\"error\": \"access_denied\"}");

        assertThat(run("auth", "login", server.url())).isNotZero();
        assertThat(server.asked().getLast())
                .contains("POST /device", "audience=graphs", "scope=openid+offline_access");
    }

    @Test
    void reconcileRepairsOnlyWhenConfirmed() {
        server.status(403);
        server.answers("{\"code\": \"forbidden\", \"detail\": \"no\"}");
        Map.of("", true, " --dry-run", true, " --dry-run --yes", true, " --yes", false)
                .forEach((options, dryRun) -> {
                    assertThat(run(("fleet reconcile" + options).split(" "))).isNotZero();
                    assertThat(server.asked().getLast()).contains("\"dryRun\":" + dryRun);
                });
    }

    @Test
    void formsOfACommandRejectEachOthersArguments() {
        Map.of(
                        "revert g",
                        "Specify either",
                        "revert g co_1 --to v1",
                        "Specify either",
                        "revert g --to v1 --take ours",
                        "Cannot combine --to with --take",
                        "backup create",
                        "exactly one",
                        "backup create --graph g --cell",
                        "exactly one",
                        "backup restore --graph g --revoke-tokens",
                        "no tokens",
                        "query g RETURN 1",
                        "in quotes",
                        "query g RETURN(1) --wait",
                        "--wait applies only to",
                        "stored-query add g name",
                        "Missing query text",
                        "help query --all",
                        "Cannot combine --all")
                .forEach((command, message) -> {
                    server.forget();
                    assertThat(run(command.split(" "))).as(command).isEqualTo(2);
                    assertThat(err()).contains(message);
                });
    }

    @Test
    void helpListsTheCommandsThatTheLauncherRuns() {
        assertThat(run("help", "--all")).isZero();
        assertThat(out()).contains("  cluster ", "  backup ").doesNotContain("  restore ");
        assertThat(run("cluster", "--help")).isZero();
        assertThat(out()).contains("  init ");
        assertThat(run("backup", "--help")).isZero();
        assertThat(out()).contains("  create ", "  check ", "  restore ", "hedgerow revert --to");
    }

    /** The lines {@code NAME DESCRIPTION} of an overview. */
    private List<String> descriptions() {
        return Pattern.compile("^  [a-z]+ {2,}(.+)$", Pattern.MULTILINE)
                .matcher(out())
                .results()
                .map(line -> line.group(1))
                .toList();
    }

    @Test
    void descriptionOfEveryCommandBeginsWithAVerb() {
        var nouns =
                List.of(
                        "graph",
                        "schema",
                        "branch",
                        "release",
                        "table",
                        "table key",
                        "token",
                        "operation");
        var all = new ArrayList<String>();
        for (String[] arguments :
                Stream.concat(Stream.of("help --all"), nouns.stream().map("help "::concat))
                        .map(words -> words.split(" "))
                        .toList()) {
            server.forget();
            assertThat(run(arguments)).isZero();
            assertThat(descriptions()).hasSizeGreaterThan(2);
            all.addAll(descriptions());
        }

        assertThat(all)
                .allSatisfy(
                        line -> assertThat(line).hasSizeLessThanOrEqualTo(80).doesNotEndWith("."))
                .allSatisfy(line -> assertThat(VERBS).contains(line.replaceFirst("[ ,].*", "")));
    }

    @Test
    void answerIsATableOrJson() {
        server.answers(
                """
                {"graph": "g", "at": "main", "commit": "co_1",
                 "columns": [{"name": "a", "type": "STRING"}, {"name": "n", "type": "INTEGER"}],
                 "rows": [["x", 1], [null, 22]], "truncated": false, "statistics": {"rows": 2}}\
                """);

        assertThat(run("query", "g@closing", "RETURN $s, $n", "-p", "n=3", "-p", "s=t")).isZero();
        assertThat(out()).startsWith("a   n\nx   1\n   22\n2 rows at co_1");
        assertThat(server.asked().getLast())
                .startsWith(
                        "POST /v1/graphs/g/query?values=typed {\"cypher\":\"RETURN $s, $n\",\"parameters\":"
                                + "{\"n\":3,\"s\":\"t\"},\"at\":\"closing\",\"id\":\"");
        server.forget();
        assertThat(run("query", "g", "RETURN 1", "-o", "json")).isZero();
        assertThat(out()).contains("\"commit\" : \"co_1\"");
    }

    @Test
    void problemIsOneSentenceItsPlacesAndAnExitCode() {
        server.status(422);
        server.answers(
                """
                {"code": "rows_invalid", "detail": "1 row is not valid", "status": 422,
                 "violations": [{"place": "row 1", "problem": "no iata", "fix": "add it"}]}\
                """);

        assertThat(run("query", "g", "CREATE (:Airport)")).isEqualTo(5);
        assertThat(out()).isEmpty();
        assertThat(err()).isEqualTo("hedgerow: 1 row is not valid\n  row 1: no iata (add it)\n");
    }

    @Test
    void onlyAnErrorThatQuotesALogHasSeveralLines() {
        server.status(422);
        String problem =
                "{\"code\": \"cypher_invalid\", \"detail\": \"a\\nb\", \"context\": {CONTEXT}}";
        for (String context : List.of("", "\"quotesLog\": true")) {
            server.answers(problem.replace("CONTEXT", context));
            assertThat(run("query", "g", "RETURN x")).isEqualTo(5);
        }

        assertThat(err()).isEqualTo("hedgerow: a\\nb\nhedgerow: a\n  b\n");
    }

    @Test
    void problemWithOnePlaceIsPrintedOnce() {
        server.status(422);
        server.answers(
                """
                {"code": "cypher_invalid", "detail": "1:8: no (fix it)",
                 "violations": [{"place": "1:8", "problem": "no", "fix": "fix it"}]}\
                """);

        assertThat(run("query", "g", "RETURN x")).isEqualTo(5);
        assertThat(err()).isEqualTo("hedgerow: 1:8: no (fix it)\n");
    }

    @Test
    void problemWithManyPlacesListsEachOnce() {
        server.status(422);
        server.answers(
                """
                {"code": "rows_invalid", "detail": "2 problems in the rows: a:1: no (fix)",
                 "violations": [{"place": "a:1", "problem": "no", "fix": "fix"},
                                {"place": "a:2", "problem": "nor this", "fix": ""}]}\
                """);

        assertThat(run("query", "g", "CREATE (:Airport)")).isEqualTo(5);
        assertThat(err())
                .isEqualTo("hedgerow: 2 problems in the rows\n  a:1: no (fix)\n  a:2: nor this\n");
    }

    @Test
    void helpExplainsACommandAtAnyDepth() {
        assertThat(run("help")).isZero();
        assertThat(out()).contains("Getting started:", "merge");
        server.forget();
        assertThat(run("help", "query")).isZero();
        assertThat(out()).contains("hedgerow query", "--min-commit");
        server.forget();
        assertThat(run("help", "graph", "create")).isZero();
        assertThat(out()).contains("hedgerow graph create", "FILE.pg");
        server.forget();
        assertThat(run("help", "up")).isZero();
        assertThat(out()).contains("hedgerow up --help");
        assertThat(run("help", "graph", "crate")).isEqualTo(2);
        assertThat(err()).contains("did you mean `create`?");
    }

    @Test
    void invalidUsageIsExplained() {
        assertThat(run("load", "g")).isEqualTo(2);
        assertThat(err()).startsWith("hedgerow: Nothing to load");
        server.forget();
        assertThat(run("qery", "g")).isEqualTo(2);
        assertThat(err())
                .startsWith(
                        "hedgerow: 'qery' is not a command of 'hedgerow': did you mean 'query'?")
                .doesNotContain("Exception");
        server.forget();
        assertThat(run("login")).isEqualTo(2);
        assertThat(err()).contains("did you mean 'auth login'?");
        server.forget();
        assertThat(run("hlep")).isEqualTo(2);
        assertThat(err()).contains("did you mean 'help'?");
        server.forget();
        assertThat(run("--verbose", "hlep", "load")).isEqualTo(2);
        assertThat(err())
                .startsWith("hedgerow: 'hlep' is not a command of 'hedgerow': did you mean 'help'?")
                .contains("See 'hedgerow --help'");
        server.forget();
        assertThat(run("log", "g", "--limt", "3")).isEqualTo(2);
        assertThat(err()).contains("'--limt' is not an option", "did you mean '--limit'?");
        server.forget();
        assertThat(run("load", "g", "--node", "Airport")).isEqualTo(2);
        assertThat(err()).contains("expected Type=FILE.csv");
        server.forget();

        assertThat(run("log", "@main")).isEqualTo(2);
        assertThat(err()).startsWith("hedgerow: Invalid graph address '@main'");
    }

    @Test
    void missingFileIsNotFound() {
        assertThat(run("graph", "create", "g", "no-such.pg")).isEqualTo(3);
        assertThat(err()).isEqualTo("hedgerow: No such file or directory: no-such.pg\n");
        server.forget();
        assertThat(run("load", "g", "--node", "A=no-such.csv")).isEqualTo(3);
        assertThat(err())
                .isEqualTo(
                        "hedgerow: Cannot load no-such.csv: the file is missing or unreadable\n");
    }

    @Test
    void deletingAGraphWithoutATerminalWantsYes() {
        assertThat(run("graph", "delete", "g")).isEqualTo(2);
        assertThat(server.asked()).containsExactly("GET /v1/graphs/g ");
        assertThat(err()).contains("--yes");
    }

    /** The commits of a deleted branch cannot be read again. */
    @Test
    void deletingABranchWithoutATerminalWantsYes() {
        server.answers(
                """
                {"graph": "g", "branches":
                  [{"name": "dev", "protected": false, "descendants": 0, "depth": 0, "indent": 0}]}\
                """);

        assertThat(run("branch", "delete", "g", "dev")).isEqualTo(2);
        assertThat(server.asked()).singleElement().asString().startsWith("GET ");
        assertThat(err()).contains("This deletes dev and the commits that no fork shares", "--yes");
        assertThat(run("branch", "delete", "g", "dev", "--yes")).isZero();
    }

    @Test
    void serverThatIsNotThereIsUnavailable() {
        server.close();

        assertThat(run("status")).isEqualTo(7);
        assertThat(err()).startsWith("hedgerow: No server answers at http://127.0.0.1:");
    }
}
