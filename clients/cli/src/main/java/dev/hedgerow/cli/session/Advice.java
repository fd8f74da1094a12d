package dev.hedgerow.cli.session;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.CommandSpec;

/**
 * What to do after a common mistake, such as a habit from Git, from the resource {@code
 * advice.txt}.
 *
 * <p>An entry starts with {@code #} and its triggers. A trigger is a command, or {@code *} for any,
 * and then a word that the command does not accept, {@code *} for any such word that is not an
 * option, or {@code !} and an error's code, reason or Cypher detail. Indented lines are commands to
 * paste, in which {@code {LABEL}} stands for an argument of the user, or an entry of the error's
 * context.
 */
record Advice(List<String> lines) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{([\\w-]+)}");
    private static final String COMMAND = "  hedgerow ";

    static Optional<Advice> find(CommandSpec command, String trigger) {
        List<String> keys =
                List.of((HelpText.path(command) + " " + trigger).strip(), "* " + trigger);
        for (String entry : HelpPages.read("session/advice.txt").split("\n\n# ", -1)) {
            List<String> lines = entry.lines().toList();
            if (List.of(lines.getFirst().split(", ", -1)).stream().anyMatch(keys::contains)) {
                return Optional.of(new Advice(lines.subList(1, lines.size())));
            }
        }
        return Optional.empty();
    }

    boolean hasCommand() {
        return lines.getLast().startsWith(COMMAND);
    }

    /**
     * @param values by label. A value that needs quotes or could contain a password is not
     *     repeated.
     */
    List<String> text(Session session, Function<String, Optional<String>> values) {
        if (session.opensDirectory() && lines.getLast().contains(" --open ")) {
            return List.of();
        }
        var text = new ArrayList<String>();
        for (String line : lines) {
            String filled =
                    PLACEHOLDER
                            .matcher(line)
                            .replaceAll(label ->
                                    values.apply(label.group(1))
                                            .filter(value -> value.matches("[\\w./:-]+"))
                                            .orElse(label.group(1)));
            text.add(
                    filled.startsWith(COMMAND) && !filled.contains(" --open ")
                            ? "  " + session.command(filled.substring(COMMAND.length()))
                            : filled);
        }
        if (lines.stream().anyMatch(line -> line.matches(" .* \\.([ @].*)?"))) {
            text.add("Replace '.' with a graph's name, or set it with 'hedgerow use GRAPH'.");
        }
        return text;
    }
}
