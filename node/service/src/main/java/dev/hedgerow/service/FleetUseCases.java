package dev.hedgerow.service;

import dev.hedgerow.fleet.Instance;
import dev.hedgerow.fleet.Placement;
import dev.hedgerow.fleet.Tier;
import dev.hedgerow.fleet.Volume;
import dev.hedgerow.fleet.VolumeSpace;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.service.UseCases.ServiceDependencies;
import dev.hedgerow.service.access.Authorizer;
import dev.hedgerow.service.job.ReplaceInstance;
import java.util.List;
import java.util.Optional;

/** Lists instances, volumes and placements, and replaces lost instances. */
public final class FleetUseCases {
    private final ServiceDependencies serviceDependencies;
    private final Authorizer authorizer;
    private final ReplaceInstance replaceInstance;

    FleetUseCases(
            ServiceDependencies serviceDependencies,
            Authorizer authorizer,
            ReplaceInstance replaceInstance) {
        this.serviceDependencies = serviceDependencies;
        this.authorizer = authorizer;
        this.replaceInstance = replaceInstance;
    }

    /** A placement with the graph's name. */
    public record NamedPlacement(String name, Placement placement) {}

    /**
     * A volume and its usage.
     *
     * @param graphs the number of graphs on it with subgraphs, counted up to one page
     * @param slots the maximum number of graphs; 0 if this node does not know the tier
     * @param space of its disk, as last reported
     */
    public record VolumeUsage(Volume volume, int graphs, int slots, Optional<VolumeSpace> space) {}

    /** The volume and its usage. */
    public VolumeUsage filled(Principal principal, Volume volume) {
        authorizer.checkTenant(principal, AccessLevel.READ, "list volumes");
        int graphs =
                serviceDependencies
                        .fleet()
                        .graphsOn(volume.id(), Page.Request.first(1000))
                        .items()
                        .size();
        int slots =
                serviceDependencies.fleet().tier(volume.spec().tier()).map(Tier::slots).orElse(0);
        return new VolumeUsage(
                volume, graphs, slots, serviceDependencies.fleet().space(volume.id()));
    }

    public Page<Instance> instances(Principal principal, Page.Request page) {
        authorizer.checkTenant(principal, AccessLevel.READ, "list instances");
        return serviceDependencies.fleet().instances(page);
    }

    public Page<Volume> volumes(Principal principal, Page.Request page) {
        authorizer.checkTenant(principal, AccessLevel.READ, "list volumes");
        return serviceDependencies.fleet().volumes(page);
    }

    /** The live volumes of an instance. */
    public List<Volume> volumesOf(Principal principal, InstanceId instance) {
        authorizer.checkTenant(principal, AccessLevel.READ, "list volumes");
        return serviceDependencies.fleet().volumesOf(instance).all();
    }

    /** Starts the operation that moves the graphs of a lost instance, once for each outage. */
    public void replaceLost(Instance lost) {
        var _ = replaceInstance.startForLost(lost, Origin.of("fleet", AccessTokens.TENANT));
    }

    public NamedPlacement placement(Principal principal, String graph) {
        Graph open = authorizer.graph(principal, AccessLevel.READ, "locate a graph", graph);
        return new NamedPlacement(
                open.entry().name(), serviceDependencies.fleet().locate(open.id()));
    }
}
