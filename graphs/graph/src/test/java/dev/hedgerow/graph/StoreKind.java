package dev.hedgerow.graph;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import dev.hedgerow.testsupport.TestStores;
import java.nio.file.Path;
import java.util.List;

/** The storages for tests of graphs. */
public enum StoreKind {
    ROCKS {
        @Override
        Store open(Path folder) {
            return Stores.open(folder, Environment.system());
        }
    },
    MEMORY {
        @Override
        Store open(Path folder) {
            return TestStores.open(
                    new MemoryDisk(Environment.system().clock()), Environment.system());
        }
    };

    abstract Store open(Path folder);

    /** Only the store in memory can be that of a follower. */
    static List<StoreKind> tested() {
        return TestStores.isReplicated() ? List.of(MEMORY) : List.of(values());
    }
}
