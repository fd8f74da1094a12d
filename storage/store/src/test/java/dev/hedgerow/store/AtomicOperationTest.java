package dev.hedgerow.store;

import static dev.hedgerow.store.TestRows.SPACE;
import static dev.hedgerow.store.TestRows.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Counters, maxima, minima and versionstamped writes, which do not conflict, on every storage. */
final class AtomicOperationTest {
    @EveryStore
    void stampedKeysSortInCommitOrderAndDoNotConflict(StoreKind kind) throws Exception {
        try (var place = kind.place();
                var store = place.open()) {
            var threads = new ArrayList<Thread>();
            var stamps = Collections.synchronizedList(new ArrayList<CommitTimestamp>());
            var runs = new AtomicInteger();
            for (int writer = 0; writer < 8; writer++) {
                int id = writer;
                threads.add(
                        Environment.system()
                                .threads()
                                .start("writer-" + id, () -> append(store, id, runs, stamps)));
            }
            for (Thread thread : threads) {
                thread.join();
            }
            assertThat(runs).hasValue(8 * 50);
            try (var snapshot = store.snapshot()) {
                var found = new ArrayList<CommitTimestamp>();
                for (var entry : snapshot.stream(KeyRange.prefix(SPACE, Tuple.of("log")))) {
                    assertThat(entry.tuple().stamp(0)).isEqualTo(entry.stamp());
                    assertThat(entry.key().tuple().stamp(1)).isEqualTo(entry.stamp());
                    found.add(entry.stamp());
                }
                assertThat(found).isEqualTo(stamps.stream().sorted().toList());
                var count = snapshot.get(SPACE.key("count")).orElseThrow();
                assertThat(Transaction.counter(count)).isEqualTo(8 * 50);
                var highest = snapshot.get(SPACE.key("max")).orElseThrow();
                assertThat(Transaction.counter(highest)).isEqualTo(49);
            }
        }
    }

    private static void append(
            Store store, int id, AtomicInteger runs, List<CommitTimestamp> stamps) {
        for (int i = 0; i < 50; i++) {
            int number = i;
            var outcome =
                    store.transact(
                            TransactionOptions.DEFAULT,
                            tx -> {
                                runs.incrementAndGet();
                                tx.putVersionstamped(
                                        SPACE,
                                        Tuple.of("log", Tuple.COMMIT_STAMP, id),
                                        Tuple.of(Tuple.COMMIT_STAMP));
                                tx.add(SPACE.key("count"), 1);
                                tx.max(SPACE.key("max"), number);
                                return null;
                            });
            stamps.add(outcome.stamp());
        }
    }

    @EveryStore
    void K20_concurrentInPlaceWritesLoseNothing(StoreKind kind) throws InterruptedException {
        try (var place = kind.place();
                var store = place.open()) {
            var runs = new AtomicInteger();
            var threads = new ArrayList<Thread>();
            for (int writer = 1; writer <= 4; writer++) {
                int number = writer;
                threads.add(
                        Environment.system()
                                .threads()
                                .start(
                                        "writer-" + writer,
                                        () -> countUpAndDown(store, number, runs)));
            }
            for (Thread thread : threads) {
                thread.join();
            }
            assertThat(runs).as("runs without a conflict").hasValue(400);
            try (var snapshot = store.snapshot()) {
                assertThat(
                                Stream.of("sum", "max", "min")
                                        .map(name -> snapshot.get(SPACE.key(name)).orElseThrow())
                                        .map(Transaction::counter))
                        .containsExactly(1_000L, 400L, -400L);
            }
        }
    }

    @EveryStore
    void concurrentWritersFillACounterUpToItsLimitAndNotFurther(StoreKind kind)
            throws InterruptedException {
        Key counter = SPACE.key("rows");
        try (var place = kind.place();
                var store = place.open()) {
            var threads = new ArrayList<Thread>();
            for (int writer = 1; writer <= 8; writer++) {
                int number = writer;
                threads.add(
                        Environment.system()
                                .threads()
                                .start("writer-" + writer, () -> fill(store, counter, number)));
            }
            for (Thread thread : threads) {
                thread.join();
            }

            try (var now = store.snapshot()) {
                assertThat(now.get(counter).map(Transaction::counter)).contains(60L);
                assertThat(
                                now.scan(
                                        KeyRange.below(SPACE, Tuple.of("row")),
                                        1_000,
                                        Reader.Direction.ASCENDING))
                        .hasSize(60);
            }
        }
    }

    private static void fill(Store store, Key counter, int writer) {
        for (int i = 0; i < 20; i++) {
            Key row = SPACE.key("row", writer, i);
            store.transact(tx -> {
                boolean hasRoom =
                        tx.snapshot().get(counter).map(Transaction::counter).orElse(0L) < 60;
                if (hasRoom) {
                    tx.add(counter, 1, 60);
                    tx.put(row, new byte[0]);
                }
                return hasRoom;
            });
        }
    }

    private static void countUpAndDown(Store store, int number, AtomicInteger runs) {
        for (int i = 1; i <= 100; i++) {
            long value = (long) i * number;
            store.transact(tx -> {
                runs.incrementAndGet();
                tx.add(SPACE.key("sum"), number);
                tx.max(SPACE.key("max"), value);
                tx.min(SPACE.key("min"), -value);
                return null;
            });
        }
    }

    @EveryStore
    void countersReadTheirOwnWrites(StoreKind kind) {
        try (var place = kind.place();
                var store = place.open()) {
            Key counter = SPACE.key("c");
            store.transact(tx -> {
                tx.add(counter, 2);
                tx.add(counter, 3);
                assertThat(Transaction.counter(tx.get(counter).orElseThrow())).isEqualTo(5);
                tx.max(counter, 4);
                tx.min(counter, 4);
                tx.delete(SPACE.key("d"));
                tx.add(SPACE.key("d"), 1);
                return null;
            });
            try (var snapshot = store.snapshot()) {
                assertThat(Transaction.counter(snapshot.get(counter).orElseThrow())).isEqualTo(4);
                assertThat(Transaction.counter(snapshot.get(SPACE.key("d")).orElseThrow()))
                        .isEqualTo(1);
            }
            put(store, SPACE.key("text"), "no counter");
            assertThatThrownBy(() ->
                            store.transact(tx -> {
                                tx.add(SPACE.key("text"), 1);
                                tx.put(SPACE.key("beside"), new byte[0]);
                                return null;
                            }))
                    .isInstanceOf(HedgerowException.class);
            try (var snapshot = store.snapshot()) {
                assertThat(snapshot.get(SPACE.key("beside"))).isEmpty();
            }
            put(store, SPACE.key("after"), "still writing");
        }
    }
}
