package dev.hedgerow.cli.command;

import dev.hedgerow.cli.session.Session;
import java.util.Locale;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command {@code completion}, which prints completion scripts for shells. */
@Command
public final class CompletionCommands {
    private final Session session;
    private final CommandLine root;

    public CompletionCommands(Session session, CommandLine root) {
        this.session = session;
        this.root = root;
    }

    /** The supported shells. */
    enum Shell {
        BASH,
        ZSH;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    @Command(name = "completion")
    int completion(@Parameters(paramLabel = "bash|zsh") Shell shell) {
        String script = AutoComplete.bash("hedgerow", root);
        session.lines(
                shell == Shell.ZSH
                        ? "autoload -U +X compinit && compinit\n"
                                + "autoload -U +X bashcompinit && bashcompinit\n"
                                + script
                        : script);
        return 0;
    }
}
