package dev.hedgerow.fleet.registry;

import dev.hedgerow.fleet.Volume;
import dev.hedgerow.fleet.VolumeSpace;
import dev.hedgerow.fleet.VolumeSpec;
import dev.hedgerow.fleet.VolumeState;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Stores volumes and their free space as named fields. */
public final class VolumeRows {
    private VolumeRows() {}

    public static Optional<Volume> find(Reader reader, VolumeId id) {
        return reader.get(Keys.volume(id)).map(VolumeRows::volume);
    }

    public static Volume require(Reader reader, VolumeId id) {
        return find(reader, id)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.VOLUME_NOT_FOUND,
                                "unknown volume %s; a server registers its volume when it starts"
                                        .formatted(id)));
    }

    /** A volume that another row refers to. If it is missing, the registry is damaged. */
    public static Volume named(Reader reader, VolumeId id, Object by) {
        return find(reader, id)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.CORRUPT,
                                ("%s names volume %s, which is not in the "
                                                + "registry. The store is damaged; restore it from a backup")
                                        .formatted(by, id)));
    }

    public static Page<Volume> page(Reader reader, Page.Request page) {
        return RegistryRowCodec.page(
                reader,
                Keys.VOLUMES,
                page,
                after -> Keys.volume(new VolumeId(after)),
                Keys::last,
                VolumeRows::volume);
    }

    /** All live volumes of an instance. */
    public static List<Volume> of(Reader reader, InstanceId instance) {
        var volumes = new ArrayList<Volume>();
        for (Reader.Entry entry : reader.stream(Keys.volumesOf(instance))) {
            volumes.add(named(reader, new VolumeId(Keys.last(entry.key())), instance));
        }
        return volumes;
    }

    /** Writes the row with its index keys. */
    public static Volume put(Transaction tx, Volume volume) {
        Optional<InstanceId> before = find(tx, volume.id()).flatMap(Volume::instance);
        if (!volume.instance().equals(before)) {

            before.ifPresent(holder -> tx.delete(Keys.instanceVolume(holder, volume.id())));
        }
        volume.instance()
                .ifPresent(now ->
                        tx.put(Keys.instanceVolume(now, volume.id()), RegistryRowCodec.NOTHING));

        fields(volume).update(tx, Keys.volume(volume.id()));
        return volume;
    }

    public static Optional<VolumeSpace> space(Reader reader, VolumeId id) {
        return reader.get(Keys.space(id))
                .map(entry ->
                        entry.record(fields ->
                                new VolumeSpace(
                                        fields.number("bytes"), fields.number("freeBytes"))));
    }

    public static void space(Transaction tx, VolumeId id, VolumeSpace space) {
        tx.put(
                Keys.space(id),
                NamedFields.NONE
                        .with("bytes", space.bytes())
                        .with("freeBytes", space.freeBytes())
                        .tuple());
    }

    private static NamedFields fields(Volume volume) {
        return NamedFields.NONE
                .with("state", RegistryRowCodec.name(volume.state()))
                .with("epoch", volume.epoch())
                .with("instance", volume.instance().map(InstanceId::value))
                .with("zone", volume.spec().zone())
                .with("tier", volume.spec().tier())
                .with("provider", volume.spec().provider());
    }

    private static Volume volume(Reader.Entry entry) {
        return entry.record(fields -> volume(Keys.last(entry.key()), fields));
    }

    private static Volume volume(String id, NamedFields fields) {
        return new Volume(
                new VolumeId(id),
                new VolumeSpec(
                        fields.string("zone"), fields.string("tier"), fields.string("provider")),
                RegistryRowCodec.state(VolumeState.class, fields.string("state")),
                fields.find("instance", String.class).map(InstanceId::new),
                fields.number("epoch"));
    }
}
