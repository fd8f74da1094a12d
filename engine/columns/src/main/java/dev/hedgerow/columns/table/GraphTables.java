package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.chunk.Footprint;
import dev.hedgerow.columns.vector.ComputedColumn;
import dev.hedgerow.columns.vector.ComputedVectors;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.ChangeColumns.States;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.kernel.HashKey;
import dev.hedgerow.schema.Schema;
import java.io.ByteArrayOutputStream;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All tables of one version of a typed graph.
 *
 * @param hashKey that of the graph
 * @param nodes in the order of the schema's node types
 * @param edges in the order of the schema's relationship types
 */
public record GraphTables(
        Schema schema, HashKey hashKey, List<NodeTable> nodes, List<EdgeTable> edges)
        implements Tables {
    /** About what each version needs for each type, apart from the values. */
    private static final int TABLE_BYTES = 256;

    public GraphTables {
        nodes = List.copyOf(nodes);
        edges = List.copyOf(edges);
    }

    /** The place of a node type in {@link #nodes}. */
    public int nodeType(String name) {
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).type().name().equals(name)) {
                return i;
            }
        }
        throw new IllegalArgumentException("Unknown node type " + name);
    }

    /** The place of a relationship type in {@link #edges}. */
    public int edgeType(String name) {
        for (int i = 0; i < edges.size(); i++) {
            if (edges.get(i).type().name().equals(name)) {
                return i;
            }
        }
        throw new IllegalArgumentException("Unknown relationship type " + name);
    }

    /** The table of the node or relationship type with this number. */
    public EntityTable table(int type) {
        return Stream.<EntityTable>concat(nodes.stream(), edges.stream())
                .filter(each -> each.type().number() == type)
                .findFirst()
                .orElseThrow();
    }

    /** The row of a node in the table of its type, or -1. */
    public int find(EntityKey.NodeKey key) {
        return nodes.get(nodeType(key.type())).find(key.key());
    }

    /**
     * The row of any entity, or -1.
     *
     * @param finders gets those of the tables that were searched, for later calls
     */
    public int find(EntityKey entity, IdentityHashMap<EdgeTable, EdgeFinder> finders) {
        if (!(entity instanceof EntityKey.EdgeKey key)) {
            return find((EntityKey.NodeKey) entity);
        }
        EdgeTable table = edges.get(edgeType(key.type()));
        int source = find(new EntityKey.NodeKey(table.type().from().name(), key.from()));
        int target = find(new EntityKey.NodeKey(table.type().to().name(), key.to()));
        return finders.computeIfAbsent(table, EdgeFinder::new).find(source, target, key.key());
    }

    @Override
    public Function<EntityKey, States> comparedWith(Tables before) {
        var finders = new IdentityHashMap<EdgeTable, EdgeFinder>();
        return key -> new States(((GraphTables) before).values(key, finders), values(key, finders));
    }

    private @Nullable TableRow values(
            EntityKey key, IdentityHashMap<EdgeTable, EdgeFinder> finders) {
        int row = find(key, finders);
        boolean isNode = key instanceof EntityKey.NodeKey;
        return row < 0
                ? null
                : new TableRow(
                        table(isNode, isNode ? nodeType(key.type()) : edgeType(key.type())), row);
    }

    /** A table by its place in {@link #nodes} or {@link #edges}. */
    public EntityTable table(boolean ofNodes, int place) {
        return ofNodes ? nodes.get(place) : edges.get(place);
    }

    /** The key of an entity that a table has or had. */
    public EntityKey identity(EntityTable table, int row) {
        return switch (table) {
            case NodeTable node -> node.identity(row);
            case EdgeTable edge -> identity(edge, row);
        };
    }

    /** The identity of a relationship, with values of the graph. */
    public EntityKey.EdgeKey identity(EdgeTable table, int row) {
        NodeTable from = nodes.get(nodeType(table.type().from().name()));
        NodeTable to = nodes.get(nodeType(table.type().to().name()));
        return new EntityKey.EdgeKey(
                table.type().name(),
                from.identity(table.source(row)).key(),
                to.identity(table.target(row)).key(),
                table.identity(row));
    }

    @Override
    public long count() {
        return nodes.stream().mapToLong(each -> each.rows().count()).sum()
                + edges.stream().mapToLong(each -> each.rows().count()).sum();
    }

    @Override
    public GraphTables in(ChunkFile file) {
        return new GraphTables(
                schema,
                hashKey,
                nodes.stream().map(each -> each.in(file)).toList(),
                edges.stream().map(each -> each.in(file)).toList());
    }

    @Override
    public GraphTables inMemory() {
        return new GraphTables(
                schema,
                hashKey,
                nodes.stream().map(NodeTable::inMemory).toList(),
                edges.stream().map(EdgeTable::inMemory).toList());
    }

    @Override
    public void measure(Footprint.Visitor visitor) {
        visitor.visit(this, _ -> (long) TABLE_BYTES * (1 + nodes.size() + edges.size()));
        nodes.forEach(table -> table.measure(visitor));
        edges.forEach(table -> table.measure(visitor));
    }

    @Override
    public long growth() {
        long growth = 0;
        for (NodeTable table : nodes) {
            growth += growth(table.columns());
        }
        for (EdgeTable table : edges) {
            growth += growth(table.columns());
        }
        return growth;
    }

    private static long growth(List<Column> columns) {
        long growth = 0;
        for (Column column : columns) {
            growth += column.growth();
        }
        return growth;
    }

    @Override
    public int builtIndexes() {
        int built = 0;
        for (NodeTable table : nodes) {
            built += builtIndexes(table.columns());
        }
        for (EdgeTable table : edges) {
            built += builtIndexes(table.columns());
        }
        return built;
    }

    private static int builtIndexes(List<Column> columns) {
        int built = 0;
        for (Column column : columns) {
            built += column.index().built() == null ? 0 : 1;
        }
        return built;
    }

    @Override
    public boolean contains(EntityKey.NodeKey node) {
        return find(node) >= 0;
    }

    @Override
    public GraphTables with(List<Change> changes, Runnable check) {
        return TableEditor.apply(this, changes, check);
    }

    @Override
    public List<ComputedColumn> computed() {
        return Stream.<EntityTable>concat(nodes.stream(), edges.stream())
                .flatMap(table ->
                        table.type().shape().computedVectors().stream()
                                .map(each -> ComputedVectors.column(table, each)))
                .toList();
    }

    @Override
    public GraphTables withComputed(Function<ComputedColumn, Column> change) {
        return ComputedVectors.mapped(
                this, (table, each) -> change.apply(ComputedVectors.column(table, each)));
    }

    @Override
    public void write(ByteArrayOutputStream directory, ChunkFile file) {
        TablesDirectory.write(this, directory, file);
    }
}
