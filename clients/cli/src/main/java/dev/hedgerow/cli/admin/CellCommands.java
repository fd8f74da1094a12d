package dev.hedgerow.cli.admin;

import static dev.hedgerow.cli.terminal.Table.column;

import dev.hedgerow.api.Cell;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.FleetEndpoints.OfCell;
import dev.hedgerow.cli.command.OperationCommands;
import dev.hedgerow.cli.session.OptionUnits;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.kernel.ShellWords;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code cell …}. */
@Command(name = "cell")
public final class CellCommands implements PlainCommand.Group {
    private final Session session;

    public CellCommands(Session session) {
        this.session = session;
    }

    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of("create", FleetEndpoints.CREATE_CELL).printing(this::printToken),
                PlainCommand.of("list", FleetEndpoints.LIST_CELLS)
                        .listing(Cell.Cells::cells, CellCommands::table, "There are no cells."),
                PlainCommand.of("graphs", FleetEndpoints.LIST_CELL_GRAPHS)
                        .listing(
                                Cell.PlacementPage::placements,
                                Table.with(
                                        column("GRAPH", Cell.Placement::name),
                                        column("TENANT", Cell.Placement::tenant),
                                        column("STATE", Cell.Placement::state),
                                        column("ID", Cell.Placement::graph)),
                                "The cell has no graphs."),
                PlainCommand.of("cordon", FleetEndpoints.CORDON_CELL).saying(CellCommands::state),
                PlainCommand.of("uncordon", FleetEndpoints.UNCORDON_CELL)
                        .saying(CellCommands::state),
                PlainCommand.of("remove", FleetEndpoints.REMOVE_CELL).saying(CellCommands::state));
    }

    private void printToken(Cell cell) {
        session.print(cell.token().orElse(""));
        session.terminal()
                .err()
                .printf(
                        "Created the cell %s. Within an hour, start its first server in a new directory:%n  %s%n",
                        cell.name(),
                        ShellWords.of("hedgerow up --data", cell.name(), "--cell-token", "TOKEN"));
    }

    public static Table table(List<Cell> cells) {
        Table table =
                Table.of(
                        "CELL",
                        ">NO.",
                        "STATE",
                        "TIER",
                        "ZONES",
                        ">MEMBERS",
                        ">GRAPHS",
                        ">STORED",
                        ">FREE",
                        "LAST OPERATION");
        for (Cell cell : cells) {
            table.row(
                    cell.name(),
                    Integer.toString(cell.number()),
                    (cell.silent()
                                    ? "silent since " + TextFormat.moment(cell.heartbeatAt())
                                    : cell.state())
                            + cell.writeFailure().map(_ -> ", cannot commit").orElse("")
                            + cell.maintainedUntil()
                                    .map(_ ->
                                            ", maintained until "
                                                    + TextFormat.moment(cell.maintainedUntil()))
                                    .orElse("")
                            + cell.replacementBlocked()
                                    .map(", replacement blocked: "::concat)
                                    .orElse(""),
                    cell.tier(),
                    cell.members().stream()
                            .map(Cell.Member::zone)
                            .distinct()
                            .sorted()
                            .collect(Collectors.joining(", ")),
                    TextFormat.count(cell.members().size()),
                    TextFormat.count(cell.graphs()),
                    TextFormat.bytes(cell.storedBytes()),
                    TextFormat.bytes(cell.freeBytes()),
                    cell.lastOperation().map(last -> last.kind() + " " + last.state()).orElse(""));
        }
        return table;
    }

    @Command(name = "drain")
    int drain(
            @Parameters(paramLabel = "CELL") String name,
            @Option(names = "--dry-run") boolean dryRun) {
        return dryRun
                ? FleetCommands.plan(session, Optional.of(name))
                : OperationCommands.watch(
                        session,
                        session.server().call(FleetEndpoints.DRAIN_CELL, new OfCell(name)).id());
    }

    @Command(name = "maintain")
    int maintain(
            @Parameters(paramLabel = "CELL") String name,
            @Option(names = "--for", paramLabel = "DURATION", defaultValue = "1h") String time) {
        var body =
                new Cell.Maintenance(
                        Math.clamp(
                                time.equals("0s") ? 0 : OptionUnits.duration(time).toSeconds(),
                                0,
                                Integer.MAX_VALUE));
        return session.answer(
                session.server()
                        .call(
                                FleetEndpoints.MAINTAIN_CELL,
                                new FleetEndpoints.MaintainCellRequest(name, body)),
                cell -> table(List.of(cell)).print(session.terminal()));
    }

    private static String state(Cell cell) {
        return "The cell %s is %s".formatted(cell.name(), cell.state());
    }
}
