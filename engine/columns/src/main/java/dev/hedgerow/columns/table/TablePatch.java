package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.ColumnPatch;
import dev.hedgerow.columns.chunk.Paged;
import dev.hedgerow.columns.vector.ComputedVectors;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition.ComputedVector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Buffers the changes of one table of a typed graph, with a patch for each column, and reads
 * through them. A new entity has its row at once. Confined to one thread.
 */
public final class TablePatch {
    private final EntityTable old;
    private final List<Property> properties;
    private final List<ComputedVector> vectors;
    private final @Nullable ColumnPatch[] patches;
    private final List<Added> added = new ArrayList<>();
    private final Set<Integer> deleted = new LinkedHashSet<>();

    /**
     * A new row.
     *
     * @param source the row of a relationship's first node; -1 for a node
     */
    public record Added(EntityKey key, int source, int target) {}

    public TablePatch(EntityTable old) {
        this.old = old;
        properties = old.type().properties();
        vectors = old.type().shape().computedVectors();
        patches = new ColumnPatch[properties.size()];
    }

    public boolean isEmpty() {
        return added.isEmpty()
                && deleted.isEmpty()
                && Arrays.stream(patches).allMatch(Objects::isNull);
    }

    public EntityType type() {
        return old.type();
    }

    /** The place of a property's column, or -1. */
    public int column(String name) {
        for (int i = 0; i < patches.length; i++) {
            if (properties.get(i).name().equals(name)) {
                return i;
            }
        }
        return -1;
    }

    /** Null for a row that the table has. */
    public @Nullable Added added(int row) {
        return row < old.rows().size() ? null : added.get(row - old.rows().size());
    }

    public boolean exists(int row) {
        return old.rows().exists(row) && (deleted.isEmpty() || !deleted.contains(row));
    }

    /** The rows that have got a value in a column; null if there are none. */
    public @Nullable ColumnPatch patch(int column) {
        return patches[column];
    }

    /** Adds a row without values. */
    public int add(Added row) {
        added.add(row);
        return old.rows().size() + added.size() - 1;
    }

    public void delete(int row) {
        deleted.add(row);
    }

    /**
     * Sets a value of the graph. Returns by how many {@linkplain ValueSizes bytes} the buffered
     * values have grown.
     */
    public long put(int row, int column, @Nullable Object typed) {
        if (typed == null && added(row) != null && !isPatched(row, column)) {
            // The nulls of a wide type would need many times the memory that a row is charged.
            return 0;
        }
        Object stored = typed == null ? null : old.columns().get(column).type().stored(typed);
        return size(stored) - size(patchOf(column).put(row, stored));
    }

    /** Whether a row has got a value in a column, or has lost one. */
    public boolean isPatched(int row, int column) {
        ColumnPatch patch = patches[column];
        return patch != null && patch.find(row) >= 0;
    }

    private static long size(@Nullable Object value) {
        return value == null ? 0 : ValueSizes.of(value);
    }

    private ColumnPatch patchOf(int column) {
        ColumnPatch patch = patches[column];
        if (patch == null) {
            patch = new ColumnPatch();
            patches[column] = patch;
        }
        return patch;
    }

    /** Sets all values of a row. Unchanged ones are left out, so that their chunks are shared. */
    void replace(int row, Map<Integer, Object> values) {
        for (int i = 0; i < patches.length; i++) {
            Object typed = values.get(properties.get(i).number());
            Object stored = typed == null ? null : old.columns().get(i).type().stored(typed);
            if (!Objects.equals(stored, given(before(row, i)))) {
                patchOf(i).put(row, stored);
            }
        }
    }

    private static @Nullable Object given(@Nullable Object stored) {
        return ComputedVectors.isComputed(stored) ? null : stored;
    }

    private @Nullable Object before(int row, int column) {
        return row < old.rows().size() ? old.columns().get(column).stored(row) : null;
    }

    /** The value that queries see, or null. */
    public @Nullable Object get(int row, int column) {
        Object stored = stored(row, column);
        return stored == null ? null : old.columns().get(column).type().value(stored);
    }

    /** A computed vector stays while the row has its text, and no vector of its own. */
    private @Nullable Object stored(int row, int column) {
        ColumnPatch patch = patches[column];
        int position = patch == null ? -1 : patch.find(row);
        Object value = patch == null || position < 0 ? before(row, column) : patch.value(position);
        for (ComputedVector each : vectors) {
            if (each.vector().number() == properties.get(column).number() && given(value) == null) {
                int text = column(each.source().name());
                Object before = before(row, column);
                return ComputedVectors.isComputed(before)
                                && Objects.equals(before(row, text), stored(row, text))
                        ? before
                        : null;
            }
        }
        return value;
    }

    private List<Column> columns(Runnable check) {
        for (ComputedVector each : vectors) {
            int vector = column(each.vector().name());
            for (ColumnPatch changed :
                    Arrays.asList(patches[vector], patches[column(each.source().name())])) {
                for (int i = 0; changed != null && i < changed.size(); i++) {
                    int row = changed.row(i);
                    Object stored = stored(row, vector);
                    if (changed.equals(patches[vector])
                            || !Objects.equals(stored, before(row, vector))) {
                        patchOf(vector).put(row, stored);
                    }
                }
            }
        }
        var columns = new ArrayList<>(old.columns());
        for (int i = 0; i < patches.length; i++) {
            extend(i);
            ColumnPatch patch = patches[i];
            columns.set(i, patch == null ? columns.get(i) : columns.get(i).with(patch, check));
        }
        return columns;
    }

    /** Gives a patch the last new row of each chunk, so that the column gets all new rows. */
    private void extend(int column) {
        int end = old.rows().size() + added.size();
        for (int row = old.rows().size(); row < end; row++) {
            row = Math.min(row | Chunk.MASK, end - 1);
            if (!isPatched(row, column)) {
                patchOf(column).put(row, null);
            }
        }
    }

    private Rows rows() {
        Rows rows = old.rows().plus(added.size());
        for (int row : deleted) {
            rows = rows.without(row);
        }
        return rows;
    }

    private ColumnPatch ofAdded(Function<Added, Object> value) {
        var patch = new ColumnPatch();
        for (int i = 0; i < added.size(); i++) {
            patch.put(old.rows().size() + i, value.apply(added.get(i)));
        }
        return patch;
    }

    private static List<Object> ownKey(Added row) {
        return switch (row.key()) {
            case EntityKey.NodeKey node -> node.key();
            case EntityKey.EdgeKey edge -> edge.key();
        };
    }

    private @Nullable Column ids(@Nullable Column ids, Runnable check) {
        return ids == null ? null : ids.with(ofAdded(row -> ownKey(row).getFirst()), check);
    }

    /**
     * The table of nodes with the changes.
     *
     * @param check is called again and again
     */
    public NodeTable nodes(Runnable check) {
        var table = (NodeTable) old;
        KeyIndex.Editor index = table.index().edit();
        eachRow(
                check,
                row -> index.remove((int) table.hash(table.identity(row).key()), row),
                (each, row) -> index.add((int) table.hash(ownKey(each)), row));
        return new NodeTable(
                table.type(), rows(), columns(check), ids(table.ids(), check), index.build());
    }

    /** The same for relationships. */
    public EdgeTable edges(Runnable check) {
        var table = (EdgeTable) old;
        Adjacency.Editor outgoing = table.outgoing().edit();
        Adjacency.Editor incoming = table.incoming().edit();
        eachRow(
                check,
                row -> {
                    outgoing.remove(table.source(row), row);
                    incoming.remove(table.target(row), row);
                },
                (each, row) -> {
                    outgoing.add(each.source(), each.target(), row);
                    incoming.add(each.target(), each.source(), row);
                });
        return new EdgeTable(
                table.type(),
                rows(),
                columns(check),
                ids(table.ids(), check),
                appended(table.sources(), Added::source),
                appended(table.targets(), Added::target),
                outgoing.build(check),
                incoming.build(check));
    }

    /** Visits the rows that the table loses, and then those that it gains. */
    private void eachRow(Runnable check, IntConsumer lost, ObjIntConsumer<Added> gained) {
        int steps = 0;
        for (int row : deleted) {
            if (++steps % Chunk.ROWS == 0) {
                check.run();
            }
            if (added(row) == null) {
                lost.accept(row);
            }
        }
        for (int i = 0; i < added.size(); i++) {
            if (++steps % Chunk.ROWS == 0) {
                check.run();
            }
            if (exists(old.rows().size() + i)) {
                gained.accept(added.get(i), old.rows().size() + i);
            }
        }
    }

    private Paged<int[]> appended(Paged<int[]> ends, ToIntFunction<Added> end) {
        Paged.Editor<int[]> chunks = ends.edit();
        for (int i = 0; i < added.size(); ) {
            int number = (old.rows().size() + i) >>> Chunk.SHIFT;
            int[] before =
                    number < chunks.size()
                            ? Objects.requireNonNull(chunks.get(number))
                            : new int[0];
            int[] longer =
                    Arrays.copyOf(before, Math.min(Chunk.ROWS, before.length + added.size() - i));
            for (int place = before.length; place < longer.length; place++) {
                longer[place] = end.applyAsInt(added.get(i++));
            }
            chunks.set(number, longer);
        }
        return chunks.build();
    }
}
