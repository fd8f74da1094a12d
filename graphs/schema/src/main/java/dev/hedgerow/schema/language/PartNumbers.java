package dev.hedgerow.schema.language;

import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.Constraint.Columns;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaLineage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Changes the numbers of types, properties and rules in a schema. */
public final class PartNumbers {
    private PartNumbers() {}

    /** The constraint with the new numbers of its properties. */
    public static Constraint moved(Constraint constraint, Map<Integer, Integer> numbers) {
        return switch (constraint) {
            case Constraint.Unique(int number, Columns columns) ->
                    new Constraint.Unique(number, moved(columns, numbers));
            case Constraint.Index(int number, Columns columns, Map<String, Object> options) ->
                    new Constraint.Index(number, moved(columns, numbers), options);
            case Constraint.Range(int number, int property, var min, var max) ->
                    new Constraint.Range(number, numbers.getOrDefault(property, 0), min, max);
            case Constraint.Check(int number, int property, var pattern) ->
                    new Constraint.Check(number, numbers.getOrDefault(property, 0), pattern);
            case Constraint.OnLabel _ -> constraint;
        };
    }

    private static Columns moved(Columns columns, Map<Integer, Integer> numbers) {
        List<Integer> properties =
                columns.properties().stream().map(n -> numbers.getOrDefault(n, 0)).toList();
        return new Columns(properties, columns.source(), columns.target(), columns.rule());
    }

    public static Property with(Property property, int number, Optional<Object> filler) {
        return new Property(
                number,
                property.name(),
                property.type(),
                property.nullable(),
                property.defaultValue(),
                filler,
                property.annotations());
    }

    public static NodeType with(NodeType type, int number, RowDefinition shape) {
        return new NodeType(number, type.name(), type.interfaces(), shape, type.annotations());
    }

    /** The relationship type with the node types of the same names in the other map. */
    public static EdgeType with(
            EdgeType type, int number, RowDefinition shape, Map<String, NodeType> nodes) {
        return new EdgeType(
                number,
                type.name(),
                type.declaration(),
                nodes.getOrDefault(type.from().name(), type.from()),
                nodes.getOrDefault(type.to().name(), type.to()),
                type.rules(),
                shape,
                type.annotations());
    }

    /** See {@link dev.hedgerow.schema.Schemas#reverted}. */
    public static Schema reverted(Schema earlier, Schema current, SchemaLineage lineage) {
        return reshaped(
                earlier,
                lineage.newest() + 1,
                lineage.nextType(),
                type -> reverted(type, current, lineage));
    }

    /**
     * See {@link Schema#asFirstVersion}. Conversions name versions of the old graph, so they go.
     */
    public static Schema asFirstVersion(Schema schema) {
        return reshaped(
                schema,
                1,
                schema.nextNumber(),
                type ->
                        new RowDefinition(
                                type.properties(),
                                type.key().stream().map(Property::number).toList(),
                                type.constraints(),
                                type.shape().next()));
    }

    private static Schema reshaped(
            Schema schema, int version, int nextNumber, Function<EntityType, RowDefinition> shape) {
        Map<String, NodeType> nodes = new LinkedHashMap<>();
        schema.nodes()
                .forEach(type ->
                        nodes.put(type.name(), with(type, type.number(), shape.apply(type))));
        return new Schema(
                version,
                nextNumber,
                schema.interfaces(),
                List.copyOf(nodes.values()),
                schema.edges().stream()
                        .map(type -> with(type, type.number(), shape.apply(type), nodes))
                        .toList());
    }

    private static RowDefinition reverted(EntityType type, Schema current, SchemaLineage lineage) {
        RowDefinition.NextNumbers next = lineage.next(type);
        List<Constraint> maintained =
                current.find(type.number()).map(EntityType::constraints).orElse(List.of());
        int number = next.constraint();
        var constraints = new ArrayList<Constraint>();
        for (Constraint each : type.constraints()) {
            constraints.add(maintained.contains(each) ? each : each.numbered(number++));
        }
        return new RowDefinition(
                type.properties(),
                type.key().stream().map(Property::number).toList(),
                constraints,
                new RowDefinition.NextNumbers(next.property(), number),
                type.shape().conversions());
    }
}
