package dev.hedgerow.server.rest.transfer;

import dev.hedgerow.api.ArchiveEndpoints;
import dev.hedgerow.api.ArchiveEndpoints.ListBackupsRequest;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.server.rest.view.GraphViews;
import dev.hedgerow.server.rest.view.OperationViews;
import dev.hedgerow.server.route.Call;
import dev.hedgerow.server.route.Route;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.OperationUseCases;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.TransferUseCases;
import java.util.List;

/** Routes that hibernate graphs, back them up to the archive location, and bring them back. */
public final class ArchiveRoutes {

    private final OperationUseCases operations;
    private final TransferUseCases transfers;

    public ArchiveRoutes(TransferUseCases transfers, OperationUseCases operations) {
        this.operations = operations;
        this.transfers = transfers;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(ArchiveEndpoints.HIBERNATE_GRAPH, this::hibernate)
                        .needs(AccessLevel.ADMINISTER, "hibernate a graph"),
                Route.of(ArchiveEndpoints.WAKE_GRAPH, this::wake),
                Route.of(ArchiveEndpoints.BACK_UP_GRAPH, this::backUp)
                        .needs(AccessLevel.ADMINISTER, "back up a graph"),
                Route.of(ArchiveEndpoints.BACK_UP_CELL, (call, _) -> backUpCell(call))
                        .needs(AccessLevel.ADMINISTER, "back up a cell"),
                Route.of(ArchiveEndpoints.LIST_BACKUPS, this::backups),
                Route.of(ArchiveEndpoints.RESTORE_BACKUP, this::restore)
                        .needs(AccessLevel.ADMINISTER, "restore a backup"));
    }

    private Operation started(Principal principal, OperationId operation) {
        return OperationViews.seen(operations.show(principal, operation));
    }

    private Operation hibernate(Call call, OfGraph request) {
        return started(
                call.principal(),
                transfers.hibernate(call.principal(), request.graph(), call.key()));
    }

    private Graph wake(Call call, OfGraph request) {
        return GraphViews.graph(transfers.wake(call.principal(), request.graph()));
    }

    private Operation backUp(Call call, OfGraph request) {
        return started(
                call.principal(), transfers.backUp(call.principal(), request.graph(), call.key()));
    }

    private Graph.ArchivedBackups backups(Call call, ListBackupsRequest request) {
        return new Graph.ArchivedBackups(
                transfers.backups(call.principal(), request.graph()).stream()
                        .map(each -> new Graph.ArchivedBackup(each.id(), each.at()))
                        .toList());
    }

    private Graph restore(Call call, Graph.RestoreBackup body) {
        return GraphViews.graph(
                transfers.restore(
                        call.principal(), body.graph(), body.backup(), body.name(), call.key()));
    }

    private Operation backUpCell(Call call) {
        return started(call.principal(), transfers.backUpCell(call.principal(), call.key()));
    }
}
