package dev.hedgerow.cli.session;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * The layout of the help. The overview groups commands by subject and explains the global options;
 * the help of a command shows only its own options.
 */
public final class HelpLayout {
    /** Every top-level command: one that is missing here does not exist. */
    public static final List<Section> SECTIONS =
            List.of(
                    new Section("Getting started", "demo up import status use help", "completion"),
                    new Section(
                            "Graphs and data",
                            "graph schema load export backup",
                            "apply source erase"),
                    new Section("Queries", "query shell search", "stored-query running-query"),
                    new Section(
                            "Versions",
                            "branch diff merge review check log blame revert tag",
                            "cherry-pick rule release history"),
                    new Section("Automation", "", "schedule webhook"),
                    new Section(
                            "Agents and access",
                            "mcp memory console token auth",
                            "hide unhide audit"),
                    new Section("DynamoDB API", "", "table"),
                    new Section("Servers", "", "doctor config operation cluster tenant"),
                    new Section(
                            "Previews (more likely to change)",
                            Previews.EVERYDAY,
                            Previews.OTHERS));

    /** The column at which descriptions of arguments and options start. */
    private static final int DESCRIPTION_COLUMN = 28;

    private static final String FIRST_STEPS =
            """

            Start with 'hedgerow demo', or with 'hedgerow up' and your own files:
              hedgerow import shop customers.csv products.csv orders.csv
              hedgerow query shop "MATCH (c:Customer) RETURN c LIMIT 5"

            Address a graph as GRAPH, GRAPH@BRANCH, GRAPH@COMMIT or GRAPH@TIME. '.' is the current graph,
            which 'hedgerow use' or HEDGEROW_GRAPH sets.
            'hedgerow help COMMAND' explains a command. 'hedgerow help --all' lists all commands and guides.
            """;

    /**
     * A heading of the overview with its commands.
     *
     * @param others those that only {@code help --all} lists
     */
    public record Section(String title, List<String> everyday, List<String> others) {
        Section(String title, String everyday, String others) {
            this(title, words(everyday), words(others));
        }

        private static List<String> words(String text) {
            return text.isEmpty() ? List.of() : List.of(text.split(" ", -1));
        }

        /** All commands, the everyday ones first. */
        public List<String> commands() {
            return Stream.concat(everyday.stream(), others.stream()).toList();
        }
    }

    private HelpLayout() {}

    /** The top-level commands in the order of the overview. */
    public static List<String> commandNames() {
        var names = new ArrayList<String>();
        for (Section section : SECTIONS) {
            names.addAll(section.commands());
        }
        return names;
    }

    /** Applies the layout to the root and to the subcommands that it has now. */
    public static void install(CommandLine root) {
        var sections = root.getHelpSectionMap();
        sections.put(
                UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                help -> overview(help, Section::everyday));
        // A new user looks for a command, so the options come last.
        var order = new ArrayList<>(root.getHelpSectionKeys());
        order.remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST);
        order.add(
                order.indexOf(UsageMessageSpec.SECTION_KEY_OPTION_LIST_HEADING),
                UsageMessageSpec.SECTION_KEY_COMMAND_LIST);
        root.getCommandSpec().usageMessage().sectionKeys(order);
        root.getSubcommands().values().forEach(HelpLayout::installBelowRoot);
    }

    /** Makes the overview of the root list every command, not only the everyday ones. */
    public static void listAll(CommandLine root) {
        root.getHelpSectionMap()
                .put(
                        UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                        help -> overview(help, Section::commands) + pages());
    }

    private static void installBelowRoot(CommandLine command) {
        command.getHelpSectionMap().put("page", help -> page(help.commandSpec()));
        command.getCommandSpec().usageMessage().sectionKeys(List.of("page"));
        command.getSubcommands().values().forEach(HelpLayout::installBelowRoot);
    }

    private static String page(CommandSpec command) {
        var text =
                new StringBuilder("Usage: " + synopsis(command) + "\n" + summary(command) + "\n");
        int width = command.usageMessage().width();
        for (ArgSpec argument : arguments(command)) {
            String label = label(argument);
            String description =
                    HelpText.describe(command, argument)
                            + mark(Previews.contains(command, argument));
            text.append(
                    row(
                            " ".repeat(label.matches("-\\w, .*") ? 2 : 6) + label,
                            description,
                            DESCRIPTION_COLUMN,
                            width));
        }
        var below = new TreeMap<>(command.subcommands());
        int column = 4 + below.keySet().stream().mapToInt(String::length).max().orElse(0);
        text.append(below.isEmpty() ? "" : "Commands:\n");
        below.forEach((name, each) ->
                text.append(row("  " + name, summary(each.getCommandSpec()), column, width)));
        String notes = HelpText.of(command).notes();
        text.append(notes.isEmpty() ? "" : "\n" + notes);
        return text + "\nGlobal options, such as --url: see 'hedgerow help'.\n";
    }

    private static String summary(CommandSpec command) {
        return HelpText.of(command).summary() + mark(Previews.contains(command));
    }

    private static String mark(boolean isPreview) {
        return isPreview ? " (preview)" : "";
    }

    /** Wraps only at spaces. Picocli would also split URLs and dotted names. */
    private static String row(String label, String description, int column, int width) {
        String lines =
                description
                        .replaceAll("(.{1," + (width - column) + "})( |$)", "$1\n")
                        .indent(column);
        return label.length() + 2 > column || lines.isEmpty()
                ? label + "\n" + lines
                : label + lines.substring(label.length());
    }

    /** A command's positional arguments, then its own options in alphabetical order. */
    public static List<ArgSpec> arguments(CommandSpec command) {
        return Stream.<ArgSpec>concat(
                        command.positionalParameters().stream(), ownOptions(command).stream())
                .toList();
    }

    /** The syntax of an argument or option, such as {@code -n, --limit=N}. */
    public static String label(ArgSpec argument) {
        String value = argument.paramLabel();
        boolean isOptional = argument.arity().min() == 0;
        if (!(argument instanceof OptionSpec option)) {
            value += argument.isMultiValue() ? "..." : "";
            return isOptional ? "[" + value + "]" : value;
        }
        String names = String.join(", ", option.names());
        if (option.arity().max() == 0) {
            return option.negatable() ? names.replace("--", "--[no-]") : names;
        }
        value = "=" + value + (option.splitRegex().isEmpty() ? "" : "[,…]");
        return names + (isOptional ? "[" + value + "]" : value);
    }

    private static List<OptionSpec> ownOptions(CommandSpec command) {
        return command.options().stream()
                .filter(option -> !option.inherited() && !option.usageHelp())
                .sorted(Comparator.comparing(OptionSpec::longestName))
                .toList();
    }

    static String synopsis(CommandSpec command) {
        var words = new ArrayList<>(List.of(command.qualifiedName()));
        command.positionalParameters().forEach(parameter -> words.add(label(parameter)));
        List<OptionSpec> options = ownOptions(command);
        options.stream()
                .filter(OptionSpec::required)
                .forEach(option -> words.add(option.longestName() + "=" + option.paramLabel()));
        if (options.stream().anyMatch(Predicate.not(OptionSpec::required))) {
            words.add("[OPTIONS]");
        }
        if (!command.subcommands().isEmpty()) {
            words.add("COMMAND");
        }
        return String.join(" ", words);
    }

    private static String overview(Help help, Function<Section, List<String>> listed) {
        var text = new StringBuilder();
        for (Section section : SECTIONS) {
            List<String> names = listed.apply(section);
            if (!names.isEmpty()) {
                text.append("%n%s:%n".formatted(section.title()));
            }
            for (String name : names) {
                CommandLine command =
                        Objects.requireNonNull(help.commandSpec().subcommands().get(name), name);
                String summary = HelpText.of(command.getCommandSpec()).summary();
                text.append("  %-14s %s%n".formatted(name, summary));
            }
        }
        return text + FIRST_STEPS;
    }

    private static String pages() {
        return "\n'hedgerow help PAGE' prints a page of the documentation:\n"
                + String.join(" ", HelpPages.names()).replaceAll("(.{1,90})( |$)", "  $1\n");
    }
}
