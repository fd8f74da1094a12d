package dev.hedgerow.archives;

import dev.hedgerow.api.Graph;
import dev.hedgerow.core.Actions;
import dev.hedgerow.core.Authorizer;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.GraphUseCases;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.OperationId;
import java.util.List;
import java.util.Optional;

/** Hibernation and backups in the archive location. */
final class ArchiveUseCases {
    private final Core core;
    private final Authorizer authorizer;
    private final GraphUseCases graphs;
    private final Egress.Archive archive;
    private final HibernateGraph hibernate;
    private final GraphBackup graphBackup;
    private final CellBackup cellBackup;

    ArchiveUseCases(
            Core core, HibernateGraph hibernate, GraphBackup graphBackup, CellBackup cellBackup) {
        this.core = core;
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
                                    archived(principal, "back up a graph", graph));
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
    public GraphUseCases.Summary wake(Principal principal, String graph) {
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
                        new GraphBackup.Request(id));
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
                        new CellBackup.Request());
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

    /**
     * Creates a graph in this cell from a backup.
     *
     * @param graph the name at the time of the backup
     * @param backup empty for the newest
     */
    public GraphUseCases.Summary restore(
            Principal principal,
            String graph,
            Optional<String> backup,
            String name,
            Optional<String> key) {
        authorizer.checkTenant(principal, Privilege.ADMINISTER, "restore a backup");
        var series = BackupSeries.ofGraph(archive, principal.tenant(), graph);
        return graphs.loadDump(
                principal, name, GraphBackup.read(series, series.require(backup)), key);
    }
}
