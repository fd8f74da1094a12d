package dev.hedgerow.schema.language;

import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.Constraint.Columns;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Changes the numbers of types, properties and rules in a schema. */
final class PartNumbers {
    private PartNumbers() {}

    /** The constraint with the new numbers of its properties. */
    static Constraint moved(Constraint constraint, Map<Integer, Integer> numbers) {
        return switch (constraint) {
            case Constraint.Unique(int number, Columns columns) ->
                    new Constraint.Unique(number, moved(columns, numbers));
            case Constraint.Index(int number, Columns columns, Map<String, Object> options) ->
                    new Constraint.Index(number, moved(columns, numbers), options);
            case Constraint.Range(int number, int property, var min, var max) ->
                    new Constraint.Range(number, numbers.getOrDefault(property, 0), min, max);
            case Constraint.Check(int number, int property, var pattern) ->
                    new Constraint.Check(number, numbers.getOrDefault(property, 0), pattern);
        };
    }

    private static Columns moved(Columns columns, Map<Integer, Integer> numbers) {
        List<Integer> properties =
                columns.properties().stream().map(n -> numbers.getOrDefault(n, 0)).toList();
        return new Columns(properties, columns.source(), columns.target());
    }

    static Property with(Property property, int number, Optional<Object> filler) {
        return new Property(
                number,
                property.name(),
                property.type(),
                property.nullable(),
                property.defaultValue(),
                filler,
                property.annotations());
    }

    static NodeType with(NodeType type, int number, RowDefinition shape) {
        return new NodeType(number, type.name(), type.interfaces(), shape, type.annotations());
    }

    /** The edge type with the node types of the same names in the other map. */
    static EdgeType with(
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
}
