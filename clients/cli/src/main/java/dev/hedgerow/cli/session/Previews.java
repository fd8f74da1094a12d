package dev.hedgerow.cli.session;

import java.util.List;
import java.util.Set;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/** The parts of the command line that may change in any release. Everything else is stable. */
public final class Previews {
    /** Top-level commands, including their subcommands. */
    static final List<String> COMMANDS =
            List.of("clone", "pull", "push", "publish", "publication", "source", "fleet");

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
        return COMMANDS.contains(path.split(" ", 2)[0]) || PARTS.contains(path);
    }

    /** Whether an argument or option of a stable command is a preview. */
    public static boolean contains(CommandSpec command, ArgSpec argument) {
        return PARTS.contains(HelpText.path(command) + " " + HelpText.name(argument));
    }
}
