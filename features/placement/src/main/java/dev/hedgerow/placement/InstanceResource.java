package dev.hedgerow.placement;

import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Instance;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Volume;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.operation.OperationViews;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.fleet.VolumeSpace;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.machines.Disk;
import dev.hedgerow.machines.Inventory;
import dev.hedgerow.machines.Machine;
import dev.hedgerow.machines.Machines;
import dev.hedgerow.machines.Machines.Change;
import dev.hedgerow.operations.Target;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The instances and volumes of this cell, and the machines and disks of the provider. The routes of
 * the provider run in the control cell.
 */
record InstanceResource(Core core, Fleet fleet, Optional<Machines> machines) {
    private static final String CHANGE_INSTANCES_AND_VOLUMES = "change instances and volumes";
    private static final String LIST_INSTANCES = "list instances";

    List<Route> routes() {
        return List.of(
                Route.of(FleetEndpoints.LIST_INSTANCES, this::instances),
                Route.of(FleetEndpoints.LIST_VOLUMES, this::volumes),
                Route.of(FleetEndpoints.SHOW_PROVIDER, (call, _) -> provider(call.principal())),
                Route.of(FleetEndpoints.START_PROVIDER_TASK, this::start)
                        .needs(Privilege.ADMINISTER, CHANGE_INSTANCES_AND_VOLUMES));
    }

    private Instance.Page instances(Call call, PageRequest page) {
        core.authorizer().checkOperator(call.principal(), Privilege.READ, LIST_INSTANCES);
        var found = fleet.instances(new Page.Request(page.limit(), page.after()));
        return new Instance.Page(
                found.items().stream().map(each -> instance(call.principal(), each)).toList(),
                found.next());
    }

    private Instance instance(Principal principal, dev.hedgerow.fleet.Instance instance) {
        var spec = instance.spec();
        var capacity = spec.capacity();
        return new Instance(
                instance.id().value(),
                ResponseFormats.word(instance.state()),
                spec.address(),
                spec.zone(),
                spec.tier(),
                Optional.of(
                        new Instance.Capacity(
                                capacity.graphs(), capacity.bytes(), capacity.memoryBytes())),
                Optional.of(ResponseFormats.time(instance.beat())),
                instance.epoch(),
                fleet.volumesOf(instance.id()).stream().map(each -> each.id().value()).toList(),
                lastOperation(principal, "instance", instance.id().value()));
    }

    private Volume.Page volumes(Call call, PageRequest page) {
        core.authorizer().checkOperator(call.principal(), Privilege.READ, "list volumes");
        var found = fleet.volumes(new Page.Request(page.limit(), page.after()));
        return new Volume.Page(
                found.items().stream().map(each -> volume(call.principal(), each)).toList(),
                found.next());
    }

    private Volume volume(Principal principal, dev.hedgerow.fleet.Volume volume) {
        Optional<VolumeSpace> space = fleet.space(volume.id());
        return new Volume(
                space.map(VolumeSpace::bytes),
                space.map(each -> each.bytes() - each.freeBytes()),
                volume.id().value(),
                ResponseFormats.word(volume.state()),
                volume.spec().zone(),
                volume.spec().tier(),
                volume.instance().isPresent() ? Math.toIntExact(core.graphs().count()) : 0,
                core.cells().link().topology().tier().slots(),
                volume.instance().map(InstanceId::value),
                volume.epoch(),
                lastOperation(principal, "volume", volume.id().value()));
    }

    private Optional<Operation> lastOperation(Principal principal, String kind, String id) {

        return core.operations()
                .latest(Target.shared(kind, id))
                .filter(each -> each.origin().tenant().equals(principal.tenant()))
                .map(OperationViews::withoutSteps);
    }

    private Volume.Provider provider(Principal principal) {
        core.authorizer().checkOperator(principal, Privilege.READ, LIST_INSTANCES);
        if (machines.isEmpty()) {
            return new Volume.Provider("none", List.of(), List.of(), List.of());
        }
        Inventory all = machines.get().inventory();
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
                lastOperation(principal, "instance", machine.id().value()));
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
                lastOperation(principal, "volume", disk.id().value()));
    }

    /** Starts a change of an instance or a volume. */
    private Operation start(Call call, Volume.ProviderTask body) {
        Machines.Change change = change(body);
        core.authorizer()
                .checkOperator(
                        call.principal(), Privilege.ADMINISTER, CHANGE_INSTANCES_AND_VOLUMES);
        Machines provided =
                machines.orElseThrow(() ->
                        HedgerowException.of(
                                Failure.WRONG_STATE,
                                "This fleet has no volume provider: start the servers of its control cell with --provider"));
        Inventory known = provided.inventory();
        return core.operationResource()
                .start(
                        call,
                        change.toString(),
                        tx -> provided.start(tx, change, known, call.principal().origin()));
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
                            ("Unknown task kind '%.64s': expected replace-instance, create-volume, grow-volume,"
                                            + " snapshot-volume or delete-snapshot")
                                    .formatted(task.kind()));
        };
    }

    private static <T> Optional<T> only(Volume.ProviderTask task, String name, Optional<T> field) {
        if (Stream.of(task.spare(), task.gibibytes(), task.snapshot())
                        .filter(Optional::isPresent)
                        .count()
                > field.stream().count()) {
            throw Call.invalid(
                    "The task %s accepts only the fields 'target' and '%s'"
                            .formatted(task.kind(), name));
        }
        return field;
    }

    private static <T> T required(Volume.ProviderTask task, String name, Optional<T> field) {
        return only(task, name, field)
                .orElseThrow(() ->
                        Call.invalid(
                                "The task %s requires the field '%s'"
                                        .formatted(task.kind(), name)));
    }
}
