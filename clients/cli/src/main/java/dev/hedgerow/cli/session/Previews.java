package dev.hedgerow.cli.session;

import java.util.List;
import java.util.Set;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** The parts of the command line that are more likely to change than the others. */
public final class Previews {
    /** Top-level commands, including their subcommands, that the short help lists. */
    static final List<String> EVERYDAY = List.of("clone", "push");

    static final List<String> OTHERS = List.of("pull", "publish", "publication", "fleet");

    /** What belongs to fleets or {@code .gq} within stable commands. */
    private static final Set<String> PARTS =
            Set.of(
                    "graph move",
                    "graph create --cell",
                    "graph create --tier",
                    "graph create --zone",
                    "demo --fleet",
                    "operation list --instance",
                    "operation list --volume",
                    "query NAME",
                    "query --edition",
                    "query --wait",
                    "stored-query add --edition");

    private Previews() {}

    public static boolean contains(CommandSpec command) {
        String path = HelpText.path(command);
        String top = path.split(" ", 2)[0];
        return EVERYDAY.contains(top) || OTHERS.contains(top) || PARTS.contains(path);
    }

    /** Whether an argument or option of a stable command is a preview. */
    public static boolean contains(CommandSpec command, ArgSpec argument) {
        return PARTS.contains(HelpText.path(command) + " " + HelpText.name(argument));
    }
}
