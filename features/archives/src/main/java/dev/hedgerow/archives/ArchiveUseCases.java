package dev.hedgerow.archives;

import dev.hedgerow.api.Graph;
import dev.hedgerow.api.NodeStatus;
import dev.hedgerow.core.Actions;
import dev.hedgerow.core.Authorizer;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.GraphResource;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Hibernation and backups in the archive location. */
final class ArchiveUseCases {
    private final Core core;
    private final Authorizer authorizer;
    private final GraphResource graphs;
    private final Egress.Archive archive;
    private final HibernateGraph hibernate;
    private final GraphBackup graphBackup;
    private final CellBackup cellBackup;
    private final BackupCheck backupCheck;

    ArchiveUseCases(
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
        archive = core.egress().archive();
        core.actions()
                .add(
                        "backup",
                        graphBackup,
                        (principal, graph, branch) -> {
                            Actions.requireMain("backup", branch);
                            return new GraphBackup.Request(
                                    archived(principal, "back up a graph", graph),
                                    Optional.empty());
                        });
        core.actions()
                .add(
                        "check-backup",
                        backupCheck,
                        (principal, graph, branch) -> {
                            Actions.requireMain("check-backup", branch);
                            return new BackupCheck.Request(
                                    Optional.of(archived(principal, "check a backup", graph)),
                                    Optional.empty());
                        });
    }

    /** The id of a graph that the caller may write to the archive location. */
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
    public OperationId hibernate(Principal principal, String graph, Optional<String> key) {
        String id = archived(principal, "hibernate a graph", graph);
        return core.once()
                .enqueue(
                        principal,
                        key,
                        "hibernate " + id,
                        core.operations(),
                        hibernate,
                        new HibernateGraph.Request(id));
    }

    /** Wakes a graph, as each request for its data does. */
    public GraphResource.Summary wake(Principal principal, String graph) {
        return graphs.show(
                principal,
                authorizer.graph(principal, Privilege.READ, "wake a graph", graph).id().value());
    }

    public OperationId backUp(Principal principal, String graph, Optional<String> key) {
        String id = archived(principal, "back up a graph", graph);
        return core.once()
                .enqueue(
                        principal,
                        key,
                        "back up " + id,
                        core.operations(),
                        graphBackup,
                        new GraphBackup.Request(id, Optional.of(true)));
    }

    /** Starts a backup of this cell, outside of its schedule. */
    public OperationId backUpCell(Principal principal, Optional<String> key) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "back up a cell");
        var _ = archive.open("cells");
        return core.once()
                .enqueue(
                        principal,
                        key,
                        "back up the cell",
                        core.operations(),
                        cellBackup,
                        new CellBackup.Request(Optional.of(true)));
    }

    /** Starts to read a backup of a graph completely, by default the newest. */
    public OperationId checkBackup(
            Principal principal, String graph, Optional<String> backup, Optional<String> key) {
        return check(
                principal,
                new BackupCheck.Request(
                        Optional.of(archived(principal, "check a backup", graph)), backup),
                key);
    }

    /** The same for a backup of this cell. */
    public OperationId checkCellBackup(
            Principal principal, Optional<String> backup, Optional<String> key) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "check a backup of a cell");
        return check(principal, new BackupCheck.Request(Optional.empty(), backup), key);
    }

    private OperationId check(
            Principal principal, BackupCheck.Request request, Optional<String> key) {
        // a mistyped id must not raise the alert
        if (key.flatMap(each -> core.once().anyResult(principal, each)).isEmpty()) {
            var _ = backupCheck.find(request);
        }
        return core.once()
                .enqueue(
                        principal,
                        key,
                        "check the backup %s of %s"
                                .formatted(request.backup().orElse(""), request.subject()),
                        core.operations(),
                        backupCheck,
                        request);
    }

    /** The backups of all graphs that have had a name, or else those of this cell, newest first. */
    public List<Graph.ArchivedBackup> backups(Principal principal, Optional<String> graph) {
        if (graph.isPresent()) {
            authorizer.checkTenant(principal, Privilege.ADMINISTER, "list backups");
        } else {
            authorizer.checkOperator(principal, Privilege.ADMINISTER, "list the backups of a cell");
        }
        return graph
                .map(name -> BackupSeries.ofGraph(archive, principal.tenant(), name))
                .orElseGet(() -> BackupSeries.ofCell(archive, CellBackup.name(core)))
                .list()
                .stream()
                .map(id -> new Graph.ArchivedBackup(id, BackupSeries.time(id)))
                .toList();
    }

    public NodeStatus.Archive check(Principal principal) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "check the archive");
        return ArchiveInspection.of(core);
    }

    /** Creates a graph in this cell from a backup. */
    public GraphResource.Summary restore(
            Principal principal, Graph.RestoreBackup request, Optional<String> key) {
        authorizer.checkTenant(principal, Privilege.ADMINISTER, "restore a backup");
        var series = BackupSeries.ofGraph(archive, principal.tenant(), request.graph());
        Optional<Instant> time = request.at().map(ArchiveUseCases::time);
        String backup =
                time.map(each -> series.requireAfter(request.backup(), each))
                        .orElseGet(() -> series.require(request.backup()));
        InputStream dump = GraphBackup.read(series, backup);
        return time.isPresent()
                ? new TimedRestore(core, principal, request.name(), time.get()).load(dump, key)
                : graphs.loadDump(principal, request.name(), dump, key);
    }

    private static Instant time(String text) {
        if (ViewAddress.parse(text) instanceof ViewAddress.AtTime(String branch, Instant time)
                && branch.equals(Branch.MAIN)) {
            return time;
        }
        throw HedgerowException.of(
                Failure.INVALID_REQUEST,
                "'%.100s' is not a time: expected one such as 2026-01-31T12:00:00Z"
                        .formatted(text));
    }
}
