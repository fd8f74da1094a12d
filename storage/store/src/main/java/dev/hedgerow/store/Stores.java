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

/** Opens a store in a directory, or on another {@link Storage}. */
public final class Stores {
    private Stores() {}

    /**
     * Unpacks the native library of RocksDB into a directory that later starts reuse. Without this
     * call, each start unpacks the library into a temporary file. Call it before any store is
     * opened.
     */
    public static void loadLibrary(Path folder) {
        RocksLibrary.load(folder);
    }

    /**
     * Rejects a store of another format without opening it. Call this before reading files whose
     * layout depends on the format. A missing store passes.
     */
    public static void checkFormat(Path folder) {
        StoreFolder.checkFormat(folder);
    }

    /**
     * Opens the embedded store in a directory, which is created if it does not exist.
     *
     * @throws dev.hedgerow.kernel.HedgerowException LOCKED if another process has opened it,
     *     CORRUPT if it cannot be read, INVALID_CONFIGURATION if it has another format
     */
    public static Store open(Path folder, Environment environment) {
        return open(folder, environment, StoreOptions.DEFAULT);
    }

    public static Store open(Path folder, Environment environment, StoreOptions options) {
        return open(folder, environment, options, () -> false);
    }

    /**
     * Opens the embedded store for a program that must write a few rows before it can serve reads.
     *
     * @param isStarting while it returns true, commits may use the reserve of a full disk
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
     * Opens the store of a cluster member. The store answers once the cluster has a leader.
     *
     * @param groups the Raft groups of the cluster, whose logs must not be started yet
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

    /** Opens the embedded store on a storage. Closing the store closes the storage. */
    public static Store open(Storage storage, Environment environment) {
        return open(storage, environment, StoreOptions.DEFAULT);
    }

    public static Store open(Storage storage, Environment environment, StoreOptions options) {
        try {
            return ReplicaStore.local(storage, environment, options);
        } catch (RuntimeException | Error e) {
            storage.close();
            throw e;
        }
    }
}
