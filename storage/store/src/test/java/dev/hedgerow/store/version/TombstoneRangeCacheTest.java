package dev.hedgerow.store.version;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.MovableClock;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.TransactionOptions;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.log.EntryLog;
import dev.hedgerow.store.log.StorageFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Scans skip deleted keys in few steps, however many there are, and never skip an existing one. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@SystemTier
final class TombstoneRangeCacheTest {
    private static final Subspace SPACE = new Subspace(100, "test");
    private static final KeyRange ALL = KeyRange.all(SPACE);

    /** Options with which the store collects only on request. */
    private static final StoreOptions OPTIONS = StoreOptions.DEFAULT.withPace(Duration.ofDays(9));

    /**
     * The limit of steps for one transaction that takes four rows from one end, with all its reads.
     */
    private static final long FEW = 400;

    private static final int ROUNDS = 2_000;
    private static final int TAKEN = 4;

    private final long seed = Seeds.next();
    private final MovableClock clock = new MovableClock();
    private final Environment environment = clock.environment();
    private final MemoryDisk disk = new MemoryDisk(clock);
    private long next;

    private Store open() {
        return Stores.open(disk.attach(), environment, OPTIONS);
    }

    private static Key key(long number) {
        return SPACE.key(number);
    }

    /** Deletes the first or the last rows, and adds as many at the other end. */
    private void turn(Store store, Direction direction) {
        long begin = next;
        next += TAKEN;
        store.transact(tx -> {
            for (Entry entry : tx.snapshot().scan(ALL, TAKEN, direction)) {
                tx.delete(entry.key());
            }
            for (long i = begin; i < begin + TAKEN; i++) {
                tx.put(key(direction == Direction.ASCENDING ? i : -i), Tuple.of(i));
            }
            return true;
        });
    }

    private long stepsOf(Runnable work) {
        long before = disk.steps();
        work.run();
        return disk.steps() - before;
    }

    /** The maximum number of steps in one of many turns. */
    private long most(Store store, Direction direction) {
        long most = 0;
        for (int i = 0; i < ROUNDS; i++) {
            most = Math.max(most, stepsOf(() -> turn(store, direction)));
        }
        return most;
    }

    @ParameterizedTest
    @EnumSource(Direction.class)
    void deletingFromAnEndStaysCheap(Direction direction) {
        try (var store = open()) {
            turn(store, direction);
            turn(store, direction);
            assertThat(most(store, direction)).isLessThan(FEW);
            assertThat(most(store, direction)).isLessThan(FEW);
        }
    }

    @Test
    void restartDoesNotFindThemAgain() {
        try (var store = open()) {
            turn(store, Direction.ASCENDING);
            assertThat(most(store, Direction.ASCENDING)).isLessThan(FEW);
        }
        try (var store = open()) {
            assertThat(stepsOf(() -> turn(store, Direction.ASCENDING))).isLessThan(FEW);
        }
    }

    @Test
    void afterACrashTheyAreFoundOnce() {
        var random = new Random(seed);
        var store = open();
        turn(store, Direction.ASCENDING);
        assertThat(most(store, Direction.ASCENDING)).isLessThan(FEW);
        disk.crash(random);
        closeDead(store);
        try (var again = open()) {
            turn(again, Direction.ASCENDING);
            assertThat(stepsOf(() -> turn(again, Direction.ASCENDING))).isLessThan(FEW);
        }
    }

    private static void closeDead(Store store) {
        try {
            store.close();
        } catch (HedgerowException e) {
            assertThat(e.failure()).isEqualTo(Failure.SHUTTING_DOWN);
        }
    }

    /** A transaction that began before the last deletions can skip the earlier ones. */
    @Test
    void slightlyOlderTransactionUsesTheRangeToo() {
        try (var store = open()) {
            turn(store, Direction.ASCENDING);
            most(store, Direction.ASCENDING);
            clock.passes(Duration.ofHours(1));
            long steps =
                    store.transact(tx -> {
                        for (int i = 0; i < 20; i++) {
                            turn(store, Direction.ASCENDING);
                        }
                        return stepsOf(() -> tx.snapshot().scan(ALL, 1, Direction.ASCENDING));
                    });
            assertThat(steps).isLessThan(FEW);
        }
    }

    @Test
    void tombstoneRangesStayFew() {
        var random = new Random(seed);
        try (var storage = disk.attach()) {
            var tombstoneRanges = new TombstoneRangeCache(storage, CommitTimestamp.ZERO);
            for (long at = 1; at < 200_000; at += 20) {
                var watch =
                        tombstoneRanges.watch(
                                place(at), Direction.ASCENDING, new CommitTimestamp(at));
                tombstoneRanges.add(Objects.requireNonNull(watch), place(at + 20));
                var write =
                        new EntryLog.Versioned(
                                key(1_000_000 + at),
                                new CommitTimestamp(at + 20),
                                StorageFormat.value(new byte[0]));
                tombstoneRanges.beforeWrite(List.of(write), false, new CommitTimestamp(at + 20));
                var met = tombstoneRanges.find(place(1), new CommitTimestamp(at + 20));
                while (met != null) {
                    met = tombstoneRanges.find(met.to(), new CommitTimestamp(at + 20));
                }
                assertThat(tombstoneRanges.count()).isLessThan(64);
            }
            for (int i = 0; i < 5_000; i++) {
                var write =
                        new EntryLog.Versioned(
                                key(random.nextInt(200_000)),
                                new CommitTimestamp(300_000 + i),
                                StorageFormat.value(new byte[0]));
                tombstoneRanges.beforeWrite(
                        List.of(write), false, new CommitTimestamp(300_000 + i));
            }
            assertThat(tombstoneRanges.count()).as("-Dseed=%d", seed).isBetween(100, 512);
        }
    }

    private static byte[] place(long number) {
        return StorageFormat.beforeKey(key(number));
    }

    /**
     * Rows are written and deleted in blocks and one by one, at random positions. Readers at many
     * timestamps get the correct rows, from any position, in both directions, and after restarts
     * and crashes.
     */
    @Test
    void scansNeverSkipALivingKey() {
        var random = new Random(seed);
        var moments = new TreeMap<CommitTimestamp, TreeSet<Long>>();
        var rows = new TreeSet<Long>();
        for (int life = 0; life < 6; life++) {
            var store = open();
            for (int i = 0; i < 150; i++) {
                moments.put(change(store, random, rows), new TreeSet<>(rows));
                for (int reads = 0; reads < 6; reads++) {
                    var moment =
                            random.nextInt(3) > 0
                                    ? moments.lastEntry()
                                    : new ArrayList<>(moments.entrySet())
                                            .get(random.nextInt(moments.size()));
                    check(store, random, moment.getKey(), moment.getValue());
                }
            }
            if (random.nextBoolean()) {
                disk.crash(random);
                closeDead(store);
            } else {
                store.close();
            }
        }
    }

    private static CommitTimestamp change(Store store, Random random, Set<Long> rows) {
        long from = random.nextInt(1_000);
        long to = from + random.nextInt(random.nextBoolean() ? 300 : 3);
        boolean there = random.nextInt(3) == 0;
        for (long i = from; i <= to; i++) {
            boolean _ = there ? rows.add(i) : rows.remove(i);
        }
        return store.transact(
                        TransactionOptions.DEFAULT,
                        tx -> {
                            for (long i = from; i <= to; i++) {
                                if (there) {
                                    tx.put(key(i), Tuple.of(i));
                                } else {
                                    tx.delete(key(i));
                                }
                            }
                            return true;
                        })
                .stamp();
    }

    private void check(
            Store store, Random random, CommitTimestamp moment, NavigableSet<Long> rows) {
        long from = random.nextInt(1_000);
        long to = from + 1 + random.nextInt(1_300);
        var direction = random.nextBoolean() ? Direction.ASCENDING : Direction.DESCENDING;
        int limit = random.nextBoolean() ? 1 : 1 + random.nextInt(600);
        var there = rows.subSet(from, true, to, false);
        List<Long> requested =
                (direction == Direction.ASCENDING ? there : there.descendingSet())
                        .stream().limit(limit).toList();
        try (var reader = store.snapshot(moment)) {
            var range = new KeyRange(key(from), key(to));
            assertThat(reader.scan(range, limit, direction))
                    .as("-Dseed=%d, %s of %s, %d of it %s", seed, moment, range, limit, direction)
                    .extracting(entry -> entry.tuple().number(0))
                    .isEqualTo(requested);
        }
    }

    @Test
    void putDuringAScanIsNotSkippedLater() {
        try (var store = open()) {
            for (int i = 0; i < 30; i++) {
                turn(store, Direction.ASCENDING);
            }
            long deleted = 50;
            try (var before = store.snapshot()) {
                store.transact(tx -> {
                    tx.put(key(deleted), Tuple.of(deleted));
                    return true;
                });
                assertThat(before.scan(ALL, 1, Direction.ASCENDING).getFirst().tuple().number(0))
                        .isGreaterThan(deleted);
            }
            try (var now = store.snapshot()) {
                assertThat(now.scan(ALL, 1, Direction.ASCENDING).getFirst().tuple().number(0))
                        .isEqualTo(deleted);
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Direction.class)
    void concurrentPutEndsTheFoundRange(Direction direction) {
        boolean up = direction == Direction.ASCENDING;
        try (var storage = disk.attach()) {
            var tombstoneRanges = new TombstoneRangeCache(storage, CommitTimestamp.ZERO);
            var start = place(up ? 10 : 20);
            var watch = tombstoneRanges.watch(start, direction, new CommitTimestamp(5));
            for (long at : List.of(9, 14, 16, 20)) {
                var write = new EntryLog.Versioned(key(at), new CommitTimestamp(7), new byte[] {1});
                tombstoneRanges.beforeWrite(List.of(write), false, new CommitTimestamp(7));
            }
            tombstoneRanges.add(Objects.requireNonNull(watch), place(up ? 20 : 10));
            for (long at = 8; at < 22; at++) {
                boolean dead = up ? at >= 10 && at < 14 : at > 16 && at < 20;
                assertThat(tombstoneRanges.find(place(at), new CommitTimestamp(8)) != null)
                        .as("around %d", at)
                        .isEqualTo(dead);
                assertThat(tombstoneRanges.find(place(at), new CommitTimestamp(4))).isNull();
            }
        }
    }

    /** A crash can happen at any time, so the stored ranges must always be correct. */
    @Test
    void storedRangesSurviveACrashAndAreDeletedBeforeTheyBecomeWrong() {
        var random = new Random(seed);
        try (var storage = disk.attach()) {
            var tombstoneRanges = new TombstoneRangeCache(storage, new CommitTimestamp(5));
            var watch =
                    tombstoneRanges.watch(place(10), Direction.ASCENDING, new CommitTimestamp(5));
            tombstoneRanges.add(Objects.requireNonNull(watch), place(20));
            tombstoneRanges.store();
        }
        disk.crash(random);
        try (var storage = disk.attach()) {
            var tombstoneRanges = new TombstoneRangeCache(storage, new CommitTimestamp(5));
            assertThat(tombstoneRanges.find(place(15), new CommitTimestamp(5))).isNotNull();
            assertThat(tombstoneRanges.find(place(15), new CommitTimestamp(4))).isNull();
            var beside = new EntryLog.Versioned(key(30), new CommitTimestamp(6), new byte[] {1});
            tombstoneRanges.beforeWrite(List.of(beside), false, new CommitTimestamp(6));
        }
        disk.crash(random);
        try (var storage = disk.attach()) {
            var tombstoneRanges = new TombstoneRangeCache(storage, new CommitTimestamp(6));
            assertThat(tombstoneRanges.find(place(15), new CommitTimestamp(6))).isNotNull();
            var within = new EntryLog.Versioned(key(12), new CommitTimestamp(7), new byte[] {1});
            tombstoneRanges.beforeWrite(List.of(within), false, new CommitTimestamp(7));
            assertThat(tombstoneRanges.find(place(15), new CommitTimestamp(7))).isNotNull();
        }
        disk.crash(random);
        try (var storage = disk.attach()) {
            var tombstoneRanges = new TombstoneRangeCache(storage, new CommitTimestamp(6));
            assertThat(tombstoneRanges.find(place(12), new CommitTimestamp(7))).isNull();
            assertThat(tombstoneRanges.count()).isZero();
        }
    }

    @Test
    void rowsOfALoadAreNotGoneOver() {
        try (var store = open()) {
            for (int i = 0; i < 60; i++) {
                turn(store, Direction.ASCENDING);
            }
            try (var before = store.snapshot();
                    var load = store.bulkLoad(List.of(ALL.before(key(100))))) {
                load.put(key(50), Tuple.of(50).encode());
                load.finish();
                store.transact(tx -> {
                    tx.publish(load);
                    return true;
                });
                assertThat(before.scan(ALL, 1, Direction.ASCENDING).getFirst().tuple().number(0))
                        .isGreaterThan(50);
            }
            try (var now = store.snapshot()) {
                assertThat(now.scan(ALL, 1, Direction.ASCENDING).getFirst().tuple().number(0))
                        .isEqualTo(50);
            }
        }
    }
}
