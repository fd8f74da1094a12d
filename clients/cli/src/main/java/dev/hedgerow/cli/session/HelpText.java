package dev.hedgerow.cli.session;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The help of one command, from the resource {@code help.txt}, which is read only when help is
 * printed.
 *
 * <p>An entry starts with {@code # COMMAND: summary}. Each line that starts with an asterisk
 * describes an argument by its label, or an option by its long name, after two spaces. The
 * remaining lines are notes and examples. A command inherits descriptions from its parents, and
 * from the top of the file.
 */
public record HelpText(String summary, Map<String, String> descriptions, String notes) {
    private static final Map<String, HelpText> BY_COMMAND = read();

    public static HelpText of(CommandSpec command) {
        return Objects.requireNonNull(
                BY_COMMAND.get(path(command)),
                () -> "help.txt must describe " + command.qualifiedName());
    }

    /** The description of an argument or option; empty if there is none. */
    public static String describe(CommandSpec command, ArgSpec argument) {
        for (CommandSpec each = command; each != null; each = each.parent()) {
            String description = of(each).descriptions().get(name(argument));
            if (description != null) {
                return description;
            }
        }
        return "";
    }

    /** The indented example lines of a command, which are in the entry of its top-level command. */
    static Stream<String> examples(CommandSpec command) {
        return Objects.requireNonNull(BY_COMMAND.get(path(command).split(" ", 2)[0]))
                .notes()
                .lines()
                .filter(line -> (line + " ").startsWith("  " + command.qualifiedName() + " "));
    }

    /** The words after {@code hedgerow}. */
    static String path(CommandSpec command) {
        return command.qualifiedName().replaceFirst("^\\S+ ?", "");
    }

    static String name(ArgSpec argument) {
        return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
    }

    private static Map<String, HelpText> read() {
        var entries = new HashMap<String, HelpText>();
        // The top of the file is the entry of the root command, whose path is empty.
        for (String entry : (": " + HelpPages.read("session/help.txt")).split("\n# ", -1)) {
            List<String> lines = entry.lines().toList();
            var descriptions = new HashMap<String, String>();
            var notes = new StringBuilder();
            for (String line : lines.subList(1, lines.size())) {
                if (line.startsWith("* ")) {
                    String[] pair = line.substring(2).split("  ", 2);
                    descriptions.put(pair[0], pair[1]);
                } else {
                    notes.append(line).append('\n');
                }
            }
            String[] heading = lines.getFirst().split(": ", 2);
            entries.put(heading[0], new HelpText(heading[1], descriptions, notes.toString()));
        }
        return entries;
    }
}
