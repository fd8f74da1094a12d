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
        throw UsageErrors.of("'%s' must be run by bin/hedgerow".formatted(command));
    }

    @Command(
            name = "up",
            description = {
                "Run a server; its data is in ./hedgerow-data or the directory of --data",
                "'hedgerow up --help' lists its settings."
            })
    int up() {
        return needsLauncher("up");
    }

    @Command(
            name = "config",
            description = {
                "Show the settings of a server and where they come from",
                "'config show' takes the flags of 'hedgerow up', and reads the same file and"
                        + " environment. 'config reference' explains all settings."
            })
    int config(@Parameters(paramLabel = "show|reference") String action) {
        return needsLauncher("config " + action);
    }
}
