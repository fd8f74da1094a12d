package dev.hedgerow.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cli.session.HelpLayout;
import dev.hedgerow.cli.session.Options;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.harness.GeneratedFile;
import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** Checks the model of the commands, and generates their reference from it. */
final class CommandReferenceTest {
    private static CommandLine tree(String... arguments) {
        OutputStream nowhere = OutputStream.nullOutputStream();
        var options = new Options();
        Terminal terminal = Terminal.plain(nowhere, new PrintStream(nowhere, true, UTF_8));
        var session = new Session(options, terminal, Environment.system(), Map.of());
        return CommandTree.forArguments(options, session, List.of(arguments));
    }

    @Test
    void runBuildsOnlyTheCommandThatItNames() {
        assertThat(tree("--version").getSubcommands()).isEmpty();
        assertThat(tree("query", "graph", "RETURN 1").getSubcommands()).containsOnlyKeys("query");
        assertThat(tree("--data", "query", "log", "g").getSubcommands()).containsKey("log");
    }

    @Test
    void commandReferenceIsCurrent() throws IOException {
        CommandLine root = tree("help");
        var page =
                new StringBuilder(
                        """
                        # Commands

                        Every command of `hedgerow`, as `hedgerow help COMMAND` prints it. [Configuration](configuration.md) has the
                        settings of `hedgerow up`, and [The server](server.md#exit-codes) the exit codes.

                        ## Global options

                        """);
        page.append(block(root.getHelp().optionList()));
        for (HelpLayout.Section section : HelpLayout.SECTIONS) {
            page.append("\n## ").append(section.title()).append('\n');
            for (String name : section.commands()) {
                CommandLine command = Objects.requireNonNull(root.getSubcommands().get(name));
                page.append("\n### ").append(name).append("\n\n").append(usage(command));
            }
        }
        page.append(
                "\n<!-- Generated from the code. './hedgerow test cli CommandReferenceTest -Dgenerate' updates it. -->\n");
        GeneratedFile.assertCurrent("docs/reference/commands.md", page.toString());
    }

    /** The help of a command and of all below it. */
    private static String usage(CommandLine command) {
        var text =
                new StringBuilder(
                        block(
                                command.getUsageMessage(Ansi.OFF)
                                        .replaceFirst("\nGlobal options.*", "")));
        command.getSubcommands().values().forEach(below -> text.append('\n').append(usage(below)));
        return text.toString();
    }

    private static String block(String text) {
        return "```text\n" + text.stripTrailing().replaceAll(" +\n", "\n") + "\n```\n";
    }
}
