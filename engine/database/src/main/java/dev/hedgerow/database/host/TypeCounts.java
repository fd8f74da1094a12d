package dev.hedgerow.database.host;

import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.query.Releases;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import java.util.LinkedHashMap;
import java.util.Map;

/** Counts the rows of each type. */
public final class TypeCounts {
    private TypeCounts() {}

    /**
     * The number of nodes or relationships that readers of an address see, for each type of its
     * view, in the order of the schema.
     */
    public static Map<String, Long> of(
            Releases releases, Graph graph, ViewAddress at, GraphView view) {
        return releases.read(
                graph,
                at,
                address -> {
                    if (address.equals(at)) {
                        return counts(view.schema(), view);
                    }
                    try (GraphView released = graph.view(address)) {
                        return counts(view.schema(), released);
                    }
                });
    }

    private static Map<String, Long> counts(Schema schema, GraphView view) {
        var counts = new LinkedHashMap<String, Long>();
        for (NodeType type : schema.nodes()) {
            counts.put(type.name(), view.count(type));
        }
        for (EdgeType type : schema.edges()) {
            counts.put(type.name(), view.count(type));
        }
        counts.remove(OpenRow.RETIRED);
        return counts;
    }
}
