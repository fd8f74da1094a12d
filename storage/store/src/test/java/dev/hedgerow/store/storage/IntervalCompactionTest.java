package dev.hedgerow.store.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.disk.Batch;
import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.log.StorageFormat;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The compaction of an interval leaves no trace of its deleted keys, and spares other files. */
final class IntervalCompactionTest {
    private static final int MEBIBYTE = 1 << 20;

    private final Random random = new Random(Seeds.next());
    private final String secret = "s" + random.nextLong();

    @TempDir private Path folder;

    private static byte[] key(int subspace, Object... elements) {
        return StorageFormat.versioned(
                new Subspace(subspace, "test").key(elements), CommitTimestamp.ZERO);
    }

    private void load(RocksStorage storage, String owner, int mebibytes) {
        try (var load = storage.stage(owner)) {
            load.ingest(
                    IntStream.range(0, 16 * mebibytes)
                            .mapToObj(i -> {
                                byte[] value = new byte[MEBIBYTE / 16];
                                random.nextBytes(value);
                                return new KeyedBytes(key(101, owner, i), value);
                            })
                            .iterator());
        }
    }

    private Set<String> largeFiles(RocksStorage storage) {
        return storage.liveTables().stream()
                .filter(name -> folder.resolve(name).toFile().length() > MEBIBYTE)
                .collect(Collectors.toSet());
    }

    private void assertNoTrace(RocksStorage storage) {
        assertThat(storage.dropObsoleteFiles().getAsBoolean()).isTrue();
        assertThat(FileSearch.filesWithAny(folder, List.of(secret))).isEmpty();
    }

    @Test
    void filesOfOtherKeysStay() {
        try (var storage = new RocksStorage(folder, 64 << 20)) {
            load(storage, "a", 12);
            load(storage, "c", 12);
            Set<String> loaded = largeFiles(storage);
            var written = new Batch();
            written.put(key(100, "before"), new byte[1]);
            written.put(key(101, "b", 1), secret.getBytes(StandardCharsets.UTF_8));
            written.put(key(101, "b", 2), new byte[1]);
            written.put(key(101, "d"), new byte[1]);
            written.put(key(102, "after"), new byte[1]);
            storage.write(written);
            storage.flush();
            var deleted = new Batch();
            deleted.delete(key(101, "b", 1));
            storage.write(deleted);

            storage.compact(key(101, "b", 0), key(101, "b", 9));
            storage.compact(key(100, "a"), key(100, "z"));

            assertThat(storage.liveTables()).containsAll(loaded);
            assertThat(loaded).hasSize(2);
            assertThat(storage.read(key(101, "b", 2))).isPresent();
            assertNoTrace(storage);
        }
    }

    @Test
    void tombstonesThatOverlapNoOtherFileAreDropped() {
        try (var storage = new RocksStorage(folder, 64 << 20)) {
            load(storage, "a", 2);
            var deleted = new Batch();
            deleted.delete(key(101, "b", secret));
            storage.write(deleted);

            storage.compact(key(101, "b", "a"), key(101, "b", "z"));

            assertNoTrace(storage);
        }
    }

    @Test
    void keysAndValuesOfAllLevelsAreDropped() {
        try (var storage = new RocksStorage(folder, 64 << 20)) {
            load(storage, "a", 10);
            for (int round = 0; round < 4; round++) {
                for (int age = 0; age < 3; age++) {
                    var written = new Batch();
                    written.put(key(101, "b", age), secret.getBytes(StandardCharsets.UTF_8));
                    written.put(key(101, "b", "point", secret, age), new byte[1]);
                    written.put(key(101, "b", "range", secret, age), new byte[1]);
                    written.put(key(101, "c", round, age), new byte[1]);
                    storage.write(written);
                    // Compacting a neighbour leaves these rows in a level above the last one.
                    String owner = random.nextBoolean() ? "b" : "c";
                    storage.compact(key(101, owner, -1), key(101, owner, 9));
                }
                var deleted = new Batch();
                for (int age = 0; age < 3; age++) {
                    deleted.put(key(101, "b", age), new byte[1]);
                    deleted.delete(key(101, "b", "point", secret, age));
                }
                deleted.add(
                        new Batch.DeleteRange(
                                key(101, "b", "range", secret, -1), key(101, "b", "s")));
                storage.write(deleted);

                storage.compact(key(101, "az"), key(101, "bz"));

                assertNoTrace(storage);
                assertThat(storage.read(key(101, "b", 0)).orElseThrow()).hasSize(1);
                assertThat(storage.read(key(101, "c", round, 0))).isPresent();
            }
        }
    }
}
