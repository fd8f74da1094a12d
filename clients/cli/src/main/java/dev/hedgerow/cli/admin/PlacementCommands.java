package dev.hedgerow.cli.admin;

import dev.hedgerow.api.Cell;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

/** The commands {@code fleet placement show|explain}. */
@Command(name = "placement")
public final class PlacementCommands implements PlainCommand.Group {
    private final Session session;

    public PlacementCommands(Session session) {
        this.session = session;
    }

    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of("show", FleetEndpoints.SHOW_PLACEMENT).printing(this::print),
                PlainCommand.of("explain", FleetEndpoints.EXPLAIN_PLACEMENT)
                        .printing(this::explain));
    }

    private void print(Cell.Placement placement) {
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
        table.print(session.terminal());
    }

    private void explain(Cell.Explanation explanation) {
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
        table.print(session.terminal());
    }
}
