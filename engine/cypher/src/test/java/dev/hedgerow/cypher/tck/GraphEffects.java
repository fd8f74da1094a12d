package dev.hedgerow.cypher.tck;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.EntitySet.Cursor;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Everything that the test suite counts as an effect when it appears or disappears. */
final class GraphEffects {
    private final Set<Object> nodes = new HashSet<>();
    private final Set<Object> relationships = new HashSet<>();
    private final Set<Object> labels = new HashSet<>();
    private final Set<Object> properties = new HashSet<>();

    private GraphEffects() {}

    /** The content of a graph by its kind. */
    static Map<String, Set<Object>> of(GraphData graph) {
        var effects = new GraphEffects();
        effects.read(graph);
        return new TreeMap<>(
                Map.of(
                        "nodes",
                        effects.nodes,
                        "relationships",
                        effects.relationships,
                        "labels",
                        effects.labels,
                        "properties",
                        effects.properties));
    }

    private void read(GraphData graph) {
        Cursor scan = graph.nodes(_ -> true).scan();
        NeighbourCursor neighbours = graph.relationships(_ -> true).neighbours(Direction.OUTGOING);
        var found = new long[100];
        for (int count = scan.next(found); count > 0; count = scan.next(found)) {
            for (int i = 0; i < count; i++) {
                String id = graph.nodeId(found[i]);
                nodes.add(id);
                labels.addAll(graph.labels(found[i]));
                addProperties(id, graph.nodeProperties(found[i]));
                neighbours.open(found[i]);
                readRelationships(graph, neighbours);
            }
        }
    }

    private void readRelationships(GraphData graph, NeighbourCursor neighbours) {
        var found = new long[100];
        var ends = new long[100];
        for (int count = neighbours.next(found, ends, 0);
                count > 0;
                count = neighbours.next(found, ends, 0)) {
            for (int i = 0; i < count; i++) {
                String id = graph.relationshipId(found[i]);
                relationships.add(id);
                addProperties(id, graph.relationshipProperties(found[i]));
            }
        }
    }

    private void addProperties(String id, Map<String, Object> values) {
        values.forEach((name, value) -> properties.add(List.of(id, name, value)));
    }
}
