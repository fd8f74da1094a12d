package dev.hedgerow.columns.write;

import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.cypher.GraphData.PropertyReader;
import org.jspecify.annotations.Nullable;

/** Reads a property of pending changes, or of the newest tables. */
final class WritableProperty implements PropertyReader {
    private final WritableGraph graph;
    private final boolean ofNode;
    private final String name;
    private TablesGraph data;
    private PropertyReader reader;

    WritableProperty(WritableGraph graph, boolean ofNode, String name) {
        this.graph = graph;
        this.ofNode = ofNode;
        this.name = name;
        this.data = graph.data();
        this.reader = reader();
    }

    private PropertyReader reader() {
        return ofNode ? data.nodeProperty(name) : data.relationshipProperty(name);
    }

    @Override
    public @Nullable Object get(long entity) {
        PendingEntity changed =
                ofNode ? graph.readChangedNode(entity) : graph.readChangedRelationship(entity);
        if (changed != null) {
            return changed.properties().get(name);
        }
        if (data != graph.data()) {
            data = graph.data();
            reader = reader();
        }
        return reader.get(entity);
    }
}
