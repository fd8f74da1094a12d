package dev.hedgerow.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.simulationruntime.MemoryDisk;
import java.nio.file.Path;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Asynchronous transactions and non-blocking reads. */
@Timeout(300)
final class AsyncTransactionTest {
    private static final Subspace SPACE = new Subspace(100, "test");
    private static final Key KEY = SPACE.key("key");

    private final Environment environment = Environment.system();
    private final MemoryDisk disk = new MemoryDisk(environment.clock());
    private final LinkedBlockingQueue<Store.AsyncOutcome<String>> outcomes =
            new LinkedBlockingQueue<>();
    private Store store = Stores.open(disk.attach(), environment);

    @AfterEach
    void close() {
        store.close();
    }

    private Store.AsyncOutcome<String> next() throws InterruptedException {
        var asyncOutcome = outcomes.poll(4, TimeUnit.MINUTES);
        assertThat(asyncOutcome).isNotNull();
        return asyncOutcome;
    }

    private String put(Transaction tx, String value) {
        tx.put(KEY, Tuple.of(value));
        return value;
    }

    @Test
    void callbackGetsTheOutcomeWhenItIsDurable() throws InterruptedException {
        store.transactAsync(tx -> put(tx, "a"), outcomes::add);
        assertThat(next())
                .isInstanceOfSatisfying(
                        Store.AsyncOutcome.Committed.class,
                        done -> {
                            assertThat(done.value()).isEqualTo("a");
                            assertThat(store.lastCommitted()).isGreaterThanOrEqualTo(done.stamp());
                        });
        try (var now = store.snapshotNonBlocking()) {
            assertThat(now.get(KEY).orElseThrow().tuple()).isEqualTo(Tuple.of("a"));
        }
    }

    @Test
    void attemptRunsOnceAndFailsAfterAConflict() throws InterruptedException {
        store.transactAsync(
                tx -> {
                    tx.get(KEY);
                    store.transact(other -> put(other, "other"));
                    return put(tx, "mine");
                },
                outcomes::add);
        assertThat(next()).isInstanceOf(Store.AsyncOutcome.Refused.class);
        try (var now = store.snapshot()) {
            assertThat(now.get(KEY).orElseThrow().tuple()).isEqualTo(Tuple.of("other"));
        }
    }

    @Test
    void keyThatWasNotReadCanBeDependedOn() throws InterruptedException {
        store.transactAsync(
                tx -> {
                    tx.addReadConflict(KEY);
                    store.transact(other -> put(other, "other"));
                    tx.put(SPACE.key("else"), Tuple.of("mine"));
                    return "";
                },
                outcomes::add);
        assertThat(next()).isInstanceOf(Store.AsyncOutcome.Refused.class);
    }

    @Test
    void nonBlockingReadReportsThatItNeedsTheDisk() throws InterruptedException {
        store.transact(tx -> put(tx, "a"));
        store.close();
        store = Stores.open(disk.attach(), environment);
        disk.cold(true);
        assertThatThrownBy(
                        () -> store.transactAsync(tx -> String.valueOf(tx.get(KEY)), outcomes::add))
                .isInstanceOf(WouldBlockException.class);
        try (var now = store.snapshotNonBlocking()) {
            assertThatThrownBy(() -> now.get(KEY)).isInstanceOf(WouldBlockException.class);
            assertThatThrownBy(() -> now.scan(KeyRange.single(KEY), 1, Reader.Direction.ASCENDING))
                    .isInstanceOf(WouldBlockException.class);
        }
        assertThat(outcomes).isEmpty();
        try (var now = store.snapshot()) {
            assertThat(now.get(KEY)).isPresent();
        }
        // the waiting transaction has loaded the data into memory
        try (var now = store.snapshotNonBlocking()) {
            assertThat(now.get(KEY)).isPresent();
        }
        disk.cold(false);
        assertThat(outcomes).isEmpty();
    }

    @Test
    void nonBlockingReadIsBounded() {
        store.transact(tx -> {
            for (int i = 0; i < 100; i++) {
                tx.put(SPACE.key("long", i), new byte[1_000]);
            }
            return "";
        });
        var rows = KeyRange.below(SPACE, Tuple.of("long"));
        for (var direction : Reader.Direction.values()) {
            try (var now = store.snapshotNonBlocking()) {
                assertThat(now.scan(rows, 50, direction)).hasSize(50);
                assertThatThrownBy(() -> now.scan(rows, 50, direction))
                        .isInstanceOf(WouldBlockException.class);
            }
            try (var now = store.snapshot()) {
                assertThat(now.scan(rows, 100, direction)).hasSize(100);
                assertThat(now.scan(rows, 100, direction)).hasSize(100);
            }
        }
    }

    @Test
    void unknownTokenTakesTheSameTime() {
        store.transact(tx -> {
            for (int i = 0; i < 3_000; i++) {
                tx.put(SPACE.key("gone", i), new byte[0]);
            }
            return "";
        });
        var deleted = KeyRange.below(SPACE, Tuple.of("gone"));
        store.transact(tx -> {
            tx.deleteRange(deleted);
            return "";
        });
        for (var direction : Reader.Direction.values()) {
            try (var now = store.snapshotNonBlocking()) {
                assertThatThrownBy(() -> now.scan(deleted, 1, direction))
                        .isInstanceOf(WouldBlockException.class);
            }
        }
        try (var now = store.snapshot()) {
            assertThat(now.scan(deleted, 1, Reader.Direction.ASCENDING)).isEmpty();
        }
        // the waiting transaction has recorded the tombstone range
        try (var now = store.snapshotNonBlocking()) {
            assertThat(now.scan(deleted, 1, Reader.Direction.ASCENDING)).isEmpty();
        }
    }

    @Test
    void readerThatDoesNotWaitSeesOnRocksWhatIsInItsMemory(@TempDir Path folder) {
        Path data = folder.resolve("data");
        try (var rocks = Stores.open(data, environment)) {
            rocks.transact(tx -> {
                for (int i = 0; i < 200; i++) {
                    tx.put(SPACE.key(i), new byte[10_000]);
                }
                return true;
            });
            try (var now = rocks.snapshotNonBlocking()) {
                assertThat(now.get(SPACE.key(100))).isPresent();
            }
            rocks.compact();
        }
        try (var rocks = Stores.open(data, environment, StoreOptions.DEFAULT.withRecentBytes(0))) {
            try (var now = rocks.snapshotNonBlocking()) {
                assertThatThrownBy(() -> now.get(SPACE.key(100)))
                        .isInstanceOf(WouldBlockException.class);
            }
            try (var now = rocks.snapshot()) {
                assertThat(now.get(SPACE.key(100))).isPresent();
            }
            try (var now = rocks.snapshotNonBlocking()) {
                assertThat(now.get(SPACE.key(100))).isPresent();
            }
        }
    }

    @Test
    void failureIsReported() throws InterruptedException {
        disk.low(true);
        store.transactAsync(tx -> put(tx, "a"), outcomes::add);
        assertThat(next())
                .isInstanceOfSatisfying(
                        Store.AsyncOutcome.Failed.class,
                        failed ->
                                assertThat(failed.failure().failure())
                                        .isEqualTo(Failure.DISK_FULL));
        disk.low(false);
    }

    @Test
    void failingWatcherDoesNotAffectOthers() throws InterruptedException {
        store.transactAsync(
                tx -> put(tx, "a"),
                _ -> {
                    throw new IllegalStateException("not listening");
                });
        store.transactAsync(tx -> put(tx, "b"), outcomes::add);
        assertThat(next()).isInstanceOf(Store.AsyncOutcome.Committed.class);
        assertThat(store.<String>transact(tx -> put(tx, "c"))).isEqualTo("c");
    }
}
