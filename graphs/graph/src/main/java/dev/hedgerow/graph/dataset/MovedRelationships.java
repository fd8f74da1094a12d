package dev.hedgerow.graph.dataset;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.load.LoadedRow;
import dev.hedgerow.graph.load.PeekingCursor;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Tuple;
import java.util.Collections;
import java.util.HashSet;
import java.util.Objects;
import java.util.function.Consumer;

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
                Tuple.of(row.imported != null, row.isInFiles() ? null : row.key).encode());
    }

    /** Passes each moved relationship with its earlier ends. */
    void eachOrigin(Consumer<Ref> action) {
        var repeating = new HashSet<String>();
        var sorted = new PeekingCursor(hasMissing ? byKey.sorted() : Collections.emptyIterator());
        for (KeyedBytes first = sorted.peek(); first != null; first = sorted.peek()) {
            int imported = 0;
            int inFiles = 0;
            byte[] missing = null;
            for (; sorted.has(first.key()); sorted.next()) {
                Tuple row = Tuple.decode(Objects.requireNonNull(sorted.peek()).value());
                imported += row.bool(0) ? 1 : 0;
                inFiles += row.isNull(1) ? 1 : 0;
                missing = row.isNull(1) ? missing : row.bytes(1);
            }
            if (imported > 1 || inFiles > 1) {
                repeating.add(Tuple.decode(first.key()).string(0));
            } else if (missing != null && inFiles == 1) {
                origins.add(missing, first.key());
            }
        }
        origins.sorted()
                .forEachRemaining(origin -> {
                    if (!repeating.contains(Tuple.decode(origin.value()).string(0))) {
                        action.accept(LoadedRow.ref(origin.key()));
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
