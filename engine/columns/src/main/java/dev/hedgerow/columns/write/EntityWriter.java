package dev.hedgerow.columns.write;

import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.columns.table.EdgeTable;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.TablePatch;
import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphWriter;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.SchemaAdvice;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the changes of a statement against the schema, as far as this needs no complete graph, and
 * adds them to the pending ones. The commit checks all constraints.
 */
final class EntityWriter implements GraphWriter {
    private final WritableGraph graph;
    private final Ids ids;
    private boolean assigns = true;
    private long bytes;

    EntityWriter(WritableGraph graph, Ids ids) {
        this.graph = graph;
        this.ids = ids;
    }

    private Schema schema() {
        return graph.tables().schema();
    }

    @Override
    public void begin(Runnable check) {
        graph.begin(check);
    }

    @Override
    public long writtenEntities() {
        return graph.changed().size();
    }

    @Override
    public long writtenBytes() {
        return bytes;
    }

    @Override
    public void expectNoAssignments() {
        assigns = false;
    }

    /** Not while a later assignment of a text would drop a vector that the statement has given. */
    @Override
    public boolean compact() {
        if (assigns && graph.pending().tables().anyMatch(EntityWriter::hasNewVector)) {
            return false;
        }
        graph.compact();
        return true;
    }

    private static boolean hasNewVector(TablePatch table) {
        return table.type().shape().computedVectors().stream()
                .map(each -> table.patch(table.column(each.vector().name())))
                .filter(Objects::nonNull)
                .anyMatch(patch ->
                        IntStream.range(0, patch.size()).anyMatch(i -> patch.value(i) != null));
    }

    /** Its key becomes an object, for its lock. */
    @Override
    public int compactEntityBytes() {
        return 288;
    }

    @Override
    public boolean storesMaps() {
        return true;
    }

    /** A {@code DateTime} is stored as an instant, and read in UTC. */
    @Override
    public Object asStored(Object value) {
        return switch (value) {
            case ZonedDateTime time -> time.withZoneSameInstant(ZoneOffset.UTC);
            case List<?> list ->
                    list.stream()
                            .<@Nullable Object>map(each -> each == null ? null : asStored(each))
                            .toList();
            default -> value;
        };
    }

    @Override
    public long createNode(Set<String> labels, Map<String, Object> properties) {
        NodeType type = nodeType(labels);
        @Nullable Object[] values = PropertyChanges.created(type, properties);
        List<Object> id = type.hasGeneratedId() ? List.of(ids.body()) : key(type, values);
        var key = new EntityKey.NodeKey(type.name(), id);
        if (graph.find(key) != GraphData.NONE) {
            throw PropertyChanges.refused(
                    key.toString(),
                    "already exists",
                    "MERGE on its key alone, and SET the other properties");
        }
        return filled(true, graph.pending().createNode(key), values);
    }

    private long filled(boolean isNode, long number, @Nullable Object[] values) {
        graph.changed().add(isNode, number);
        for (int i = 0; i < values.length; i++) {
            bytes += graph.pending().put(isNode, number, i, values[i]);
        }
        return number;
    }

    private NodeType nodeType(Set<String> labels) {
        List<NodeType> types =
                labels.stream().flatMap(label -> schema().node(label).stream()).toList();
        if (types.size() != 1) {
            List<String> names = schema().nodes().stream().map(NodeType::name).toList();
            throw CypherError.UNSUPPORTED.of(
                    "A new node needs exactly one node type as its label, such as :%s. It has %s. To add a type, use 'hedgerow schema apply'."
                            .formatted(
                                    names.isEmpty() ? "Type" : names.getFirst(),
                                    labels.isEmpty() ? "none" : String.join(", ", labels)));
        }
        NodeType type = types.getFirst();
        labels.forEach(label -> requireLabel(type, label));
        return type;
    }

    private static void requireLabel(NodeType type, String label) {
        if (!type.name().equals(label) && !type.interfaces().contains(label)) {
            throw CypherError.UNSUPPORTED.of(
                    "A node of the type %s cannot have the label %s. Labels are defined by the schema: see 'hedgerow schema apply'."
                            .formatted(type.name(), label));
        }
    }

    private static List<Object> key(EntityType type, @Nullable Object[] values) {
        var key = new ArrayList<Object>();
        for (Property property : type.key()) {
            Object value = values[PropertyChanges.column(type, property.name(), null)];
            if (value == null) {
                throw PropertyChanges.refused(
                        type.name(),
                        "the key property %s of %s is missing"
                                .formatted(property.name(), type.name()),
                        "set every key property");
            }
            key.add(value);
        }
        return key;
    }

    @Override
    public long createRelationship(
            String name, long source, long target, Map<String, Object> properties) {
        EdgeType type = edgeType(name, source, target);
        @Nullable Object[] values = PropertyChanges.created(type, properties);
        boolean generated = type.isMulti() && type.key().isEmpty();
        var key =
                new EntityKey.EdgeKey(
                        type.name(),
                        nodeKey(source),
                        nodeKey(target),
                        generated ? List.of(ids.body()) : key(type, values));
        if (!generated && exists(key, source, target)) {
            throw PropertyChanges.refused(
                    key.toString(),
                    "already exists",
                    "use MERGE, or allow parallel relationships with @key or @multi in the schema");
        }
        return filled(false, graph.pending().createRelationship(key, source, target), values);
    }

    /** The pair of a relationship type that connects the types of two nodes. */
    private EdgeType edgeType(String name, long source, long target) {
        List<EdgeType> pairs =
                schema().edges(name).stream()
                        .filter(each -> each.declaredName().equals(name))
                        .toList();
        if (pairs.isEmpty()) {
            throw PropertyChanges.unknown(
                    "The schema has no relationship type " + name,
                    name,
                    List.copyOf(graph.vocabulary().relationshipTypes()),
                    SchemaAdvice.addRelationship(
                            name, typeOf(source).name(), typeOf(target).name()));
        }
        return withEnd(withEnd(pairs, source, true), target, false).getFirst();
    }

    private NodeType typeOf(long node) {
        return graph.tables().nodes().get(TablesGraph.typeOrdinal(node)).type();
    }

    private List<Object> nodeKey(long node) {
        var _ = graph.readable(true, node);
        return ((EntityKey.NodeKey) graph.key(true, node)).key();
    }

    /** The pairs that begin or end at the type of a node; at least one. */
    private List<EdgeType> withEnd(List<EdgeType> pairs, long node, boolean source) {
        NodeType found = typeOf(node);
        List<EdgeType> matching =
                pairs.stream().filter(pair -> pair.end(source).number() == found.number()).toList();
        if (matching.isEmpty()) {
            throw CypherError.UNSUPPORTED.of(
                    "A relationship of the type %s must %s at a node of the type %s, not %s."
                            .formatted(
                                    pairs.getFirst().declaredName(),
                                    source ? "begin" : "end",
                                    pairs.stream()
                                            .map(pair -> pair.end(source).name())
                                            .distinct()
                                            .collect(Collectors.joining(" or ")),
                                    found.name()));
        }
        return matching;
    }

    private boolean exists(EntityKey.EdgeKey key, long source, long target) {
        Long number = graph.pending().number(key);
        if (number != null) {
            return number != GraphData.NONE;
        }
        GraphTables tables = graph.tables();
        EdgeTable table = tables.edges().get(tables.edgeType(key.type()));
        return table.find(TablesGraph.row(source), TablesGraph.row(target), key.key()) >= 0;
    }

    @Override
    public void setProperties(boolean isNode, long number, Map<String, @Nullable Object> assigned) {
        TablePatch table = graph.read(isNode, number);
        graph.changed().add(isNode, number);
        EntityType type = table.type();
        int row = TablesGraph.row(number);
        // All are compared first, because a new text hides the computed vector.
        var changed = new BitSet();
        @Nullable Object[] values = new Object[type.properties().size()];
        assigned.forEach((name, value) -> {
            int column = PropertyChanges.column(type, name, value);
            if (!Objects.equals(value, table.get(row, column))) {
                values[column] =
                        PropertyChanges.assigned(
                                type,
                                type.properties().get(column),
                                value,
                                () -> graph.key(isNode, number));
                changed.set(column);
            }
        });
        for (RowDefinition.ComputedVector each : type.shape().computedVectors()) {
            // A new text drops the vector that a writer gave for the old one, unless the statement
            // has given a new one.
            int vector = table.column(each.vector().name());

            if (changed.get(table.column(each.source().name())) && !table.isPatched(row, vector)) {
                changed.set(vector);
            }
        }
        for (int i = changed.nextSetBit(0); i >= 0; i = changed.nextSetBit(i + 1)) {
            bytes += graph.pending().put(isNode, number, i, values[i]);
        }
    }

    @Override
    public void addLabels(long node, Set<String> labels) {
        var type = (NodeType) graph.readable(true, node).type();
        labels.forEach(label -> requireLabel(type, label));
    }

    @Override
    public void removeLabels(long node, Set<String> labels) {
        var _ = graph.readable(true, node);
        for (String label : labels) {
            if (graph.labels(node).contains(label)) {
                throw CypherError.UNSUPPORTED.of(
                        "The label %s of %s cannot be removed. Labels are defined by the schema: see 'hedgerow schema apply'."
                                .formatted(label, graph.key(true, node)));
            }
        }
    }

    @Override
    public void deleteNode(long node) {
        if (graph.exists(true, node)) {
            delete(true, node);
        }
    }

    @Override
    public void deleteRelationship(long relationship) {
        if (graph.exists(false, relationship)) {
            delete(false, relationship);
            graph.pending().disconnect(graph.source(relationship));
            graph.pending().disconnect(graph.target(relationship));
        }
    }

    private void delete(boolean isNode, long number) {
        graph.changed().add(isNode, number);
        graph.pending().delete(isNode, number, graph.key(isNode, number));
    }
}
