package dev.hedgerow.columns.reference;

import dev.hedgerow.columns.reference.ReferenceGraph.Node;
import dev.hedgerow.columns.reference.ReferenceGraph.Relationship;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;

/**
 * A graph of any size for {@link JoinQuery}, with a hub, cycles, loops and parallel relationships.
 */
final class JoinGraph {
    private static final String SCHEMA =
            """
            interface Valued { w: I64? }
            node A implements Valued { id: I64 @key  v: I64? @index  w: I64?  t: String? @index }
            node B implements Valued { id: I64 @key  v: F64? @index  w: I64?  t: String? }
            edge R: A -> A { @key(rid)  rid: I64  since: I64? @index }
            edge S: A -> B { @key(rid)  rid: I64  since: I64? }
            edge T: B -> B { @key(rid)  rid: I64  since: I64? }
            """;

    private final Random random;
    private final int size;
    private final List<Node> nodes = new ArrayList<>();
    private final List<Relationship> relationships = new ArrayList<>();

    /**
     * @param size the nodes of type A; B has half as many
     * @param degree the mean number of relationships of a type that leave a node
     */
    JoinGraph(Random random, int size, double degree) {
        this.random = random;
        this.size = size;
        for (int i = 0; i < size + size / 2; i++) {
            String type = i < size ? "A" : "B";
            long value = random.nextInt(values());
            var properties = new HashMap<String, Object>();
            properties.put("id", (long) i % size);
            putOften(properties, "v", i < size ? (Object) value : (Object) (value / 2.0));
            // ascending, so that zone maps exclude chunks
            putOften(properties, "w", (long) (i % size) * values() / size);
            putOften(properties, "t", text(random.nextInt(values())));
            nodes.add(new Node(type, new LinkedHashSet<>(List.of(type, "Valued")), properties));
        }
        connect("R", 0, size, 0, size, degree);
        connect("S", 0, size, size, size / 2, degree / 2);
        connect("T", size, size / 2, size, size / 2, degree);
    }

    static String schema(boolean indexed) {
        return indexed ? SCHEMA : SCHEMA.replace("@index", "");
    }

    /** Values of properties are below it. */
    int values() {
        return 3 + size / 8;
    }

    /** Texts with a long common prefix, and some outside of ASCII. */
    static String text(int number) {
        return "prefix-" + number + (number % 3 == 1 ? "é" : "");
    }

    private void putOften(Map<String, Object> properties, String name, Object value) {
        if (random.nextInt(8) > 0) {
            properties.put(name, value);
        }
    }

    /** Near nodes are connected, so that a large graph has cycles too. */
    private void connect(
            String type,
            int sources,
            int sourceCount,
            int targets,
            int targetCount,
            double degree) {
        for (int i = 0; i < degree * sourceCount; i++) {
            int source = random.nextInt(sourceCount);
            int near =
                    Math.floorMod(
                            source * targetCount / sourceCount + random.nextInt(7) - 3,
                            targetCount);
            var properties = new HashMap<String, Object>();
            properties.put("rid", (long) relationships.size());
            putOften(properties, "since", (long) random.nextInt(values()));
            int target = random.nextInt(25) == 0 ? 0 : near;
            relationships.add(
                    new Relationship(type, sources + source, targets + target, properties));
        }
    }

    ReferenceGraph graph() {
        return new ReferenceGraph(nodes, relationships);
    }

    List<Row> rows() {
        var at = new SourceLocation("test", 1);
        var rows = new ArrayList<Row>();
        for (Node node : nodes) {
            rows.add(
                    new Row.NodeRow(
                            at,
                            RowOperation.UPSERT,
                            node.type(),
                            Optional.empty(),
                            Optional.empty(),
                            new HashMap<>(node.properties())));
        }
        for (Relationship each : relationships) {
            rows.add(
                    new Row.EdgeRow(
                            at,
                            RowOperation.UPSERT,
                            each.type(),
                            Optional.empty(),
                            List.of((long) each.source() % size),
                            List.of((long) each.target() % size),
                            Optional.empty(),
                            new HashMap<>(each.properties())));
        }
        return rows;
    }
}
