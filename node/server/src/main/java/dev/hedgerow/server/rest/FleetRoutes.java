package dev.hedgerow.server.rest;

import dev.hedgerow.api.Instance;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Volume;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.Target;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.ResponseFormats;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.rest.view.OperationViews;
import dev.hedgerow.service.ClusterUseCases;
import dev.hedgerow.service.Principal;
import java.util.List;
import java.util.Optional;

/** REST routes for instances and volumes. */
final class FleetRoutes {
    private final RestContext restContext;

    FleetRoutes(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/v1/instances", this::instances),
                Route.get("/v1/volumes", this::volumes));
    }

    private ClusterUseCases fleet() {
        return restContext.useCases().cluster();
    }

    private static Page.Request page(Call call) {
        return new Page.Request(RestContext.limit(call), call.query("after"));
    }

    private Reply instances(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("limit", "after"));
        var page = fleet().instances(principal, page(call));
        return Reply.ok(
                new Instance.Page(
                        page.items().stream()
                                .map(each ->
                                        instance(
                                                each,
                                                fleet().volumesOf(principal, each.id()),
                                                last(principal, "instance", each.id().value())))
                                .toList(),
                        page.next()));
    }

    private Optional<Operation> last(Principal principal, String kind, String id) {
        return fleet().lastOperation(principal, Target.shared(kind, id))
                .map(OperationViews::withoutSteps);
    }

    private Reply volumes(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("limit", "after"));
        var page = fleet().volumes(principal, page(call));
        return Reply.ok(
                new Volume.Page(
                        page.items().stream()
                                .map(each ->
                                        volume(
                                                fleet().filled(principal, each),
                                                last(principal, "volume", each.id().value())))
                                .toList(),
                        page.next()));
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
