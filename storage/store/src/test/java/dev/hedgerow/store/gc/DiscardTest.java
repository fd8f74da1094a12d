package dev.hedgerow.store.gc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.EveryStore;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreKind;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.TransactionOptions;
import dev.hedgerow.store.Transfers;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/** Versions that a tombstone gives up, in a scope that keeps its whole history. */
final class DiscardTest {
    private static final Subspace SPACE = new Subspace(100, "test");
    private static final KeyRange ALL = KeyRange.all(SPACE);
    private static final Key KEY = SPACE.key("key");

    /** Large, so that later versions are deltas. */
    private static CommitTimestamp put(Store store, String value) {
        return store.transact(
                        TransactionOptions.DEFAULT,
                        tx -> {
                            tx.put(KEY, Tuple.of(value, "x".repeat(5_000)));
                            return value;
                        })
                .stamp();
    }

    private static void discard(Store store, CommitTimestamp keptUpTo) {
        store.transact(tx -> {
            tx.discard(KEY, keptUpTo);
            return keptUpTo;
        });
    }

    private static List<String> texts(Iterable<Store.Version> versions) {
        var texts = new ArrayList<String>();
        versions.forEach(each ->
                texts.add(
                        each.value()
                                .map(value -> Tuple.decode(value).string(0))
                                .orElse("deleted")));
        return texts;
    }

    private static List<String> collected(Store store) {
        var _ = store.collect();
        return texts(store.versions().scan(ALL, CommitTimestamp.MAX));
    }

    @EveryStore
    void discardedVersionsOutlastOnlyTheSnapshotsFromBefore(StoreKind kind) {
        try (var place = kind.place();
                Store store = place.open()) {
            store.transact(tx -> {
                Store.Scope.create(tx, ALL);
                return ALL;
            });
            CommitTimestamp first = put(store, "a");
            CommitTimestamp second = put(store, "b");
            store.transact(tx -> {
                tx.protect(SPACE.key("name"), ALL, second);
                return second;
            });
            put(store, "c");

            try (var _ = store.snapshot()) {
                discard(store, first);
                assertThat(collected(store)).containsExactly("deleted", "c", "b", "a");
                assertThat(
                                texts(
                                        Store.Version.withoutDiscarded(
                                                store.versions().scan(ALL, CommitTimestamp.MAX))))
                        .containsExactly("deleted", "a");
            }

            assertThat(collected(store)).containsExactly("deleted", "a");
            try (var then = store.snapshot(ALL, first)) {
                assertThat(then.get(KEY).orElseThrow().tuple().string(0)).isEqualTo("a");
            }
            assertThatThrownBy(() -> store.checksum(second))
                    .hasMessageContaining("no longer retained");
            discard(store, CommitTimestamp.ZERO);
            assertThat(collected(store)).isEmpty();
        }
    }

    @EveryStore
    void rangeTombstoneTakesOnlyItsKeysAfterOlderSnapshotsEnd(StoreKind kind) {
        try (var place = kind.place();
                Store store = place.open()) {
            store.transact(tx -> {
                Store.Scope.create(tx, ALL);
                tx.put(SPACE.key("kex", 1), Tuple.of("before"));
                tx.put(SPACE.key("key", 1), Tuple.of("a"));
                tx.put(SPACE.key("key", 2, "x"), Tuple.of("b"));
                tx.put(SPACE.key("key\0", 1), Tuple.of("after"));
                return ALL;
            });
            long state = store.versions().usage(ALL).state();
            Store.Snapshot later;
            try (var earlier = store.snapshot()) {
                store.transact(tx -> {
                    tx.discardBelow(KEY);
                    return ALL;
                });
                later = store.snapshot();

                assertThat(collected(store))
                        .containsExactly("before", "deleted", "a", "b", "after");
                assertThat(earlier.stream(ALL)).hasSize(4);
                assertThat(store.versions().usage(ALL).state()).isLessThan(state);
                assertThat(
                                texts(
                                        Store.Version.withoutDiscarded(
                                                store.versions().scan(ALL, CommitTimestamp.MAX))))
                        .containsExactly("before", "deleted", "after");
            }
            try (later) {
                Store.Checksum uncollected = store.checksum(later.stamp());

                assertThat(collected(store)).containsExactly("before", "after");
                assertThat(store.checksum(later.stamp())).isEqualTo(uncollected);
            }
        }
    }

    @EveryStore
    void erasedRangeTombstoneRevivesNothing(StoreKind kind) {
        try (var place = kind.place();
                Store store = place.open()) {
            store.transact(tx -> {
                tx.put(SPACE.key("key", 1), Tuple.of("a"));
                return ALL;
            });
            store.transact(tx -> {
                tx.discardBelow(KEY);
                return ALL;
            });

            store.transact(tx -> {
                tx.erase(KEY, tx.stamp());
                return ALL;
            });

            assertThat(collected(store)).isEmpty();
        }
    }

    @EveryStore
    void laterPassOfAnExportSendsNoRowsAfterTheirRangeTombstone(StoreKind kind) {
        try (var place = kind.place();
                Store store = place.open();
                var export =
                        store.transfers()
                                .export(List.of(new Transfers.Extent(ALL, List.of(), List.of())))) {
            var _ = put(store, "first");
            var _ = export.pass(_ -> {});
            var _ = export.pass(_ -> {});
            store.transact(tx -> {
                tx.put(
                        SPACE.key("branch", 1),
                        Tuple.of(LongStream.range(0, 2_000).map(i -> i * i * i).boxed().toArray()));
                return ALL;
            });
            store.transact(tx -> {
                tx.discardBelow(SPACE.key("branch"));
                return ALL;
            });

            assertThat(export.pass(_ -> {})).isBetween(1L, 500L);
        }
    }
}
