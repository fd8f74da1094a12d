package dev.hedgerow.store.purge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.disk.Storage;
import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.storage.RocksStorage;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A purge of many ranges rewrites a file once, and skips the large data between them. */
@Timeout(120)
final class PurgeCompactionTest {
    private static final Subspace SPACE = new Subspace(100, "test");

    private final Random random = new Random(Seeds.next());
    private final AtomicInteger compactions = new AtomicInteger();

    @ParameterizedTest
    @CsvSource({"0, 1", "20, 2"})
    void nearbyRangesShareOneCompaction(int gapMebibytes, int expected, @TempDir Path folder) {
        List<String> secrets =
                IntStream.range(0, 20).mapToObj(_ -> "s" + random.nextLong()).toList();
        try (Store store = Stores.open(counting(folder), Environment.system())) {
            for (int i = 0; i < gapMebibytes * 4; i++) {
                byte[] filler = new byte[256 << 10];
                random.nextBytes(filler);
                put(store, Tuple.of(9, "gap", i), Tuple.of(filler));
            }
            var ranges = new ArrayList<KeyRange>();
            for (int i = 0; i < secrets.size(); i++) {
                put(store, Tuple.of(i, "erased", 1), Tuple.of(secrets.get(i)));
                ranges.add(KeyRange.prefix(SPACE, Tuple.of(i, "erased")));
            }
            // This range contains the last two, and ends after them.
            put(store, Tuple.of(20, "erased", 1), Tuple.of(secrets.getFirst()));
            ranges.add(new KeyRange(SPACE.key(18), SPACE.key(21)));
            Collections.shuffle(ranges, random);
            store.compact();
            assertThat(FileSearch.filesWithAny(folder, secrets)).isNotEmpty();

            CommitTimestamp upTo = store.versions().settle(_ -> {});
            store.transact(tx -> {
                IntStream.rangeClosed(0, 20)
                        .forEach(i -> tx.erase(SPACE.key(i, "erased", 1), upTo));
                return true;
            });
            var _ = store.versions().purge(ranges, _ -> {});

            assertThat(FileSearch.filesWithAny(folder, secrets)).isEmpty();
            assertThat(compactions).as("with that of the replica's rows").hasValue(expected + 1);
        }
    }

    private static void put(Store store, Tuple key, Tuple value) {
        store.transact(tx -> {
            tx.put(Key.of(SPACE, key), value);
            return true;
        });
    }

    private Storage counting(Path folder) {
        var storage = new RocksStorage(folder, 64 << 20);
        return (Storage)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {Storage.class},
                        (_, method, arguments) -> {
                            if (method.getName().equals("compact") && arguments != null) {
                                compactions.incrementAndGet();
                            }
                            return method.invoke(storage, arguments);
                        });
    }
}
