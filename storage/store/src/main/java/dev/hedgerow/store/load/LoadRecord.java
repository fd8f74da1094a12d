package dev.hedgerow.store.load;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.log.StorageFormat;
import dev.hedgerow.store.range.SystemKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The row of a bulk load. While it exists without a publication, no other transaction writes in the
 * ranges of the load.
 *
 * @param begun identifies the load: the timestamp in the keys of its rows
 * @param published the timestamp from which its rows are visible, if they are
 * @param ranges empty when the row was deleted, because the load was given up
 * @param owner the process that loads, on a server of a cluster; empty on a single server, and
 *     after the publication
 */
public record LoadRecord(
        CommitTimestamp begun,
        Optional<CommitTimestamp> published,
        List<KeyRange> ranges,
        String owner) {
    private static final Subspace LOADS = new Subspace(2, "bulk loads");

    /** The keys of all records. */
    public static final KeyRange ALL = KeyRange.all(LOADS);

    public LoadRecord {
        ranges = List.copyOf(ranges);
    }

    private static LoadRecord ended(CommitTimestamp begun) {
        return new LoadRecord(begun, Optional.empty(), List.of(), "");
    }

    boolean isDeleted() {
        return ranges.isEmpty();
    }

    private static LoadRecord of(Key key, byte[] value) {
        var ranges = new ArrayList<KeyRange>();
        Tuple row = Tuple.decode(value);
        for (int i = 1; i + 1 < row.size(); i += 2) {
            ranges.add(new KeyRange(Key.wrap(row.bytes(i)), Key.wrap(row.bytes(i + 1))));
        }
        return new LoadRecord(
                key.tuple().stamp(0),
                row.isNull(0) ? Optional.empty() : Optional.of(row.stamp(0)),
                ranges,
                row.size() % 2 == 0 ? row.string(row.size() - 1) : "");
    }

    /** The record that a stored value of a key is, if it is one. */
    public static Optional<LoadRecord> of(Key key, byte[] stored, boolean ofStorage) {
        if (!isRecord(key)) {
            return Optional.empty();
        }
        return Optional.of(
                ofStorage && StorageFormat.isDeleted(stored)
                        ? ended(key.tuple().stamp(0))
                        : of(key, ofStorage ? StorageFormat.payload(stored) : stored));
    }

    static boolean isRecord(Key key) {
        return key.subspace() == LOADS.number();
    }

    /** The records among the changes of a transaction. */
    static List<LoadRecord> among(SortedMap<Key, byte[]> stored) {
        if (stored.isEmpty() || stored.firstKey().subspace() > LOADS.number()) {
            return List.of();
        }
        SortedMap<Key, byte[]> records = stored.subMap(ALL.from(), ALL.to());
        var found = new ArrayList<LoadRecord>();
        for (Map.Entry<Key, byte[]> each : records.entrySet()) {
            of(each.getKey(), each.getValue(), true).ifPresent(found::add);
        }
        return found;
    }

    /** All records of a store. */
    static List<LoadRecord> all(Reader reader) {
        var all = new ArrayList<LoadRecord>();
        for (var entry : reader.stream(ALL)) {
            all.add(of(entry.key(), entry.value()));
        }
        return all;
    }

    /** Writes the record of a new load. The timestamp of the commit identifies it. */
    public static void begin(Transaction tx, List<KeyRange> ranges, String owner) {
        SystemKeys.dependOnGroups(tx);
        Tuple row = row(null, ranges);
        tx.putVersionstamped(
                LOADS, Tuple.of(Tuple.COMMIT_STAMP), owner.isEmpty() ? row : row.with(owner));
    }

    /** Makes the rows of a load visible with the transaction. */
    static void publish(Transaction tx, CommitTimestamp begun, List<KeyRange> ranges) {
        SystemKeys.dependOnGroups(tx);
        tx.putVersionstamped(LOADS, Tuple.of(begun), row(Tuple.COMMIT_STAMP, ranges));
    }

    /**
     * Gives up a load, whose rows can then never become visible. The transaction always counts as a
     * write, so that the log decides: while the outcome of a publication is unknown, there is no
     * answer.
     *
     * @return false if the load was published
     */
    static boolean deleteUnlessPublished(Transaction tx, CommitTimestamp begun) {
        Key key = LOADS.key(begun);
        tx.addWriteConflict(key);
        if (tx.get(key).filter(entry -> !entry.tuple().isNull(0)).isPresent()) {
            return false;
        }
        SystemKeys.dependOnGroups(tx);
        tx.delete(key);
        return true;
    }

    private static Tuple row(@Nullable Object published, List<KeyRange> ranges) {
        var elements = new ArrayList<@Nullable Object>();
        elements.add(published);
        for (KeyRange range : ranges) {
            elements.add(range.from().bytes());
            elements.add(range.to().bytes());
        }
        return Tuple.ofAll(elements);
    }
}
