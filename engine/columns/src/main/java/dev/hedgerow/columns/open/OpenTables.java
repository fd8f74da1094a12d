package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.chunk.Footprint;
import dev.hedgerow.columns.table.Adjacency;
import dev.hedgerow.columns.table.Column;
import dev.hedgerow.columns.table.Tables;
import dev.hedgerow.columns.table.TablesDirectory;
import dev.hedgerow.columns.vector.ComputedColumn;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.ChangeColumns.States;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.kernel.HashKey;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schema.EmbeddedProperty;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** All tables of one version of an open graph. */
public final class OpenTables implements Tables {
    private static final int VERSION_BYTES = 1_024;
    private static final int COLUMN_BYTES = 48;

    private final Schema schema;
    private final OpenTable nodes;
    private final OpenTable relationships;
    private final OpenTable retired;
    private final Map<String, Links> links;

    /**
     * @param links by the cluster of their relationships
     */
    OpenTables(
            Schema schema,
            OpenTable nodes,
            OpenTable relationships,
            OpenTable retired,
            Map<String, Links> links) {
        this.schema = schema;
        this.nodes = nodes;
        this.relationships = relationships;
        this.retired = retired;
        this.links = links;
    }

    /** A graph without entities. */
    public static OpenTables empty(Schema schema, HashKey graphKey) {
        HashKey secret = secret(schema, graphKey);
        return new OpenTables(
                        schema,
                        OpenTable.empty(secret),
                        OpenTable.empty(secret),
                        OpenTable.empty(secret),
                        Map.of())
                .migrated(schema, ChunkTarget.memory());
    }

    /** All tables hash UUIDs, so they share the key of the node type. */
    private static HashKey secret(Schema schema, HashKey graphKey) {
        return graphKey.derived(schema.nodes().getFirst().number());
    }

    /** The same entities with another version of the schema. */
    public OpenTables migrated(Schema other, ChunkTarget target) {
        return new OpenTables(
                other,
                nodes.migrated(other.indexed(true), embedded(other, true), target),
                relationships.migrated(other.indexed(false), embedded(other, false), target),
                retired,
                links);
    }

    /** Files have the columns in this order, which does not depend on that of the rules. */
    private static List<EmbeddedProperty> embedded(Schema schema, boolean ofNodes) {
        return schema.embedded().stream()
                .filter(each -> each.isOfNodes() == ofNodes)
                .sorted(Comparator.comparing(EmbeddedProperty::toString))
                .toList();
    }

    OpenTable table(boolean ofNodes) {
        return ofNodes ? nodes : relationships;
    }

    OpenTable nodes() {
        return nodes;
    }

    OpenTable relationships() {
        return relationships;
    }

    OpenTable retired() {
        return retired;
    }

    Map<String, Links> links() {
        return links;
    }

    @Override
    public Function<EntityKey, States> comparedWith(Tables other) {
        var before = (OpenTables) other;
        var ofNodes = new TableComparison(before, this, true);
        var ofRelationships = new TableComparison(before, this, false);
        return key ->
                key.type().equals(OpenRow.RETIRED)
                        ? WrittenEntities.retirement(id(key))
                        : (key instanceof EntityKey.NodeKey ? ofNodes : ofRelationships)
                                .states(before.find(key), find(key));
    }

    /** The row of a node or a relationship, or -1. */
    private int find(EntityKey key) {
        return key instanceof EntityKey.NodeKey
                ? nodes.find(id(key))
                : relationships.find(
                        id(key), row -> WrittenEntities.key(this, false, row).equals(key));
    }

    private static UUID id(EntityKey key) {
        return (UUID)
                switch (key) {
                    case EntityKey.NodeKey node -> node.key().getFirst();
                    case EntityKey.EdgeKey edge -> edge.key().getLast();
                };
    }

    @Override
    public Schema schema() {
        return schema;
    }

    @Override
    public long count() {
        return nodes.count() + relationships.count();
    }

    @Override
    public boolean contains(EntityKey.NodeKey node) {
        return (node.type().equals(OpenRow.NODE) ? nodes : retired)
                        .find((UUID) node.key().getFirst())
                >= 0;
    }

    @Override
    public OpenTables with(List<Change> changes, Runnable check) {
        var editor = new OpenEditor(this);
        editor.apply(changes, check);
        return editor.build(check);
    }

    @Override
    public List<ComputedColumn> computed() {
        return schema.embedded().stream()
                .map(each -> table(each.isOfNodes()).computed(each))
                .toList();
    }

    @Override
    public OpenTables withComputed(Function<ComputedColumn, Column> change) {
        return new OpenTables(
                schema,
                nodes.withComputed(change),
                relationships.withComputed(change),
                retired,
                links);
    }

    @Override
    public OpenTables in(ChunkFile file) {
        return map(table -> table.in(file), lists -> lists.in(file));
    }

    @Override
    public OpenTables inMemory() {
        return map(OpenTable::inMemory, Adjacency::inMemory);
    }

    private OpenTables map(UnaryOperator<OpenTable> tables, UnaryOperator<Adjacency> lists) {
        var all = new LinkedHashMap<>(links);
        all.replaceAll((_, each) -> each.map(lists));
        return new OpenTables(
                schema,
                tables.apply(nodes),
                tables.apply(relationships),
                tables.apply(retired),
                all);
    }

    @Override
    public void write(ByteArrayOutputStream directory, ChunkFile file) {
        List.of(nodes, relationships, retired).forEach(table -> table.write(directory, file));
        TablesDirectory.names(directory, links.keySet());
        links.values().forEach(each -> each.write(directory));
    }

    /** The tables of a file, from the result of {@link #write}. */
    public static OpenTables read(Schema schema, HashKey graphKey, ByteBuffer in, ChunkFile file) {
        HashKey secret = secret(schema, graphKey);
        OpenTable nodes = OpenTable.read(secret, in, file, embedded(schema, true));
        OpenTable relationships = OpenTable.read(secret, in, file, embedded(schema, false));
        OpenTable retired = OpenTable.read(secret, in, file, List.of());
        var links = new LinkedHashMap<String, Links>();
        TablesDirectory.names(in).forEach(cluster -> links.put(cluster, Links.read(in, file)));
        return new OpenTables(schema, nodes, relationships, retired, links);
    }

    @Override
    public void measure(Footprint.Visitor visitor) {
        visitor.visit(
                this,
                _ ->
                        VERSION_BYTES
                                + (long) COLUMN_BYTES
                                        * (nodes.properties().columns().size()
                                                + relationships.properties().columns().size()));
        List.of(nodes, relationships, retired).forEach(table -> table.measure(visitor));
        for (Links each : links.values()) {
            each.outgoing().measure(visitor);
            each.incoming().measure(visitor);
        }
    }

    @Override
    public long growth() {
        return nodes.growth() + relationships.growth();
    }

    @Override
    public int builtIndexes() {
        int built = 0;
        for (OpenTable table : List.of(nodes, relationships)) {
            for (Column column : table.properties().columns().values()) {
                built += column.index().built() == null ? 0 : 1;
            }
        }
        return built;
    }
}
