package dev.hedgerow.cli.command;

import dev.hedgerow.api.History;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code history}, which shows who changed a node. */
@Command
public final class HistoryCommands {
    private final Session session;

    public HistoryCommands(Session session) {
        this.session = session;
    }

    @Command(
            name = "history",
            description = "Show who changed a node when, and from what to what",
            footer = {
                "",
                "Example:",
                "  hedgerow history shop Customer C17",
            })
    int history(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress graphAddress,
            @Parameters(
                            arity = "1..2",
                            paramLabel = "TYPE KEY",
                            description = "The node; Customer[C17] is the same as Customer C17")
                    List<String> node,
            @Option(
                            names = {"-n", "--limit"},
                            paramLabel = "N",
                            defaultValue = "20")
                    int limit) {
        String text = node.size() == 1 ? node.getFirst() : "%s[%s]".formatted(node.toArray());
        int bracket = text.indexOf('[');
        if (bracket < 1 || !text.endsWith("]")) {
            throw UsageErrors.of(
                    "'%s' is not a node: expected its type and key, such as Customer C17"
                            .formatted(text));
        }
        String type = text.substring(0, bracket);
        String key = text.substring(bracket + 1, text.length() - 1).replace(", ", ",");
        History.NodeHistory found =
                session.node()
                        .graph(graphAddress.graph())
                        .history(type, key, graphAddress.branch(), Optional.of(limit));
        return session.answer(found, this::print);
    }

    private void print(History.NodeHistory history) {
        Table table = Table.of("AT", "BY", "CHANGE", "PROPERTIES", "COMMIT", "MESSAGE");
        for (History.NodeChange commit : history.commits()) {
            print(table, "", commit);
            for (History.NodeChange merged : commit.merged()) {
                print(table, "  %s: ".formatted(merged.branch()), merged);
            }
        }
        table.print(session.terminal());
        if (history.next().isPresent()) {
            session.print("… and older changes; -n shows more");
        } else if (!history.complete()) {
            session.print("Older changes are no longer kept.");
        }
    }

    private static void print(Table table, String branch, History.NodeChange commit) {
        History.Change change = commit.changes().getFirst();
        table.row(
                branch + TextFormat.moment(Optional.of(commit.at())),
                commit.actor(),
                change.op(),
                CellFormat.change(change),
                commit.commit(),
                commit.message());
    }
}
