package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.Hashes;
import dev.hedgerow.columns.table.Column;
import dev.hedgerow.columns.table.ColumnRange;
import dev.hedgerow.columns.table.Cursors;
import dev.hedgerow.columns.table.SortedRows;
import dev.hedgerow.cypher.EntitySet;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.kernel.ResourceAccount;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** The nodes or relationships of an open graph whose labels satisfy a condition. */
sealed class OpenEntities implements EntitySet permits OpenEntities.Nodes, OpenRelationships {
    /** A row from an index costs about as much as so many rows of a scan. */
    private static final int SCANNED_PER_INDEXED = 4;

    private final OpenTable table;
    private final Set<String> indexed;

    /** By the code of a label set. */
    private final boolean[] selected;

    private final long size;

    /** Some nodes. */
    static final class Nodes extends OpenEntities implements GraphData.NodeSet {
        Nodes(OpenTable table, Set<String> indexed, Predicate<Set<String>> labels) {
            super(table, indexed, labels);
        }
    }

    /**
     * @param indexed the names of the properties with an index
     */
    OpenEntities(OpenTable table, Set<String> indexed, Predicate<Set<String>> labels) {
        this.table = table;
        this.indexed = indexed;
        int[] counts = table.layout().counts();
        selected = new boolean[counts.length];
        long sum = 0;
        for (int code = 0; code < counts.length; code++) {
            selected[code] = counts[code] > 0 && labels.test(table.layout().labels().labels(code));
            sum += selected[code] ? counts[code] : 0;
        }
        size = sum;
    }

    final OpenTable table() {
        return table;
    }

    /** Whether the entities with the label set of a code belong to the set. */
    final boolean selects(int code) {
        return code >= 0 && selected[code];
    }

    @Override
    public final boolean contains(long entity) {
        return selects(table.code((int) entity));
    }

    @Override
    public final long size() {
        return size;
    }

    private boolean isIn(int chunk) {
        for (int code : table.present(chunk)) {
            if (selects(code)) {
                return true;
            }
        }
        return false;
    }

    /** The rows with a value in a column. */
    final IntStream withValues(Column column) {
        return IntStream.range(0, Math.ceilDiv(column.rows(), Chunk.ROWS))
                .filter(this::isIn)
                .map(chunk -> chunk << Chunk.SHIFT)
                .flatMap(first -> IntStream.range(first, first + column.chunk(first).rows()))
                .filter(row -> column.chunk(row).has(row & Chunk.MASK) && contains(row));
    }

    @Override
    public final Cursor scan() {
        return scan(List.of(), ResourceAccount.UNLIMITED);
    }

    private Cursor scan(List<ColumnRange> bounds, ResourceAccount account) {
        return size == 0
                ? Cursor.EMPTY
                : new Cursor() {
                    private int chunk = -1;
                    private int[] codes = {};
                    private int place;

                    @Override
                    public int next(long[] entities) {
                        int count = 0;
                        while (count < entities.length && (place < codes.length || advance())) {
                            long base = (long) chunk << Chunk.SHIFT;
                            int end = Math.min(codes.length, place + entities.length - count);
                            for (int at = place; at < end; at++) {
                                entities[count] = base + at;
                                count += selects(codes[at]) ? 1 : 0;
                            }
                            place = end;
                        }
                        return count;
                    }

                    private boolean advance() {
                        while (chunk + 1 < table.chunks()) {
                            if (isIn(++chunk)) {
                                account.checkpoint();
                                if (!ColumnRange.anyExcludes(bounds, chunk << Chunk.SHIFT)) {
                                    codes = table.fixed().codes().chunk(chunk);
                                    place = 0;
                                    return true;
                                }
                            }
                        }
                        return false;
                    }
                };
    }

    @Override
    public final Cursor seek(Map<String, ValueRange> ranges, ResourceAccount account) {
        return seek(ranges, false, account);
    }

    /**
     * @param isRepeated whether so many seeks follow that an index pays, although the schema has
     *     none
     */
    final Cursor seek(Map<String, ValueRange> ranges, boolean isRepeated, ResourceAccount account) {
        var bounds = new ArrayList<ColumnRange>();
        SortedRows.Span best = null;
        for (Map.Entry<String, ValueRange> each : ranges.entrySet()) {
            Column column = table.properties().columns().get(each.getKey());
            if (each.getValue().equals(ValueRange.ALL)) {
                continue;
            }
            if (size == 0 || (column == null && table.properties().rest().rows() == 0)) {
                return Cursor.EMPTY;
            }
            if (column != null) {
                bounds.add(new ColumnRange(column, each.getValue()));
                SortedRows.Span span = span(each.getKey(), each.getValue(), isRepeated, account);
                best = span != null && (best == null || span.size() < best.size()) ? span : best;
            }
        }
        return best != null && best.size() <= Math.max(Chunk.ROWS, size / SCANNED_PER_INDEXED)
                ? read(best, false, account)
                : scan(bounds, account);
    }

    private SortedRows.@Nullable Span span(
            String property, ValueRange range, boolean isRepeated, ResourceAccount account) {
        Column column =
                isRepeated || isIndexed(property)
                        ? table.properties().columns().get(property)
                        : null;
        SortedRows index = column == null ? null : column.index().rows(column, account);
        return index == null ? null : index.span(range);
    }

    /**
     * The property whose range has the fewest entries in an index. Of equal ones, one with a
     * declared index comes first, then a single value.
     */
    final String mostSelective(
            Map<String, ValueRange> ranges, boolean isRepeated, ResourceAccount account) {
        boolean needsNew = isRepeated && ranges.keySet().stream().noneMatch(this::isIndexed);
        ToLongFunction<Map.Entry<String, ValueRange>> cost =
                each -> {
                    SortedRows.Span span = span(each.getKey(), each.getValue(), needsNew, account);
                    return 4L * (span == null ? Integer.MAX_VALUE : span.size())
                            + (isIndexed(each.getKey()) ? 0 : 2)
                            + (each.getValue().point() == null ? 1 : 0);
                };
        return ranges.entrySet().stream()
                .min(Comparator.comparingLong(cost))
                .orElseThrow()
                .getKey();
    }

    private Cursor read(SortedRows.Span span, boolean descending, ResourceAccount account) {
        return new Cursor() {
            private int used;

            @Override
            public int next(long[] entities) {
                int count = 0;
                for (; used < span.size() && count < entities.length; used++) {
                    if ((used & Chunk.MASK) == Chunk.MASK) {
                        account.checkpoint();
                    }
                    entities[count] =
                            span.index()
                                    .row(descending ? span.to() - 1 - used : span.from() + used);
                    count += contains(entities[count]) ? 1 : 0;
                }
                return count;
            }
        };
    }

    @Override
    public final boolean isIndexed(String property) {
        return indexed.contains(property);
    }

    @Override
    public final boolean isOrdered(String property) {
        return isIndexed(property);
    }

    @Override
    public final @Nullable Cursor ordered(
            String property, ValueRange range, boolean descending, ResourceAccount account) {
        Column column = table.properties().columns().get(property);
        SortedRows index = column == null ? null : column.index().rows(column, account);
        if (column == null || index == null) {
            return null;
        }
        Cursor values = read(index.span(range), descending, account);
        if (!range.equals(ValueRange.ALL)) {
            return values;
        }
        // the index has no nulls
        Cursor nulls =
                Cursors.filtered(scan(), row -> column.get((int) row) == null, account::checkpoint);
        return descending
                ? Cursors.concatenated(nulls, values)
                : Cursors.concatenated(values, nulls);
    }

    /** The id that is an {@code elementId}, or null. */
    static @Nullable UUID id(String elementId) {
        try {
            UUID id = UUID.fromString(elementId);
            return id.toString().equals(elementId) ? id : null;
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    @Override
    public final Cursor identified(String elementId) {
        UUID id = id(elementId);
        return id == null ? Cursor.EMPTY : of(table.candidates(table.hash(id)));
    }

    @Override
    public final Cursor numbered(long id) {
        return of(table.numbered(id));
    }

    private Cursor of(IntStream rows) {
        return Cursor.of(rows.asLongStream().filter(this::contains).toArray());
    }

    /** A stratified sample: one row from each of equally long runs, at an irregular offset. */
    @Override
    public final long[] sample(int count) {
        long stride = Math.max(1, Math.ceilDiv(size, count));
        var sample = LongStream.builder();
        long next = 0;
        long before = 0;
        for (int chunk = 0; chunk < table.chunks(); chunk++) {
            int rows = isIn(chunk) ? table.fixed().codes().chunk(chunk).length : 0;
            for (;
                    next < before + rows;
                    next = (next / stride + 1) * stride + (Hashes.wide(next) >>> 1) % stride) {
                long row = ((long) chunk << Chunk.SHIFT) + next - before;
                if (contains(row)) {
                    sample.add(row);
                }
            }
            before += rows;
        }
        return sample.build().limit(count).toArray();
    }
}
