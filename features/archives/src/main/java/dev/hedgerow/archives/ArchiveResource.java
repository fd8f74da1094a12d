package dev.hedgerow.archives;

import dev.hedgerow.api.ArchiveEndpoints;
import dev.hedgerow.api.ArchiveEndpoints.ListBackupsRequest;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.ServerStatus;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphResource;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.operation.Actions;
import dev.hedgerow.core.operation.OperationResource;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.kernel.GraphId;
import java.util.List;
import java.util.Optional;

/** Hibernates and wakes graphs, and backs graphs and cells up to the archive location. */
final class ArchiveResource {
    private static final String BACK_UP_GRAPH = "back up a graph";
    private static final String CHECK_BACKUP = "check a backup";
    private static final String HIBERNATE_GRAPH = "hibernate a graph";
    private static final String WAKE_GRAPH = "wake a graph";
    private static final String BACK_UP_CELL = "back up a cell";
    private static final String CHECK_BACKUP_CELL = "check a backup of a cell";
    private static final String CHECK_ARCHIVE = "check the archive";

    private final Core core;
    private final Authorizer authorizer;
    private final GraphResource graphs;

    private final OperationResource operations;

    private final Egress.Archive archive;
    private final HibernateGraph hibernate;
    private final GraphBackup graphBackup;
    private final CellBackup cellBackup;
    private final BackupCheck backupCheck;

    ArchiveResource(
            Core core,
            HibernateGraph hibernate,
            GraphBackup graphBackup,
            CellBackup cellBackup,
            BackupCheck backupCheck) {
        this.core = core;
        this.backupCheck = backupCheck;
        this.hibernate = hibernate;
        this.graphBackup = graphBackup;
        this.cellBackup = cellBackup;
        authorizer = core.authorizer();
        graphs = core.catalog();
        operations = core.operationResource();
        archive = core.egress().archive();
        core.actions()
                .add(
                        "backup",
                        graphBackup,
                        (principal, graph, branch) -> {
                            Actions.requireMain("backup", branch);
                            return new GraphBackup.Request(
                                    archived(principal, BACK_UP_GRAPH, graph), Optional.empty());
                        });
        core.actions()
                .add(
                        "check-backup",
                        backupCheck,
                        (principal, graph, branch) -> {
                            Actions.requireMain("check-backup", branch);
                            return new BackupCheck.Request(
                                    Optional.of(archived(principal, CHECK_BACKUP, graph)),
                                    Optional.empty());
                        });
    }

    List<Route> routes() {
        return List.of(
                Route.of(ArchiveEndpoints.HIBERNATE_GRAPH, this::hibernate)
                        .needs(Privilege.ADMINISTER, HIBERNATE_GRAPH),
                Route.of(ArchiveEndpoints.WAKE_GRAPH, this::wake)
                        .needs(Privilege.READ, WAKE_GRAPH)
                        .unaudited("Any read does the same"),
                Route.of(ArchiveEndpoints.BACK_UP_GRAPH, this::backUp)
                        .needs(Privilege.ADMINISTER, BACK_UP_GRAPH),
                Route.of(ArchiveEndpoints.BACK_UP_CELL, (call, _) -> backUpCell(call))
                        .needs(Privilege.ADMINISTER, BACK_UP_CELL),
                Route.of(ArchiveEndpoints.CHECK_GRAPH_BACKUP, this::checkBackup)
                        .needs(Privilege.ADMINISTER, CHECK_BACKUP),
                Route.of(ArchiveEndpoints.CHECK_CELL_BACKUP, this::checkCellBackup)
                        .needs(Privilege.ADMINISTER, CHECK_BACKUP_CELL),
                Route.of(ArchiveEndpoints.LIST_BACKUPS, this::backups),
                Route.of(ArchiveEndpoints.CHECK_ARCHIVE, (call, _) -> checkArchive(call))
                        .needs(Privilege.ADMINISTER, CHECK_ARCHIVE));
    }

    /** Returns the id of a graph that the caller may write to the archive location. */
    private String archived(Principal principal, String what, String graph) {
        GraphId id =
                authorizer
                        .checkAllBranches(
                                principal,
                                what,
                                authorizer.entry(principal, Privilege.ADMINISTER, what, graph))
                        .id();
        var _ = archive.open("graphs");
        return id.value();
    }

    /** Starts to replace the stored versions of a graph by an archive. */
    private Operation hibernate(Call call, OfGraph request) {
        String id = archived(call.principal(), HIBERNATE_GRAPH, request.graph());
        return operations.start(
                call,
                "hibernate " + id,
                tx -> hibernate.enqueue(tx, id, call.principal().origin()));
    }

    /** Wakes a graph, as each request for its data does. */
    private Graph wake(Call call, OfGraph request) {
        GraphId id =
                authorizer
                        .graph(call.principal(), Privilege.READ, WAKE_GRAPH, request.graph())
                        .id();
        return GraphViews.graph(graphs.show(call.principal(), id.value()));
    }

    private Operation backUp(Call call, OfGraph request) {
        String id = archived(call.principal(), BACK_UP_GRAPH, request.graph());
        return operations.start(
                call, "back up " + id, graphBackup, new GraphBackup.Request(id, Optional.of(true)));
    }

    /** Starts a backup of this cell, outside of its schedule. */
    private Operation backUpCell(Call call) {
        authorizer.checkOperator(call.principal(), Privilege.ADMINISTER, BACK_UP_CELL);
        var _ = archive.open("cells");
        return operations.start(
                call, "back up the cell", cellBackup, new CellBackup.Request(Optional.of(true)));
    }

    /** Starts to read a backup of a graph completely, by default the newest. */
    private Operation checkBackup(Call call, ArchiveEndpoints.CheckGraphBackupRequest request) {
        String id = archived(call.principal(), CHECK_BACKUP, request.graph());
        return check(call, new BackupCheck.Request(Optional.of(id), request.body().backup()));
    }

    private Operation checkCellBackup(Call call, Graph.CheckBackup request) {
        authorizer.checkOperator(call.principal(), Privilege.ADMINISTER, CHECK_BACKUP_CELL);
        return check(call, new BackupCheck.Request(Optional.empty(), request.backup()));
    }

    private Operation check(Call call, BackupCheck.Request request) {
        // A mistyped id must not raise the alert.
        if (call.key().flatMap(key -> core.once().anyResult(call.principal(), key)).isEmpty()) {
            var _ = backupCheck.find(request);
        }
        String act =
                "check the backup %s of %s"
                        .formatted(request.backup().orElse(""), request.subject());
        return operations.start(call, act, backupCheck, request);
    }

    /** The backups of all graphs that have had a name, or else those of this cell, newest first. */
    private Graph.ArchivedBackups backups(Call call, ListBackupsRequest request) {
        Principal principal = call.principal();
        if (request.graph().isPresent()) {
            authorizer.checkTenant(principal, Privilege.ADMINISTER, "list backups");
        } else {
            authorizer.checkOperator(principal, Privilege.ADMINISTER, "list the backups of a cell");
        }
        return new Graph.ArchivedBackups(
                request
                        .graph()
                        .map(name -> BackupSeries.ofGraph(archive, principal.tenant(), name))
                        .orElseGet(() -> BackupSeries.ofCell(archive, CellBackup.name(core)))
                        .list()
                        .stream()
                        .map(id -> new Graph.ArchivedBackup(id, BackupSeries.time(id)))
                        .toList());
    }

    private ServerStatus.Archive checkArchive(Call call) {
        authorizer.checkOperator(call.principal(), Privilege.ADMINISTER, CHECK_ARCHIVE);
        return ArchiveInspection.of(core);
    }
}
