package dev.hedgerow.placement;

import dev.hedgerow.archives.Archives;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.core.Chore;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.Feature;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.GraphPart;
import dev.hedgerow.database.host.ModelNeeds;
import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.machines.AutomaticReplacement;
import dev.hedgerow.machines.Machines;
import dev.hedgerow.machines.Provider;
import dev.hedgerow.moves.Moves;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Origin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Moves of graphs, the cells and tiers of a fleet, and the members of a cluster. */
public final class GraphPlacement implements Feature {
    /** The longest retention, of a cluster and of a single server. */
    public static final int RETENTION_DAYS_MAX = 3_650;

    private static final Duration IDLE = Duration.ofMinutes(1);

    private final Core core;
    private final Moves moves;
    private final MoveGraph move;
    private final EraseCopy eraseCopy;
    private final RestoredCell restored;
    private final CellResource fleet;
    private final Optional<Machines> machines;
    private final List<Route> routes;
    private final Archives archives;
    private final FleetHealth health;
    private final Optional<AutomaticReplacement> replacement;
    private final List<Chore> chores = new CopyOnWriteArrayList<>();

    /**
     * @param instances the instances and volumes of this cell
     * @param provider of machines; empty if the operator starts them
     * @param replaceAfter empty if the operator starts each replacement
     */
    public GraphPlacement(
            Core core,
            Archives archives,
            Events events,
            Fleet instances,
            Optional<Provider> provider,
            Optional<Duration> replaceAfter) {
        this.archives = archives;
        this.core = core;
        CellLink link = core.cells().link();
        Path data =
                Objects.requireNonNull(
                        core.graphs().temporaryFolder().toAbsolutePath().getParent());
        moves =
                new Moves(
                        link.self(),
                        core.store(),
                        new GraphCargo(
                                core, new RetainedCopies(core, archives.graphBackup())::mayDrop),
                        LinkCalls.open(core),
                        Moves.Settings.standard(data.toFile()::getUsableSpace),
                        core.environment());
        link.serve(LinkCalls.METHOD, moves::handle);
        restored = new RestoredCell(core, moves, core.engine().deletion());
        move = new MoveGraph(core, moves, archives.hibernation());
        eraseCopy = new EraseCopy(core, moves, archives.hibernation());
        fleet = new CellResource(core, instances, move);
        machines = provider.map(new MachineLayers(core, events, AccessTokens.TENANT)::open);
        health = new FleetHealth(core, events);
        var origin = Origin.of("replace-after", AccessTokens.TENANT);
        replacement =
                replaceAfter.flatMap(after -> machines.map(each -> each.automatic(after, origin)));
        routes =
                Feature.join(
                        Stream.of(
                                new MoveResource(core, move).routes(),
                                fleet.routes(),
                                new InstanceResource(core, instances, machines).routes(),
                                new ClusterResource(core, instances).routes()));
    }

    @Override
    public List<Route> routes() {
        return routes;
    }

    @Override
    public List<OperationType<?>> operationTypes() {
        var types = new ArrayList<OperationType<?>>(List.of(move, eraseCopy));
        types.addAll(fleet.operationTypes());
        machines.ifPresent(each -> types.addAll(each.operationTypes()));
        return types;
    }

    @Override
    public List<GraphPart> parts() {
        return List.of(new MovePart(eraseCopy, new ModelNeeds(core.graphs(), core.queries())));
    }

    /** Gives up the graphs that have moved since the backup from which this cell was restored. */
    public void afterRestore() {
        restored.reconcile();
    }

    @Override
    public void start() {
        chores.add(
                new Chore(
                        core.engine(),
                        "moves",
                        List.of(Moves.keys()),
                        IDLE,
                        () -> moves.settle(core.leads())));
        watch("alerts", () -> health.check(archives::overdue, fleet::findings));
        if (core.cells().link().isControl()) {
            replacement.ifPresent(each -> watch("replacements", () -> health.repair(each)));
            chores.add(
                    new Chore(
                            core.engine(),
                            "placements",
                            List.of(MoveGraph.keys()),
                            IDLE,
                            move::settle));
        }
    }

    private void watch(String name, Runnable round) {
        chores.add(
                new Chore(
                        core.engine(),
                        name,
                        List.of(),
                        FleetHealth.ROUND,
                        () -> {
                            round.run();
                            return false;
                        }));
    }

    @Override
    public void close() {
        chores.forEach(Chore::close);
    }

    /** What this server has moved, for metrics. */
    public Moves.Totals moved() {
        return moves.totals();
    }

    /**
     * The differences that the last comparison of registry and cells has left; 0 outside the
     * control cell.
     */
    public long findings() {
        return fleet.findings();
    }
}
