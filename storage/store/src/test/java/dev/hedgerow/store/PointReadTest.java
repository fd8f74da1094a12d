package dev.hedgerow.store;

import static dev.hedgerow.store.TestRows.SPACE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.disk.Storage;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.simulationruntime.MemoryDisk;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Reads of keys that no cache has. */
final class PointReadTest {
    private final long seed = Seeds.next();
    private final Random random = new Random(seed);

    private final ThreadLocal<int[]> seeks = ThreadLocal.withInitial(() -> new int[1]);

    @EveryStore
    void readsInAnyOrderAgreeWithAModel(StoreKind kind) {
        var keys = new ArrayList<Key>();
        IntStream.range(0, 20).forEach(i -> keys.addAll(List.of(SPACE.key(i), SPACE.key(i, 0))));
        var states = new LinkedHashMap<CommitTimestamp, Map<Key, String>>();
        try (var place = kind.place()) {
            try (var store = place.open()) {
                var model = new HashMap<Key, String>();
                for (int round = 0; round < 30; round++) {
                    Key key = keys.get(random.nextInt(keys.size()));
                    model.put(key, "value " + round);
                    states.put(TestRows.put(store, key, "value " + round), Map.copyOf(model));
                }
            }
            try (var store = place.open(StoreOptions.DEFAULT.withRecentBytes(0))) {
                states.forEach((stamp, expected) -> {
                    Collections.shuffle(keys, random);
                    try (var snapshot = store.snapshot(stamp)) {
                        for (Key key : keys) {
                            for (int again = 0; again < 2; again++) {
                                assertThat(snapshot.get(key).map(TestRows::text).orElse(null))
                                        .as("%s, -Dseed=%d", key, seed)
                                        .isEqualTo(expected.get(key));
                            }
                        }
                    }
                });
            }
        }
    }

    @Test
    void absentNeighboursShareASeek() {
        var environment = Environment.system();
        Storage disk = new MemoryDisk(environment.clock()).attach();
        try (var store = Stores.open(countingSeeks(disk), environment)) {
            TestRows.put(store, SPACE.key(1_000), "between");
            seeks.get()[0] = 0;

            try (var snapshot = store.snapshot()) {
                assertThat(
                                IntStream.range(0, 2_000)
                                        .filter(i -> snapshot.get(SPACE.key(i)).isPresent()))
                        .containsExactly(1_000);
            }

            assertThat(seeks.get()[0]).isEqualTo(2);
        }
    }

    private Storage countingSeeks(Storage storage) {
        return observed(
                Storage.class,
                storage,
                (_, result) ->
                        result instanceof Storage.Cursor cursor ? countingSeeks(cursor) : result);
    }

    private Storage.Cursor countingSeeks(Storage.Cursor cursor) {
        return observed(
                Storage.Cursor.class,
                cursor,
                (method, result) -> {
                    seeks.get()[0] += method.equals("seek") ? 1 : 0;
                    return result;
                });
    }

    private static <T> T observed(Class<T> type, T real, BiFunction<String, Object, Object> after) {
        return type.cast(
                Proxy.newProxyInstance(
                        type.getClassLoader(),
                        new Class<?>[] {type},
                        (_, method, arguments) ->
                                after.apply(method.getName(), method.invoke(real, arguments))));
    }
}
