package dev.hedgerow.store.version;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Stores which past timestamps can be read: the horizon, and named timestamps of key ranges before
 * it. The transaction that writes a protection reads the horizon, and the transaction that advances
 * the horizon conflicts with it. So a timestamp is protected in time, or the protection is refused.
 * Below the horizon the set of readable timestamps only shrinks, so garbage collection needs no
 * lock.
 */
public final class ProtectedTimestamps {
    private static final Subspace HISTORY = new Subspace(3, "history");
    private static final Subspace PROTECTIONS = new Subspace(4, "protections");
    private static final Key OLDEST = HISTORY.key("oldest");
    private static final Tuple NAMES = Tuple.of("name");
    private static final Tuple MOMENTS = Tuple.of("moment");

    private ProtectedTimestamps() {}

    public static CommitTimestamp oldest(Reader reader) {
        return reader.get(OLDEST).map(entry -> entry.tuple().stamp(0)).orElse(CommitTimestamp.ZERO);
    }

    public static void moveOldest(Transaction tx, CommitTimestamp to) {
        tx.put(OLDEST, Tuple.of(to));
    }

    /** Protects the timestamp under the name, and replaces the previous one. */
    public static void protect(Transaction tx, Key name, RangeAt read) {
        CommitTimestamp at = read.at();
        if (at.isAfter(tx.stamp())) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Cannot retain the data as of the commit %s, which is in the future; choose an existing commit"
                            .formatted(at));
        }
        if (!isReadable(tx, read, () -> oldest(tx))) {
            throw expired(at);
        }
        unprotect(tx, name);
        tx.put(named(name), Tuple.of(at));
        tx.put(moment(at, name), Tuple.of(read.keys().from().bytes(), read.keys().to().bytes()));
    }

    public static void unprotect(Transaction tx, Key name) {
        named(tx, name)
                .ifPresent(at -> {
                    tx.delete(named(name));
                    tx.delete(moment(at, name));
                });
    }

    public static void unprotect(Transaction tx, KeyRange names) {
        for (var entry : tx.stream(new KeyRange(named(names.from()), named(names.to())))) {
            unprotect(tx, Key.wrap(entry.key().tuple().bytes(1)));
        }
    }

    /** The timestamp that is protected under the name. */
    static Optional<CommitTimestamp> named(Reader reader, Key name) {
        return reader.get(named(name)).map(entry -> entry.tuple().stamp(0));
    }

    /**
     * Whether the range is at or after its horizon, or one protection covers it.
     *
     * @param outside the horizon of the keys outside of scopes
     */
    static boolean isReadable(Reader reader, RangeAt read, Supplier<CommitTimestamp> outside) {
        if (!Scopes.horizon(reader, read.keys(), outside).isAfter(read.at())) {
            return true;
        }
        for (var entry : reader.stream(KeyRange.below(PROTECTIONS, MOMENTS.with(read.at())))) {
            if (decode(entry).keys().contains(read.keys())) {
                return true;
            }
        }
        return false;
    }

    /** The newest timestamp between two, both inclusive, at which a protection covers the keys. */
    public static Optional<CommitTimestamp> newest(
            Reader reader, KeyRange keys, CommitTimestamp from, CommitTimestamp to) {
        var rest =
                new KeyRange(
                        KeyRange.below(PROTECTIONS, MOMENTS.with(from)).from(),
                        KeyRange.below(PROTECTIONS, MOMENTS.with(to)).to());
        while (true) {
            List<Reader.Entry> page = reader.scan(rest, Reader.PAGE, Reader.Direction.DESCENDING);
            Optional<RangeAt> found =
                    page.stream()
                            .map(ProtectedTimestamps::decode)
                            .filter(each -> each.keys().contains(keys))
                            .findFirst();
            if (found.isPresent() || page.size() < Reader.PAGE) {
                return found.map(RangeAt::at);
            }
            rest = rest.before(page.getLast().key());
        }
    }

    /** The protections with names in the range. */
    public static Map<Key, CommitTimestamp> withNames(Reader reader, KeyRange names) {
        var found = new TreeMap<Key, CommitTimestamp>();
        reader.stream(new KeyRange(named(names.from()), named(names.to())))
                .forEach(entry ->
                        found.put(Key.wrap(entry.key().tuple().bytes(1)), entry.tuple().stamp(0)));
        return found;
    }

    /** All protections. */
    public static List<RangeAt> all(Reader reader) {
        var all = new ArrayList<RangeAt>();
        reader.stream(KeyRange.below(PROTECTIONS, MOMENTS))
                .forEach(entry -> all.add(decode(entry)));
        return all;
    }

    /** The protections of exactly this range, by name. */
    public static Map<Key, CommitTimestamp> of(Reader reader, KeyRange keys) {
        var found = new TreeMap<Key, CommitTimestamp>();
        for (var entry : reader.stream(KeyRange.below(PROTECTIONS, MOMENTS))) {
            RangeAt read = decode(entry);
            if (read.keys().equals(keys)) {
                found.put(Key.wrap(entry.key().tuple().bytes(2)), read.at());
            }
        }
        return found;
    }

    private static RangeAt decode(Reader.Entry entry) {
        Tuple row = entry.tuple();
        return new RangeAt(
                new KeyRange(Key.wrap(row.bytes(0)), Key.wrap(row.bytes(1))),
                entry.key().tuple().stamp(1));
    }

    public static HedgerowException expired(CommitTimestamp at) {
        return HedgerowException.of(
                Failure.HISTORY_GONE,
                "The data as of the commit %s is no longer retained; read a newer commit"
                        .formatted(at));
    }

    private static Key named(Key name) {
        return Key.of(PROTECTIONS, NAMES.with((Object) name.bytes()));
    }

    private static Key moment(CommitTimestamp at, Key name) {
        return Key.of(PROTECTIONS, MOMENTS.with(at, name.bytes()));
    }
}
