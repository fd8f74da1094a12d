package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.chunk.ChunkFormat;
import dev.hedgerow.columns.chunk.Footprint;
import dev.hedgerow.columns.chunk.Paged;
import dev.hedgerow.schema.EdgeType;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * All relationships of a type. Immutable.
 *
 * @param columns in the order of the type's properties
 * @param ids generated ids of parallel relationships without a key, else null
 * @param sources rows of the nodes where the relationships begin
 * @param targets rows of the nodes where they end
 */
public record EdgeTable(
        EdgeType type,
        Rows rows,
        List<Column> columns,
        @Nullable Column ids,
        Paged<int[]> sources,
        Paged<int[]> targets,
        Adjacency outgoing,
        Adjacency incoming)
        implements EntityTable {
    public EdgeTable {
        columns = List.copyOf(columns);
    }

    @Override
    public @Nullable Column column(String name) {
        return NodeTable.column(type.properties(), columns, name);
    }

    public int source(int row) {
        return Objects.requireNonNull(sources.get(row >>> Chunk.SHIFT))[row & Chunk.MASK];
    }

    public int target(int row) {
        return Objects.requireNonNull(targets.get(row >>> Chunk.SHIFT))[row & Chunk.MASK];
    }

    /**
     * The sorted rows of nodes with relationships to themselves, one for each such relationship.
     * Only for a type whose ends have the same type.
     */
    public int[] loops() {
        var loops = IntStream.builder();
        for (int chunk = 0; chunk < sources.size(); chunk++) {
            int[] from = Objects.requireNonNull(sources.get(chunk));
            int[] to = Objects.requireNonNull(targets.get(chunk));
            for (int i = 0; i < from.length; i++) {
                if (from[i] == to[i] && rows.exists((chunk << Chunk.SHIFT) + i)) {
                    loops.add(from[i]);
                }
            }
        }
        return loops.build().sorted().toArray();
    }

    /** The columns that tell parallel relationships apart. */
    private List<Column> keyColumns() {
        if (ids != null) {
            return List.of(ids);
        }
        return type.key().stream()
                .map(each -> Objects.requireNonNull(column(each.name())))
                .toList();
    }

    /** Searches the shorter of the lists of both nodes. */
    int find(int source, int target, IntPredicate test) {
        return outgoing.degree(source) <= incoming.degree(target)
                ? outgoing.find(source, (row, node) -> node == target && test.test(row))
                : incoming.find(target, (row, node) -> node == source && test.test(row));
    }

    /** The row of a relationship between the nodes of two rows, or -1. */
    public int find(int source, int target, List<Object> key) {
        List<Column> identity = keyColumns();
        return find(source, target, row -> NodeTable.matches(identity, row, key));
    }

    /**
     * What tells a relationship from parallel ones, as queries see it; empty when there are none.
     */
    public List<Object> key(int row) {
        return keyColumns().stream().map(each -> Objects.requireNonNull(each.get(row))).toList();
    }

    /** What tells a relationship from parallel ones, with values of the graph. */
    List<Object> identity(int row) {
        return Column.key(keyColumns(), row);
    }

    EdgeTable in(ChunkFile file) {
        return new EdgeTable(
                type,
                rows,
                columns.stream().map(each -> each.in(file)).toList(),
                ids == null ? null : ids.in(file),
                sources.in(file, ChunkFormat.INTEGERS),
                targets.in(file, ChunkFormat.INTEGERS),
                outgoing.in(file),
                incoming.in(file));
    }

    EdgeTable inMemory() {
        return new EdgeTable(
                type,
                rows,
                columns.stream().map(Column::inMemory).toList(),
                ids == null ? null : ids.inMemory(),
                sources.inMemory(),
                targets.inMemory(),
                outgoing.inMemory(),
                incoming.inMemory());
    }

    void measure(Footprint.Visitor visitor) {
        rows.bits().measure(visitor, Footprint.LONGS);
        sources.measure(visitor, Footprint.INTEGERS);
        targets.measure(visitor, Footprint.INTEGERS);
        outgoing.measure(visitor);
        incoming.measure(visitor);
        columns.forEach(column -> column.measure(visitor));
        if (ids != null) {
            ids.measure(visitor);
        }
    }
}
