package dev.hedgerow.server.live.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cli.Main;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The commands and options that no page runs, against a real server. */
@Timeout(120)
@SystemTier
final class CommandLineTest {
    private static final Pattern WORD = Pattern.compile("`([^`]*)`|\\S+");

    @TempDir static Path folder;
    private static LiveServer server;

    @BeforeAll
    static void start() throws IOException {
        Files.createDirectory(folder.resolve("lake"));
        Files.createDirectory(folder.resolve("archive"));
        server =
                LiveServer.withFlags(
                        folder.resolve("node"),
                        List.of(
                                "--archive-location",
                                folder + "/archive",
                                "--export-locations",
                                folder + "/lake",
                                "--source-locations",
                                folder + "/lake"));
        Files.writeString(folder.resolve("towns.pg"), LiveServer.TOWNS);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** The output, the errors, and the exit code unless it is 0. */
    private static String run(List<String> words) {
        var out = new ByteArrayOutputStream();
        return run(words, Terminal.plain(out, new PrintStream(out, true, UTF_8)), out);
    }

    /** Runs a command on a terminal. The answer is computed when the command reads it. */
    private static String answer(String command, Supplier<String> answer) {
        var out = new ByteArrayOutputStream();
        var plain = Terminal.plain(out, new PrintStream(out, true, UTF_8));
        var in =
                new FilterInputStream(InputStream.nullInputStream()) {
                    private boolean isTyped;

                    @Override
                    public int read(byte[] bytes, int offset, int length) throws IOException {
                        if (!isTyped) {
                            in = new ByteArrayInputStream(answer.get().getBytes(UTF_8));
                            isTyped = true;
                        }
                        return super.read(bytes, offset, length);
                    }
                };
        return run(
                List.of(command.split(" ", -1)),
                new Terminal(in, plain.out(), plain.err(), 200, 0, false),
                out);
    }

    private static String run(List<String> words, Terminal terminal, ByteArrayOutputStream out) {
        var variables =
                Map.of(
                        "HEDGEROW_URL",
                        "http://127.0.0.1:" + server.port(),
                        "HEDGEROW_TOKEN",
                        server.token(),
                        "HOME",
                        folder.toString());
        int code = Main.run(words, terminal, server.environment(), variables);
        return (code == 0 ? "" : "exit " + code + " ") + out.toString(UTF_8);
    }

    /**
     * Each line is a command, with backticks around a word that has spaces, and after {@code =>} a
     * pattern in its output. Later lines use a named group as {@code %name}.
     */
    private static void script(String lines) {
        var values = new HashMap<>(Map.of("dir", folder.toString()));
        var wrong = new ArrayList<String>();
        for (String line : lines.lines().toList()) {
            String[] parts =
                    Pattern.compile("%([a-z]+)")
                            .matcher(line)
                            .replaceAll(name -> values.getOrDefault(name.group(1), "?"))
                            .split(" => ", -1);
            String output =
                    run(
                            WORD.matcher(parts[0])
                                    .results()
                                    .map(each -> each.group(each.group(1) == null ? 0 : 1))
                                    .toList());
            String expected = parts.length > 1 ? parts[1] : "";
            Matcher found = Pattern.compile(expected, Pattern.DOTALL).matcher(output);
            if (found.find() && output.startsWith("exit ") == expected.startsWith("exit ")) {
                found.namedGroups().keySet().forEach(name -> values.put(name, found.group(name)));
            } else {
                wrong.add(line + "\n" + output);
            }
        }
        assertThat(wrong).isEmpty();
    }

    @Test
    void mergeOnATerminalAsksAndBindsWhatItHasShown() {
        script(
                """
                graph create asked %dir/towns.pg
                branch create asked work
                query asked@work `CREATE (:Town {code: 'SEEN'})`
                review open asked work
                """);
        for (String refusal : List.of("n\n", "\n", "", "yikes\n")) {
            assertThat(answer("review merge asked 1", () -> refusal))
                    .startsWith("exit 1")
                    .contains("SEEN", "Merge review 1 into main?", "Nothing was merged");
        }

        String overtaken =
                answer(
                        "review merge asked 1",
                        () -> {
                            script(
                                    "query asked@work `CREATE (:Town {code: 'LATE'})`\nreview open asked work");
                            return "y\n";
                        });
        assertThat(overtaken)
                .startsWith("exit ")
                .contains("has new commits")
                .doesNotContain("LATE");

        assertThat(answer("review merge asked 1", () -> "y\n"))
                .contains("LATE", "Merged review 1")
                .doesNotContain("--if-version");
        assertThat(answer("review merge asked 1", () -> "y\n")).startsWith("exit ");
    }

    @Test
    void manyStepsHideNothingAndTheRestKeepsItsOwnVersion() throws IOException {
        String types =
                "node A { id: I64 @key %s }\nnode Z { id: I64 @key mail: String? %s n: I64? }";
        Files.writeString(folder.resolve("few.pg"), types.formatted("", "@unique"));
        Files.writeString(
                folder.resolve("many.pg"),
                types.formatted(
                        IntStream.range(0, 100)
                                .mapToObj(" p%d: I64?"::formatted)
                                .collect(Collectors.joining()),
                        ""));
        script(
                """
                graph create steps %dir/few.pg
                query steps `CREATE (:Z {id: 1}), (:Z {id: 2})`
                branch create steps stage
                branch create steps work
                schema apply steps@work %dir/many.pg --yes
                query steps@work `MATCH (z:Z) SET z.n = z.id`
                query steps `MATCH (z:Z {id: 1}) SET z.n = 7`
                review open steps work --into stage
                review open steps work
                review show steps 1 => unique.*(?<one>\\w{12})  ~ Z "1".*(?<two>\\w{12})  ~ Z "2".*--if-version (?<seen>\\S+)
                review comment steps 1 --change %one --if-version %seen -m Right
                review show steps 1 => > admin: Right
                review resolve steps 2 Z[1].n=theirs
                review leave-out steps 1 %two --if-version %seen => --if-version (?<rest>\\S+)
                review show steps 1 => > admin .on an earlier version.: Right
                review merge steps 2 --if-version %rest => exit .*that you have not seen
                review merge steps 1 --if-version %rest
                """);
    }

    @Test
    void reviewConflictErrorsNameTheNextStep() throws IOException {
        Files.writeString(
                folder.resolve("teas.pg"), "node Tea {\n id: String @key\n price: I64\n}");
        Files.writeString(folder.resolve("teas.csv"), "id,price\ngreen,1\n");
        script(
                """
                graph create teas %dir/teas.pg
                load teas --node Tea=%dir/teas.csv
                load teas --node Tea=%dir/teas.csv --dry-run => Would write no rows
                branch create teas b
                query teas `MATCH (t:Tea) SET t.price = 2`
                query teas@b `MATCH (t:Tea) SET t.price = 3`
                review open teas b
                review merge teas 1 => exit .*review show teas 1.*review resolve teas 1
                review resolve teas 1 Tea[green]=theirs => exit 2 .*expected ENTITY.PROPERTY=SIDE
                review resolve teas 1 Tea[green].price=theirs => Stored 1 resolution
                review show teas 1 => resolved by admin
                review merge teas 1
                """);
    }

    @Test
    void branchesAreShownAndDeletedAsATree() {
        script(
                """
                graph create forest
                branch create forest a
                branch create forest a1 --from a
                branch create forest a2 --from a
                branch create forest l1
                branch create forest l2 --from l1
                branch create forest l3 --from l2
                branch create forest l4 --from l3
                branch create forest l5 --from l4
                branch create forest b
                """);
        assertThat(
                        run(List.of("branch", "list", "forest", "--tree"))
                                .replaceAll(" +co_\\w+| +HEAD.*", ""))
                .isEqualTo(
                        """
                        BRANCH          DEPTH  FROM
                        main                0
                        ├─ b                1  main
                        ├─ a                1  main
                        │  ├─ a2            2  a
                        │  └─ a1            2  a
                        l1                  1  main
                        └─ l2               2  l1
                           └─ l3            3  l2
                              └─ l4         4  l3
                                 └─ l5      5  l4
                        """);
        script(
                """
                branch delete forest l2 --yes => Deleted branch l2
                branch list forest --tree => └─ l3 +2 +l1
                branch list forest --below l4 => l4 +0 +l3
                branch delete forest l1 --with-forks => exit .*l1 and its 3 forks: add --yes
                branch delete forest l1 --with-forks --yes => Deleted branch l1 of forest and 3 forks
                """);
    }

    @Test
    void reviewOfAMemoryPrintsAllFactsAndDecidesRivals() {
        String graph = "/v1/graphs/week";
        script("graph create week");
        assertThat(server.ask(server.token(), "PUT", graph + "/memory", null).status())
                .isEqualTo(200);
        String robin = agent("robin");
        String wren = agent("wren");
        JsonNode known =
                remember(robin, List.of(Map.of("text", "In Oslo."), Map.of("text", "On Monday.")));
        script("review merge week " + known.at("/proposal/review").asString());
        String slow = "Slowly. ".repeat(200) + "Never.";
        for (String name : List.of("Ada", "Ben")) {
            remember(
                    robin,
                    IntStream.range(0, 75)
                            .mapToObj(n -> Map.of("text", name + " " + n, "about", List.of(name)))
                            .toList());
        }
        List<JsonNode> day = List.of(known.at("/ids/1"));
        remember(
                robin,
                List.of(
                        Map.of("text", "The PIN is 4711."),
                        Map.of("text", "In Rome.", "replaces", List.of(known.at("/ids/0"))),
                        Map.of("text", slow, "replaces", day)));
        JsonNode rival = remember(wren, List.of(Map.of("text", "Daily.", "replaces", day)));
        script("review merge week " + rival.at("/proposal/review").asString());
        String review =
                server.get(graph + "/reviews?state=open").json().at("/reviews/0/id").asString();

        String shown = run(List.of("review", "show", "week", review));

        assertThat(shown)
                .containsSubsequence(
                        "! Look at these first",
                        "4711",
                        "# Ada",
                        "# Ben",
                        "\"In Oslo.\" → \"In Rome.\"",
                        "With --erase",
                        "stays in the history",
                        "by wren: \"Daily.\"",
                        "by robin: \"" + slow + '"')
                .doesNotContain("There are more", "ABOUT", "CONFLICT  ");
        assertThat(shown.lines().filter(line -> line.matches(".*\\+ \"(Ada|Ben) .*"))).hasSize(150);
        assertThat(run(List.of("review", "changes", "week", review))).containsOnlyOnce("# Ben");
        script(
                """
                review show week %rv => hedgerow (?<choose>review resolve \\S+ \\S+) '(?<side>\\S+=theirs)'
                %choose %side => Stored 1 resolution
                review show week %rv => (?<pin>\\w{12})  \\+ "The PIN.*"Daily." → "Slowly.*(?<seen>--if-version \\S+)
                review leave-out week %rv %pin %seen --erase => erases a fact.*--if-version (?<rest>\\S+)
                review merge week %rv --if-version %rest
                review show week %rv => admin merged it.*# Ben.*"In Rome."
                """
                        .replace("%rv", review));
    }

    private static String agent(String name) {
        return server.post(
                        "/v1/tokens", Map.of("name", name, "right", "write", "branches", "agent/"))
                .text("token");
    }

    private static JsonNode remember(String token, List<?> facts) {
        var answer =
                server.ask(
                        token, "POST", "/v1/graphs/week/memory/remember", Map.of("facts", facts));
        assertThat(answer.status()).as(answer.body()).isEqualTo(200);
        return answer.json();
    }

    private static String piped(String input, String... words) {
        InputStream standard = System.in;
        System.setIn(new ByteArrayInputStream(input.getBytes(UTF_8)));
        try {
            return run(List.of(words));
        } finally {
            System.setIn(standard);
        }
    }

    private static void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).resolveSibling(""));
        try (var file = Files.newOutputStream(folder.resolve(name));
                var out = name.endsWith(".gz") ? new GZIPOutputStream(file) : file) {
            out.write(text.getBytes(UTF_8));
        }
    }

    @Test
    void shellRunsAScriptUntilAStatementFails() {
        script("graph create piped");
        String good =
                "\ufeff// a; b\nCREATE INDEX FOR (a:A) ON (a.t);\nCREATE (:A {t: 'x; y'}) /* ; */;; // end";

        assertThat(piped(good, "shell", "piped")).doesNotStartWith("exit");
        assertThat(piped("CREATE (:B)\n;:exit\nCREATE (:Never)", "shell", "piped"))
                .doesNotStartWith("exit");
        assertThat(piped("CREATE (:C);\n\nRETURN 1 / 0;\nCREATE (:Never)", "shell", "piped"))
                .startsWith("exit")
                .contains("line 3", "Division by zero");
        assertThat(piped("CREATE (:Never);\n:begin\n", "shell", "piped"))
                .startsWith("exit")
                .contains("Unknown shell command ':begin' (line 2)");
        assertThat(
                        piped(
                                "MATCH (n) WITH n ORDER BY labels(n) RETURN collect(coalesce(n.t, labels(n)[0]))",
                                "shell",
                                "piped"))
                .containsPattern("x; y\\W+B\\W+C")
                .doesNotContain("Never");
        assertThat(piped("RETURN 6 * 7", "query", "piped", "-")).contains("42");
    }

    @Test
    void importUnpacksFilesAndOffersEveryReference() throws IOException {
        write("albums.csv.gz", "album_id,title,day\n1,Dawn,01/02/2026\n2,NA,03/02/2026\n");
        write("employees.jsonl.gz", "{\"employee_id\": 1}\n{\"employee_id\": 2}\n");
        write("users.csv", "user_id\n1\n2\n3\n");
        write("customers.csv", "customer_id,support_rep_id\n7,2\n8,1\n");
        write("notes.txt", "The hives were calm.\nOlaf comes on Friday.\n");
        try {
            script(
                    """
                    import packed %dir/notes.txt --yes => exit 5 .*unknown format
                    graph show packed => exit 3
                    import packed %dir/albums.csv.gz %dir/employees.jsonl.gz %dir/users.csv %dir/customers.csv --yes --date-order dmy --null NA --missing skip => without --ref \\S+support_rep_id=Employee or --ref \\S+=User
                    query packed `MATCH (a:Album) RETURN min(a.day), count(a.title)` --format csv => 2026-02-01,1
                    """);
        } finally {
            Files.deleteIfExists(Path.of("packed.pg"));
        }
    }

    @Test
    void commandsOfGraphsWork() throws IOException {
        write("towns.csv.gz", "code,people\nA,1\nB,2\n");
        write("rows.jsonl", "{\"type\": \"Town\", \"data\": {\"code\": \"C\"}}\n");
        write("unique.pg", LiveServer.TOWNS.replace("I64?", "I64? @unique"));
        write("less.pg", LiveServer.TOWNS.replace("people: I64?", ""));
        script(
                """
                graph create g %dir/towns.pg
                load g --node Town=%dir/towns.csv.gz --message first --idempotency-key once => 2 Town
                load g %dir/rows.jsonl --message second => (?<second>co_\\w+)
                query g `MATCH (t:Town {code: 'A'}) SET t.people = 5` --message third => (?<third>co_\\w+)
                log g --no-fold => third.*second.*first
                history g Town A --limit 1 => third
                tag create g@%second v1 --message tagged
                tag list g => v1.*%second.*tagged
                graph fork g@v1 forked
                query forked `MATCH (t) RETURN t.people ORDER BY t.code` --max-rows 1 --timeout 30s --format csv => ^t.people\\s+1\\s
                revert g --to v1 --if-head %second => exit \\d
                revert g --to v1 --if-head %third --message back
                schema apply g %dir/unique.pg --yes
                revert g --to v1 --dry-run => Would drop
                revert g --to v1 => Reverted g@main to v1.*no row written.*schema: drop
                tag delete g v1
                graph dump g %dir/g.dump
                graph load-dump loaded %dir/g.dump
                graph rename loaded renamed
                log renamed => back.*third
                graph retention renamed 30d => 30
                graph compact renamed
                graph wake renamed
                graph warm renamed --no-wait
                graph delete renamed --yes
                graph list --deleted => renamed
                graph undelete renamed --as again => again
                erase again => exit 2
                erase again --query MATCH(t:Town{code:$c})RETURN(t) -p c=B --dry-run => Town\\[B].*the row.*Relationships that go
                erase again Town B --yes
                schema plan again %dir/less.pg --allow-data-loss => people
                schema apply again %dir/less.pg --allow-data-loss --yes --no-wait => (?<op>op_\\w+)
                operation watch %op
                operation show %op => succeeded
                operation cancel %op => succeeded
                operation retry %op => exit \\d
                operation start g warm --runs-after %op => op_
                operation list --graph g --limit 1 => op_
                backup create --graph g
                backup list g => g
                backup restore --graph g --as restored => restored.*Not carried over.*tokens
                backup restore --graph g --allow-erased => exit 2
                backup restore --graph g --in-place --allow-erased => g in place.*graph undelete gr_.*Not carried over
                graph create loose --tier standard
                query loose `CREATE (:P {id: 1})-[:R]->(:P {id: 2})`
                query loose `CREATE FULLTEXT INDEX words FOR (p:P) ON EACH [p.text]`
                query loose `MATCH (p) SET p.text = 'bees'`
                search loose bees --limit 1 --vector-weight 2 => bees
                graph analyze loose pagerank --property weight --branch ranks
                query loose@ranks `MATCH (p) RETURN count(p.weight)` --format csv => \\n2
                graph convert loose typed --dry-run => node P
                graph convert loose typed
                query typed `MATCH (:P)-[:R]->(p) RETURN p.id` --format csv => \\n2
                """);
    }

    @Test
    void commandsOfBranchesReviewsAndReleasesWork() throws IOException {
        write("b.gq", "query add($c: String) { insert Town { code: $c } }");
        script(
                """
                graph create b %dir/towns.pg
                query b `CREATE (:Town {code: 'A', people: 1})` => (?<first>co_\\w+)
                branch create b dev --from %first
                branch create b stage
                query b@dev `MATCH (t) SET t.people = 2` => (?<two>co_\\w+)
                query b `MATCH (t) RETURN t.people` --merge dev --format csv => \\n2
                cherry-pick b %two --dry-run => people
                cherry-pick b %two --if-head %first --message picked => at (?<picked>co_\\w+)
                query b `MATCH (t) SET t.people = 3`
                revert b %picked => exit 4
                revert b %picked --dry-run => people
                revert b %picked --resolve Town[A].people=theirs --message undone
                query b `MATCH (t) RETURN t.people` --format csv => \\n1
                cherry-pick b %two --take theirs
                merge b dev --into stage --message staged
                log b@stage => staged
                check add b small `MATCH (t:Town) WHERE t.people > $max RETURN t.code` --parameter max=9
                check add b total `MATCH (t:Town) RETURN count(t)` --watch
                branch create b work
                query b@work `CREATE (:Town {code: 'B'})` => (?<work>co_\\w+)
                review open b work --into stage => review (?<review>\\d+)
                review show b %review => --if-version (?<seen>\\w+[.]%work[.]co_\\w+)
                review comment b %review --message so --if-version %seen
                review request-changes b %review --message again --if-version %seen
                review open b work --into stage --title Renamed --message Done => Updated review
                review redact b %review 2
                review show b %review --since-last-review => : Renamed.*redacted by.*> Done.*No row has changed
                review changes b %review --since-last-review
                review feedback b => no unanswered
                review update b %review => exit .*already includes everything
                review close b %review --message no
                review list b --all => closed
                review open b work => review (?<review>\\d+)
                review show b %review => --if-version (?<seen>(?<prefix>\\S+)\\w)
                review merge b %review --if-version %prefix => exit .*must be the complete version
                review merge b %review --if-version %work => exit .*must be the complete version
                review merge b %review --if-version %seen --message reviewed
                review undo b %review
                stored-query add b put `CREATE (:Town {code: $code})` --mutation --parameter code=Z
                stored-query run b put --defined-at main --message stored --max-rows 1 --timeout 30s --wait
                stored-query delete b put
                query b %dir/b.gq add --edition 2 -p c=Y --message added --max-rows 1 --timeout 30s --wait
                log b => added.*stored
                release lock acquire b ann -o json => "token" ?: ?"?(?<lock>[\\w-]+)
                release lock show b => ann
                release promote b --commit %first --lock-token %lock --reason old
                release show b => %first
                release promote b --lock-token %lock
                release rollback b --lock-token %lock => %first
                release follow b --lock-token %lock
                release lock break b
                branch protect b stage --allow-self-merge
                graph create twins
                branch create twins dev
                query twins `CREATE CONSTRAINT FOR (p:P) REQUIRE p.k IS UNIQUE`
                query twins `CREATE (:P {k: 1})`
                query twins@dev `CREATE (:P {k: 1})`
                branch unify twins dev --into main --message unified
                """);
    }

    @Test
    void scopeIsBoundListedAndErased() throws IOException {
        write("ann.md", "- Ann keeps bees.\n");
        script(
                """
                import users %dir/ann.md --scope ann --yes
                token create bot --memory users --scope ann
                token list => only as a memory, scope 'ann'
                memory facts users --scope ann => Ann keeps bees
                memory erase users ann => exit .*--yes
                memory erase users ann --yes => row versions
                memory facts users --scope ann => There are no facts
                memory erase users ann --yes => exit .*NO ROW WAS FOUND
                """);
    }

    @Test
    void commandsOfTokensTablesSourcesAndTheFleetWork() throws IOException {
        server.post(
                "/v1/tables/CreateTable",
                Map.of(
                        "TableName",
                        "things",
                        "BillingMode",
                        "PAY_PER_REQUEST",
                        "KeySchema",
                        List.of(Map.of("AttributeName", "id", "KeyType", "HASH")),
                        "AttributeDefinitions",
                        List.of(Map.of("AttributeName", "id", "AttributeType", "S"))));
        server.ended(
                server.get("/v1/operations?table=things").json().at("/operations/0/id").asString());
        write("lake/hives.csv.gz", "id,frames\n1,10\n");
        script(
                """
                token create robin -o json => "id" ?: ?"(?<token>\\w+)
                token list => robin
                token self => administer
                token revoke %token
                table key create app -o json => "id" ?: ?"(?<key>\\w+)
                table key list => app
                table key revoke %key
                table put things `{"id": {"S": "a"}, "n": {"N": "1"}}`
                table show things => things
                table scan things --limit 1 --filter `#n = :n` --names `{"#n": "n"}` --values `{":n": {"N": "1"}}` => \\ba\\b
                source add hives %dir/lake --mode refresh --quiet-period 1s --max-delay 60s --allow-protected
                source list => hives
                source show hives => lake
                source rebuild hives
                source migrate hives
                webhook test none => exit 3
                running-query cancel none => exit 3
                backup create --cell
                fleet tier list
                tenant create acme
                tenant list => acme
                tenant token acme => hg_
                fleet placement explain some --cell control --tier standard
                fleet cell list
                fleet cell graphs control
                fleet reconcile --dry-run => Compared
                fleet reconcile => exit 2 .*Compared.*--yes
                fleet reconcile --yes => Compared
                fleet tier set small --graph-size 100 => exit 2 .*Invalid size
                fleet volume grow none --size 1500MiB => exit 2 .*multiple of 1GiB
                """);
    }

    @Test
    void rulesMergeAndReviewersLeaveOut() {
        script(
                """
                graph create desk
                rule merge desk main --rows 1 => exit .*protect 'main' first
                branch protect desk main
                rule merge desk main --rows 1 --label Fact => 1 rows, 0 deletions; in an hour 100 and 0; only Fact
                rule lifetime desk agent/ --ttl 7d --delete-on-merge => 7d after the last commit; deleted when merged
                rule caption desk Fact text => caption +Fact +text
                rule caption desk Fact text --off => exit .*either
                branch create desk agent/a --ttl 1h
                branch list desk => agent/a .*, or when merged
                query desk@agent/a `CREATE (:Fact {text: 'bad', n: 1})-[:ABOUT]->(:Fact {text: 'good'})`
                review open desk agent/a => review (?<rv>\\d+).*It waits for a person. Rows changed by it: 3
                review show desk %rv => (?<bad>\\w+)  \\+ Fact "bad".*(?<good>\\w{12})  \\+ Fact "good".*--if-version (?<seen>\\S+)
                review changes desk %rv %bad => \\+ n: 1.*-ABOUT->
                review comment desk %rv --change %bad --if-version %seen --message Why?
                review changes desk %rv --label ABOUT => \\A[^~]*"bad"
                review leave-out desk %rv %good --if-version %seen => exit .*-ABOUT->.*--with-dependents
                review leave-out desk %rv %bad --if-version %seen --reason wrong => Left out 2 rows.*--if-version (?<rest>\\S+)
                review merge desk %rv --if-version %rest
                review show desk %rv => left out 2 rows\\s+> wrong.*admin merged it as co_.*\\+ Fact "good"
                rule merge desk main --off => \\ARULE[^\\n]*\\nlifetime
                graph delete desk --yes
                """);
    }

    @Test
    void errorsPrintTheCommandThatMakesTheWriteSucceed() throws IOException {
        write("grow.pg", "node A { k: I64 @key }\nnode B { k: I64 @key }");
        write("property.jsonl", "{\"type\":\"A\",\"data\":{\"k\":1,\"--x\":\"five\"}}");
        write("relationship.jsonl", "{\"edge\":\"A:R:B\",\"from\":1,\"to\":1}");
        write("grow.csv", "k,size\n1,25\n");
        script(
                "graph create grow %dir/grow.pg\nquery grow `CREATE (:A {k: 1}), (:B {k: 1})`\nbranch create grow b");
        String cases =
                """
                query grow@b `MATCH (a:A) SET a.ok = true RETURN a.ok` | property | A ok Bool
                query grow@b `MATCH (b:B) SET b.ok = 1.5` | property | B ok F64
                query grow@b `MERGE (:A {k: 2, day: date()})` | property | A day Date
                query grow@b `MATCH (a:A), (b:B) CREATE (a)<-[:R]-(b)` | relationship | R B A
                query grow@b `MATCH (a:A) CREATE (a)-[:$('S' + '')]->(a)` | relationship | S A A
                query grow@b `MATCH ()-[r:R]->() SET r += {n: 1}` | property | R n I64
                load grow@b --node A=%dir/grow.csv | property | A size I64
                load grow@b %dir/property.jsonl | property | -- A --x String
                load grow@b %dir/relationship.jsonl | relationship | R A B
                """;
        for (String line : cases.lines().toList()) {
            String[] parts = line.split(" \\| ", -1);
            String command = "schema add-%s grow@b %s".formatted(parts[1], parts[2]);
            String add = command.replace("'", "");
            script(
                    String.join(
                            "\n",
                            parts[0] + " => exit (?!.*GRAPH).*`hedgerow " + command + "`",
                            add,
                            add + " => Nothing to do",
                            parts[0]));
        }
        var row = Map.of("type", "A", "data", Map.of("k", 1, "digits", "5"));
        assertThat(server.post("/v1/graphs/grow/mutate", Map.of("ops", List.of(row))).body())
                .contains("A digits String");
        assertThat(run(List.of("schema", "show", "grow"))).doesNotContain("?", "edge");
    }

    @Test
    void importTakesACaptionAndAPathShowsItsDirection() throws IOException {
        Files.writeString(folder.resolve("makers.csv"), "maker_id,maker_name\n1,Heron\n2,Otter\n");
        Files.writeString(
                folder.resolve("bikes.csv"), "bike_id,model,maker_id\n1,Tour,1\n2,Race,1\n");
        try {
            script(
"""
import cycles %dir/makers.csv %dir/bikes.csv --caption Bike=model --yes => Captions: Bike=model, Maker=maker_name
query cycles `MATCH p = (:Bike {bike_id: 2})-->()<--() RETURN p` => Race → Heron ← Tour
""");
        } finally {
            Files.deleteIfExists(Path.of("cycles.pg"));
        }
    }

    @Test
    void importAsksAboutAMissingColumnOnlyOnATerminal() throws IOException {
        write("asks/towns.csv", "id,people\n1,330\n2,24\n");
        script("graph create renames\nimport renames %dir/asks --yes");
        write("asks/towns.csv", "id,size\n1,336\n2,24\n");
        script(
"""
import renames %dir/asks --yes => exit .*1. Renamed to 'size' .50%.*--answer towns.csv.people=renamed:size.*=dropped.*=kept
import renames %dir/asks --answer towns.people=gone => exit 2 .*must end with
""");
        String command = "import renames %s/asks --dry-run".formatted(folder);
        assertThat(answer(command, () -> "\n"))
                .startsWith("exit ")
                .contains("Nothing was imported");
        assertThat(answer(command, () -> "1\n"))
                .doesNotStartWith("exit ")
                .contains("Enter the number", "1 Town updated");
        script(
"""
import renames %dir/asks --answer towns.people=renamed:size --yes => 1 Town updated
import renames %dir/asks --sync --yes => nothing changes
""");
    }

    @Test
    void importAndLoadShareTheirFileOptions() throws IOException {
        write("club/a.csv", "id,full\n1,Ann\n2,Bob\n");
        write("club/b.csv", "x,y\n1,2\n");
        String files =
                "--node Member=%dir/club/a.csv:name=full --relationship Member:Knows:Member=%dir/club/b.csv:from=y,to=x";
        try {
            script(
                    """
                    import club %files --yes => 2 Member
                    query club `MATCH (a:Member)-[:Knows]->(b) RETURN a.name, b.name` --format csv => Bob,Ann
                    import club %dir/club %files --sync --yes
                    query club `MATCH (n) RETURN count(n)` --format csv => \\n2
                    load club %files --sync => Nothing changed
                    load club %files --sync --mode insert => exit 2 .*Cannot combine
                    import club --node a => exit 2 .*Type=FILE
                    import club => exit 2 .*Nothing to import
                    graph dataset list club@main => Knows
                    """
                            .replace("%files", files));
        } finally {
            Files.deleteIfExists(Path.of("club.pg"));
        }
    }

    @Test
    void queriesNameNodesByCaptionAndReviewsNameARelationshipByItsKey() throws IOException {
        Files.writeString(
                folder.resolve("metro.pg"),
                "node Stop { id: I64 @key  name: String }\nedge Link: Stop -> Stop { line: String @key  note: String?  time: I64 }");
        script(
                """
                graph create metro %dir/metro.pg
                query metro `CREATE (a:Stop {id: 1, name: 'Bank'}), (b:Stop {id: 2, name: 'Oval'}) WITH * UNWIND ['Circle', 'Central'] AS line CREATE (a)-[:Link {line: line, note: 'a longer text', time: 2}]->(b)`
                query metro `MATCH p = (b)<-[r {line: 'Circle'}]-() RETURN b, r, p` => \\(Stop Oval\\) +Stop Bank -\\[Link]-> Stop Oval +Oval ← Bank
                branch create metro times
                query metro@times `MATCH ()-[l {line: 'Circle'}]->() SET l.time = 5`
                query metro@times `MATCH ()-[l {line: 'Central'}]->() DELETE l`
                review open metro times
                review show metro 1 => line: "Circle", time: 2 → 5
                review show metro 1 => line: "Central"
                """);
    }

    @Test
    void conflictsBlameAndLogUseCaptionsAndAReviewNumberCanHaveAHash() throws IOException {
        Files.writeString(
                folder.resolve("tube.pg"), "node Stop { id: I64 @key  name: String  zone: I64 }");
        script(
"""
graph create tube %dir/tube.pg
query tube `UNWIND [[1, 'Bank'], [2, 'Oval'], [3, 'Oval']] AS s CREATE (:Stop {id: s[0], name: s[1], zone: 1})`
branch create tube zones
query tube `MATCH (s {id: 1}) SET s.zone = 2`
query tube@zones `MATCH (s {id: 1}) SET s.zone = 3`
merge tube zones => exit .*Stop "Bank" +zone +1 +2 +3 +Stop\\[1].zone
review open tube zones
review show tube #1 => Stop "Bank" +zone.*review resolve tube 1
review resolve tube #1 `Stop "Bank".zone=theirs` => Stored 1 resolution
review merge tube #1
review undo tube #1
log tube => \\(review #1\\).*Update Stop "Bank": zone
history tube Stop 1 => \\(review #1\\)
blame tube Stop Bank => zone +3
blame tube Stop Oval => exit 2 .*These 2 nodes have the caption 'Oval'.*Stop 2.*Stop 3
""");
    }

    @Test
    void publicationIsListedAndRemoved() {
        script(
                """
                graph create shown
                publication list shown => no publications
                publish shown %dir/lake/shown --every 1h
                publication list shown => lake/shown +co_\\w+ +3,600 s
                publication remove shown %dir/lake/shown => exit 2 .*add --yes
                publication remove shown %dir/lake/shown --yes => Deleted \\d+ files
                publication list shown => no publications
                """);
    }
}
