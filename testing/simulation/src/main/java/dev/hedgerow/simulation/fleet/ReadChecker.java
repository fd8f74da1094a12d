package dev.hedgerow.simulation.fleet;

import dev.hedgerow.fleet.Volume;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.simulation.InvariantViolation;
import java.nio.charset.StandardCharsets;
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
            List<Volume> answer = session.fleet().volumesOf(instance);
            then(session)
                    .ifPresent(registrySnapshot -> {
                        List<String> truth = registrySnapshot.volumesOf(instance.value());

                        InvariantViolation.unless(
                                answer.stream()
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

    /** Writes into a volume's folder. A process that gets the folder must own the volume. */
    void write(FleetClient.Session session, Volume volume) {
        var folder = session.fleet().folder(volume);
        boolean mine =
                diskInspector.holder(volume.id()).equals(Optional.of(session.host().mount()));
        var manifest = diskInspector.manifest(volume.id());
        InvariantViolation.unless(
                mine
                        && manifest.flatMap(DiskInspector.Manifest::instance)
                                .equals(Optional.of(session.me().id().value()))
                        && manifest.orElseThrow().epoch() >= volume.epoch(),
                "%s was given %s, but the disk is held by %s and says %s",
                session.host(),
                folder,
                diskInspector.holder(volume.id()),
                manifest);

        DurableFiles.write(
                folder.resolve("note-" + compared),
                volume.toString().getBytes(StandardCharsets.UTF_8));
        compared++;
    }
}
