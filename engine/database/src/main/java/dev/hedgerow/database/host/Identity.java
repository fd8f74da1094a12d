package dev.hedgerow.database.host;

import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.fleet.InstanceState;
import dev.hedgerow.kernel.DiskBudget;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Tuple;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The identity of this server. It is in the file {@code identity} of the data directory, because
 * all servers of a cluster have the same store. The incarnation grows with each start.
 *
 * <p>The store has the identity of the server that created it. A data directory from a backup has
 * no file, and its server continues as that one, unless its cluster has removed it.
 *
 * @param incarnation 0 until a process has opened the store
 * @param epoch of the volume, written after the store has it; 0 if no server has recorded one
 */
public record Identity(InstanceId instance, VolumeId volume, long incarnation, long epoch) {
    private static final Subspace SERVER = new Subspace(21, "node");
    private static final String FILE = "identity";

    public Identity(InstanceId instance, VolumeId volume, long incarnation) {
        this(instance, volume, incarnation, 0);
    }

    public Identity withEpoch(long next) {
        return new Identity(instance, volume, incarnation, next);
    }

    /**
     * Opens the budget of a locked data directory. If the store has no room, the derived files go
     * now, since it opens before their owners.
     */
    public static DiskBudget openBudget(Path data) {
        Path volumes = data.resolve("volumes");
        if (data.toFile().getUsableSpace() < DiskBudget.RESERVE) {
            DurableFiles.names(volumes)
                    .forEach(volume ->
                            DurableFiles.delete(volumes.resolve(volume).resolve("snapshots")));
        }
        return DiskBudget.open(data);
    }

    /** Returns the directory of the volume's derived files, and creates it if it is missing. */
    public Path files(Path data) {
        Path directory =
                data.toAbsolutePath().normalize().resolve("volumes").resolve(volume.value());
        DurableFiles.make(directory);
        return directory;
    }

    /** Whether the store of a data directory is empty, although a process has opened it before. */
    public static boolean hasLostStore(Path data) {
        return DurableFiles.names(data.resolve("store")).isEmpty()
                && read(data).filter(identity -> identity.incarnation > 0).isPresent();
    }

    /**
     * Returns the identity for this start, and writes it to the file.
     *
     * @param isGivenUp whether the earlier one must be replaced
     */
    public static Identity next(
            Path data, Store store, Environment environment, Predicate<Identity> isGivenUp) {
        Identity before = read(data).orElseGet(() -> ofStore(store, new Ids(environment)));
        if (isGivenUp.test(before)) {
            var ids = new Ids(environment);
            before = new Identity(ids.instance(), ids.volume(), 0);
        }
        long time = store.time().toEpochMilli();
        // Two processes never have the same incarnation, even if a backup was restored.
        var next =
                new Identity(
                        before.instance,
                        before.volume,
                        Math.max(time, before.incarnation + 1),
                        before.epoch);
        next.write(data);
        return next;
    }

    /** Whether the cluster has removed this instance. */
    public boolean isRetired(Store store, Environment environment) {
        try (var now = store.snapshot()) {
            return new Fleet(store, environment)
                    .instance(now, instance)
                    .filter(row -> row.state() == InstanceState.RETIRED)
                    .isPresent();
        }
    }

    /** Creates the identity of a new server, which joins a cluster. */
    public static Identity create(Path data, Environment environment) {
        return read(data)
                .orElseGet(() -> {
                    var ids = new Ids(environment);
                    var identity = new Identity(ids.instance(), ids.volume(), 0);
                    identity.write(data);
                    return identity;
                });
    }

    private static Identity ofStore(Store store, Ids ids) {
        Key key = SERVER.key("identity");
        return store.transact(tx ->
                tx.get(key)
                        .map(entry -> decode(entry.tuple()))
                        .orElseGet(() -> {
                            var identity = new Identity(ids.instance(), ids.volume(), 0);
                            tx.put(
                                    key,
                                    Tuple.of(
                                            identity.instance.value(),
                                            identity.volume.value(),
                                            identity.incarnation));
                            return identity;
                        }));
    }

    private static Identity decode(Tuple row) {
        return new Identity(
                new InstanceId(row.string(0)), new VolumeId(row.string(1)), row.number(2));
    }

    /** Reads the identity of a data directory, which has none before the first start. */
    public static Optional<Identity> read(Path data) {
        Path file = data.resolve(FILE);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            String[] words = Files.readString(file).strip().split(" ", -1);
            return Optional.of(
                    new Identity(
                            new InstanceId(words[0]),
                            new VolumeId(words[1]),
                            Long.parseLong(words[2]),
                            Long.parseLong(words[3])));
        } catch (IOException | RuntimeException e) {
            throw HedgerowException.corrupt(
                    e,
                    "The file %s is corrupt or unreadable, so the data directory cannot be identified: check the file's permissions, or restore a backup"
                            .formatted(file));
        }
    }

    public void write(Path data) {
        DurableFiles.write(
                data.resolve(FILE),
                "%s %s %d %d\n"
                        .formatted(instance, volume, incarnation, epoch)
                        .getBytes(StandardCharsets.US_ASCII));
    }
}
