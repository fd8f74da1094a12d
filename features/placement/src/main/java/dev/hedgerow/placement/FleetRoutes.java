package dev.hedgerow.placement;

import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Instance;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Volume;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.ResponseFormats;
import dev.hedgerow.core.Route;
import dev.hedgerow.core.rest.OperationViews;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.Target;
import java.util.List;
import java.util.Optional;

/** REST routes for instances and volumes. */
final class FleetRoutes {
    private final ClusterUseCases cluster;

    FleetRoutes(ClusterUseCases cluster) {
        this.cluster = cluster;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(FleetEndpoints.LIST_INSTANCES, this::instances),
                Route.of(FleetEndpoints.LIST_VOLUMES, this::volumes));
    }

    private Instance.Page instances(Call call, PageRequest page) {
        Principal principal = call.principal();
        var found = cluster.instances(principal, new Page.Request(page.limit(), page.after()));
        return new Instance.Page(
                found.items().stream()
                        .map(each ->
                                instance(
                                        each,
                                        cluster.volumesOf(principal, each.id()),
                                        last(principal, "instance", each.id().value())))
                        .toList(),
                found.next());
    }

    private Optional<Operation> last(Principal principal, String kind, String id) {
        return cluster.lastOperation(principal, Target.shared(kind, id))
                .map(OperationViews::withoutSteps);
    }

    private Volume.Page volumes(Call call, PageRequest page) {
        Principal principal = call.principal();
        var found = cluster.volumes(principal, new Page.Request(page.limit(), page.after()));
        return new Volume.Page(
                found.items().stream()
                        .map(each ->
                                volume(
                                        cluster.filled(principal, each),
                                        last(principal, "volume", each.id().value())))
                        .toList(),
                found.next());
    }

    private static Instance instance(
            dev.hedgerow.fleet.Instance instance,
            List<dev.hedgerow.fleet.Volume> volumes,
            Optional<Operation> last) {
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
                volumes.stream().map(each -> each.id().value()).toList(),
                last);
    }

    private static Volume volume(
            ClusterUseCases.VolumeUsage volumeUsage, Optional<Operation> last) {
        var volume = volumeUsage.volume();
        return new Volume(
                volumeUsage.space().map(space -> space.bytes()),
                volumeUsage.space().map(space -> space.bytes() - space.freeBytes()),
                volume.id().value(),
                ResponseFormats.word(volume.state()),
                volume.spec().zone(),
                volume.spec().tier(),
                volumeUsage.graphs(),
                volumeUsage.slots(),
                volume.instance().map(InstanceId::value),
                volume.epoch(),
                last);
    }
}
