package dev.hedgerow.testsupport;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;

/**
 * Opens the store for a test of a layer. With {@code -Dstore=replicated} it is that of a follower:
 * each read asks the leader for a timestamp, and each commit arrives through the log.
 */
public final class TestStores {
    /** The log that belongs to each disk, so that a test can open its store again. */
    private static final Map<MemoryDisk, List<byte[]>> LOGS =
            Collections.synchronizedMap(new WeakHashMap<>());

    private TestStores() {}

    /** Whether {@link #open} returns the store of a follower. */
    public static boolean isReplicated() {
        return System.getProperty("store", "").equals("replicated");
    }

    /** Opens the store on this disk, with what earlier stores on it have committed. */
    public static Store open(MemoryDisk disk, Environment environment) {
        return isReplicated() ? openFollower(disk, environment) : Stores.open(disk, environment);
    }

    /** Starts a leader, and a follower on this disk. Closing the follower closes both. */
    private static Store openFollower(MemoryDisk disk, Environment environment) {
        var group =
                new InProcessGroup(LOGS.computeIfAbsent(disk, _ -> new ArrayList<>()), environment);
        Store leader =
                Stores.open(
                        new MemoryDisk(environment.clock()),
                        environment,
                        StoreOptions.DEFAULT,
                        group.leader(),
                        group.leader());
        Store follower =
                Stores.open(
                        disk,
                        environment,
                        StoreOptions.DEFAULT,
                        group.follower(),
                        group.follower());
        return new ForwardingStore(follower) {
            // only the leader moves the horizon
            @Override
            public long collect() {
                leader.collect();
                snapshot().close();
                return super.collect();
            }

            @Override
            public void close() {
                super.close();
                leader.close();
            }
        };
    }
}
