package dev.hedgerow.store;

import dev.hedgerow.consensus.RaftGroups;
import dev.hedgerow.disk.Durability;
import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.backup.StoreFolder;
import dev.hedgerow.store.storage.RocksLibrary;
import dev.hedgerow.store.storage.RocksStorage;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/** Opens a store in a folder, or on another {@link Storage}. */
public final class Stores {
    private Stores() {}

    /**
     * Unpacks the native library of the storage into a folder that later starts use again. Without
     * this call, each start unpacks it into a temporary file. It must be called before all other
     * methods of the store.
     */
    public static void loadLibrary(Path folder) {
        RocksLibrary.load(folder);
    }

    /**
     * Opens the embedded store in a folder, which is created if it does not exist.
     *
     * @throws dev.hedgerow.kernel.HedgerowException LOCKED if another process has opened it,
     *     CORRUPT if it cannot be read, INVALID_CONFIGURATION if it has another format
     */
    public static Store open(Path folder, Environment environment) {
        return open(folder, environment, StoreOptions.DEFAULT);
    }

    /** Opens the embedded store in a folder, with options. */
    public static Store open(Path folder, Environment environment, StoreOptions options) {
        return open(folder, environment, options, () -> false);
    }

    /**
     * The same for a program that must write a few rows before it can serve reads.
     *
     * @param isStarting while it holds, commits may use the space that a full disk has in reserve
     */
    public static Store open(
            Path folder,
            Environment environment,
            StoreOptions options,
            BooleanSupplier isStarting) {
        StoreFolder.requireNoReplica(folder);
        StoreFolder.check(folder);
        var storage = new RocksStorage(folder, options.memory().storage(), Durability.OWN_LOG);
        storage.useReserveWhile(isStarting);
        try {
            StoreFolder.checkContent(folder, storage);
        } catch (RuntimeException | Error e) {
            storage.close();
            throw e;
        }
        Store store = open(storage, environment, options);
        StoreFolder.mark(folder);
        return store;
    }

    /**
     * Opens the store on a node of a cluster. It answers when the cluster has a leader.
     *
     * @param groups of the cluster, whose logs are not started
     */
    public static Store open(
            Path folder, Environment environment, StoreOptions options, RaftGroups groups) {
        StoreFolder.check(folder);
        var storage =
                new RocksStorage(folder, options.memory().storage(), Durability.REPLICATED_LOG);
        try {
            Store store = ReplicaStore.member(storage, environment, options, groups);
            StoreFolder.markReplica(folder);
            StoreFolder.mark(folder);
            return store;
        } catch (RuntimeException | Error e) {
            storage.close();
            throw e;
        }
    }

    /** Opens the store of a cluster member on a storage without its own write-ahead log. */
    public static Store open(
            Storage storage, Environment environment, StoreOptions options, RaftGroups groups) {
        return ReplicaStore.member(storage, environment, options, groups);
    }

    /** Opens the embedded store on a storage, which closes with it. */
    public static Store open(Storage storage, Environment environment) {
        return open(storage, environment, StoreOptions.DEFAULT);
    }

    /** Opens the embedded store on a storage, which closes with it, with options. */
    public static Store open(Storage storage, Environment environment, StoreOptions options) {
        try {
            return ReplicaStore.local(storage, environment, options);
        } catch (RuntimeException | Error e) {
            storage.close();
            throw e;
        }
    }
}
