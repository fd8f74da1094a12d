package dev.hedgerow.columns;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.EntitySet.Cursor;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Everything that queries can read of a graph, as sorted lines without numbers of rows. */
final class TestDump {
    private final GraphData graph;
    private final Set<String> lines = new HashSet<>();

    /** The texts of entities by their numbers. Each occurs in several lines. */
    private final Map<Long, String> nodeIds = new HashMap<>();

    private final Map<Long, String> relationshipTexts = new HashMap<>();

    private TestDump(GraphData graph) {
        this.graph = graph;
    }

    static List<String> of(GraphData graph) {
        var dump = new TestDump(graph);
        dump.addNodes();
        return dump.lines.stream().sorted().toList();
    }

    private String id(long node) {
        return nodeIds.computeIfAbsent(node, graph::nodeId);
    }

    private String text(long relationship) {
        return relationshipTexts.computeIfAbsent(
                relationship,
                each -> graph.relationshipId(each) + " " + graph.relationshipProperties(each));
    }

    private void addNodes() {
        Cursor scan = graph.nodes(_ -> true).scan();
        var nodes = new long[100];
        for (int count = scan.next(nodes); count > 0; count = scan.next(nodes)) {
            for (int i = 0; i < count; i++) {
                long node = nodes[i];
                lines.add(id(node) + " " + graph.labels(node) + " " + graph.nodeProperties(node));
                for (Direction direction : Direction.values()) {
                    addRelationships(node, direction);
                }
            }
        }
    }

    private void addRelationships(long node, Direction direction) {
        String prefix = direction + " of " + id(node) + ": ";
        NeighbourCursor cursor = graph.relationships(_ -> true).neighbours(direction);
        var relationships = new long[7];
        var nodes = new long[7];
        cursor.open(node);
        long read = 0;
        for (int count = cursor.next(relationships, nodes, 0);
                count > 0;
                count = cursor.next(relationships, nodes, 0)) {
            read += count;
            for (int i = 0; i < count; i++) {
                lines.add(prefix + text(relationships[i]) + " to " + id(nodes[i]));
            }
        }
        if (direction != Direction.BOTH) {
            lines.add(prefix + cursor.degree(node));
            if (read != cursor.degree(node)) {
                throw new AssertionError(
                        "%d relationships instead of %d".formatted(read, cursor.degree(node)));
            }
        }
    }
}
