package dev.hedgerow.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.List;

class ChecksumTest {
    private static final Subspace SPACE = new Subspace(100, "test");

    private static CommitTimestamp put(Store store, int row, int value) {
        return store.transact(
                        TransactionOptions.DEFAULT,
                        tx -> {
                            tx.put(SPACE.key(row), Tuple.of(value));
                            return row;
                        })
                .stamp();
    }

    @EveryStore
    void checksumIsThatOfTheVisibleRows(StoreKind kind) {
        try (var place = kind.place();
                var store = place.open()) {
            CommitTimestamp one = put(store, 1, 1);
            Store.Checksum first = store.checksum(one);
            CommitTimestamp two = put(store, 1, 2);
            CommitTimestamp three = put(store, 1, 1);

            assertThat(store.checksum(one)).isEqualTo(first);
            assertThat(store.checksum(two)).isNotEqualTo(first);
            assertThat(store.checksum(two).rows()).isEqualTo(first.rows());
            assertThat(store.checksum(three)).isEqualTo(first);
        }
    }

    @EveryStore
    void checksumCoversRowsOfBulkLoads(StoreKind kind) {
        try (var place = kind.place();
                var store = place.open()) {
            Store.Checksum empty = store.checksum(put(store, 1, 1));
            try (BulkLoad load = store.bulkLoad(List.of(KeyRange.all(SPACE)))) {
                load.put(SPACE.key(2), Tuple.of(2));
                load.finish();
                assertThat(store.checksum(store.lastCommitted()).rows())
                        .isEqualTo(empty.rows() + 1);
                store.transact(tx -> {
                    tx.publish(load);
                    return 0;
                });
            }
            assertThat(store.checksum(store.lastCommitted()).rows()).isEqualTo(empty.rows() + 2);
        }
    }
}
