package dev.hedgerow.store;

import static dev.hedgerow.store.TestRows.SPACE;
import static dev.hedgerow.store.TestRows.put;
import static dev.hedgerow.store.TestRows.text;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.commit.TransactionAttempt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;

/** Scans, snapshots, watches and limits of the store, on every storage. */
final class StoreTest {
    private final long seed = Seeds.next();

    @EveryStore
    void K9_keysThatArePrefixesOfEachOtherNeverMix(StoreKind kind) {
        try (var place = kind.place();
                var store = place.open()) {
            var keys =
                    List.of(
                            Tuple.of(),
                            Tuple.of(""),
                            Tuple.of("", ""),
                            Tuple.of("\0"),
                            Tuple.of("a"),
                            Tuple.of("a", ""),
                            Tuple.of("a", "\0"),
                            Tuple.of("a", 0),
                            Tuple.of("a\0"),
                            Tuple.of("a\0\1"),
                            Tuple.of("aa"),
                            Tuple.of((Object) new byte[] {0}),
                            Tuple.of((Object) new byte[] {0, 1}),
                            Tuple.of((Object) null));
            var stamps = new ArrayList<CommitTimestamp>();
            for (int round = 0; round < 5; round++) {
                for (Tuple key : keys) {
                    String value = key + "@" + round;
                    stamps.add(put(store, Key.of(SPACE, key), value));
                }
            }
            var sorted = keys.stream().sorted().map(key -> Key.of(SPACE, key)).toList();
            try (var snapshot = store.snapshot()) {
                var up = snapshot.scan(KeyRange.all(SPACE), 100, Direction.ASCENDING);
                var down = snapshot.scan(KeyRange.all(SPACE), 100, Direction.DESCENDING);
                assertThat(up).extracting(Reader.Entry::key).isEqualTo(sorted);
                assertThat(down).extracting(Reader.Entry::key).isEqualTo(sorted.reversed());
                up.forEach(entry -> assertThat(text(entry)).isEqualTo(entry.key().tuple() + "@4"));
            }
            try (var old = store.snapshot(stamps.get(keys.size() - 1))) {
                old.stream(KeyRange.all(SPACE))
                        .forEach(e -> assertThat(text(e)).isEqualTo(e.key().tuple() + "@0"));
            }
        }
    }

    @EveryStore
    void scanAgreesWithAModelAtEveryMoment(StoreKind kind) {
        var random = new Random(seed);
        try (var place = kind.place();
                var store = place.open()) {
            var model = new TreeMap<Key, String>();
            for (int round = 0; round < 60; round++) {
                var next = new TreeMap<>(model);
                store.transact(tx -> {
                    change(tx, new Random(seed + next.size()), next);
                    for (int i = 0; i < 5; i++) {
                        assertScan(tx, next, random);
                    }
                    return null;
                });
                model = next;
                try (var snapshot = store.snapshot()) {
                    assertScan(snapshot, model, random);
                }
            }
        }
    }

    private static void change(Transaction tx, Random random, Map<Key, String> model) {
        for (int i = 0; i < 8; i++) {
            Key key = SPACE.key(Integer.toString(random.nextInt(40), 4), random.nextInt(2));
            if (random.nextInt(3) == 0) {
                tx.delete(key);
                model.remove(key);
            } else {
                String value = Integer.toString(random.nextInt());
                tx.put(key, value.getBytes(UTF_8));
                model.put(key, value);
            }
        }
    }

    private void assertScan(Reader reader, NavigableMap<Key, String> model, Random random) {
        Key a = SPACE.key(Integer.toString(random.nextInt(40), 4));
        Key b = SPACE.key(Integer.toString(random.nextInt(40), 4), random.nextInt(2));
        var range = a.compareTo(b) < 0 ? new KeyRange(a, b) : new KeyRange(b, a.successor());
        int limit = 1 + random.nextInt(20);
        var up = new ArrayList<>(model.subMap(range.from(), range.to()).keySet());
        var down = up.reversed();
        assertThat(reader.scan(range, limit, Direction.ASCENDING))
                .as("-Dseed=%d", seed)
                .extracting(Reader.Entry::key)
                .isEqualTo(up.subList(0, Math.min(limit, up.size())));
        assertThat(reader.scan(range, limit, Direction.DESCENDING))
                .as("-Dseed=%d", seed)
                .extracting(Reader.Entry::key)
                .isEqualTo(down.subList(0, Math.min(limit, down.size())));
    }

    @EveryStore
    void snapshotDoesNotMoveAndTheFutureIsRefused(StoreKind kind) {
        try (var place = kind.place();
                var store = place.open()) {
            put(store, SPACE.key("k"), "1");
            try (var snapshot = store.snapshot()) {
                put(store, SPACE.key("k"), "2");
                assertThat(text(snapshot.get(SPACE.key("k")).orElseThrow())).isEqualTo("1");
            }
            assertThatThrownBy(() -> store.snapshot(store.lastCommitted().next()))
                    .isInstanceOf(HedgerowException.class);
        }
    }

    @EveryStore
    void watchFiresOnceForAChangeInItsRange(StoreKind kind) {
        try (var place = kind.place();
                var store = place.open();
                var watch = store.watch(KeyRange.prefix(SPACE, Tuple.of("here")))) {
            put(store, SPACE.key("there"), "");
            assertThat(watch.await(Duration.ZERO)).isFalse();
            put(store, SPACE.key("here", 1), "");
            assertThat(watch.await(Duration.ofMinutes(1))).isTrue();
            assertThat(watch.await(Duration.ZERO)).isFalse();
        }
    }

    @EveryStore
    void transactionOverALimitIsRefusedAsAWhole(StoreKind kind) {
        try (var place = kind.place();
                var store = place.open()) {
            var tooMuch = new byte[TransactionAttempt.VALUE_BYTES_MAX + 1];
            assertThatThrownBy(() ->
                            store.transact(tx -> {
                                tx.put(SPACE.key("a"), new byte[1]);
                                tx.put(SPACE.key("b"), tooMuch);
                                return null;
                            }))
                    .hasMessageContaining("exceeds the limit of 1048576");
            try (var snapshot = store.snapshot()) {
                assertThat(snapshot.get(SPACE.key("a"))).isEmpty();
            }
        }
    }

    @EveryStore
    void rowsAreCompleteAfterReopening(StoreKind kind) {
        try (var place = kind.place()) {
            CommitTimestamp last;
            try (var store = place.open()) {
                for (int i = 0; i < 100; i++) {
                    put(store, SPACE.key(i), "v" + i);
                }
                last = store.lastCommitted();
            }
            try (var store = place.open();
                    var snapshot = store.snapshot()) {
                assertThat(snapshot.stamp()).isGreaterThanOrEqualTo(last);
                assertThat(snapshot.scan(KeyRange.all(SPACE), 1000, Direction.ASCENDING))
                        .hasSize(100);
                assertThat(put(store, SPACE.key("later"), "")).isGreaterThan(last);
            }
        }
    }
}
