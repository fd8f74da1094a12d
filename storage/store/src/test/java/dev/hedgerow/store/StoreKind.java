package dev.hedgerow.store;

import dev.hedgerow.disk.Storage;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.log.StorageFormat;
import dev.hedgerow.store.storage.RocksStorage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;

/** The storages on which the contract of the store is tested. */
public enum StoreKind {
    ROCKS {
        @Override
        public Place place() {
            try {
                Path folder = Files.createTempDirectory("store-test");
                return new Place() {
                    @Override
                    public Storage storage() {
                        return new RocksStorage(folder, StoreOptions.Memory.DEFAULT.storage());
                    }

                    @Override
                    public void close() {
                        deleteAll(folder);
                    }
                };
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    },
    MEMORY {
        @Override
        public Place place() {
            var disk = new MemoryDisk(Environment.system().clock());
            return new Place() {
                @Override
                public Storage storage() {
                    return disk.attach();
                }

                @Override
                public void close() {}
            };
        }
    };

    /** A location where a store can be closed and opened again. */
    public abstract Place place();

    public interface Place extends AutoCloseable {
        Storage storage();

        default Store open(Environment environment, StoreOptions options) {
            return ReplicaStore.local(storage(), environment, options);
        }

        default Store open(StoreOptions options) {
            return open(Environment.system(), options);
        }

        default Store open() {
            return open(StoreOptions.DEFAULT);
        }

        /** The number of stored versions of keys in the subspace. The store must be closed. */
        default int versions(Subspace subspace) {
            int count = 0;
            try (var storage = storage();
                    var at = storage.cursor()) {
                at.seek(StorageFormat.beforeVersions(KeyRange.all(subspace).from().bytes()));
                while (at.valid() && StorageFormat.subspace(at.key()) == subspace.number()) {
                    count++;
                    at.next();
                }
            }
            return count;
        }

        @Override
        void close();
    }

    static void deleteAll(Path folder) {
        try (var files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
