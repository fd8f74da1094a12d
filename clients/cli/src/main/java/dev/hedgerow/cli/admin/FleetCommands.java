package dev.hedgerow.cli.admin;

import dev.hedgerow.api.Cell;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.FleetEndpoints.DryRunMovesRequest;
import dev.hedgerow.cli.command.Confirmation;
import dev.hedgerow.cli.command.OperationCommands;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The commands {@code fleet rebalance|reconcile}. */
@Command(name = "fleet")
public final class FleetCommands {
    private final Session session;

    public FleetCommands(Session session) {
        this.session = session;
    }

    @Command(name = "reconcile")
    int reconcile(@Option(names = "--dry-run") boolean dryRun, @Option(names = "--yes") boolean yes)
            throws IOException {
        if (dryRun || yes) {
            return runReconciliation(dryRun);
        }
        int compared = session.json() ? 0 : runReconciliation(true);
        if (compared != 0) {
            return compared;
        }
        return Confirmation.toApply(session, () -> {}) ? runReconciliation(false) : 1;
    }

    private int runReconciliation(boolean dryRun) {
        var request = new Cell.Reconcile(Optional.of(dryRun));
        return OperationCommands.watch(
                session, session.server().call(FleetEndpoints.RECONCILE_FLEET, request).id());
    }

    @Command(name = "rebalance")
    int rebalance(@Option(names = "--dry-run") boolean dryRun) {
        return dryRun
                ? plan(session, Optional.empty())
                : OperationCommands.watch(
                        session, session.server().call(FleetEndpoints.REBALANCE_FLEET).id());
    }

    static int plan(Session session, Optional<String> drain) {
        Cell.Plan plan =
                session.server().call(FleetEndpoints.DRY_RUN_MOVES, new DryRunMovesRequest(drain));
        Table table = Table.of("FROM", "TO", ">GRAPHS");
        plan.transfers()
                .forEach(each ->
                        table.row(
                                each.source(),
                                each.destination(),
                                TextFormat.count(each.graphs())));
        return session.answer(plan, _ -> session.table(table, "No graph would move."));
    }
}
