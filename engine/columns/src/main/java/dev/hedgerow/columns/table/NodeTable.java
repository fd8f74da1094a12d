package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.chunk.Footprint;
import dev.hedgerow.columns.chunk.Hashes;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * All nodes of a type. Immutable.
 *
 * @param columns in the order of the type's properties
 * @param ids generated ids; null for a type with a key
 */
public record NodeTable(
        NodeType type, Rows rows, List<Column> columns, @Nullable Column ids, KeyIndex index)
        implements EntityTable {
    public NodeTable {
        columns = List.copyOf(columns);
    }

    @Override
    public @Nullable Column column(String name) {
        return column(type.properties(), columns, name);
    }

    static @Nullable Column column(List<Property> properties, List<Column> columns, String name) {
        for (int i = 0; i < columns.size(); i++) {
            if (properties.get(i).name().equals(name)) {
                return columns.get(i);
            }
        }
        return null;
    }

    /** The columns that identify a node. */
    List<Column> keyColumns() {
        if (ids != null) {
            return List.of(ids);
        }
        var key = new ArrayList<Column>(type.key().size());
        for (Property each : type.key()) {
            key.add(Objects.requireNonNull(column(each.name())));
        }
        return key;
    }

    /** The values of a node's key, as queries see them. */
    public List<Object> key(int row) {
        var key = new ArrayList<Object>();
        for (Column column : keyColumns()) {
            key.add(Objects.requireNonNull(column.get(row)));
        }
        return key;
    }

    /**
     * The row of a node, or -1.
     *
     * @param key values of the graph, or the generated id
     */
    public int find(List<Object> key) {
        List<Column> identity = keyColumns();
        int hash = (int) hash(key);
        return KeyIndex.find(index.candidates(hash), hash, row -> matches(identity, row, key));
    }

    /** The keyed hash of a node's type and key. The index has its lower half. */
    public long hash(List<?> key) {
        return Hashes.key(index.secret(), key);
    }

    static boolean matches(List<Column> columns, int row, List<Object> key) {
        for (int i = 0; i < columns.size(); i++) {
            Column column = columns.get(i);
            if (!column.type().stored(key.get(i)).equals(column.stored(row))) {
                return false;
            }
        }
        return true;
    }

    /** The key of a node with values of the graph, or its generated id. */
    public EntityKey.NodeKey identity(int row) {
        return new EntityKey.NodeKey(type.name(), Column.key(keyColumns(), row));
    }

    NodeTable in(ChunkFile file) {
        return with(each -> each.in(file));
    }

    NodeTable inMemory() {
        return with(Column::inMemory);
    }

    private NodeTable with(UnaryOperator<Column> change) {
        return new NodeTable(
                type,
                rows,
                columns.stream().map(change).toList(),
                ids == null ? null : change.apply(ids),
                index);
    }

    void measure(Footprint.Visitor visitor) {
        rows.bits().measure(visitor, Footprint.LONGS);
        index.measure(visitor);
        columns.forEach(column -> column.measure(visitor));
        if (ids != null) {
            ids.measure(visitor);
        }
    }
}
