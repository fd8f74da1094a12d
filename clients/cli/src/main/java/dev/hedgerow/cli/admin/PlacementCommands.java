package dev.hedgerow.cli.admin;

import dev.hedgerow.api.Cell;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands {@code fleet placement show|explain}. */
@Command(name = "placement", description = "Show where a graph is stored, or would be")
public final class PlacementCommands {
    private final Session session;

    public PlacementCommands(Session session) {
        this.session = session;
    }

    @Command(name = "show", description = "Show the cell of a graph")
    int show(@Parameters(paramLabel = "GRAPH") GraphAddress graph) {
        Cell.Placement placement = session.node().fleet().placement(graph.graph());
        Table table = Table.of("GRAPH", "CELL", "TIER", "STATE", ">EPOCH", "ROUTE");
        table.row(
                placement.name(),
                placement.cell(),
                placement.tier(),
                placement.state()
                        + placement.destination().map(" to "::concat).orElse("")
                        + placement.parent().map(", below "::concat).orElse(""),
                Long.toString(placement.epoch()),
                String.join(", ", placement.route()));
        return session.answer(placement, _ -> table.print(session.terminal()));
    }

    @Command(
            name = "explain",
            description = "Show which cell would get a new graph, and why the others would not")
    int explain(@Parameters(paramLabel = "NAME") String name, @Mixin PlacementOptions where) {
        Cell.Explanation explanation = session.node().fleet().explain(name, where.requirements());
        Table table = Table.of("CELL", ">GRAPHS", ">FREE", "VERDICT");
        for (Cell.Candidate each : explanation.candidates()) {
            boolean isChosen = explanation.chosen().equals(Optional.of(each.cell()));
            table.row(
                    each.cell(),
                    TextFormat.count(each.graphs()),
                    TextFormat.bytes(each.freeBytes()),
                    each.refusal()
                            .orElse(isChosen ? "chosen: no other has a lower load" : "eligible"));
        }
        return session.answer(explanation, _ -> table.print(session.terminal()));
    }
}
