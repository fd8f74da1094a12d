package dev.hedgerow.placement;

import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Volume;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.OperationResource;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.ResponseFormats;
import dev.hedgerow.core.Route;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.machines.Disk;
import dev.hedgerow.machines.Inventory;
import dev.hedgerow.machines.Machine;
import dev.hedgerow.machines.Machines.Change;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** REST routes for the machines and volumes of the provider. */
final class ProviderRoutes {

    private final ClusterUseCases cluster;
    private final OperationResource operations;

    ProviderRoutes(ClusterUseCases cluster, OperationResource operations) {
        this.cluster = cluster;
        this.operations = operations;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(FleetEndpoints.SHOW_PROVIDER, (call, _) -> show(call)),
                Route.of(FleetEndpoints.START_PROVIDER_TASK, this::start)
                        .needs(Privilege.ADMINISTER, "change instances and volumes"));
    }

    private Volume.Provider show(Call call) {
        Principal principal = call.principal();
        Inventory all = cluster.inventory(principal);
        return new Volume.Provider(
                all.provider(),
                all.machines().stream().map(each -> view(principal, all, each)).toList(),
                all.disks().stream().map(each -> view(principal, all, each)).toList(),
                all.problems());
    }

    private Volume.Machine view(Principal principal, Inventory all, Machine machine) {
        return new Volume.Machine(
                machine.id().value(),
                machine.handle(),
                machine.zone(),
                all.state(machine),
                all.disksOf(machine.id()).stream().map(each -> each.id().value()).toList(),
                cluster.lastOperation(principal, "instance", machine.id().value()));
    }

    private Volume.Disk view(Principal principal, Inventory all, Disk disk) {
        List<Volume.Snapshot> snapshots =
                all.snapshots().stream()
                        .filter(each -> each.volume().equals(disk.id()))
                        .map(each ->
                                new Volume.Snapshot(
                                        each.name(),
                                        each.handle(),
                                        each.state(),
                                        ResponseFormats.time(each.created())))
                        .toList();
        return new Volume.Disk(
                disk.id().value(),
                disk.handle(),
                disk.zone(),
                disk.gibibytes(),
                disk.epoch(),
                disk.holder().map(InstanceId::value),
                all.cellOf(disk.id()).map(status -> status.cell().name()),
                snapshots,
                cluster.lastOperation(principal, "volume", disk.id().value()));
    }

    private Operation start(Call call, Volume.ProviderTask body) {
        OperationId id = cluster.start(call.principal(), change(body), call.key());
        return operations.show(call.principal(), id);
    }

    private static Change change(Volume.ProviderTask task) {
        String target = task.target();
        return switch (task.kind()) {
            case "replace-instance" ->
                    new Change.Replace(
                            new InstanceId(target),
                            only(task, "spare", task.spare()).map(InstanceId::new));
            case "create-volume" ->
                    new Change.Create(
                            new InstanceId(target), required(task, "gibibytes", task.gibibytes()));
            case "grow-volume" ->
                    new Change.Grow(
                            new VolumeId(target), required(task, "gibibytes", task.gibibytes()));
            case "snapshot-volume" ->
                    new Change.Snapshot(
                            new VolumeId(target), required(task, "snapshot", task.snapshot()));
            case "delete-snapshot" ->
                    new Change.DeleteSnapshot(
                            new VolumeId(target), required(task, "snapshot", task.snapshot()));
            default ->
                    throw Call.invalid(
                            "'%.64s' is not a kind: expected replace-instance, create-volume, grow-volume, snapshot-volume or delete-snapshot"
                                    .formatted(task.kind()));
        };
    }

    private static <T> Optional<T> only(Volume.ProviderTask task, String name, Optional<T> field) {
        if (Stream.of(task.spare(), task.gibibytes(), task.snapshot())
                        .filter(Optional::isPresent)
                        .count()
                > field.stream().count()) {
            throw Call.invalid("%s takes only 'target' and '%s'".formatted(task.kind(), name));
        }
        return field;
    }

    private static <T> T required(Volume.ProviderTask task, String name, Optional<T> field) {
        return only(task, name, field)
                .orElseThrow(() -> Call.invalid("%s needs '%s'".formatted(task.kind(), name)));
    }
}
