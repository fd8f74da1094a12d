package dev.hedgerow.testsupport;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.ForwardingStore;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import dev.hedgerow.store.Subspace;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.Stream;

/**
 * Opens the store for a test of a layer. With {@code -Dstore=replicated} it is that of a follower:
 * each read asks the leader for a timestamp, and each commit arrives through the log. With {@code
 * -Dstore.groups=N} in addition, the subspaces of the layers belong to N Raft groups in turn.
 */
public final class TestStores {
    private static final int GROUPS = Integer.getInteger("store.groups", 1);
    private static final int FIRST_SUBSPACE = 16;
    private static final int LAST_SUBSPACE = 25;

    /** The logs that belong to each disk, so that a test can open its store again. */
    private static final Map<MemoryDisk, List<List<byte[]>>> LOGS =
            Collections.synchronizedMap(new WeakHashMap<>());

    private TestStores() {}

    /** Whether {@link #open} returns the store of a follower. */
    public static boolean isReplicated() {
        return System.getProperty("store", "").equals("replicated");
    }

    /** Whether one log has all keys. */
    public static boolean hasOneGroup() {
        return GROUPS == 1;
    }

    /** Opens the store on this disk, with what earlier stores on it have committed. */
    public static Store open(MemoryDisk disk, Environment environment) {
        return isReplicated()
                ? openFollower(disk, environment)
                : Stores.open(disk.attach(), environment);
    }

    /** Starts a leader, and a follower on this disk. Closing the follower closes both. */
    private static Store openFollower(MemoryDisk disk, Environment environment) {
        var cluster =
                new InProcessCluster(
                        LOGS.computeIfAbsent(
                                disk,
                                _ ->
                                        Stream.<List<byte[]>>generate(ArrayList::new)
                                                .limit(GROUPS)
                                                .toList()),
                        environment);
        Store leader =
                Stores.open(
                        new MemoryDisk(environment.clock()).attachWithoutLog(),
                        environment,
                        StoreOptions.DEFAULT,
                        cluster.leader());
        Store follower =
                Stores.open(
                        disk.attachWithoutLog(),
                        environment,
                        StoreOptions.DEFAULT,
                        cluster.follower());
        leader.versions().onPurge(_ -> true);
        for (int group = 1; group < GROUPS; group++) {
            var subspaces = new ArrayList<KeyRange>();
            for (int number = FIRST_SUBSPACE + group; number <= LAST_SUBSPACE; number += GROUPS) {
                subspaces.add(KeyRange.all(new Subspace(number, "layer")));
            }
            leader.move(subspaces, group);
        }
        return new ForwardingStore(follower) {
            // only the leader moves the horizon
            @Override
            public long collect() {
                leader.collect();
                catchUp();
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
