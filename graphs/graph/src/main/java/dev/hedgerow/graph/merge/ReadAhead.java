package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.DerivedValues;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.store.Key;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a comparison of all changed rows has learnt for the following pages of a difference: its
 * counts, and which rows come next. These pages then read only their own rows.
 *
 * @param after the position that precedes the first one; empty at the start of the difference
 * @param positions of the selected changes, ascending and without a gap
 * @param reachesEnd whether no change follows the last position
 * @param bytes its approximate heap
 */
record ReadAhead(
        Counts counts,
        boolean counted,
        Optional<Key> after,
        List<Key> positions,
        boolean reachesEnd,
        long bytes) {
    /** A longer difference is compared once for each stretch of this size. */
    static final long BYTES_MAX = DerivedValues.BYTES_MAX / 2;

    private static final int KEY_BYTES = 48;

    /** The positions that follow one; empty if this stretch begins later. */
    Optional<List<Key>> following(Optional<Key> position) {
        if (after.isPresent() && position.filter(at -> at.compareTo(after.get()) >= 0).isEmpty()) {
            return Optional.empty();
        }
        int first =
                position.map(at -> Math.abs(1 + Collections.binarySearch(positions, at))).orElse(0);
        return Optional.of(positions.subList(first, positions.size()));
    }

    /** Keeps the lowest positions after a given one that fit. They can come in any order. */
    static final class Builder {
        private final Optional<Key> after;
        private final TreeSet<Key> positions = new TreeSet<>();
        private long bytes;

        /** The lowest position that did not fit. */
        private @Nullable Key end;

        Builder(Optional<Key> after) {
            this.after = after;
        }

        void add(Key position) {
            if (after.filter(last -> position.compareTo(last) <= 0).isPresent()
                    || (end != null && position.compareTo(end) >= 0)) {
                return;
            }
            positions.add(position);
            bytes += KEY_BYTES + position.bytes().length;
            while (bytes > BYTES_MAX) {
                end = positions.removeLast();
                bytes -= KEY_BYTES + end.bytes().length;
            }
        }

        ReadAhead build(Counts counts, boolean counted) {
            return new ReadAhead(
                    counts,
                    counted,
                    after,
                    List.copyOf(positions),
                    counted && end == null,
                    bytes
                            + after.map(key -> key.bytes().length).orElse(0)
                            + HeapSize.of(List.of(counts.byType(), counts.byType().keySet())));
        }
    }
}
