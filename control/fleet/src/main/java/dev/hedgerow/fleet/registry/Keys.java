package dev.hedgerow.fleet.registry;

import dev.hedgerow.fleet.Owner;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Tuple;

/**
 * Builds the store keys of the fleet's registry. The package page of {@code dev.hedgerow.fleet}
 * lists them.
 */
public final class Keys {
    private static final Subspace FLEET = new Subspace(17, "fleet");

    static final KeyRange INSTANCES = below("instance");
    static final KeyRange VOLUMES = below("volume");
    public static final KeyRange PLACEMENTS = below("placement");

    private Keys() {}

    static Key instance(InstanceId id) {
        return FLEET.key("instance", id.value());
    }

    static Key beat(InstanceId id) {
        return FLEET.key("beat", id.value());
    }

    public static Key tierInstance(String tier, InstanceId id) {
        return FLEET.key("tier-instance", tier, id.value());
    }

    static Key volume(VolumeId id) {
        return FLEET.key("volume", id.value());
    }

    public static Key space(VolumeId id) {
        return FLEET.key("space", id.value());
    }

    public static Key tierVolume(String tier, VolumeId id) {
        return FLEET.key("tier-volume", tier, id.value());
    }

    public static KeyRange volumesOfTier(String tier) {
        return below("tier-volume", tier);
    }

    public static Key instanceVolume(InstanceId instance, VolumeId id) {
        return FLEET.key("instance-volume", instance.value(), id.value());
    }

    static KeyRange volumesOf(InstanceId instance) {
        return below("instance-volume", instance.value());
    }

    public static Key placement(GraphId graph) {
        return FLEET.key("placement", graph.value());
    }

    public static Key volumeGraph(VolumeId volume, boolean subgraph, GraphId graph) {
        return FLEET.key("volume-graph", volume.value(), subgraph, graph.value());
    }

    static Key graphCount(VolumeId volume) {
        return FLEET.key("volume-graphs", volume.value());
    }

    static Key promisedBytes(VolumeId volume) {
        return FLEET.key("volume-promised", volume.value());
    }

    static Key graphCount(InstanceId instance) {
        return FLEET.key("instance-graphs", instance.value());
    }

    /** Graphs with a slot, and subgraphs. */
    public static KeyRange graphsOn(VolumeId volume) {
        return below("volume-graph", volume.value());
    }

    public static KeyRange slotsOf(VolumeId volume) {
        return below("volume-graph", volume.value(), false);
    }

    public static Key parentGraph(GraphId parent, GraphId graph) {
        return FLEET.key("parent-graph", parent.value(), graph.value());
    }

    public static KeyRange subgraphsOf(GraphId parent) {
        return below("parent-graph", parent.value());
    }

    public static Key ownerGraph(Owner owner, GraphId graph) {
        return FLEET.key("owner-graph", owner.tenant(), owner.name(), graph.value());
    }

    public static KeyRange graphsOf(Owner owner) {
        return below("owner-graph", owner.tenant(), owner.name());
    }

    /** The last element of an index key, which is an id. */
    public static String last(Key key) {
        Tuple tuple = key.tuple();
        return tuple.string(tuple.size() - 1);
    }

    private static KeyRange below(Object... prefix) {
        return KeyRange.below(FLEET, Tuple.of(prefix));
    }
}
