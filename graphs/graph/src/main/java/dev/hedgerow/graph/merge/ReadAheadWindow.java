package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.DerivedValues;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The part of a paged list that is kept for the next pages: the entries that follow a position,
 * without a gap, as far as they fit into {@link #BYTES_MAX}. One thread adds the entries, in any
 * order, and then several can read them.
 */
final class ReadAheadWindow<K extends Comparable<K>, V> {
    /** A longer list is computed once for each window of this size. */
    static final long BYTES_MAX = DerivedValues.BYTES_MAX / 2;

    private static final int ENTRY_BYTES = 40;

    private final Optional<K> after;
    private final ToLongFunction<V> size;
    private final TreeMap<K, V> entries = new TreeMap<>();
    private long bytes;

    /** The lowest position that did not fit. */
    private @Nullable K end;

    /**
     * @param after the position that precedes the window; empty at the start of the list
     * @param size the approximate heap of a value with its position
     */
    ReadAheadWindow(Optional<K> after, ToLongFunction<V> size) {
        this.after = after;
        this.size = size;
    }

    /** Adds an entry if it belongs to the window. Of two with one position, the first counts. */
    void add(K position, Supplier<V> value) {
        if (after.filter(last -> position.compareTo(last) <= 0).isPresent()
                || (end != null && position.compareTo(end) >= 0)
                || entries.containsKey(position)) {
            return;
        }
        V added = value.get();
        entries.put(position, added);
        bytes += ENTRY_BYTES + size.applyAsLong(added);
        while (bytes > BYTES_MAX) {
            var last = entries.pollLastEntry();
            end = last.getKey();
            bytes -= ENTRY_BYTES + size.applyAsLong(last.getValue());
        }
    }

    /** The entries that follow a position; empty if the window begins later. */
    Optional<SortedMap<K, V>> following(Optional<K> position) {
        if (after.isPresent() && position.filter(at -> at.compareTo(after.get()) >= 0).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                Collections.unmodifiableSortedMap(
                        position.map(at -> entries.tailMap(at, false)).orElse(entries)));
    }

    /** Whether no entry that was added follows the window. */
    boolean reachesEnd() {
        return end == null;
    }

    /** Its approximate heap. */
    long bytes() {
        return bytes;
    }
}
