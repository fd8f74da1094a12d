package dev.hedgerow.store.gc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.disk.Batch;
import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Backups;
import dev.hedgerow.store.EveryStore;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Store.Scope;
import dev.hedgerow.store.StoreKind;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.TransactionOptions;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.log.StorageFormat;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Key ranges with their own horizon, and the cost of long histories. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class ScopesTest {
    private static final Subspace SPACE = new Subspace(100, "test");
    private static final StoreOptions AT_ONCE =
            StoreOptions.DEFAULT.withRetention(Duration.ZERO).withPace(Duration.ofDays(9));
    private static final List<String> PARTS = List.of("a", "b", "c");

    private static KeyRange part(String name) {
        return KeyRange.prefix(SPACE, Tuple.of(name));
    }

    private static CommitTimestamp change(Store store, Consumer<Transaction> change) {
        return store.transact(
                        TransactionOptions.DEFAULT,
                        tx -> {
                            change.accept(tx);
                            return true;
                        })
                .stamp();
    }

    private static CommitTimestamp write(Store store, long value) {
        return change(
                store, tx -> PARTS.forEach(part -> tx.put(SPACE.key(part, 1), Tuple.of(value))));
    }

    private static long read(Store store, String part, CommitTimestamp at) {
        try (var then = store.snapshot(part(part), at)) {
            return then.get(SPACE.key(part, 1)).orElseThrow().tuple().number(0);
        }
    }

    private static void assertGone(Store store, KeyRange keys, CommitTimestamp at) {
        assertThatThrownBy(() -> store.snapshot(keys, at).close())
                .isInstanceOfSatisfying(
                        HedgerowException.class,
                        e -> assertThat(e.failure()).isEqualTo(Failure.HISTORY_GONE));
    }

    @EveryStore
    void K11_scopeKeepsItsHistoryAndItsNeighboursDoNot(StoreKind kind) {
        try (var place = kind.place()) {
            CommitTimestamp first;
            try (var store = place.open(AT_ONCE)) {
                change(store, tx -> Scope.create(tx, part("b")));
                first = write(store, 1);
                write(store, 2);
                store.collect();
                assertThat(store.versions().usage(part("b")).history()).isPositive();
                assertThat(store.versions().usage(part("a")).history()).isZero();
            }
            assertThat(place.versions(SPACE)).isEqualTo(4);
            try (var store = place.open(AT_ONCE)) {
                assertThat(read(store, "b", first)).isOne();
                assertGone(store, part("a"), first);
                assertGone(store, KeyRange.all(SPACE), first);
                try (var then = store.snapshot(part("b"), first)) {
                    assertThatThrownBy(() -> then.get(SPACE.key("a", 1)))
                            .isInstanceOf(IllegalArgumentException.class);
                }
            }
        }
    }

    @EveryStore
    void K11_protectionKeepsOnlyItsRange(StoreKind kind) {
        try (var place = kind.place()) {
            try (var store = place.open(AT_ONCE)) {
                CommitTimestamp first = write(store, 1);
                change(store, tx -> tx.protect(SPACE.key("name"), part("b"), first));
                write(store, 2);
                store.collect();

                assertThat(read(store, "b", first)).isOne();
                assertGone(store, part("c"), first);
                assertThatThrownBy(() ->
                                change(
                                        store,
                                        tx -> tx.protect(SPACE.key("other"), part("c"), first)))
                        .isInstanceOf(HedgerowException.class);
            }
            assertThat(place.versions(SPACE)).isEqualTo(4);
        }
    }

    @EveryStore
    void K11_horizonOfAScopeCanPassThatOfTheStoreAndNeverGoesBack(StoreKind kind) {
        try (var place = kind.place()) {
            CommitTimestamp first;
            try (var store = place.open()) {
                change(store, tx -> Scope.create(tx, part("b")));
                first = write(store, 1);
                write(store, 2);
                change(
                        store,
                        tx ->
                                Scope.find(tx, part("b"))
                                        .orElseThrow()
                                        .retain(tx, Optional.of(Duration.ZERO)));
                assertThat(store.versions().compact(part("b"), _ -> {})).isEmpty();
                change(
                        store,
                        tx -> Scope.find(tx, part("b")).orElseThrow().retain(tx, Optional.empty()));
                assertGone(store, part("b"), first);
            }
            assertThat(place.versions(SPACE)).isEqualTo(5);
            try (var store = place.open()) {
                assertGone(store, part("b"), first);
                assertGone(store, KeyRange.ALL, first);
                assertThat(read(store, "a", first)).isOne();
            }
        }
    }

    @Test
    void K11_backupHasTheHistoryOfItsScopes(@TempDir Path folder) {
        CommitTimestamp first;
        try (var store = Stores.open(folder.resolve("store"), Environment.system(), AT_ONCE)) {
            change(store, tx -> Scope.create(tx, part("b")));
            first = write(store, 1);
            write(store, 2);
            store.collect();
            var _ = store.backup(folder.resolve("backup"));
        }
        var _ = Backups.restore(folder.resolve("backup"), folder.resolve("restored"));
        try (var store = Stores.open(folder.resolve("restored"), Environment.system(), AT_ONCE)) {
            store.collect();
            assertThat(read(store, "b", first)).isOne();
        }
    }

    @Test
    void purgeWaitsForOpenSnapshotsAndLeavesNoKeyInAnyFile(@TempDir Path folder) {
        String marker = "secret-".repeat(4);
        Key secret = SPACE.key("b", marker);
        try (var store = Stores.open(folder, Environment.system())) {
            change(store, tx -> Scope.create(tx, part("b")));
            // the last key of a file is in the manifest
            change(store, tx -> tx.put(secret, Tuple.of(marker.repeat(20))));
            store.compact();
            CommitTimestamp written =
                    change(store, tx -> tx.put(SPACE.key("b", 1), Tuple.of(1, marker)));
            assertThat(FileSearch.filesWith(folder, marker.repeat(20))).isNotEmpty();
            Store.Snapshot open = store.snapshot();
            assertThat(open.scan(part("b"), 9, Direction.ASCENDING)).hasSize(2);

            change(
                    store,
                    tx -> {
                        tx.erase(secret, written);
                        tx.rewrite(
                                new Store.Version(
                                        SPACE.key("b", 1),
                                        written,
                                        written,
                                        Optional.of(Tuple.of(7).encode())));
                    });
            var waits = new ArrayList<String>();
            var _ =
                    store.versions()
                            .purge(
                                    List.of(part("b")),
                                    reason -> {
                                        waits.add(reason);
                                        open.close();
                                    });

            assertThat(waits).isNotEmpty();
            assertThat(FileSearch.filesWith(folder, marker)).isEmpty();
            assertThat(
                            FileSearch.filesWith(
                                    folder,
                                    HexFormat.of()
                                            .withUpperCase()
                                            .formatHex(marker.getBytes(StandardCharsets.UTF_8))))
                    .isEmpty();
            assertThat(read(store, "b", written)).isEqualTo(7);
        }
    }

    @Test
    void readAtTheHeadDoesNotGetSlowerWithTheHistory() {
        var disk = new MemoryDisk(Environment.system().clock());
        // without the row cache, every read reaches the storage
        try (var store =
                Stores.open(disk.attach(), Environment.system(), AT_ONCE.withRecentBytes(0))) {
            change(store, tx -> Scope.create(tx, part("b")));
            CommitTimestamp first = write(store, 0);
            Map<String, Long> young = stepsOfReads(store, disk);
            var older = new Batch();
            for (int i = 1; i < 100_000; i++) {
                older.put(
                        StorageFormat.versioned(
                                SPACE.key("b", 1), new CommitTimestamp(first.value() - i)),
                        StorageFormat.value(Tuple.of(i).encode()));
            }
            disk.attach().write(older);

            stepsOfReads(store, disk)
                    .forEach((read, steps) ->
                            assertThat(steps)
                                    .as(read)
                                    .isBetween(1L, 2 * young.getOrDefault(read, 0L)));
        }
    }

    private static Map<String, Long> stepsOfReads(Store store, MemoryDisk disk) {
        Map<String, Consumer<Reader>> reads =
                Map.of(
                        "get", now -> assertThat(now.get(SPACE.key("b", 1))).isPresent(),
                        "ascending",
                                now ->
                                        assertThat(now.scan(part("b"), 9, Direction.ASCENDING))
                                                .hasSize(1),
                        "descending",
                                now ->
                                        assertThat(now.scan(part("b"), 9, Direction.DESCENDING))
                                                .hasSize(1),
                        "blocks",
                                now -> {
                                    try (var blocks = now.blocks(part("b"), 4_096)) {
                                        assertThat(blocks.next().size()).isOne();
                                    }
                                });
        var steps = new TreeMap<String, Long>();
        reads.forEach((name, read) -> {
            long before = disk.steps();
            try (var now = store.snapshot()) {
                read.accept(now);
            }
            steps.put(name, disk.steps() - before);
        });
        return steps;
    }
}
