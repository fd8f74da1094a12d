package dev.hedgerow.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulationruntime.MemoryDisk;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class ReadCacheTest {
    private static final Subspace SPACE = new Subspace(100, "test");

    private final Environment environment = Environment.system();
    private final Store store = open(StoreOptions.DEFAULT);
    private final ReadCache<Long, Optional<Long>> cache = new ReadCache<>(store);
    private final AtomicInteger derived = new AtomicInteger();

    private Store open(StoreOptions options) {
        return Stores.open(new MemoryDisk(environment.clock()).attach(), environment, options);
    }

    @AfterEach
    void close() {
        store.close();
    }

    /** The row that another one points to, as the entry of a graph follows from its name. */
    private static Optional<Long> followed(Reader reader, long key) {
        return reader.get(SPACE.key(key))
                .flatMap(pointer -> reader.get(SPACE.key(pointer.tuple().number(0))))
                .map(row -> row.tuple().number(0));
    }

    private Optional<Long> cached(long key) {
        return cache.get(
                key,
                now -> {
                    derived.incrementAndGet();
                    return followed(now, key);
                });
    }

    private void put(long key, long value) {
        store.transact(tx -> {
            tx.put(SPACE.key(key), Tuple.of(value));
            return key;
        });
    }

    @Test
    void onlyACommitToARowThatWasReadCostsANewDerivation() {
        put(1, 2);
        put(2, 7);
        assertThat(cached(1)).contains(7L);
        assertThat(cached(1)).contains(7L);
        put(3, 0);
        assertThat(cached(1)).contains(7L);
        assertThat(derived).hasValue(1);

        put(2, 8);
        assertThat(cached(1)).contains(8L);
        assertThat(derived).hasValue(2);
    }

    @Test
    void everyLookupEqualsARead() {
        var random = new Random(Seeds.next());
        for (int step = 0; step < 300; step++) {
            long key = random.nextLong(4);
            switch (random.nextInt(6)) {
                case 0 ->
                        store.transact(tx -> {
                            tx.delete(SPACE.key(key));
                            return key;
                        });
                case 1 ->
                        store.transact(tx -> {
                            tx.deleteRange(KeyRange.all(SPACE).after(SPACE.key(key)));
                            return key;
                        });
                default -> put(key, random.nextLong(4));
            }
            long asked = random.nextLong(4);
            try (var now = store.snapshot()) {
                assertThat(cached(asked)).as("step %d", step).isEqualTo(followed(now, asked));
            }
        }
        assertThat(derived.get()).as("some lookups hit").isLessThan(300);
    }

    @Test
    void scansAndFailuresAreNotCached() {
        var counts = new ReadCache<String, Integer>(store);
        for (int rows = 1; rows <= 2; rows++) {
            put(rows, 0);
            assertThat(
                            counts.get(
                                    "all",
                                    now ->
                                            now.scan(
                                                            KeyRange.all(SPACE),
                                                            9,
                                                            Reader.Direction.ASCENDING)
                                                    .size()))
                    .isEqualTo(rows);
        }
        assertThatThrownBy(() -> counts.get("failed", _ -> Optional.<Integer>empty().orElseThrow()))
                .isInstanceOf(RuntimeException.class);
        assertThat(counts.get("failed", _ -> 1)).isOne();
    }

    @Test
    void cacheWithoutMemoryKeepsNothing() {
        try (Store uncached = open(StoreOptions.DEFAULT.withDerivedBytes(0))) {
            var none = new ReadCache<String, Integer>(uncached);

            assertThat(none.get("key", _ -> derived.incrementAndGet())).isEqualTo(1);
            assertThat(none.get("key", _ -> derived.incrementAndGet())).isEqualTo(2);
        }
    }
}
