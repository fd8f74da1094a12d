package dev.hedgerow.store;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An immutable metadata record, stored as a tuple of alternating names and values
 * (docs/internals/store.md).
 *
 * <p>As in Protocol Buffers, readers ignore unknown fields and writers preserve them. A writer sets
 * every field that it knows, absent ones included, and calls {@link #update}. A name that begins
 * with {@code !} marks a restriction that readers must not ignore, like a critical extension in
 * X.509 (RFC 5280, section 4.2).
 *
 * <p>Records are small, so lookups are linear and decoding builds no map. Accessors throw CORRUPT
 * if a required field is missing or a field has another type.
 */
public final class NamedFields {
    public static final NamedFields NONE = new NamedFields(Tuple.of());

    /** A placeholder that {@link #put} replaces with the commit timestamp. */
    public static final CommitTimestamp THIS_COMMIT = CommitTimestamp.MAX;

    /** The name prefix of a restriction. */
    public static final String RESTRICTION = "!";

    /** A null value marks a removed field, and is not stored. */
    private final Tuple pairs;

    private NamedFields(Tuple pairs) {
        this.pairs = pairs;
    }

    public static NamedFields of(Tuple row) {
        for (int i = 0; i < row.size(); i += 2) {
            if (!(row.get(i) instanceof String) || i + 1 == row.size()) {
                throw HedgerowException.of(
                        Failure.CORRUPT,
                        "The stored data is corrupt: a record must consist of named fields");
            }
        }
        return new NamedFields(row);
    }

    /**
     * Sets a field, or removes it for null or an empty optional. Instants are stored as epoch
     * milliseconds, enums by name, and collections as tuples.
     */
    public NamedFields with(String name, @Nullable Object value) {
        int index = indexOf(name);
        if (index < 0) {
            return new NamedFields(pairs.with(name, element(value)));
        }
        var next = new ArrayList<@Nullable Object>(pairs.elements());
        next.set(index + 1, element(value));
        return new NamedFields(Tuple.ofAll(next));
    }

    private static @Nullable Object element(@Nullable Object value) {
        return switch (value) {
            case Optional<?> optional -> element(optional.orElse(null));
            case Instant time -> time.toEpochMilli();
            case Enum<?> constant when !constant.equals(Tuple.COMMIT_STAMP) -> constant.name();
            case Collection<?> all -> Tuple.of(all.toArray());
            case null, default -> value;
        };
    }

    /** Sets a boolean field that is stored only if it is true. */
    public NamedFields withFlag(String name, boolean value) {
        return with(name, value ? true : null);
    }

    /** Applies the assignments and removals of another record. */
    public NamedFields withAll(NamedFields changes) {
        NamedFields result = this;
        for (int i = 0; i < changes.pairs.size(); i += 2) {
            result = result.with(changes.pairs.string(i), changes.pairs.get(i + 1));
        }
        return result;
    }

    /** Returns the fields whose names match. */
    public NamedFields select(Predicate<String> names) {
        NamedFields result = NONE;
        for (int i = 0; i < pairs.size(); i += 2) {
            if (names.test(pairs.string(i))) {
                result = result.with(pairs.string(i), pairs.get(i + 1));
            }
        }
        return result;
    }

    /** Replaces a string field if it mentions erased data. */
    public NamedFields erased(String name, Predicate<String> isErased) {
        return find(name, String.class).filter(isErased).isPresent()
                ? with(name, "[erased]")
                : this;
    }

    private int indexOf(String name) {
        for (int i = 0; i < pairs.size(); i += 2) {
            if (name.equals(pairs.get(i))) {
                return i;
            }
        }
        return -1;
    }

    public boolean has(String name) {
        return find(name, Object.class).isPresent();
    }

    public <T> Optional<T> find(String name, Class<T> type) {
        int index = indexOf(name);
        Object value = index < 0 ? null : pairs.get(index + 1);
        if (value != null && !type.isInstance(value)) {
            throw HedgerowException.of(
                    Failure.CORRUPT,
                    "The stored data is corrupt: the field '%s' must be of type %s"
                            .formatted(name, type.getSimpleName()));
        }
        return Optional.ofNullable(type.cast(value));
    }

    public <T> T get(String name, Class<T> type) {
        return find(name, type)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.CORRUPT,
                                "The stored data is corrupt: a record lacks the field '%s'"
                                        .formatted(name)));
    }

    public String string(String name) {
        return get(name, String.class);
    }

    public long number(String name) {
        return get(name, Long.class);
    }

    public int integer(String name) {
        return Math.toIntExact(number(name));
    }

    public Optional<Integer> findInteger(String name) {
        return find(name, Long.class).map(Math::toIntExact);
    }

    /** Returns false if the field is absent. */
    public boolean flag(String name) {
        return find(name, Boolean.class).orElse(false);
    }

    public CommitTimestamp stamp(String name) {
        return get(name, CommitTimestamp.class);
    }

    public Instant time(String name) {
        return Instant.ofEpochMilli(number(name));
    }

    public Optional<Instant> findTime(String name) {
        return find(name, Long.class).map(Instant::ofEpochMilli);
    }

    /** Returns an empty list if the field is absent. */
    public List<String> strings(String name) {
        return findStrings(name).orElse(List.of());
    }

    public Optional<List<String>> findStrings(String name) {
        return find(name, Tuple.class)
                .map(all -> IntStream.range(0, all.size()).mapToObj(all::string).toList());
    }

    /** Returns the nested records of a field; none if it is absent. */
    public Stream<NamedFields> rows(String name) {
        Tuple rows = find(name, Tuple.class).orElse(Tuple.of());
        return IntStream.range(0, rows.size()).mapToObj(rows::tuple).map(NamedFields::of);
    }

    /**
     * Returns the name of the first marked restriction. Callers first handle the restrictions that
     * they know.
     */
    public Optional<String> unknownRestriction() {
        for (int i = 0; i < pairs.size(); i += 2) {
            if (pairs.string(i).startsWith(RESTRICTION) && !pairs.isNull(i + 1)) {
                return Optional.of(pairs.string(i).substring(RESTRICTION.length()));
            }
        }
        return Optional.empty();
    }

    /** Returns the error message for an object with an unknown restriction. */
    public static String unsupported(String subject, String restriction) {
        return "%s has the restriction '%.100s', which this release cannot enforce: upgrade the server"
                .formatted(subject, restriction);
    }

    /** Returns the stored form. */
    public Tuple tuple() {
        var present = new ArrayList<@Nullable Object>(pairs.size());
        for (int i = 0; i < pairs.size(); i += 2) {
            if (!pairs.isNull(i + 1)) {
                present.add(pairs.get(i));
                present.add(pairs.get(i + 1));
            }
        }
        return Tuple.ofAll(present);
    }

    /** Applies these fields to the stored record, if any. This adds no read conflict. */
    public NamedFields appliedTo(Transaction tx, Key key) {
        return tx.snapshot().get(key).map(row -> row.fields().withAll(this)).orElse(this);
    }

    /** Writes these fields, and preserves all other fields of the stored record. */
    public void update(Transaction tx, Key key) {
        tx.put(key, appliedTo(tx, key).tuple());
    }

    /**
     * Replaces the whole record, with a versionstamped write if a field is {@link #THIS_COMMIT}.
     */
    public void put(Transaction tx, Subspace subspace, Key key) {
        var row = new ArrayList<@Nullable Object>(tuple().elements());
        if (Collections.replaceAll(row, THIS_COMMIT, Tuple.COMMIT_STAMP)) {
            tx.putVersionstamped(subspace, key.tuple(), Tuple.ofAll(row));
        } else {
            tx.put(key, Tuple.ofAll(row));
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof NamedFields fields && pairs.equals(fields.pairs);
    }

    @Override
    public int hashCode() {
        return pairs.hashCode();
    }
}
