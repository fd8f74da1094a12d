package dev.hedgerow.columns.vector;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.table.Column;
import dev.hedgerow.columns.table.EntityTable;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.Rows;
import dev.hedgerow.cypher.VectorValue;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.schema.RowDefinition.ComputedVector;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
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
public record VectorFill(GraphTables tables, long generation, Map<Slot, Gaps> gaps, long bytes) {
    /** A fill stops after so many bytes, so that its caller can move them to a file. */
    private static final long BYTES_MAX = 32 << 20;

    /**
     * A column and how it is computed.
     *
     * @param model its id; empty if the node does not have it
     */
    public record Slot(int type, int vector, int source, Optional<String> model) {}

    /**
     * The rows of a column that have a text and no vector.
     *
     * @param hashes for each chunk the hash codes of their texts; null for a chunk that is not
     *     examined yet
     */
    public record Gaps(Rows rows, Column texts, Column vectors, int[] @Nullable [] hashes) {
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
            return IntStream.range(0, rows.size())
                    .filter(row -> {
                        int[] missing = hashes[row >>> Chunk.SHIFT];
                        return missing == null || missing.length > 0;
                    })
                    .filter(row -> rows.exists(row) && vectors.stored(row) == null)
                    .mapToObj(row -> text(texts, row))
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
            GraphTables tables,
            @Nullable VectorFill previous,
            GraphView view,
            Function<Optional<String>, Optional<String>> models) {
        var pass = new Pass(previous, view, models);
        GraphTables filled = ComputedVectors.mapped(tables, pass::filled);
        return new VectorFill(filled, pass.generation, pass.gaps, pass.bytes);
    }

    /** Whether another fill has to continue this one. */
    public boolean isPartial() {
        return bytes >= BYTES_MAX;
    }

    /** The same for tables with equal content, whose chunks have moved to a file. */
    public VectorFill in(GraphTables moved) {
        var same = new LinkedHashMap<Slot, Gaps>();
        gaps.forEach((slot, old) -> {
            EntityTable table = moved.table(slot.type());
            same.put(
                    slot,
                    new Gaps(
                            table.rows(),
                            column(table, slot.source()),
                            column(table, slot.vector()),
                            old.hashes()));
        });
        return new VectorFill(moved, generation, same, bytes);
    }

    private static Column column(EntityTable table, int property) {
        return ComputedVectors.column(table, table.type().shape().property(property));
    }

    private static IntStream rowsOf(int chunk, Rows rows) {
        return IntStream.range(
                chunk << Chunk.SHIFT, Math.min(rows.size(), (chunk + 1) << Chunk.SHIFT));
    }

    /** Empty for null. */
    private static String text(Column texts, int row) {
        return texts.stored(row) instanceof String text ? text : "";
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

        Column filled(EntityTable table, ComputedVector computed) {
            var slot =
                    new Slot(
                            table.type().number(),
                            computed.vector().number(),
                            computed.source().number(),
                            models.apply(computed.model()));
            Rows rows = table.rows();
            int[] @Nullable [] hashes = new int[Math.ceilDiv(rows.size(), Chunk.ROWS)][];
            var now =
                    new Gaps(
                            rows,
                            column(table, slot.source()),
                            column(table, slot.vector()),
                            hashes);
            var changes = new TreeMap<Integer, @Nullable Object>();
            Gaps before = known.get(slot);
            for (int chunk = 0; chunk < hashes.length; chunk++) {
                hashes[chunk] = before == null ? null : stillMissing(before, now, chunk);
                if (hashes[chunk] == null && bytes < BYTES_MAX) {
                    hashes[chunk] =
                            examine(now, chunk, slot.model(), computed.dimensions(), changes);
                }
            }
            Column vectors =
                    changes.isEmpty() ? now.vectors() : now.vectors().with(changes, () -> {});
            gaps.put(slot, new Gaps(rows, now.texts(), vectors, hashes));
            return vectors;
        }

        /** Null if the chunk has to be examined. */
        private int @Nullable [] stillMissing(Gaps before, Gaps now, int chunk) {
            int first = chunk << Chunk.SHIFT;
            int[] hashes =
                    now.texts().shares(before.texts(), first)
                                    && now.vectors().shares(before.vectors(), first)
                            ? before.hashes()[chunk]
                            : null;
            if (hashes == null || hashes.length == 0) {
                return hashes;
            }
            boolean hasDeletions =
                    now.rows().deleted() != before.rows().deleted()
                            && rowsOf(chunk, now.rows())
                                    .anyMatch(row ->
                                            now.rows().exists(row) != before.rows().exists(row));
            return hasDeletions || (hasNews && IntStream.of(hashes).anyMatch(isAdded))
                    ? null
                    : hashes;
        }

        /**
         * Also replaces the vectors of another model, which a file from before a restart can have.
         */
        private int[] examine(
                Gaps column,
                int chunk,
                Optional<String> model,
                int dimensions,
                Map<Integer, @Nullable Object> changes) {
            long mark = model.map(id -> id.hashCode() | (1L << Integer.SIZE)).orElse(0L);
            var missing = IntStream.builder();
            rowsOf(chunk, column.rows())
                    .filter(column.rows()::exists)
                    .forEach(row -> {
                        if (column.vectors().stored(row) instanceof VectorValue present) {
                            if (present.computedBy() == 0 || present.computedBy() == mark) {
                                return;
                            }
                            changes.put(row, null);
                        }
                        String text = text(column.texts(), row);
                        if (!text.isEmpty()) {
                            model.filter(_ -> generation > 0)
                                    .flatMap(id -> view.vector(id, text, dimensions))
                                    .ifPresentOrElse(
                                            found -> {
                                                changes.put(
                                                        row,
                                                        new VectorValue(found.components(), mark));
                                                bytes += (long) Float.BYTES * dimensions;
                                            },
                                            () -> missing.add(text.hashCode()));
                        }
                    });
            return missing.build().toArray();
        }
    }
}
