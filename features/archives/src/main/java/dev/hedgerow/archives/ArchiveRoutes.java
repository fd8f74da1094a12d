package dev.hedgerow.archives;

import dev.hedgerow.api.ArchiveEndpoints;
import dev.hedgerow.api.ArchiveEndpoints.ListBackupsRequest;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.GraphViews;
import dev.hedgerow.core.OperationResource;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.Route;
import java.util.List;

/** Routes that hibernate graphs, back them up to the archive location, and bring them back. */
final class ArchiveRoutes {

    private final OperationResource operations;
    private final ArchiveUseCases archives;

    ArchiveRoutes(ArchiveUseCases archives, OperationResource operations) {
        this.operations = operations;
        this.archives = archives;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(ArchiveEndpoints.HIBERNATE_GRAPH, this::hibernate)
                        .needs(Privilege.ADMINISTER, "hibernate a graph"),
                Route.of(ArchiveEndpoints.WAKE_GRAPH, this::wake)
                        .needs(Privilege.READ, "wake a graph")
                        .unaudited("Any read does the same"),
                Route.of(ArchiveEndpoints.BACK_UP_GRAPH, this::backUp)
                        .needs(Privilege.ADMINISTER, "back up a graph"),
                Route.of(ArchiveEndpoints.BACK_UP_CELL, (call, _) -> backUpCell(call))
                        .needs(Privilege.ADMINISTER, "back up a cell"),
                Route.of(ArchiveEndpoints.CHECK_GRAPH_BACKUP, this::checkBackup)
                        .needs(Privilege.ADMINISTER, "check a backup"),
                Route.of(ArchiveEndpoints.CHECK_CELL_BACKUP, this::checkCellBackup)
                        .needs(Privilege.ADMINISTER, "check a backup of a cell"),
                Route.of(ArchiveEndpoints.LIST_BACKUPS, this::backups),
                Route.of(
                                ArchiveEndpoints.CHECK_ARCHIVE,
                                (call, _) -> archives.check(call.principal()))
                        .needs(Privilege.ADMINISTER, "check the archive"),
                Route.of(ArchiveEndpoints.RESTORE_BACKUP, this::restore)
                        .needs(Privilege.ADMINISTER, "restore a backup")
                        .announced(
                                Graph.RestoreBackup.class,
                                request -> "%s as %s".formatted(request.graph(), request.name())));
    }

    private Operation hibernate(Call call, OfGraph request) {
        return operations.show(
                call.principal(),
                archives.hibernate(call.principal(), request.graph(), call.key()));
    }

    private Graph wake(Call call, OfGraph request) {
        return GraphViews.graph(archives.wake(call.principal(), request.graph()));
    }

    private Operation backUp(Call call, OfGraph request) {
        return operations.show(
                call.principal(), archives.backUp(call.principal(), request.graph(), call.key()));
    }

    private Graph.ArchivedBackups backups(Call call, ListBackupsRequest request) {
        return new Graph.ArchivedBackups(archives.backups(call.principal(), request.graph()));
    }

    private Graph restore(Call call, Graph.RestoreBackup body) {
        return GraphViews.graph(archives.restore(call.principal(), body, call.key()));
    }

    private Operation checkBackup(Call call, ArchiveEndpoints.CheckGraphBackupRequest request) {
        return operations.show(
                call.principal(),
                archives.checkBackup(
                        call.principal(), request.graph(), request.body().backup(), call.key()));
    }

    private Operation checkCellBackup(Call call, Graph.CheckBackup request) {
        return operations.show(
                call.principal(),
                archives.checkCellBackup(call.principal(), request.backup(), call.key()));
    }

    private Operation backUpCell(Call call) {
        return operations.show(call.principal(), archives.backUpCell(call.principal(), call.key()));
    }
}
