package dev.hedgerow.simulation.fleet;

import dev.hedgerow.fleet.AllocateRequest;
import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.fleet.Instance;
import dev.hedgerow.fleet.Owner;
import dev.hedgerow.fleet.PlacementState;
import dev.hedgerow.fleet.VolumeSpec;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.simulation.InvariantViolation;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A client at one instance: it places and removes graphs, and attaches and detaches volumes. */
final class FleetClient {
    private static final List<Owner> OWNERS =
            List.of(new Owner("default", "anna"), new Owner("default", "bert"));

    /** Errors after which the outcome is unknown, or the request can be repeated. */
    private static final Set<Failure> VAGUE =
            EnumSet.of(
                    Failure.UNAVAILABLE,
                    Failure.OUTCOME_UNKNOWN,
                    Failure.SHUTTING_DOWN,
                    Failure.DISK_FULL,
                    Failure.INPUT_OUTPUT,
                    Failure.DEADLINE_EXCEEDED,
                    Failure.TRANSACTION_CONFLICT,
                    Failure.OVERLOADED);

    /** Errors for requests to volumes and nodes in the wrong state. */
    private static final Set<Failure> POLITE =
            EnumSet.of(
                    Failure.LOCKED,
                    Failure.STALE_EPOCH,
                    Failure.WRONG_STATE,
                    Failure.VOLUME_NOT_FOUND,
                    Failure.INSTANCE_NOT_FOUND);

    private final String name;
    private final ClientHistory clientHistory;
    private final SharedParts sharedParts;
    private final RandomGenerator random;
    private @Nullable AllocateRequest open;

    /** The parts that all clients of a run share. */
    record SharedParts(List<VolumeId> volumes, ReadChecker glance) {}

    FleetClient(
            String name,
            ClientHistory clientHistory,
            SharedParts sharedParts,
            RandomGenerator random) {
        this.name = name;
        this.clientHistory = clientHistory;
        this.sharedParts = sharedParts;
        this.random = random;
    }

    /** The current process of an instance. */
    record Session(
            Fleet fleet,
            RemoteStore store,
            Instance me,
            Environment environment,
            InstanceMachine host) {}

    String name() {
        return name;
    }

    boolean hasSettled() {
        return open == null;
    }

    /** Sends requests until its thread ends. */
    void work(Session session) {
        while (true) {
            // in bursts, so that requests are concurrent
            long pause = random.nextInt(4) > 0 ? 4_000_000L : 6_000_000_000L;
            session.environment().clock().sleep(Duration.ofNanos(random.nextLong(pause)));
            attempt(() -> act(session));
        }
    }

    /** Repeats the last request until its outcome is known. */
    void settle(Session session) {
        var request = open;
        if (request != null) {
            attempt(() -> allocate(session, request));
        }
    }

    /** Sends a request. It can only fail for a possible reason. */
    private static void attempt(Runnable act) {
        try {
            act.run();
        } catch (HedgerowException e) {
            if (!VAGUE.contains(e.failure()) && !POLITE.contains(e.failure())) {
                throw e;
            }
        }
    }

    private void act(Session session) {
        var fleet = session.fleet();
        switch (random.nextInt(20)) {
            case 0, 1, 2, 3, 4 ->
                    allocate(session, open == null ? draw(session.environment()) : open);
            case 5, 18 ->
                    clientHistory
                            .any(random)
                            .ifPresent(graphRecord -> remove(session, graphRecord));
            case 6, 19 ->
                    clientHistory.any(random).ifPresent(graphRecord -> clear(session, graphRecord));
            case 7, 8 -> attach(session, volume());
            case 9 -> {
                var _ = fleet.detach(volume(), session.me());
            }
            case 10 -> {
                var _ = fleet.claim(volume(), session.me().id());
            }
            case 11 -> {
                var _ = fleet.expanding(volume(), random.nextInt(3) == 0);
            }
            case 12 -> {
                var _ =
                        random.nextInt(3) == 0
                                ? fleet.cordon(session.me().id())
                                : fleet.uncordon(session.me().id());
            }
            case 13 -> sharedParts.glance().volumesOf(session);
            case 14 -> sharedParts.glance().graphsOn(session, volume());
            case 15, 16 ->
                    clientHistory
                            .any(random)
                            .ifPresent(graphRecord -> locate(session, graphRecord));
            default ->
                    clientHistory
                            .any(random)
                            .ifPresent(graphRecord -> advance(session, graphRecord));
        }
    }

    private VolumeId volume() {
        return sharedParts.volumes().get(random.nextInt(sharedParts.volumes().size()));
    }

    private AllocateRequest draw(Environment environment) {
        var known = clientHistory.any(random);
        boolean same = known.isPresent() && random.nextInt(6) == 0;
        GraphId graph = same ? known.orElseThrow().graph : new Ids(environment).graph();
        var owner = OWNERS.get(random.nextInt(OWNERS.size()));
        var tier = FleetWorkload.TIERS.get(random.nextInt(FleetWorkload.TIERS.size()));
        var request = AllocateRequest.of(owner, graph, tier);
        boolean below =
                known.isPresent()
                        && !known.orElseThrow().graph.equals(graph)
                        && random.nextInt(4) == 0;
        return below ? request.below(known.orElseThrow().graph) : request;
    }

    private void allocate(Session session, AllocateRequest request) {
        open = request;
        clientHistory.asks(request);
        boolean wasRemoved = clientHistory.page(request.graph()).removed != null;
        try {
            clientHistory.placed(request, session.fleet().allocate(request), wasRemoved);
        } catch (HedgerowException e) {
            if (VAGUE.contains(e.failure())) {
                clientHistory.page(request.graph()).unsure = true;
                clientHistory.counts().lose();
                throw e;
            }
            clientHistory.refused(request, e.failure());
        }
        open = null;
    }

    private void remove(Session session, ClientHistory.GraphRecord graphRecord) {
        boolean known = graphRecord.acknowledged != null;
        graphRecord.removalAsked = true;
        try {
            clientHistory.removed(graphRecord, session.fleet().deallocate(graphRecord.graph));
        } catch (HedgerowException e) {
            InvariantViolation.unless(
                    !known || e.failure() != Failure.PLACEMENT_NOT_FOUND,
                    "%s is not found: %s",
                    graphRecord,
                    e);
            if (e.failure() != Failure.PLACEMENT_NOT_FOUND) {
                throw e;
            }
        }
    }

    private static void clear(Session session, ClientHistory.GraphRecord graphRecord) {
        if (graphRecord.removed != null) {
            var _ = session.fleet().clear(graphRecord.graph);
        }
    }

    private void attach(Session session, VolumeId volume) {
        var tier =
                FleetWorkload.TIERS.get(
                        sharedParts.volumes().indexOf(volume) % FleetWorkload.TIERS.size());
        var _ =
                session.fleet()
                        .registerVolume(volume, new VolumeSpec("here", tier.name(), "local"));
        try {
            var _ = session.fleet().attach(volume, session.me());
        } catch (HedgerowException e) {
            sharedParts.glance().checkOtherOwner(session, volume, e);
            throw e;
        }
    }

    private void locate(Session session, ClientHistory.GraphRecord graphRecord) {
        sharedParts
                .glance()
                .locate(session, graphRecord)
                .ifPresent(placement -> {
                    if (random.nextBoolean()) {
                        sharedParts.glance().write(session, placement);
                    }
                });
    }

    private void advance(Session session, ClientHistory.GraphRecord graphRecord) {
        if (graphRecord.acknowledged != null) {
            var to = random.nextBoolean() ? PlacementState.CREATING : PlacementState.ACTIVE;
            try {
                var _ =
                        session.store()
                                .transact(tx -> session.fleet().advance(tx, graphRecord.graph, to));
            } catch (HedgerowException e) {
                InvariantViolation.unless(
                        e.failure() != Failure.PLACEMENT_NOT_FOUND, "%s is not found", graphRecord);
                throw e;
            }
        }
    }

    /** Completes the state of its volumes at the end, and removes deleted graphs from them. */
    void tidy(Session session, RegistrySnapshot registrySnapshot) {
        attempt(() -> session.fleet().uncordon(session.me().id()));
        for (VolumeId volume : sharedParts.volumes()) {
            var row = Optional.ofNullable(registrySnapshot.volumes().get(volume.value()));
            var holder = row.flatMap(known -> known.instance().or(known::intended));
            if (holder.isEmpty() || holder.get().equals(session.me().id().value())) {
                if (!session.host().settledVolumes().contains(volume)) {
                    attempt(() -> {
                        attach(session, volume);
                        session.host().settledVolumes().add(volume);
                    });
                }
                attempt(() -> session.fleet().expanding(volume, false));
            }
        }
        registrySnapshot
                .placements()
                .forEach((id, row) -> {
                    if (row.state() == PlacementState.DELETING) {
                        attempt(() -> session.fleet().clear(new GraphId(id)));
                    }
                });
    }
}
