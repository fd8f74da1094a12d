package dev.hedgerow.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hedgerow.cli.session.HelpOverview;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SpellingSuggester;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command {@code help}, which prints a help page. */
@Command
public final class HelpCommands {
    /** Pages instead of commands. */
    private static final Set<String> PAGES =
            Set.of(
                    "agents",
                    "clusters",
                    "console",
                    "cypher",
                    "dynamodb-api",
                    "loading-files",
                    "operating-a-node",
                    "schema-language");

    private final Session session;
    private final CommandLine root;

    public HelpCommands(Session session, CommandLine root) {
        this.session = session;
        this.root = root;
    }

    @Command(name = "help", description = "Explain a command, or list all commands")
    int help(
            @Parameters(
                            arity = "0..*",
                            paramLabel = "COMMAND",
                            description =
                                    "Or a page: agents, clusters, console, cypher, dynamodb-api,"
                                            + " loading-files, operating-a-node or schema-language")
                    @Nullable List<String> names)
            throws IOException {
        if (names != null && names.size() == 1 && PAGES.contains(names.getFirst())) {
            session.print(page(names.getFirst() + ".md"));
            return 0;
        }
        CommandLine found = root;
        for (String name : names == null ? List.<String>of() : names) {
            if (found.getParent() == null && HelpOverview.isOfTheLauncher(name)) {
                session.print("'hedgerow %s --help' explains it.".formatted(name));
                return 0;
            }
            CommandLine next = found.getSubcommands().get(name);
            if (next == null) {
                throw unknown(found, name);
            }
            found = next;
        }
        found.usage(root.getOut());
        return 0;
    }

    private static String page(String name) throws IOException {
        try (InputStream page =
                HelpCommands.class.getResourceAsStream("/dev/hedgerow/cli/" + name)) {
            return new String(Objects.requireNonNull(page, name).readAllBytes(), UTF_8).strip();
        }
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
                                fix.isEmpty() ? "'hedgerow help' lists them" : fix));
    }
}
