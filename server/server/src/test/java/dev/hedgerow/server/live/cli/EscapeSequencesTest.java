package dev.hedgerow.server.live.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cli.Main;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Puts control characters into a graph and into every argument of every command, and looks for them
 * in the output. The commands are those of the generated reference, so a new one is covered.
 */
@SystemTier
@Timeout(300)
final class EscapeSequencesTest {
    private static final String HOSTILE = "x\033[2J\007\r\177\u009b\u2028\u202e\nFORGED";

    /** For names that reject the control characters of ISO 6429. */
    private static final String BIDI = "x\u2028\u202eFORGED";

    private static final Pattern FAULT =
            Pattern.compile("(?md)^.*[\\p{Cc}\\x{2028}-\\x{202e}&&[^\\n]].*$|^[ /]*FORGED.*$");

    /** They run until they are stopped, read the standard input, or are part of the launcher. */
    private static final Set<String> NOT_RUN =
            Set.of(
                    "demo",
                    "up",
                    "config",
                    "shell",
                    "mcp",
                    "console",
                    "auth login",
                    "auth user create",
                    "auth user password",
                    "cluster init",
                    "cluster recover");

    private static final Pattern READS =
            Pattern.compile(
                    "(.* )?(list|show|changes|run|plan|explain|self|status|log|diff|history|audit|search|query|export|doctor|scan|get)");

    /** Every command rejects a hostile value of these in the same way. */
    private static final Pattern UNIFORM = Pattern.compile("--yes|GRAPH.*|REVIEW|.*=(N|COMMIT)");

    private record Command(List<String> name, List<String> parameters, List<String> options) {
        String text() {
            return String.join(" ", name);
        }
    }

    @TempDir private Path folder;
    private final Set<String> faults = new TreeSet<>();
    private final Set<String> showing = new TreeSet<>();
    private final Map<String, String> values = new HashMap<>();
    private LiveServer server;
    private int names;

    @BeforeEach
    void start() throws IOException {
        server = new LiveServer(folder.resolve("node"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static List<Command> commands() throws IOException {
        String reference = Files.readString(Repository.file("docs/reference/commands.md"));
        var commands = new ArrayList<Command>();
        for (MatchResult help :
                Pattern.compile("(?s)Usage: hedgerow (.*?)\n(\\S.*?)```")
                        .matcher(reference)
                        .results()
                        .toList()) {
            List<String> words = List.of(help.group(1).strip().split("\\s+"));
            List<String> name =
                    words.stream().takeWhile(word -> word.matches("[a-z][a-z-]*")).toList();
            if (!words.contains("COMMAND") && !NOT_RUN.contains(String.join(" ", name))) {
                commands.add(
                        new Command(
                                name,
                                words.stream()
                                        .skip(name.size())
                                        .filter(word -> !word.equals("[OPTIONS]"))
                                        .toList(),
                                Pattern.compile("(?m)^ {2,6}(?:-\\w, )?(--[a-z-]+=\\S+|--yes)")
                                        .matcher(help.group(2))
                                        .results()
                                        .map(each -> each.group(1))
                                        .toList()));
            }
        }
        return commands;
    }

    private record Result(int code, String output) {}

    private Result unchecked(List<String> words) {
        var out = new ByteArrayOutputStream();
        var variables =
                Map.of(
                        "HEDGEROW_URL", "http://127.0.0.1:" + server.port(),
                        "HEDGEROW_TOKEN", server.token(),
                        "HOME", folder.toString());
        int code =
                Main.run(
                        words,
                        Terminal.plain(out, new PrintStream(out, true, UTF_8)),
                        server.environment(),
                        variables);
        return new Result(code, out.toString(UTF_8));
    }

    private Result run(List<String> words) {
        Result result = unchecked(words);
        check(String.join(" ", words), result.output());
        return result;
    }

    private void check(String source, String output) {
        // a script for the shell is indented with tabs
        FAULT.matcher(source.startsWith("completion") ? output.replace('\t', ' ') : output)
                .results()
                .findFirst()
                .ifPresent(line ->
                        faults.add((source + " => " + line.group()).replaceAll("[^ -~]", "?")));
    }

    private String ok(String... words) {
        Result result = run(List.of(words));
        assertThat(result.code()).as(result.output()).isZero();
        return result.output();
    }

    /** A rule cannot name a label or property with a line break, for which {@code %l} stands. */
    private static String hostile(String cypher) {
        return cypher.replace("%s", HOSTILE).replace("%l", HOSTILE.replaceAll("[\r\n]", ""));
    }

    /** A review with hostile labels, names, values, rules, checks and a conflict. */
    private void propose() {
        String branch = "b" + names++;
        ok("branch", "create", "g", branch);
        for (String cypher :
                List.of(
                        "MATCH (n:Note) SET n.text = '%s " + branch + "', n.`%s` = '%s'",
                        "CREATE (:`%s` {name: '%s'})-[:`%s` {`%s`: ['%s']}]->(:Note {name: '%s'})",
                        "CREATE INDEX `%s" + branch + "` FOR (n:`%l`) ON (n.`%l" + branch + "`)")) {
            ok("query", "g@" + branch, hostile(cypher), "--message", HOSTILE);
        }
        ok(
                "check",
                "add",
                "g@" + branch,
                "c" + branch,
                hostile("MATCH (n:Note) RETURN n.text AS `%s`, '%s'"));
        ok("query", "g", hostile("MATCH (n:Note) SET n.text = '%s main " + branch + "'"));
        values.put("FROM", branch);
        values.put("BRANCH", branch);
        JsonNode review =
                LiveServer.JSON.readTree(
                        ok("review", "open", "g", branch, "--message", HOSTILE, "-o", "json"));
        values.put("REVIEW", review.get("id").asString());
        values.put(
                "COMMIT",
                LiveServer.JSON
                        .readTree(ok("query", "g@" + branch, "RETURN 1", "-o", "json"))
                        .get("commit")
                        .asString());
    }

    private void fill() throws IOException {
        ok("graph", "create", "g");
        ok(
                "query",
                "g",
                hostile("CREATE (:Note:`%s` {name: '%s', text: 'note %s'})"),
                "--message",
                HOSTILE);
        ok("query", "g", hostile("CREATE FULLTEXT INDEX `%s` FOR (n:Note) ON EACH [n.text]"));
        ok("query", "g", hostile("CREATE CONSTRAINT `c%s` FOR (n:`u%l`) REQUIRE n.`%l` IS UNIQUE"));
        ok(
                "stored-query",
                "add",
                "g",
                "q",
                hostile("MATCH (n) RETURN n, '%s' AS `%s`"),
                "--description",
                HOSTILE);
        ok("check", "add", "g", "c", hostile("MATCH (n:Note) RETURN n.text AS `%s`"));
        String quoted = LiveServer.JSON.writeValueAsString(HOSTILE);
        Path schema = folder.resolve("typed.pg");
        Files.writeString(
                schema,
                "node `%s` @description(%s) { `%1$s`: String @key  v: String @default(%2$s) }"
                        .formatted(BIDI, quoted));
        ok("graph", "create", "typed", schema.toString());
        Path row =
                Files.writeString(
                        folder.resolve("row.jsonl"),
                        "{\"type\": \"%s\", \"data\": {\"%1$s\": %s}}".formatted(BIDI, quoted));
        ok("load", "typed", row.toString());
        Path table =
                Files.writeString(
                        folder.resolve("rows.csv"), "id,\"%s\"\n1,\"%1$s\"\n".formatted(HOSTILE));
        run(List.of("import", "imported", table.toString()));
        ok("query", "g", hostile("MATCH (n:`a%s`) RETURN n.`b%s`"));
        ok("query", "g", hostile("MATCH (n) RETURN n.name AS `%s`"), "--format", "markdown");
        values.putAll(
                Map.of(
                        "GRAPH",
                        "g",
                        "TYPE",
                        "Note",
                        "WORDS",
                        "main",
                        "URL",
                        "https://example.org/",
                        "ACTION",
                        "compact",
                        "TENANT",
                        "default",
                        "CYPHER",
                        "MATCH p = (n)-[*0..1]->() RETURN p, n, properties(n)",
                        "QUERY",
                        "MATCH (n) RETURN n",
                        "KEY",
                        LiveServer.JSON
                                .readTree(
                                        ok(
                                                "query",
                                                "g",
                                                "MATCH (n) RETURN elementId(n)",
                                                "-o",
                                                "json"))
                                .at("/rows/0/0")
                                .asString()));
        propose();
    }

    /** A value for a parameter or option, by its label in the help. */
    private String argument(Command command, String label, boolean isHostile) {
        int equals = label.startsWith("--") ? label.indexOf('=') + 1 : 0;
        String kind = label.substring(equals).replaceAll("^\\[|[\\[\\]|.].*", "");
        boolean isSpare =
                kind.equals("GRAPH")
                        && command.text().matches(".*erase|graph (delete|rename|hibernate)");
        String value =
                isHostile
                        ? HOSTILE
                        : command.text().equals("stored-query run") && kind.equals("NAME")
                                ? "q"
                                : values.getOrDefault(
                                        isSpare ? "" : kind,
                                        kind.matches("[a-z]+") ? kind : "n" + names++);
        boolean isPath = kind.matches("FILE|DIR|DIRECTORY|BACKUP|PATH");
        return label.substring(0, equals) + (isPath ? folder + "/" + value : value);
    }

    /** A command with valid arguments, and with one hostile parameter or option if it is named. */
    private List<String> words(Command command, String hostile) {
        var words = new ArrayList<>(command.name());
        Stream.concat(command.parameters().stream(), command.options().stream())
                .distinct()
                .filter(label ->
                        label.equals(hostile)
                                || (command.parameters().contains(label)
                                        && (!label.startsWith("[")
                                                || label.matches("\\[FILE(.jsonl|\\[).*"))))
                .forEach(label -> words.add(argument(command, label, label.equals(hostile))));
        command.options().stream().filter("--yes"::equals).forEach(words::add);
        return words;
    }

    private void readAll(List<Command> commands) {
        for (Command command : commands) {
            if (READS.matcher(command.text()).matches()) {
                List<String> words = words(command, "");
                if (run(words).output().contains("FORGED")) {
                    showing.add(command.text());
                }
                run(Stream.concat(words.stream(), Stream.of("-o", "json")).toList());
            }
        }
    }

    private void askModel() {
        for (String tool :
                List.of(
                        "describe_schema",
                        "query",
                        "dry_run_merge",
                        "diff",
                        "history",
                        "reviews")) {
            Map<String, ?> arguments =
                    switch (tool) {
                        case "query" -> Map.of("graph", "g", "cypher", value("CYPHER"));
                        case "dry_run_merge", "diff" -> Map.of("graph", "g", "from", value("FROM"));
                        case "reviews" -> Map.of("graph", "g", "review", value("REVIEW"));
                        case "history" -> Map.of("graph", "g", "type", "Note", "key", value("KEY"));
                        default -> Map.of("graph", "g");
                    };
            String text =
                    server.tool(server.token(), tool, arguments)
                            .json()
                            .at("/result/content/0/text")
                            .asString();
            if (!text.contains("FORGED")) {
                faults.add("the tool %s shows no hostile string: %s".formatted(tool, text));
            }
            check("the tool " + tool, text);
        }
    }

    private String value(String label) {
        return Objects.requireNonNull(values.get(label));
    }

    private void checkDataIsKept() {
        String query = hostile("RETURN '%s' AS v");
        assertThat(
                        LiveServer.JSON
                                .readTree(ok("query", "g", query, "-o", "json"))
                                .at("/rows/0/0")
                                .asString())
                .isEqualTo(HOSTILE);
        assertThat(
                        LiveServer.JSON
                                .readTree(ok("query", "g", query, "--format", "jsonl"))
                                .get("v")
                                .asString())
                .isEqualTo(HOSTILE);
        assertThat(unchecked(List.of("query", "g", query, "--format", "csv")).output())
                .isEqualTo("v\n\"" + HOSTILE + "\"\n");
        assertThat(
                        LiveServer.JSON
                                .readTree(ok("export", "typed").lines().findFirst().orElseThrow())
                                .at("/data/v")
                                .asString())
                .isEqualTo(HOSTILE);
    }

    @Test
    void noStringOfACallerControlsTheOutputOfAnyCommand() throws IOException {
        List<Command> commands = commands();

        fill();
        checkDataIsKept();
        askModel();
        readAll(commands);
        for (Command command : commands) {
            for (String label :
                    Stream.concat(command.parameters().stream(), command.options().stream())
                            .distinct()
                            .toList()) {
                if (!UNIFORM.matcher(label).matches()
                        && run(words(command, label)).code() == 0
                        && command.text().matches("review (close|request-changes|merge)|merge")) {
                    readAll(
                            commands.stream()
                                    .filter(each -> each.text().startsWith("review"))
                                    .toList());
                    propose();
                }
            }
        }
        readAll(commands);
        values.putAll(Map.of("GRAPH", "typed", "TYPE", BIDI, "KEY", HOSTILE));
        readAll(
                commands.stream()
                        .filter(each -> each.parameters().toString().contains("GRAPH"))
                        .toList());
        run(List.of("query", "g", HOSTILE, "--verbose"));
        run(List.of("review", "show", HOSTILE, HOSTILE));
        run(List.of("log", "g", "--limit", HOSTILE));

        assertThat(faults).isEmpty();
        assertThat(commands).hasSizeGreaterThan(150);
        assertThat(showing)
                .as("the commands that have printed a hostile string")
                .contains(
                        "review show",
                        "review list",
                        "review changes",
                        "schema show",
                        "log",
                        "diff",
                        "check run",
                        "stored-query list",
                        "search",
                        "query",
                        "history",
                        "export",
                        "tag list");
    }
}
