package dev.hedgerow.placement;

import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.core.Route;
import java.util.List;

/** REST routes for instances and volumes. */
final class FleetRoutes {
    private final ClusterUseCases cluster;

    FleetRoutes(ClusterUseCases cluster) {
        this.cluster = cluster;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(
                        FleetEndpoints.LIST_INSTANCES,
                        (call, page) -> cluster.instances(call.principal(), page)),
                Route.of(
                        FleetEndpoints.LIST_VOLUMES,
                        (call, page) -> cluster.volumes(call.principal(), page)));
    }
}
