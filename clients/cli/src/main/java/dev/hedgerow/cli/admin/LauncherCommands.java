package dev.hedgerow.cli.admin;

import dev.hedgerow.cli.session.UsageErrors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * The help of {@code up} and {@code config}. Commands that work on a data directory instead of a
 * running server need the server's code, so {@code bin/hedgerow} passes them to its entry point.
 */
@Command
public final class LauncherCommands {
    /** Fails such a command if it reaches this program. */
    @SuppressWarnings("DoNotCallSuggester") // failing is its purpose
    static int needsLauncher(String command) {
        throw UsageErrors.of(
                "'%s' must be run by bin/hedgerow, the launcher script: use that script instead of starting Java directly"
                        .formatted(command));
    }

    @Command(name = "up")
    int up() {
        return needsLauncher("up");
    }

    @Command(name = "config")
    int config(@Parameters(paramLabel = "show|reference") String action) {
        return needsLauncher("config " + action);
    }
}
