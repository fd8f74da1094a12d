package dev.hedgerow.graph.commit;

import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;

/**
 * One node or relationship type of the branch that a commit changes: its codec, keys and stored
 * rows.
 */
public final class TargetType {
    private final Function<byte[], String> places;
    private final TypeRowCodec rows;
    private final byte[] sortPrefix;
    private final byte[] number;
    private final Key storedPrefix;
    private final Lookup lookup;

    /**
     * @param places gives the text of a source location
     */
    TargetType(
            TypeRowCodec rows, Key storedPrefix, Lookup lookup, Function<byte[], String> places) {
        this.places = places;
        this.rows = rows;
        EntityType type = rows.type();
        sortPrefix = SortKeys.prefix(type);
        number = Tuple.of(type.number()).encode();
        this.storedPrefix = storedPrefix;
        this.lookup = lookup;
    }

    public EntityType type() {
        return rows.type();
    }

    public TypeRowCodec rows() {
        return rows;
    }

    /** The prefix of the sort keys of its rows. */
    public byte[] sortPrefix() {
        return sortPrefix;
    }

    /** The encoded number of the type. */
    byte[] number() {
        return number;
    }

    public boolean has(byte[] sortKey) {
        return PeekingCursor.begins(sortKey, sortPrefix);
    }

    public Ref ref(byte[] sortKey) {
        return Ref.of(type(), Tuple.decode(sortKey, sortPrefix.length));
    }

    /**
     * The {@linkplain SortKeys key by target} of the relationship whose sort key is {@code
     * key[begin, end)}.
     */
    public byte[] byTarget(byte[] key, int begin, int end) {
        int from = begin + sortPrefix.length;
        int to = Tuple.end(key, from);
        int own = Tuple.end(key, to);
        int head = number.length;
        byte[] turned = Arrays.copyOf(number, head + end - from);
        System.arraycopy(key, to, turned, head, own - to);
        System.arraycopy(key, from, turned, head + own - to, to - from);
        System.arraycopy(key, own, turned, head + own - from, end - own);
        return turned;
    }

    /** The key of a row in the store. */
    public Key storedKey(byte[] sortKey) {
        return storedPrefix.with(sortKey, sortPrefix.length, sortKey.length);
    }

    /** The stored version of a row. Keys must be requested in ascending order. */
    public Optional<Entry> stored(byte[] sortKey) {
        return lookup.get(sortKey, sortPrefix.length, sortKey.length);
    }

    /** The text of a {@linkplain SourceLocations source location}. */
    public String place(byte[] location) {
        return places.apply(location);
    }
}
