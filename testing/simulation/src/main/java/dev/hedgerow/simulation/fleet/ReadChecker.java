package dev.hedgerow.simulation.fleet;

import dev.hedgerow.fleet.InstanceState;
import dev.hedgerow.fleet.InstanceVolumes;
import dev.hedgerow.fleet.Placement;
import dev.hedgerow.fleet.VolumeState;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.simulation.InvariantViolation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Calls the fleet's queries and compares each result with the registry at the same timestamp. */
final class ReadChecker {
    private final RemoteStore.Network network;
    private final DiskInspector diskInspector;
    private final List<InstanceId> instances;
    private long compared;

    ReadChecker(
            RemoteStore.Network network, DiskInspector diskInspector, List<InstanceId> instances) {
        this.network = network;
        this.diskInspector = diskInspector;
        this.instances = instances;
    }

    /** The number of compared results. */
    long compared() {
        return compared;
    }

    /** The registry at the timestamp of the last response; empty if the store is down by now. */
    private Optional<RegistrySnapshot> then(FleetClient.Session session) {
        CommitTimestamp at = session.store().lastStamp();
        var server = network.server();
        if (server == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(server.audit().read(server.store(), at));
        } catch (HedgerowException _) {
            return Optional.empty();
        }
    }

    void volumesOf(FleetClient.Session session) {
        for (InstanceId instance : instances) {
            InstanceVolumes answer = session.fleet().volumesOf(instance);
            then(session)
                    .ifPresent(registrySnapshot -> {
                        List<String> truth = registrySnapshot.volumesOf(instance.value());
                        Class<?> kind =
                                truth.isEmpty()
                                        ? InstanceVolumes.None.class
                                        : truth.size() > 1
                                                ? InstanceVolumes.Several.class
                                                : volume(registrySnapshot, truth.getFirst())
                                                                .expanding()
                                                        ? InstanceVolumes.Expansion.class
                                                        : InstanceVolumes.One.class;
                        InvariantViolation.unless(
                                answer.getClass().equals(kind)
                                        && answer.all().stream()
                                                .map(each -> each.id().value())
                                                .toList()
                                                .equals(truth),
                                "%s has %s, but the answer was %s",
                                instance,
                                truth,
                                answer);
                        compared++;
                    });
        }
    }

    private static RegistrySnapshot.Volume volume(RegistrySnapshot registrySnapshot, String id) {
        return java.util.Objects.requireNonNull(registrySnapshot.volumes().get(id));
    }

    void graphsOn(FleetClient.Session session, VolumeId volume) {
        var all = new ArrayList<String>();
        Page<Placement> page = session.fleet().graphsOn(volume, Page.Request.first(100));
        page.items().forEach(each -> all.add(each.graph().value()));
        then(session)
                .ifPresent(registrySnapshot -> {
                    InvariantViolation.unless(
                            all.equals(registrySnapshot.graphsOn(volume.value())),
                            "%s has %s, but the answer was %s",
                            volume,
                            registrySnapshot.graphsOn(volume.value()),
                            all);
                    compared++;
                });
    }

    Optional<Placement> locate(FleetClient.Session session, ClientHistory.GraphRecord graphRecord) {
        boolean known = graphRecord.acknowledged != null;
        try {
            Placement placement = session.fleet().locate(graphRecord.graph);
            then(session).ifPresent(registrySnapshot -> compare(registrySnapshot, placement));
            return Optional.of(placement);
        } catch (HedgerowException e) {
            InvariantViolation.unless(
                    e.failure() != Failure.PLACEMENT_NOT_FOUND
                            || !known
                            || graphRecord.removalAsked,
                    "%s is not found: %s",
                    graphRecord,
                    e);
            if (e.failure() == Failure.PLACEMENT_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private void compare(RegistrySnapshot registrySnapshot, Placement placement) {
        var row = registrySnapshot.placements().get(placement.graph().value());
        InvariantViolation.unless(row != null, "%s is nowhere", placement);
        var truth = java.util.Objects.requireNonNull(row);
        var volume = volume(registrySnapshot, truth.volume());
        Optional<String> host =
                volume.instance()
                        .filter(_ -> volume.state() == VolumeState.ATTACHED)
                        .filter(id -> serves(registrySnapshot, id));
        InvariantViolation.unless(
                placement.volume().value().equals(truth.volume())
                        && placement.state() == truth.state()
                        && placement.route().epoch() == volume.epoch()
                        && placement
                                .route()
                                .host()
                                .map(each -> each.instance().value())
                                .equals(host),
                "%s is %s on %s, but the answer was %s",
                placement.graph(),
                truth,
                volume,
                placement);
        compared++;
    }

    private static boolean serves(RegistrySnapshot registrySnapshot, String id) {
        var state = java.util.Objects.requireNonNull(registrySnapshot.instances().get(id)).state();
        return state != InstanceState.LOST && state != InstanceState.RETIRED;
    }

    /**
     * If a process gets another owner for a volume, it must not have attached the volume itself.
     */
    void checkOtherOwner(FleetClient.Session session, VolumeId volume, HedgerowException refusal) {
        InvariantViolation.unless(
                !String.valueOf(refusal.getMessage()).contains("by another process")
                        || !diskInspector
                                .holder(volume)
                                .equals(Optional.of(session.host().mount())),
                "%s has the lock of %s itself: %s",
                session.host(),
                volume,
                refusal);
    }

    /** Writes into a graph's folder. A process that gets the folder must own the volume. */
    void write(FleetClient.Session session, Placement placement) {
        var folder = session.fleet().folder(placement);
        boolean mine =
                diskInspector
                        .holder(placement.volume())
                        .equals(Optional.of(session.host().mount()));
        var manifest = diskInspector.manifest(placement.volume());
        InvariantViolation.unless(
                mine
                        && manifest.flatMap(DiskInspector.Manifest::instance)
                                .equals(Optional.of(session.me().id().value()))
                        && manifest.orElseThrow().epoch() >= placement.route().epoch(),
                "%s was given %s, but the disk is held by %s and says %s",
                session.host(),
                folder,
                diskInspector.holder(placement.volume()),
                manifest);
        DurableFiles.make(folder);
        DurableFiles.write(
                folder.resolve("note"), placement.toString().getBytes(StandardCharsets.UTF_8));
        compared++;
    }
}
