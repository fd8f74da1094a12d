package dev.hedgerow.archives;

import dev.hedgerow.core.Chore;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.Feature;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.GraphPart;
import dev.hedgerow.egress.Egress;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.store.Subspace;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;

/** Hibernation, backups in the archive location, and exports. */
public final class Archives implements Feature {
    /** Has the records of this feature, and those of moves. */
    public static final Subspace SPACE = new Subspace(32, "archives");

    private static final int OVERDUE_INTERVALS = 3;
    private static final Duration WAKE_WAIT = Duration.ofSeconds(20);
    private static final Duration IDLE = Duration.ofMinutes(1);

    private final Core core;
    private final Hibernation hibernation;
    private final HibernateGraph hibernate;
    private final IdleGraphs idle;
    private final GraphBackup graphBackup;
    private final CellBackup cellBackup;
    private final BackupCheck backupCheck;
    private final ExportGraph export;
    private final PublishGraph publish;
    private final List<Route> routes;
    private final List<Chore> chores = new CopyOnWriteArrayList<>();
    private volatile int failedChecks;
    private volatile Optional<Instant> cellBackedUp = Optional.empty();
    private volatile GraphBackup.Scheduled graphsBackedUp =
            new GraphBackup.Scheduled(Optional.empty(), 0);

    /**
     * @param id of the cluster, or of a server that runs alone
     */
    public Archives(Core core, String id) {
        this.core = core;
        hibernation = new Hibernation(core);
        hibernate = new HibernateGraph(core, hibernation);
        idle = new IdleGraphs(core, hibernate);
        graphBackup = new GraphBackup(core);
        cellBackup = new CellBackup(core, id);
        backupCheck = new BackupCheck(core);
        export = new ExportGraph(core);
        publish = new PublishGraph(core, export);
        core.graphs()
                .onUse(graph -> {
                    idle.use(graph);
                    hibernation.wake(graph, WAKE_WAIT);
                });
        core.catalog().onHibernated(Hibernation::outline);
        core.storage().onHibernated(Hibernation::storage);
        core.operationResource()
                .addGraphKinds(
                        ExportGraph.KIND,
                        PublishGraph.KIND,
                        CleanPublication.REMOVE,
                        CleanPublication.ERASE,
                        HibernateGraph.KIND,
                        GraphBackup.KIND,
                        BackupCheck.KIND);
        var archives = new ArchiveResource(core, hibernate, graphBackup, cellBackup, backupCheck);

        routes =
                Feature.join(
                        Stream.of(
                                archives.routes(),
                                publish.routes(),
                                new RestoreResource(core).routes(),
                                new ExportResource(core, export).routes()));
    }

    @Override
    public List<Route> routes() {
        return routes;
    }

    @Override
    public List<OperationType<?>> operationTypes() {
        return List.of(
                hibernate,
                graphBackup,
                cellBackup,
                backupCheck,
                export,
                publish,
                publish.cleaning(true),
                publish.cleaning(false));
    }

    @Override
    public List<GraphPart> parts() {
        return List.of(new ArchivePart(core.store(), hibernation), publish);
    }

    @Override
    public void start() {
        var origin = Origin.of("backups", AccessTokens.TENANT);
        cellBackup.schedule(origin);
        backupCheck.schedule(origin);
        Egress.Archive archive = core.egress().archive();
        if (archive.address().isEmpty()) {
            return;
        }
        Instant started = core.store().time();
        chores.add(
                new Chore(
                        core.engine(),
                        "backup-ages",
                        List.of(GraphBackup.keys(), BackupCheck.FAILED.range()),
                        IDLE,
                        () -> {
                            cellBackedUp =
                                    archive.backupInterval()
                                            .map(_ ->
                                                    CellBackup.last(core.store()).orElse(started));
                            graphsBackedUp = graphBackup.scheduled();
                            failedChecks = BackupCheck.failures(core).size();
                            return false;
                        }));
        chores.add(
                new Chore(
                        core.engine(),
                        "hibernation",
                        List.of(),
                        idle.round(),
                        () -> {
                            idle.run(core.leads());
                            if (core.leads()) {
                                hibernation.clean();
                            }
                            return false;
                        }));
    }

    @Override
    public void close() {
        chores.forEach(Chore::close);
    }

    /** The age of the cell's last backup, if it has missed three scheduled ones. */
    public Optional<Duration> overdue() {
        return core.egress()
                .archive()
                .backupInterval()
                .flatMap(interval ->
                        cellBackedUp
                                .map(known ->
                                        Duration.between(
                                                CellBackup.last(core.store()).orElse(known),
                                                core.store().time()))
                                .filter(age ->
                                        age.compareTo(interval.multipliedBy(OVERDUE_INTERVALS))
                                                > 0));
    }

    public Hibernation hibernation() {
        return hibernation;
    }

    public GraphBackup graphBackup() {
        return graphBackup;
    }

    /**
     * For metrics.
     *
     * @param exported the rows of the exports that this process has completed
     * @param cellBackup the age of the last one; before the first scheduled one, the time since the
     *     start
     * @param graphBackup the highest age among the graphs with scheduled backups
     * @param overdueGraphs those of them that have missed three
     * @param failedChecks the graphs, and the cell, whose last check of a backup has failed
     */
    public record Figures(
            int hibernated,
            long woken,
            long exported,
            Optional<Duration> cellBackup,
            Optional<Duration> graphBackup,
            Optional<Duration> backupInterval,
            int overdueGraphs,
            int failedChecks) {}

    public Figures figures() {
        Function<Instant, Duration> age = since -> Duration.between(since, core.store().time());
        return new Figures(
                idle.hibernated(),
                hibernation.woken(),
                export.rows(),
                cellBackedUp.map(age),
                graphsBackedUp.oldest().map(age),
                core.egress().archive().backupInterval(),
                graphsBackedUp.overdue(),
                failedChecks);
    }

    /** Downloads a backup of a cell into an empty directory, without a server. Returns its id. */
    public static String fetch(
            Egress.Archive archive, String cell, Optional<String> backup, Path folder) {
        var series = BackupSeries.ofCell(archive, cell);
        String id = series.require(backup);
        CellBackup.fetch(series, id, folder);
        return id;
    }
}
