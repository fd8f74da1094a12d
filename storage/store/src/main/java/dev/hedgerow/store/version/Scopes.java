package dev.hedgerow.store.version;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Store.Scope;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import dev.hedgerow.store.log.EntryLog;
import dev.hedgerow.store.log.StorageFormat;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The rows of the {@linkplain Scope scopes}, ordered by their first keys. */
public final class Scopes {
    private static final Subspace HISTORY = new Subspace(3, "history");
    private static final String SCOPE = "scope";
    private static final KeyRange ALL = KeyRange.below(HISTORY, Tuple.of(SCOPE));

    private Scopes() {}

    /** See {@link Scope#create}. */
    public static void create(Transaction tx, KeyRange keys) {
        // without a conflict, so that neighbours can be created concurrently
        if (!intersecting(tx.snapshot(), keys).isEmpty()) {
            throw new IllegalArgumentException(
                    "Internal error, please report it: the key range %s overlaps an existing retention scope"
                            .formatted(keys));
        }
        put(tx, new Scope(keys, Optional.empty(), CommitTimestamp.ZERO));
    }

    public static void put(Transaction tx, Scope scope) {
        tx.put(
                key(scope.keys().from()),
                Tuple.of(
                        scope.keys().to().bytes(),
                        scope.retention().map(Duration::toMillis).orElse(null),
                        scope.horizon()));
    }

    public static void remove(Transaction tx, Scope scope) {
        tx.delete(key(scope.keys().from()));
    }

    /** The scope that contains all of the keys. */
    public static Optional<Scope> containing(Reader reader, KeyRange keys) {
        return around(reader, keys.from()).filter(scope -> scope.keys().contains(keys));
    }

    /** The scope that contains the key. */
    public static Optional<Scope> around(Reader reader, Key key) {
        return reader.get(key(key))
                .or(() -> first(reader, ALL.before(key(key)), Direction.DESCENDING))
                .map(Scopes::decode)
                .filter(scope -> scope.keys().contains(key));
    }

    /** The first scope that begins after the key. */
    public static Optional<Scope> after(Reader reader, Key key) {
        return first(reader, ALL.after(key(key)), Direction.ASCENDING).map(Scopes::decode);
    }

    private static Optional<Reader.Entry> first(Reader reader, KeyRange rows, Direction direction) {
        return reader.scan(rows, 1, direction).stream().findFirst();
    }

    /** The scopes that contain any of the keys, in order. */
    public static List<Scope> intersecting(Reader reader, KeyRange keys) {
        var scopes = new ArrayList<Scope>();
        around(reader, keys.from()).ifPresent(scopes::add);
        reader.stream(ALL.after(key(keys.from())).before(key(keys.to())))
                .forEach(row -> scopes.add(decode(row)));
        return scopes;
    }

    /**
     * The oldest timestamp from which all of the keys are readable.
     *
     * @param outside the horizon of the keys outside of scopes
     */
    public static CommitTimestamp horizon(
            Reader reader, KeyRange keys, Supplier<CommitTimestamp> outside) {
        return containing(reader, keys)
                .map(Scope::horizon)
                .orElseGet(() ->
                        intersecting(reader, keys).stream()
                                .map(Scope::horizon)
                                .reduce(outside.get(), CommitTimestamp::max));
    }

    /** Advances the horizons of the scopes in the range as far as their retentions allow. */
    public static void advance(Store store, KeyRange keys) {
        List<Scope> limited;
        try (var now = store.snapshot()) {
            limited =
                    intersecting(now, keys).stream()
                            .filter(scope -> scope.retention().isPresent())
                            .toList();
        }
        for (int from = 0; from < limited.size(); from += Reader.PAGE) {
            List<Scope> page = limited.subList(from, Math.min(from + Reader.PAGE, limited.size()));
            store.transact(tx -> {
                Instant time = store.expiryTime();
                page.forEach(scope ->
                        containing(tx, scope.keys()).ifPresent(now -> advance(tx, now, time)));
                return page;
            });
        }
    }

    private static void advance(Transaction tx, Scope scope, Instant time) {
        scope.retention()
                .map(retention -> CommitTimestamp.endOf(time.minus(retention)).min(tx.stamp()))
                .filter(horizon -> horizon.isAfter(scope.horizon()))
                .ifPresent(horizon -> put(tx, new Scope(scope.keys(), scope.retention(), horizon)));
    }

    /**
     * An imported scope lacks the versions before its horizon, although this store never collected
     * them.
     */
    public static void announce(List<EntryLog.Versioned> writes, Horizon horizon) {
        for (EntryLog.Versioned write : writes) {
            if (write.key().subspace() == HISTORY.number()
                    && ALL.contains(write.key())
                    && !StorageFormat.isDeleted(write.value())) {
                horizon.scopeWritten(Tuple.decode(StorageFormat.payload(write.value())).stamp(2));
            }
        }
    }

    private static Key key(Key from) {
        return HISTORY.key(SCOPE, from.bytes());
    }

    private static Scope decode(Reader.Entry entry) {
        Tuple row = entry.tuple();
        return new Scope(
                new KeyRange(Key.wrap(entry.key().tuple().bytes(1)), Key.wrap(row.bytes(0))),
                row.isNull(1) ? Optional.empty() : Optional.of(Duration.ofMillis(row.number(1))),
                row.stamp(2));
    }
}
