package dev.hedgerow.cli.command;

import dev.hedgerow.cli.session.HelpLayout;
import dev.hedgerow.cli.session.HelpPages;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SpellingSuggester;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code help}, which prints a help page. */
@Command
public final class HelpCommands {
    private final Session session;
    private final CommandLine root;

    public HelpCommands(Session session, CommandLine root) {
        this.session = session;
        this.root = root;
    }

    @Command(name = "help")
    int help(
            @Parameters(arity = "0..*", paramLabel = "COMMAND|PAGE") @Nullable List<String> names,
            @Option(names = "--all") boolean all) {
        if (all) {
            if (names != null) {
                throw UsageErrors.of("Cannot combine --all with a command or page name");
            }
            HelpLayout.listAll(root);
        }
        if (names != null && names.size() == 1 && HelpPages.names().contains(names.getFirst())) {
            session.lines(HelpPages.text(names.getFirst()));
            return 0;
        }
        CommandLine found = root;
        for (String name : names == null ? List.<String>of() : names) {
            CommandLine next = found.getSubcommands().get(name);
            if (next == null) {
                throw unknown(found, name);
            }
            found = next;
        }
        found.usage(root.getOut());
        return 0;
    }

    private static HedgerowException unknown(CommandLine line, String name) {
        var names = line.getSubcommands().keySet().stream().sorted().toList();
        String fix = SpellingSuggester.fix(name, names);
        return HedgerowException.of(
                Failure.INVALID_REQUEST,
                "'%s' has no command '%s': %s"
                        .formatted(
                                line.getCommandSpec().qualifiedName(),
                                name,
                                fix.isEmpty() ? "'hedgerow help --all' lists them" : fix));
    }
}
