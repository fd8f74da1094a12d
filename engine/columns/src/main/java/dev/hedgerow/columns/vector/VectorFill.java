package dev.hedgerow.columns.vector;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.ColumnPatch;
import dev.hedgerow.columns.table.Column;
import dev.hedgerow.columns.table.Tables;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.schema.Schema.EmbeddedProperty;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tables into which the stored computed vectors were filled, and the rows that still lack one.
 * Immutable.
 *
 * <p>The work is incremental. A chunk is examined again only if its texts or vectors are not those
 * of the previous fill, or if one of its missing texts can have got a vector since.
 *
 * @param generation the tables have all vectors that were stored up to it
 * @param bytes of the vectors that this fill has added
 */
public record VectorFill(Tables tables, long generation, Map<Slot, Gaps> gaps, long bytes) {
    /** A fill stops after so many bytes, so that its caller can move them to a file. */
    private static final long BYTES_MAX = 32 << 20;

    /**
     * A column and how it is computed.
     *
     * @param model its id; empty if the node does not have it
     */
    public record Slot(int type, EmbeddedProperty property, Optional<String> model) {}

    /**
     * The rows of a column that have a text and no vector.
     *
     * @param hashes for each chunk the hash codes of their texts; null for a chunk that is not
     *     examined yet
     */
    public record Gaps(ComputedColumn column, int[] @Nullable [] hashes) {
        public long count() {
            long count = 0;
            for (int[] each : hashes) {
                count += each == null ? 0 : each.length;
            }
            return count;
        }

        /** Their texts in the order of the rows, read lazily. */
        public Stream<String> missingTexts() {
            // an iterator over a flatMap would hold all texts of a chunk
            return IntStream.range(0, column.chunks() << Chunk.SHIFT)
                    .filter(row -> {
                        int[] missing = hashes[row >>> Chunk.SHIFT];
                        return missing == null || missing.length > 0;
                    })
                    .filter(row -> !column.vectors().has(row))
                    .mapToObj(column.texts())
                    .filter(text -> !text.isEmpty());
        }
    }

    /**
     * Fills in the vectors that a view has.
     *
     * @param previous of any earlier version of the graph; the more they share, the less is read
     * @param models gives the id of the model with a name, or of the default one
     */
    public static VectorFill of(
            Tables tables,
            @Nullable VectorFill previous,
            GraphView view,
            Function<Optional<String>, Optional<String>> models) {
        var pass = new Pass(previous, view, models);
        Tables filled = tables.withComputed(pass::filled);
        return new VectorFill(filled, pass.generation, pass.gaps, pass.bytes);
    }

    /** Whether another fill has to continue this one. */
    public boolean isPartial() {
        return bytes >= BYTES_MAX;
    }

    /** The same for tables with equal content, whose chunks have moved to a file. */
    public VectorFill in(Tables moved) {
        var same = new LinkedHashMap<>(gaps);
        for (ComputedColumn column : moved.computed()) {
            same.replaceAll((slot, old) ->
                    slot.type() == column.type() && slot.property().equals(column.property())
                            ? new Gaps(column, old.hashes())
                            : old);
        }
        return new VectorFill(moved, generation, same, bytes);
    }

    private static final class Pass {
        private final Map<Slot, Gaps> known;
        private final IntPredicate isAdded;
        private final boolean hasNews;
        private final GraphView view;
        private final Function<Optional<String>, Optional<String>> models;
        private final long generation;
        private final Map<Slot, Gaps> gaps = new LinkedHashMap<>();
        private long bytes;

        Pass(
                @Nullable VectorFill previous,
                GraphView view,
                Function<Optional<String>, Optional<String>> models) {
            this.view = view;
            this.models = models;
            this.generation = view.vectorGeneration();
            this.known = previous == null ? Map.of() : previous.gaps();
            this.hasNews = previous != null && previous.generation() < generation;
            this.isAdded =
                    previous != null && hasNews
                            ? view.embeddedSince(previous.generation())
                            : _ -> false;
        }

        Column filled(ComputedColumn column) {
            var slot =
                    new Slot(
                            column.type(),
                            column.property(),
                            models.apply(column.property().model()));
            int[] @Nullable [] hashes = new int[column.chunks()][];
            var changes = new ColumnPatch();
            Gaps before = known.get(slot);
            for (int chunk = 0; chunk < hashes.length; chunk++) {
                int[] missed =
                        before == null || chunk >= before.hashes().length
                                ? null
                                : before.hashes()[chunk];
                if (before != null
                        && missed != null
                        && column.shares(before.column(), chunk)
                        && !(hasNews && IntStream.of(missed).anyMatch(isAdded))) {
                    hashes[chunk] = missed;
                } else if (bytes < BYTES_MAX) {
                    hashes[chunk] = examine(column, chunk, slot.model(), missed != null, changes);
                }
            }
            Column vectors = column.vectors().with(changes, () -> {});
            gaps.put(slot, new Gaps(column.with(vectors), hashes));
            return vectors;
        }

        /**
         * Also replaces the vectors of another model, which a file from before a restart can have.
         *
         * @param isChecked whether an earlier fill has done that, so that no vector has to be read
         */
        private int[] examine(
                ComputedColumn column,
                int chunk,
                Optional<String> model,
                boolean isChecked,
                ColumnPatch changes) {
            long mark = model.map(id -> id.hashCode() | (1L << Integer.SIZE)).orElse(0L);
            var missing = IntStream.builder();
            for (int row = chunk << Chunk.SHIFT; row < (chunk + 1) << Chunk.SHIFT; row++) {
                if (column.vectors().has(row)) {
                    if (isChecked
                            || !(column.vectors().stored(row) instanceof VectorValue present)
                            || present.computedBy() == 0
                            || present.computedBy() == mark) {
                        continue;
                    }
                    changes.put(row, null);
                }
                String text = column.texts().apply(row);
                if (text.isEmpty()) {
                    continue;
                }
                Optional<VectorValue> found =
                        model.filter(_ -> generation > 0)
                                .flatMap(id ->
                                        view.vector(id, text, column.property().dimensions()));
                if (found.isPresent()) {
                    changes.put(row, new VectorValue(found.get().components(), mark));
                    bytes += (long) Float.BYTES * found.get().components().length;
                } else {
                    missing.add(text.hashCode());
                }
            }
            return missing.build().toArray();
        }
    }
}
