package dev.hedgerow.fleet.registry;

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

    private Keys() {}

    static Key instance(InstanceId id) {
        return FLEET.key("instance", id.value());
    }

    static Key beat(InstanceId id) {
        return FLEET.key("beat", id.value());
    }

    static Key volume(VolumeId id) {
        return FLEET.key("volume", id.value());
    }

    public static Key space(VolumeId id) {
        return FLEET.key("space", id.value());
    }

    public static Key instanceVolume(InstanceId instance, VolumeId id) {
        return FLEET.key("instance-volume", instance.value(), id.value());
    }

    static KeyRange volumesOf(InstanceId instance) {
        return below("instance-volume", instance.value());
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
