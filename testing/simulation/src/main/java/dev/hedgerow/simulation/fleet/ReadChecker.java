package dev.hedgerow.simulation.fleet;

import dev.hedgerow.fleet.Volume;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.simulation.InvariantViolation;
import java.util.List;
import java.util.Optional;

/** Calls the fleet's queries and compares each result with the registry at the same timestamp. */
final class ReadChecker {
    private final RemoteStore.Network network;
    private final List<InstanceId> instances;

    ReadChecker(RemoteStore.Network network, List<InstanceId> instances) {
        this.network = network;
        this.instances = instances;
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
                    });
        }
    }

    /** Only the newest process of an instance may renew its heartbeat. */
    void heartbeat(FleetClient.Session session) {
        var _ = session.fleet().heartbeat(session.me());
        then(session)
                .ifPresent(registry -> {
                    var row = registry.instances().get(session.me().id().value());
                    InvariantViolation.unless(
                            row != null && row.epoch() == session.me().epoch(),
                            "%s was accepted, but the registry has %s",
                            session.me(),
                            row);
                });
    }
}
