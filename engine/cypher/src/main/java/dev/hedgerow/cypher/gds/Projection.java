package dev.hedgerow.cypher.gds;

import dev.hedgerow.cypher.ProjectionCatalog;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.algorithm.CsrGraph;
import dev.hedgerow.cypher.algorithm.EdgeList;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.value.Reservation;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The topology of one version of a graph, with numbers of its relationships. Immutable. */
final class Projection implements ProjectionCatalog.Content {
    /** Stands for all labels or types, and for none. */
    static final String ALL = "__ALL__";

    private final long[] ids;
    private final CsrGraph graph;
    private final Schema schema;
    private final Map<String, @Nullable Object> description = new HashMap<>();

    /** What a projection has of one type of relationships. */
    record Type(boolean isUndirected, Set<String> properties) {}

    /**
     * @param columns of the graph, by the names of the properties
     */
    record Schema(Set<String> labels, Map<String, Type> types, Map<String, Integer> columns) {
        Schema() {
            this(new TreeSet<>(), new TreeMap<>(), new TreeMap<>());
        }

        /** The column of a property, which is added to the edges if it is new. */
        int column(String property, EdgeList edges) {
            if (columns.putIfAbsent(property, columns.size()) == null) {
                edges.addColumn();
            }
            return Objects.requireNonNull(columns.get(property));
        }

        private Map<String, Object> shown(boolean hasOrientation) {
            var nodes = new TreeMap<String, Object>();
            labels.forEach(label -> nodes.put(label, Map.of()));
            var relationships = new TreeMap<String, Object>();
            types.forEach((name, type) -> {
                var properties = new TreeMap<String, Object>();
                type.properties().forEach(each -> properties.put(each, "Float"));
                relationships.put(
                        name,
                        hasOrientation
                                ? Map.of(
                                        "direction",
                                        type.isUndirected() ? "UNDIRECTED" : "DIRECTED",
                                        "properties",
                                        properties)
                                : properties);
            });
            return Map.of(
                    "nodes", nodes, "relationships", relationships, "graphProperties", Map.of());
        }
    }

    /**
     * @param ids of the nodes, ascending
     */
    Projection(
            long[] ids,
            EdgeList edges,
            Schema schema,
            Map<String, @Nullable Object> configuration,
            Reservation memory) {
        this.ids = ids;
        this.graph = edges.finish(ids.length, memory);
        this.schema = schema;
        description.put("configuration", configuration);
        description.put("schema", schema.shown(false));
        description.put("schemaWithOrientation", schema.shown(true));
        description.put("nodeCount", nodeCount());
        description.put("relationshipCount", relationshipCount());
        description.put(
                "density",
                ids.length < 2 ? 0 : relationshipCount() / (ids.length * (ids.length - 1.0)));
        description.put(
                "degreeDistribution",
                Distributions.ofIntegers(
                        ids.length, node -> graph.offset(node + 1) - graph.offset(node), memory));
    }

    @Override
    public long bytes() {
        return (long) Long.BYTES * ids.length + graph.bytes() + 2 * ValueSizes.of(description);
    }

    /** Its columns of {@code gds.graph.list}. */
    Map<String, @Nullable Object> description() {
        return Collections.unmodifiableMap(description);
    }

    long nodeCount() {
        return ids.length;
    }

    /** An undirected relationship counts twice. */
    long relationshipCount() {
        return graph.offset(ids.length);
    }

    /** The {@code id()} of each node, ascending. The caller does not change it. */
    long[] ids() {
        return ids;
    }

    List<String> directedTypes() {
        return schema.types().entrySet().stream()
                .filter(each -> !each.getValue().isUndirected())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether it has both directed and undirected types. */
    boolean isMixed() {
        return schema.types().values().stream().map(Type::isUndirected).distinct().count() > 1;
    }

    /** The graph with a property as its weights, which must all be usable. */
    CsrGraph graph(Optional<String> weight, Call call) {
        if (weight.isEmpty()) {
            return graph.unweighted();
        }
        String property = weight.get();
        Integer column = schema.columns().get(property);
        if (column == null
                || !schema.types().values().stream()
                        .allMatch(each -> each.properties().contains(property))) {
            throw call.failure(
                    "The weight '%s' is not projected for all types of relationships. Name it in 'properties' or 'relationshipProperties' of gds.graph.project."
                            .formatted(property));
        }
        CsrGraph weighted = graph.weightedBy(column);
        for (int node = 0; node < ids.length; node++) {
            call.budget().step(1L + graph.offset(node + 1) - graph.offset(node));
            for (int at = graph.offset(node); at < graph.offset(node + 1); at++) {
                double value = weighted.weight(at);
                if (!(value >= 0 && value <= EdgeList.WEIGHT_MAX)) {
                    throw call.failure(
                            "The weight '%s' between the nodes with id() %d and %d is %s; expected a number from 0 to 1e100. %s, and project again."
                                    .formatted(
                                            property,
                                            ids[node],
                                            ids[graph.target(at)],
                                            Double.isNaN(value) ? "missing" : String.valueOf(value),
                                            Double.isNaN(value)
                                                    ? "Give it a 'defaultValue' or use coalesce"
                                                    : "Correct it"));
                }
            }
        }
        return weighted;
    }

    /** A value of a relationship as a projection keeps it. */
    static double number(Config config, String property, @Nullable Object value, double otherwise) {
        return switch (value) {
            case null -> otherwise;
            case Number number -> number.doubleValue();
            default -> throw config.invalid(property, "a number in a projection", value);
        };
    }
}
