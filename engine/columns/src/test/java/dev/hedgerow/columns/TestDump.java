package dev.hedgerow.columns;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.EntitySet.Cursor;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Everything that queries can read of a graph, as sorted lines without numbers of rows. */
final class TestDump {
    private TestDump() {}

    static List<String> of(GraphData graph) {
        var lines = new TreeSet<String>();
        Cursor scan = graph.nodes(_ -> true).scan();
        var nodes = new long[100];
        for (int count = scan.next(nodes); count > 0; count = scan.next(nodes)) {
            for (int i = 0; i < count; i++) {
                long node = nodes[i];
                lines.add(
                        "%s %s %s"
                                .formatted(
                                        graph.nodeId(node),
                                        graph.labels(node),
                                        graph.nodeProperties(node)));
                for (Direction direction : Direction.values()) {
                    relationships(graph, node, direction, lines);
                }
            }
        }
        return List.copyOf(lines);
    }

    private static void relationships(
            GraphData graph, long node, Direction direction, Set<String> lines) {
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
                lines.add(
                        "%s of %s: %s to %s %s"
                                .formatted(
                                        direction,
                                        graph.nodeId(node),
                                        graph.relationshipId(relationships[i]),
                                        graph.nodeId(nodes[i]),
                                        graph.relationshipProperties(relationships[i])));
            }
        }
        if (direction != Direction.BOTH) {
            lines.add("%s of %s: %d".formatted(direction, graph.nodeId(node), cursor.degree(node)));
            if (read != cursor.degree(node)) {
                throw new AssertionError(
                        "%d relationships instead of %d".formatted(read, cursor.degree(node)));
            }
        }
    }
}
