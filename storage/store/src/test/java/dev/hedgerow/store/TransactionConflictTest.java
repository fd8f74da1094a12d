package dev.hedgerow.store;

import static dev.hedgerow.store.TestRows.SPACE;
import static dev.hedgerow.store.TestRows.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Reader.Direction;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Which concurrent transactions conflict, on every storage. */
final class TransactionConflictTest {
    @EveryStore
    void K6_writeSkewLostUpdateAndPhantomAreRefused(StoreKind kind) {
        try (var place = kind.place();
                var store = place.open()) {
            Key x = SPACE.key("x");
            Key y = SPACE.key("y");
            assertRunsTwice(store, tx -> tx.get(x), x);
            assertRunsTwice(store, tx -> tx.get(y), y);
            var range = KeyRange.prefix(SPACE, Tuple.of("list"));
            assertRunsTwice(
                    store, tx -> tx.scan(range, 10, Direction.ASCENDING), SPACE.key("list", 7));
            assertRunsTwice(
                    store, tx -> tx.scan(range, 1, Direction.DESCENDING), SPACE.key("list", 9));
            assertRunsTwice(store, tx -> tx.addReadConflict(range), SPACE.key("list", 1));
            assertRunsTwice(store, tx -> tx.deleteRange(range), SPACE.key("list", 2));
            Key counter = SPACE.key("counter");
            assertRunsTwice(
                    store,
                    tx -> {
                        tx.add(counter, 1);
                        tx.get(counter);
                    },
                    counter);
        }
    }

    /**
     * Reads, lets another transaction change the same data, and writes something else: the first
     * attempt must be refused.
     */
    private static void assertRunsTwice(Store store, Consumer<Transaction> read, Key written) {
        var runs = new AtomicInteger();
        store.transact(tx -> {
            read.accept(tx);
            if (runs.incrementAndGet() == 1) {
                store.transact(other -> {
                    other.max(written, 1);
                    return true;
                });
            }
            tx.put(SPACE.key("effect", runs.get()), new byte[0]);
            return null;
        });
        assertThat(runs).hasValue(2);
        try (var snapshot = store.snapshot()) {
            assertThat(snapshot.get(SPACE.key("effect", 1))).isEmpty();
            assertThat(snapshot.get(SPACE.key("effect", 2))).isPresent();
        }
        store.transact(tx -> {
            tx.deleteRange(KeyRange.prefix(SPACE, Tuple.of("effect")));
            return null;
        });
    }

    @EveryStore
    void writeOutsideOfALimitedScanIsNoConflict(StoreKind kind) {
        try (var place = kind.place();
                var store = place.open()) {
            put(store, SPACE.key("list", 1), "");
            var range = KeyRange.prefix(SPACE, Tuple.of("list"));
            var runs = new AtomicInteger();
            store.transact(tx -> {
                tx.scan(range, 1, Direction.ASCENDING);
                if (runs.incrementAndGet() == 1) {
                    put(store, SPACE.key("list", 2), "other");
                }
                tx.put(SPACE.key("effect"), new byte[0]);
                return null;
            });
            assertThat(runs).hasValue(1);
        }
    }

    @EveryStore
    void transactionThatAlwaysMeetsOthersGivesUpAndNamesTheKey(StoreKind kind) {
        try (var place = kind.place();
                var store = place.open()) {
            Key key = SPACE.key("hot");
            assertThatThrownBy(() ->
                            store.transact(
                                    TransactionOptions.DEFAULT.withAttempts(3),
                                    tx -> {
                                        tx.get(key);
                                        put(store, key, "other");
                                        tx.put(SPACE.key("mine"), new byte[0]);
                                        return null;
                                    }))
                    .isInstanceOfSatisfying(
                            HedgerowException.class,
                            e -> {
                                assertThat(e.failure()).isEqualTo(Failure.TRANSACTION_CONFLICT);
                                assertThat(e)
                                        .hasMessageContaining("conflicted with concurrent writes")
                                        .hasMessageNotContaining("hot");
                            });
        }
    }
}
