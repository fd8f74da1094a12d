package dev.hedgerow.imports;

import dev.hedgerow.imports.column.WordNames;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.ValueType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;

/** Changes the properties of a schema's types. */
public final class SchemaEdit {
    private SchemaEdit() {}

    /**
     * The schema with other properties.
     *
     * @param change gives the properties of a type
     */
    public static Schema of(
            Schema schema, BiFunction<EntityType, List<Property>, List<Property>> change) {
        Map<String, NodeType> nodes = new LinkedHashMap<>();
        for (NodeType node : schema.nodes()) {
            nodes.put(
                    node.name(),
                    new NodeType(
                            node.number(),
                            node.name(),
                            node.interfaces(),
                            changed(node, change),
                            node.annotations()));
        }
        List<EdgeType> edges =
                schema.edges().stream()
                        .map(edge ->
                                new EdgeType(
                                        edge.number(),
                                        edge.name(),
                                        edge.declaration(),
                                        nodes.getOrDefault(edge.from().name(), edge.from()),
                                        nodes.getOrDefault(edge.to().name(), edge.to()),
                                        edge.rules(),
                                        changed(edge, (_, _) -> unified(schema, edge, change)),
                                        edge.annotations()))
                        .toList();
        return new Schema(
                schema.version(),
                schema.nextNumber(),
                schema.interfaces(),
                List.copyOf(nodes.values()),
                edges);
    }

    /** The schema in which the chosen properties can be null, unless they belong to a key. */
    public static Schema optional(Schema schema, BiPredicate<EntityType, Property> isChosen) {
        return of(
                schema,
                (type, properties) ->
                        properties.stream()
                                .map(each ->
                                        isChosen.test(type, each) && !type.key().contains(each)
                                                ? nullable(each)
                                                : each)
                                .toList());
    }

    /**
     * The pairs of a declaration have one text, so each gets the new and nullable properties of
     * all.
     */
    private static List<Property> unified(
            Schema schema,
            EdgeType edge,
            BiFunction<EntityType, List<Property>, List<Property>> change) {
        Map<String, Property> properties = new LinkedHashMap<>();
        change.apply(edge, edge.properties()).forEach(each -> properties.put(each.name(), each));
        int next = edge.shape().next().property() + properties.size();
        for (EdgeType pair : schema.pairs(edge)) {
            for (Property other : change.apply(pair, pair.properties())) {
                Property own = properties.get(other.name());
                if (own == null) {
                    properties.put(other.name(), nullable(other, next++));
                } else if (other.nullable()) {
                    properties.put(own.name(), nullable(own));
                }
            }
        }
        return List.copyOf(properties.values());
    }

    private static RowDefinition changed(
            EntityType type, BiFunction<EntityType, List<Property>, List<Property>> change) {
        RowDefinition shape = type.shape();
        List<Integer> key = shape.key().stream().map(Property::number).toList();
        List<Constraint> constraints = shape.constraints();
        return new RowDefinition(
                change.apply(type, shape.properties()), key, constraints, shape.next());
    }

    /** The same property with another type. */
    public static Property typed(Property property, ValueType type) {
        return new Property(
                property.number(),
                property.name(),
                type,
                property.nullable(),
                property.defaultValue(),
                property.filler(),
                property.annotations());
    }

    /** The same property, which can be null. */
    public static Property nullable(Property property) {
        return nullable(property, property.number());
    }

    private static Property nullable(Property property, int number) {
        return new Property(
                number,
                property.name(),
                property.type(),
                true,
                property.defaultValue(),
                property.filler(),
                property.annotations());
    }

    /** The name of the type for the rows of a table: {@code OrderItem} for order_items. */
    public static String typeName(String table) {
        return WordNames.type(table);
    }
}
