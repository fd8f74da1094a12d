package dev.hedgerow.cli.session;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import picocli.CommandLine;
import picocli.CommandLine.Help;

/** The overview that {@code hedgerow} prints: commands by subject, and first steps. */
public final class HelpOverview {
    private static final Map<String, List<String>> SECTIONS = sections();
    private static final Map<String, String> OF_THE_LAUNCHER =
            Map.of(
                    "up", "Run a node; its data is in ./hedgerow-data or the folder of --data",
                    "restore", "Create a data folder from a backup, or check a backup",
                    "config", "Show the settings of a node and where they come from");

    private HelpOverview() {}

    private static Map<String, List<String>> sections() {
        Map<String, List<String>> sections = new LinkedHashMap<>();
        sections.put("Begin", List.of("demo", "up", "import", "status", "use", "help", "version"));
        sections.put(
                "Graphs", List.of("graph", "schema", "branch", "review", "log", "diff", "history"));
        sections.put("Rows", List.of("load", "mutate", "update", "export", "node", "find"));
        sections.put(
                "Cypher", List.of("query", "shell", "queries", "release", "freshness", "warm"));
        sections.put("Agents", List.of("mcp"));
        sections.put("Tables", List.of("table", "key"));
        sections.put("Machines", List.of("operation", "instance", "volume", "placement"));
        sections.put(
                "The node",
                List.of("doctor", "token", "backup", "restore", "config", "completion"));
        return sections;
    }

    /** Whether the launcher executes the command. */
    public static boolean isOfTheLauncher(String name) {
        return OF_THE_LAUNCHER.containsKey(name);
    }

    /** The sorted names of the subcommands, including those of the launcher. */
    static List<String> names(CommandLine line) {
        var names = new TreeSet<String>(line.getSubcommands().keySet());
        if (line.getParent() == null) {
            names.addAll(OF_THE_LAUNCHER.keySet());
        }
        return List.copyOf(names);
    }

    public static String commands(Help help) {
        CommandLine line = help.commandSpec().commandLine();
        if (line.getParent() != null) {
            return help.commandList();
        }
        StringBuilder text = new StringBuilder();
        SECTIONS.forEach((title, names) -> {
            text.append("%n%s:%n".formatted(title));
            names.forEach(name -> text.append(command(line, name)));
        });
        return text.append(
                        """

                        Begin with 'hedgerow demo', or with 'hedgerow up' and then your own files:
                          hedgerow import shop customers.csv products.csv orders.csv
                          hedgerow query shop "MATCH (c:Customer) RETURN c LIMIT 5"
                        A graph is addressed as GRAPH, GRAPH@BRANCH, GRAPH@COMMIT or GRAPH@TIME. '.' stands for the
                        current graph, which 'hedgerow use' or HEDGEROW_GRAPH sets.
                        'hedgerow help COMMAND' explains a command. 'hedgerow help PAGE' prints a page: agents,
                        clusters, console, cypher, dynamodb-api, loading-files, operating-a-node or schema-language.
                        """)
                .toString();
    }

    private static String command(CommandLine line, String name) {
        CommandLine sub = line.getSubcommands().get(name);
        String says =
                sub == null
                        ? OF_THE_LAUNCHER.getOrDefault(name, "")
                        : sub.getCommandSpec().usageMessage().description()[0];
        return "  %-12s %s%n".formatted(name, says);
    }
}
