package dev.hedgerow.graph.dataset;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.commit.PeekingCursor;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Tuple;
import java.util.Collections;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Finds the relationships that the files have under the same key with other ends, such as an order
 * with a corrected customer. If any key of a table repeats, its keys only tell parallel
 * relationships apart, and none has moved.
 */
final class MovedRelationships implements AutoCloseable {
    private final ExternalSorter byKey;
    private final ExternalSorter origins;
    private boolean hasMissing;

    MovedRelationships(LoadRequest.Limits limits) {
        byKey = new ExternalSorter(limits.folder(), limits.partBytes());
        origins = new ExternalSorter(limits.folder(), limits.partBytes());
    }

    void add(String table, byte[] ownKey, MergedRow row) {
        hasMissing |= !row.isInFiles();
        byKey.add(
                Tuple.of(table, ownKey).encode(),
                Tuple.of(
                                row.imported != null,
                                row.isInFiles(),
                                row.isInFiles() && row.imported != null ? null : row.key)
                        .encode());
    }

    /**
     * Passes each moved relationship with its earlier and its new key.
     *
     * @param withRemoved whether it also passes the others that the files lack, without a new key
     */
    void eachMissing(boolean withRemoved, BiConsumer<Ref, Optional<Ref>> action) {
        var repeating = new HashSet<String>();
        var sorted = new PeekingCursor(hasMissing ? byKey.sorted() : Collections.emptyIterator());
        for (KeyedBytes first = sorted.peek(); first != null; first = sorted.peek()) {
            String table = Tuple.decode(first.key()).string(0);
            int imported = 0;
            int inFiles = 0;
            byte[] missing = null;
            Object added = null;
            for (; sorted.has(first.key()); sorted.next()) {
                Tuple row = Tuple.decode(Objects.requireNonNull(sorted.peek()).value());
                imported += row.bool(0) ? 1 : 0;
                if (row.bool(1)) {
                    inFiles++;
                    added = row.get(2);
                } else if (missing == null) {
                    missing = row.bytes(2);
                } else {
                    origins.add(row.bytes(2), Tuple.of(table, null).encode());
                }
            }
            if (imported > 1 || inFiles > 1) {
                repeating.add(table);
            }
            if (missing != null) {
                origins.add(missing, Tuple.of(table, added).encode());
            }
        }
        origins.sorted()
                .forEachRemaining(origin -> {
                    Tuple move = Tuple.decode(origin.value());
                    Optional<Ref> to =
                            Optional.ofNullable((byte[]) move.get(1))
                                    .filter(_ -> !repeating.contains(move.string(0)))
                                    .map(SortKeys::ref);
                    if (to.isPresent() || withRemoved) {
                        action.accept(SortKeys.ref(origin.key()), to);
                    }
                });
    }

    @Override
    public void close() {
        try (origins) {
            byKey.close();
        }
    }
}
