package dev.hedgerow.store.version;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.log.EntryLog;
import dev.hedgerow.store.log.StorageFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RowCacheTest {
    private static final Subspace SPACE = new Subspace(100, "test");
    private static final Key KEY = SPACE.key("a");
    private static final byte[] FIRST = {1};
    private static final byte[] SECOND = {2};

    private final RowCache rows = new RowCache(at(10), 1 << 20);

    private static CommitTimestamp at(long moment) {
        return new CommitTimestamp(moment);
    }

    private static Optional<Reader.Entry> entry(Key key, byte[] value, long written) {
        return Optional.of(new Reader.Entry(key, value, at(written)));
    }

    private void commit(long stamp, byte[] stored) {
        rows.onCommit(List.of(new EntryLog.Versioned(KEY, at(stamp), stored)));
    }

    private byte[] value(long moment) {
        return Optional.ofNullable(rows.find(KEY, at(moment)))
                .flatMap(row -> Optional.ofNullable(row.value()))
                .orElseThrow();
    }

    @Test
    void cachedValueIsValidFromItsCommitOn() {
        rows.populate(KEY, at(20), entry(KEY, FIRST, 5));
        assertThat(value(5)).isEqualTo(FIRST);
        assertThat(value(99)).isEqualTo(FIRST);
        assertThat(rows.find(KEY, at(4))).isNull();
    }

    @Test
    void absenceIsCachedOnlyFromItsTimestampOn() {
        rows.populate(KEY, at(20), Optional.empty());
        assertThat(rows.find(KEY, at(19))).isNull();
        assertThat(rows.find(KEY, at(20))).isEqualTo(new RowCache.Row(null, at(20)));
    }

    @Test
    void commitIsKnownAtOnceAndWhatWasBeforeItNoLonger() {
        rows.populate(KEY, at(20), entry(KEY, FIRST, 5));
        commit(30, StorageFormat.value(SECOND));
        assertThat(value(30)).isEqualTo(SECOND);
        assertThat(rows.find(KEY, at(29))).isNull();
        commit(40, StorageFormat.DELETED);
        assertThat(rows.find(KEY, at(40))).isEqualTo(new RowCache.Row(null, at(40)));
        assertThat(rows.find(KEY, at(39))).isNull();
    }

    @Test
    void readerFromBeforeACommitLeavesNothing() {
        commit(30, StorageFormat.value(SECOND));
        rows.populate(KEY, at(29), entry(KEY, FIRST, 5));
        assertThat(rows.find(KEY, at(50))).isNull();
        rows.populate(KEY, at(30), entry(KEY, SECOND, 30));
        assertThat(value(50)).isEqualTo(SECOND);
    }

    @Test
    void readerFromBeforeTheStoreWasOpenedLeavesNothing() {
        rows.populate(KEY, at(9), entry(KEY, FIRST, 5));
        assertThat(rows.find(KEY, at(50))).isNull();
    }

    @Test
    void publishedLoadClearsTheCache() {
        rows.populate(KEY, at(20), entry(KEY, FIRST, 5));
        rows.invalidateAll(at(30));
        assertThat(rows.find(KEY, at(50))).isNull();
        rows.populate(KEY, at(29), entry(KEY, FIRST, 5));
        assertThat(rows.find(KEY, at(50))).isNull();
    }

    @Test
    void cacheStaysWithinItsLimitOfBytes() {
        var small = new RowCache(at(10), 64 * 2_000);
        int known = 0;
        for (int i = 0; i < 10_000; i++) {
            small.populate(SPACE.key(i), at(20), entry(SPACE.key(i), new byte[100], 5));
        }
        for (int i = 0; i < 10_000; i++) {
            known += small.find(SPACE.key(i), at(20)) == null ? 0 : 1;
        }
        assertThat(known * 100).isBetween(10_000, 64 * 2_000);
    }

    @Test
    void valueThatGrewTooLongIsEvicted() {
        rows.populate(KEY, at(20), entry(KEY, FIRST, 5));
        commit(30, StorageFormat.value(new byte[1 << 20]));
        assertThat(rows.find(KEY, at(50))).isNull();
    }

    @Test
    void cacheWithoutSpaceStoresNothing() {
        var none = new RowCache(at(10), 0);
        none.populate(KEY, at(20), entry(KEY, FIRST, 5));
        assertThat(none.find(KEY, at(20))).isNull();
    }
}
