package dev.hedgerow.imports;

import dev.hedgerow.imports.column.WordNames;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.ValueType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Cypher queries that show what a graph can answer: a count, an aggregate over a relationship, two
 * hops and the greatest values.
 */
final class SampleQueries {
    private static final int ROWS = 5;

    /** Grouping more relationships than these would be a noticeable part of the import. */
    private static final long GROUPED_MAX = 100_000;

    private static final Set<String> SUMS =
            Set.of(
                    "quantity",
                    "amount",
                    "count",
                    "total",
                    "sum",
                    "price",
                    "cost",
                    "value",
                    "minutes",
                    "seconds",
                    "hours",
                    "likes",
                    "views",
                    "visits",
                    "sales",
                    "flights",
                    "population");

    private final Schema schema;
    private final Map<String, Long> rows;
    private final Set<String> groups;

    /**
     * @param rows the number of rows of each type
     * @param groups properties whose values repeat, as {@code Type.property}
     */
    SampleQueries(Schema schema, Map<String, Long> rows, Set<String> groups) {
        this.schema = schema;
        this.rows = rows;
        this.groups = groups;
    }

    /** The queries, the best ones first. A graph without relationships has fewer of them. */
    List<String> all() {
        List<String> queries = new ArrayList<>();
        List<NodeType> nodes = ordered(schema.nodes());
        List<EdgeType> edges = ordered(schema.edges());
        nodes.stream().limit(1).map(SampleQueries::count).forEach(queries::add);
        edges.stream().limit(1).map(this::ofEdges).forEach(queries::add);
        twoHops(edges).filter(_ -> edges.stream().allMatch(this::isSmall)).ifPresent(queries::add);
        edges.stream().skip(1).limit(2).map(this::ofEdges).forEach(queries::add);
        nodes.stream().flatMap(node -> groups(node).stream()).forEach(queries::add);
        nodes.stream().flatMap(node -> greatest(node).stream()).forEach(queries::add);
        nodes.stream().limit(2).map(SampleQueries::first).forEach(queries::add);
        return queries;
    }

    private <T extends EntityType> List<T> ordered(List<T> types) {
        return types.stream()
                .filter(type -> rows.getOrDefault(type.name(), 0L) > 0)
                .sorted(Comparator.comparingLong((T type) -> -rows.getOrDefault(type.name(), 0L)))
                .toList();
    }

    private static String name(EntityType type) {
        return Schemas.quoted(type.declaredName());
    }

    private static String count(NodeType node) {
        return "MATCH (n:%s) RETURN count(*)".formatted(name(node));
    }

    private boolean isSmall(EdgeType edge) {
        return rows.getOrDefault(edge.name(), 0L) <= GROUPED_MAX;
    }

    private String ofEdges(EdgeType edge) {
        return isSmall(edge)
                ? aggregate(edge)
                : "MATCH (a:%s)-[:%s]->(b:%s) RETURN %s, %s LIMIT %d"
                        .formatted(
                                name(edge.from()),
                                name(edge),
                                name(edge.to()),
                                identity("a", edge.from()),
                                identity("b", edge.to()),
                                ROWS);
    }

    /** The nodes with the most relationships, or with the greatest sum of an amount. */
    private static String aggregate(EdgeType edge) {
        String sum = amount(edge).map(name -> ", sum(e.%1$s) AS %1$s".formatted(name)).orElse("");
        return "MATCH (:%s)-[e:%s]->(n:%s) RETURN %s, count(*) AS relationships%s ORDER BY relationships DESC LIMIT %d"
                .formatted(
                        name(edge.from()),
                        name(edge),
                        name(edge.to()),
                        identity("n", edge.to()),
                        sum,
                        ROWS);
    }

    private Optional<String> twoHops(List<EdgeType> edges) {
        for (EdgeType first : edges) {
            for (EdgeType second : edges) {
                boolean meet =
                        !first.name().equals(second.name()) && first.from().equals(second.from());
                if (meet) {
                    return Optional.of(
                            "MATCH (a:%s)<-[:%s]-(:%s)-[:%s]->(b:%s) RETURN %s, %s, count(*) AS paths ORDER BY paths DESC LIMIT %d"
                                    .formatted(
                                            name(second.to()),
                                            name(second),
                                            name(first.from()),
                                            name(first),
                                            name(first.to()),
                                            identity("a", second.to()),
                                            identity("b", first.to()),
                                            ROWS));
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<String> greatest(NodeType node) {
        return amount(node)
                .map(name ->
                        "MATCH (n:%s) WHERE n.%s IS NOT NULL RETURN n.%s, n.%2$s ORDER BY n.%2$s DESC LIMIT %d"
                                .formatted(name(node), name, Schemas.quoted(label(node)), ROWS));
    }

    /** The rows for each value of a property whose values repeat. */
    private Optional<String> groups(NodeType node) {
        String average = amount(node).map(", avg(n.%s)"::formatted).orElse("");
        return node.properties().stream()
                .filter(property -> property.type() == ValueType.Scalar.STRING)
                .filter(property -> groups.contains(node.name() + "." + property.name()))
                .findFirst()
                .map(property ->
                        "MATCH (n:%s) RETURN n.%s, count(*) AS nodes%s ORDER BY nodes DESC LIMIT %d"
                                .formatted(
                                        name(node),
                                        Schemas.quoted(property.name()),
                                        average,
                                        ROWS));
    }

    private static String first(NodeType node) {
        return "MATCH (n:%s) RETURN n LIMIT %d".formatted(name(node), ROWS);
    }

    /** A property whose sum has a meaning: an amount of money, a measurement or a quantity. */
    private static Optional<String> amount(EntityType type) {
        List<Property> numbers =
                type.properties().stream()
                        .filter(property -> property.type().isNumber())
                        .filter(property -> !type.key().contains(property))
                        .toList();
        return numbers.stream()
                .filter(property -> property.type() != ValueType.Scalar.I64)
                .findFirst()
                .or(() ->
                        numbers.stream()
                                .filter(p ->
                                        WordNames.words(p.name()).stream().anyMatch(SUMS::contains))
                                .findFirst())
                .map(property -> Schemas.quoted(property.name()));
    }

    /** The key and the label, because nodes with the same label are different groups. */
    private static String identity(String variable, NodeType node) {
        return Stream.concat(node.key().stream().map(Property::name), Stream.of(label(node)))
                .distinct()
                .map(name -> variable + "." + Schemas.quoted(name))
                .collect(Collectors.joining(", "));
    }

    /** The property that people know a node by. */
    private static String label(NodeType node) {
        return CaptionSearch.of(node)
                .or(() -> node.key().stream().map(Property::name).findFirst())
                .orElseGet(() -> node.properties().getFirst().name());
    }
}
