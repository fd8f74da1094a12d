package dev.hedgerow.service;

import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cells.Placements;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.exports.Manifest;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.moves.Moves;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.service.UseCases.ServiceDependencies;
import dev.hedgerow.service.access.Authorizer;
import dev.hedgerow.service.access.IdempotentExecutor;
import dev.hedgerow.service.archive.BackupSeries;
import dev.hedgerow.service.archive.CellBackup;
import dev.hedgerow.service.archive.GraphBackup;
import dev.hedgerow.service.archive.HibernateGraph;
import dev.hedgerow.service.archive.Hibernation;
import dev.hedgerow.service.archive.IdleGraphs;
import dev.hedgerow.service.automation.Actions;
import dev.hedgerow.service.export.ExportGraph;
import dev.hedgerow.service.move.Chore;
import dev.hedgerow.service.move.EraseCopy;
import dev.hedgerow.service.move.GraphCargo;
import dev.hedgerow.service.move.LinkCalls;
import dev.hedgerow.service.move.MoveGraph;
import dev.hedgerow.service.move.RestoredCell;
import dev.hedgerow.service.move.RetainedCopies;
import dev.hedgerow.service.retention.Erase;
import dev.hedgerow.service.retention.GraphDeletion;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** What takes a graph out of its cell: moves, hibernation, backups and exports. */
public final class TransferUseCases {

    private static final Duration WAKE_WAIT = Duration.ofSeconds(20);
    private static final Duration IDLE = Duration.ofMinutes(1);

    private final ServiceDependencies parts;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;
    private final GraphUseCases graphs;
    private final Egress.Archive archive;
    private final Moves moves;
    private final RestoredCell restored;
    private final MoveGraph move;
    private final EraseCopy eraseCopy;
    private final Hibernation hibernation;
    private final HibernateGraph hibernate;
    private final IdleGraphs idle;
    private final GraphBackup graphBackup;
    private final CellBackup cellBackup;
    private final List<Chore> chores = new CopyOnWriteArrayList<>();
    private volatile Optional<Instant> cellBackedUp = Optional.empty();
    private volatile Optional<Instant> graphsBackedUp = Optional.empty();

    TransferUseCases(
            ServiceDependencies parts,
            Authorizer authorizer,
            IdempotentExecutor once,
            GraphUseCases graphs,
            Erase erase,
            GraphDeletion deletion,
            Actions actions) {
        this.parts = parts;
        this.authorizer = authorizer;
        this.once = once;
        this.graphs = graphs;
        archive = parts.egress().archive();
        CellLink link = parts.cells().link();
        Path data =
                Objects.requireNonNull(
                        parts.graphs().temporaryFolder().toAbsolutePath().getParent());
        graphBackup = new GraphBackup(parts, GraphUseCases.attachments());
        moves =
                new Moves(
                        link.self(),
                        parts.store(),
                        new GraphCargo(parts, new RetainedCopies(parts, graphBackup)::mayDrop),
                        LinkCalls.open(parts),
                        Moves.Settings.standard(data.toFile()::getUsableSpace),
                        parts.environment());
        link.serve(LinkCalls.METHOD, moves::handle);
        restored = new RestoredCell(parts, moves, deletion);
        hibernation = new Hibernation(parts);
        move = new MoveGraph(parts, moves, hibernation);
        eraseCopy = new EraseCopy(parts, moves, hibernation);
        erase.alsoIn(eraseCopy::everywhere);
        hibernate = new HibernateGraph(parts, hibernation, graphs::outline);
        idle = new IdleGraphs(parts, hibernate);

        cellBackup = new CellBackup(parts);
        parts.graphs()
                .onUse(graph -> {
                    idle.use(graph);
                    hibernation.wake(graph, WAKE_WAIT);
                });
        actions.add(
                "backup",
                graphBackup,
                (principal, graph, branch) -> {
                    Actions.requireMain("backup", branch);
                    return new GraphBackup.Request(archived(principal, "back up a graph", graph));
                });
    }

    MoveGraph moveGraph() {
        return move;
    }

    /** Gives up the graphs that have moved since the backup from which this cell was restored. */
    public void afterRestore() {
        restored.reconcile();
    }

    List<OperationType<?>> operationTypes() {
        return List.of(move, eraseCopy, hibernate, graphBackup, cellBackup);
    }

    /**
     * Starts the background work, before any operation runs.
     *
     * @param id of the cluster, or of a node that runs alone
     */
    public void start(String id) {
        cellBackup.schedule(id, Origin.of("backups", AccessTokens.TENANT));
        chores.add(
                new Chore(
                        parts, "moves", List.of(Moves.keys()), IDLE, () -> moves.settle(leads())));
        if (parts.cells().link().isControl()) {
            chores.add(
                    new Chore(parts, "placements", List.of(MoveGraph.keys()), IDLE, move::settle));
        }
        if (archive.address().isEmpty()) {
            return;
        }
        Instant started = parts.store().time();
        chores.add(
                new Chore(
                        parts,
                        "backup-ages",
                        List.of(GraphBackup.keys()),
                        IDLE,
                        () -> {
                            cellBackedUp =
                                    archive.backupInterval()
                                            .map(_ ->
                                                    CellBackup.last(parts.store()).orElse(started));
                            graphsBackedUp = graphBackup.oldest();
                            return false;
                        }));
        chores.add(
                new Chore(
                        parts,
                        "hibernation",
                        List.of(),
                        idle.round(),
                        () -> {
                            idle.run(leads());
                            if (leads()) {
                                hibernation.clean();
                            }
                            return false;
                        }));
    }

    private boolean leads() {
        return parts.cluster().isEmpty() || parts.store().leadership().leads();
    }

    public void stop() {
        chores.forEach(Chore::close);
    }

    /**
     * For metrics.
     *
     * @param paused the sum of the write pauses of the completed moves
     * @param cellBackup the age of the last one; before the first scheduled one, the time since the
     *     start
     * @param graphBackup the highest age among the graphs with scheduled backups
     */
    public record Figures(
            long moved,
            long interrupted,
            Duration paused,
            int hibernated,
            long woken,
            Optional<Duration> cellBackup,
            Optional<Duration> graphBackup) {}

    public Figures figures() {
        Moves.Totals totals = moves.totals();
        Function<Instant, Duration> age = since -> Duration.between(since, parts.store().time());
        return new Figures(
                totals.completed(),
                totals.interrupted(),
                totals.paused(),
                idle.hibernated(),
                hibernation.woken(),
                cellBackedUp.map(age),
                graphsBackedUp.map(age));
    }

    /**
     * @param graphs the names of the graph and its subgraphs
     */
    public record MovePlan(List<String> graphs, String from, String to, long bytes) {}

    /** Fails as {@link #move} would now. Only in the control cell. */
    public MovePlan previewMove(Principal principal, String graph, String cell) {
        MoveGraph.Report report = move.preview(moveRequest(principal, graph, cell));
        return new MovePlan(report.graphs(), report.from(), report.to(), report.bytes());
    }

    /**
     * Starts to move a graph with its subgraphs. Only in the control cell.
     *
     * @param graph a name of the caller's tenant, or the id of any graph
     */
    public OperationId move(Principal principal, String graph, String cell, Optional<String> key) {
        authorizer.checkOperator(principal, AccessLevel.ADMINISTER, "move a graph");
        String act = "move %s\n%s".formatted(graph, cell);
        return once.previousResult(principal, key, act)
                .map(OperationId::new)
                .orElseGet(() -> {
                    MoveGraph.Request request = moveRequest(principal, graph, cell);
                    var _ = move.preview(request);
                    return enqueue(principal, key, act, move, request);
                });
    }

    private MoveGraph.Request moveRequest(Principal principal, String graph, String cell) {
        authorizer.checkOperator(principal, AccessLevel.ADMINISTER, "move a graph");
        Placements placements = parts.cells().placements();
        try (var now = parts.store().snapshot()) {
            GraphId id =
                    (GraphId.matches(graph)
                                    ? placements.find(now, new GraphId(graph))
                                    : placements.find(now, principal.tenant(), graph))
                            .filter(row -> row.state().isLive())
                            .orElseThrow(() ->
                                    HedgerowException.of(
                                            Failure.GRAPH_NOT_FOUND,
                                            "There is no graph '%s'. The graph of another tenant needs its id"
                                                    .formatted(graph)))
                            .graph();
            return new MoveGraph.Request(
                    id.value(), parts.cells().registry().require(now, cell).number());
        }
    }

    private <Q> OperationId enqueue(
            Principal principal,
            Optional<String> key,
            String act,
            OperationType<Q> type,
            Q request) {
        var origin = Origin.of(principal.actor(), principal.tenant());
        return new OperationId(
                once.execute(
                                principal,
                                key,
                                act,
                                tx -> parts.operations().enqueue(tx, type, request, origin).value())
                        .text());
    }

    /** The id of a graph that the caller may write to the archive location. */
    private String archived(Principal principal, String what, String graph) {
        GraphId id = authorizer.entry(principal, AccessLevel.ADMINISTER, what, graph).id();
        authorizer.checkAllBranches(principal, what);
        var _ = archive.open("graphs");
        return id.value();
    }

    /** Starts to replace the stored versions of a graph by an archive. */
    public OperationId hibernate(Principal principal, String graph, Optional<String> key) {
        String id = archived(principal, "hibernate a graph", graph);
        return enqueue(
                principal, key, "hibernate " + id, hibernate, new HibernateGraph.Request(id));
    }

    /** Wakes a graph, as each request for its data does. */
    public GraphUseCases.Summary wake(Principal principal, String graph) {
        return graphs.show(
                principal,
                authorizer.graph(principal, AccessLevel.READ, "wake a graph", graph).id().value());
    }

    public OperationId backUp(Principal principal, String graph, Optional<String> key) {
        String id = archived(principal, "back up a graph", graph);
        return enqueue(principal, key, "back up " + id, graphBackup, new GraphBackup.Request(id));
    }

    /** Starts a backup of this cell, outside of its schedule. */
    public OperationId backUpCell(Principal principal, Optional<String> key) {
        authorizer.checkOperator(principal, AccessLevel.ADMINISTER, "back up a cell");
        var _ = archive.open("cells");
        return enqueue(principal, key, "back up the cell", cellBackup, new CellBackup.Request());
    }

    /** A backup in the archive location. */
    public record Archived(String id, Instant at) {}

    /** The backups of all graphs that have had a name, or else those of this cell, newest first. */
    public List<Archived> backups(Principal principal, Optional<String> graph) {
        if (graph.isPresent()) {
            authorizer.checkTenant(principal, AccessLevel.ADMINISTER, "list backups");
        } else {
            authorizer.checkOperator(
                    principal, AccessLevel.ADMINISTER, "list the backups of a cell");
        }
        return graph
                .map(name -> BackupSeries.ofGraph(archive, principal.tenant(), name))
                .orElseGet(() -> BackupSeries.ofCell(archive, CellBackup.name(parts)))
                .list()
                .stream()
                .map(id -> new Archived(id, BackupSeries.time(id)))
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
        authorizer.checkTenant(principal, AccessLevel.ADMINISTER, "restore a backup");
        var series = BackupSeries.ofGraph(archive, principal.tenant(), graph);
        return graphs.loadDump(
                principal, name, GraphBackup.read(series, series.require(backup)), key);
    }

    /** Downloads a backup of a cell into an empty directory, without a node. Returns its id. */
    public static String fetch(
            Egress.Archive archive, String cell, Optional<String> backup, Path folder) {
        var series = BackupSeries.ofCell(archive, cell);
        String id = series.require(backup);
        CellBackup.fetch(series, id, folder);
        return id;
    }

    /**
     * Exports a commit as Parquet or CSV files. A branch stands for its release, as for every
     * reader.
     */
    public static final class Exports {
        private final ServiceDependencies parts;
        private final Authorizer authorizer;
        private final IdempotentExecutor once;
        private final RowUseCases rows;
        private final ExportGraph export;

        Exports(
                ServiceDependencies parts,
                Authorizer authorizer,
                IdempotentExecutor once,
                RowUseCases rows) {
            this.parts = parts;
            this.authorizer = authorizer;
            this.once = once;
            this.rows = rows;
            export = new ExportGraph(parts);
        }

        OperationType<?> operationType() {
            return export;
        }

        /** Passes each file to the caller, the manifest last. */
        public void stream(
                Principal principal,
                String graph,
                RowUseCases.Pinned at,
                Manifest.Format format,
                BiConsumer<String, byte[]> files) {
            Graph open = authorizer.graph(principal, AccessLevel.READ, "export rows", graph);
            var _ = export.write(subject(principal, open, at, format), files, (_, _) -> {});
        }

        /**
         * Starts an export that the node writes. It uses the operator's storage, so it needs the
         * right to administer.
         */
        public OperationId start(
                Principal principal,
                String graph,
                ViewAddress at,
                Manifest.Format format,
                String to,
                Optional<String> key) {
            Graph open =
                    authorizer.graph(
                            principal, AccessLevel.ADMINISTER, "export to a location", graph);
            String act = "export %s\n%s\n%s\n%s".formatted(open.id(), at, format, to);
            return new OperationId(
                    once.previousResult(principal, key, act)
                            .orElseGet(() -> {
                                String location =
                                        parts.egress().exportLocations().open(to).toString();
                                var request =
                                        new ExportGraph.Request(
                                                subject(
                                                        principal,
                                                        open,
                                                        rows.pin(
                                                                principal,
                                                                open.id().value(),
                                                                at,
                                                                true),
                                                        format),
                                                location);
                                var origin = Origin.of(principal.actor(), principal.tenant());
                                return once.execute(
                                                principal,
                                                key,
                                                act,
                                                tx ->
                                                        parts.operations()
                                                                .enqueue(
                                                                        tx, export, request, origin)
                                                                .value())
                                        .text();
                            }));
        }

        private static ExportGraph.Subject subject(
                Principal principal, Graph graph, RowUseCases.Pinned at, Manifest.Format format) {
            return new ExportGraph.Subject(
                    graph.id().value(),
                    at.address().toString(),
                    at.commit().toString(),
                    format,
                    principal.account());
        }

        /** The rows of all exports that this process has completed. */
        public long exportedRows() {
            return export.rows();
        }
    }
}
