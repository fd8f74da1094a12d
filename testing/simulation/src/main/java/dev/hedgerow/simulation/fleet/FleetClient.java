package dev.hedgerow.simulation.fleet;

import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.fleet.Instance;
import dev.hedgerow.fleet.VolumeSpec;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.VolumeId;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/** A client at one instance: it places and removes graphs, and attaches volumes. */
final class FleetClient {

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

    /** Sends requests until its thread ends. */
    void work(Session session) {
        while (true) {
            // in bursts, so that requests are concurrent
            long pause = random.nextInt(4) > 0 ? 4_000_000L : 6_000_000_000L;
            session.environment().clock().sleep(Duration.ofNanos(random.nextLong(pause)));
            attempt(() -> act(session));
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
            case 7, 8, 9 -> attach(session, volume());
            case 13 -> sharedParts.glance().volumesOf(session);
            case 10, 11, 14, 15 -> sharedParts.glance().write(session, fleet.volume(volume()));
            default -> {
                var client =
                        new PlacementClient(
                                session.store(), session.environment(), clientHistory, random);
                client.found();
                client.act();
            }
        }
    }

    private VolumeId volume() {
        return sharedParts.volumes().get(random.nextInt(sharedParts.volumes().size()));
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

    /** Completes the state of its volumes at the end. */
    void tidy(Session session, RegistrySnapshot registrySnapshot) {

        for (VolumeId volume : sharedParts.volumes()) {
            var row = Optional.ofNullable(registrySnapshot.volumes().get(volume.value()));
            var holder = row.flatMap(RegistrySnapshot.Volume::instance);
            if (holder.isEmpty() || holder.get().equals(session.me().id().value())) {
                if (!session.host().settledVolumes().contains(volume)) {
                    attempt(() -> {
                        attach(session, volume);
                        session.host().settledVolumes().add(volume);
                    });
                }
            }
        }
    }
}
