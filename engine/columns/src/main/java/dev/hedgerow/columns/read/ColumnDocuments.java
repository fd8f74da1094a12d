package dev.hedgerow.columns.read;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.ValueTypes;
import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.search.Documents;
import dev.hedgerow.search.IndexDefinition;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The documents of a search index, read from the columns of a version. A block is a chunk of rows.
 */
public abstract class ColumnDocuments implements Documents {
    protected final IndexDefinition index;
    private final GraphData graph;
    private final List<GraphData.PropertyReader> readers;

    protected ColumnDocuments(IndexDefinition index, GraphData graph) {
        this.index = index;
        this.graph = graph;
        readers = index.properties().stream().map(name -> reader(index, graph, name)).toList();
    }

    private static GraphData.PropertyReader reader(
            IndexDefinition index, GraphData graph, String name) {
        var reader =
                index.isOfNodes() ? graph.nodeProperty(name) : graph.relationshipProperty(name);
        return index.hidden().isEmpty()
                ? reader
                : entity -> isHidden(index, graph, entity, name) ? null : reader.get(entity);
    }

    private static boolean isHidden(
            IndexDefinition index, GraphData graph, long entity, String name) {
        Set<String> labels = index.isOfNodes() ? graph.labels(entity) : Set.of(graph.type(entity));
        return index.hidden().contains("*." + name)
                || labels.stream().anyMatch(label -> index.hidden().contains(label + "." + name));
    }

    /** Whether an index covers entities with these labels, or this single type. */
    public static boolean covers(IndexDefinition index, Set<String> labels) {
        return index.labels().stream().anyMatch(labels::contains);
    }

    /** Adds all entities of an index to the read set of a graph that has one. */
    public static void read(IndexDefinition index, GraphData graph) {
        var _ =
                (index.isOfNodes()
                                ? graph.nodes(labels -> covers(index, labels))
                                : graph.relationships(types -> covers(index, types)))
                        .scan();
    }

    /** The vector of an entity that has no value in the property, if the graph has computed one. */
    protected @Nullable Object computed(long entity) {
        return null;
    }

    @Override
    public final String id(long entity) {
        return index.isOfNodes() ? graph.nodeId(entity) : graph.relationshipId(entity);
    }

    @Override
    public int compare(long entity, long other) {
        return id(entity).compareTo(id(other));
    }

    @Override
    public final List<String> texts(long entity, int property) {
        return switch (readers.get(property).get(entity)) {
            case String text -> List.of(text);
            case List<?> list when !(list instanceof FloatList) ->
                    list.stream().filter(String.class::isInstance).map(String.class::cast).toList();
            case null, default -> List.of();
        };
    }

    @Override
    public final float @Nullable [] vector(long entity) {
        Object own = readers.getFirst().get(entity);
        Object value = own == null && index.hidden().isEmpty() ? computed(entity) : own;
        return value instanceof FloatList floats
                ? floats.toFloats()
                : ValueTypes.coordinates(value);
    }
}
