package dev.hedgerow.cli.admin;

import dev.hedgerow.api.Cell;
import dev.hedgerow.cli.command.OperationCommands;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code cell …}. */
@Command(name = "cell", description = "Add, list, drain and remove the cells of a fleet")
public final class CellCommands {
    private final Session session;

    public CellCommands(Session session) {
        this.session = session;
    }

    @Command(name = "create", description = "Add a cell, and print the token for its first node")
    int create(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--tier", paramLabel = "TIER", description = "Default: standard")
                    Optional<String> tier) {
        return session.answer(
                session.node().fleet().createCell(name, tier),
                cell -> {
                    session.print(cell.token().orElse(""));
                    session.terminal()
                            .err()
                            .printf(
                                    "Created the cell %s. Within an hour, start its first node in a new directory:%n  hedgerow up --data %1$s --cell-token TOKEN%n",
                                    name);
                });
    }

    @Command(name = "list", description = "List the cells with their load")
    int list() {
        List<Cell> cells = session.node().fleet().cells();
        return session.answer(cells, _ -> table(cells).print(session.terminal()));
    }

    public static Table table(List<Cell> cells) {
        Table table =
                Table.of(
                        "CELL",
                        ">NO.",
                        "STATE",
                        "TIER",
                        "ZONES",
                        ">NODES",
                        ">GRAPHS",
                        ">STORED",
                        ">FREE",
                        "LAST OPERATION");
        for (Cell cell : cells) {
            table.row(
                    cell.name(),
                    Integer.toString(cell.number()),
                    cell.silent()
                            ? "silent since " + TextFormat.moment(cell.heartbeatAt())
                            : cell.state(),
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

    @Command(name = "graphs", description = "List the graphs of all tenants in a cell")
    int graphs(@Parameters(paramLabel = "CELL") String name) {
        List<Cell.Placement> graphs = session.node().fleet().graphsIn(name);
        Table table = Table.of("GRAPH", "TENANT", "STATE", "ID");
        graphs.forEach(each -> table.row(each.name(), each.tenant(), each.state(), each.graph()));
        return session.answer(graphs, _ -> session.table(table, "The cell has no graphs."));
    }

    @Command(name = "cordon", description = "Give a cell no new graphs")
    int cordon(@Parameters(paramLabel = "CELL") String name) {
        return changed(session.node().fleet().cordon(name));
    }

    @Command(name = "uncordon", description = "Give a cell new graphs again")
    int uncordon(@Parameters(paramLabel = "CELL") String name) {
        return changed(session.node().fleet().uncordon(name));
    }

    @Command(
            name = "drain",
            description = "Cordon a cell, and move its graphs to the others of its tier")
    int drain(
            @Parameters(paramLabel = "CELL") String name,
            @Option(names = "--dry-run", description = FleetCommands.DRY_RUN) boolean dryRun) {
        return dryRun
                ? FleetCommands.plan(session, Optional.of(name))
                : OperationCommands.watch(session, session.node().fleet().drain(name).id());
    }

    @Command(name = "remove", description = "Remove a cell without graphs permanently")
    int remove(
            @Parameters(paramLabel = "CELL") String name,
            @Option(
                            names = "--lost",
                            description =
                                    "It is silent and will not return: give up its graphs, and free their names")
                    boolean lost) {
        return changed(session.node().fleet().removeCell(name, lost));
    }

    private int changed(Cell cell) {
        return session.answer(
                cell, _ -> session.print("The cell %s is %s".formatted(cell.name(), cell.state())));
    }
}
