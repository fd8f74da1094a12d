package dev.hedgerow.imports;

import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/** Changes the properties of a schema's types. */
final class SchemaEdit {
    private SchemaEdit() {}

    /**
     * The schema with other properties.
     *
     * @param change gives the properties of a type
     */
    static Schema of(Schema schema, BiFunction<EntityType, List<Property>, List<Property>> change) {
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
                                        nodes.getOrDefault(edge.from().name(), edge.from()),
                                        nodes.getOrDefault(edge.to().name(), edge.to()),
                                        edge.rules(),
                                        changed(edge, change),
                                        edge.annotations()))
                        .toList();
        return new Schema(
                schema.version(),
                schema.nextNumber(),
                schema.interfaces(),
                List.copyOf(nodes.values()),
                edges);
    }

    private static RowDefinition changed(
            EntityType type, BiFunction<EntityType, List<Property>, List<Property>> change) {
        RowDefinition shape = type.shape();
        List<Integer> key = shape.key().stream().map(Property::number).toList();
        List<Constraint> constraints = shape.constraints();
        return new RowDefinition(
                change.apply(type, shape.properties()), key, constraints, shape.next());
    }

    /** The same property, which can be null. */
    static Property nullable(Property property) {
        return new Property(
                property.number(),
                property.name(),
                property.type(),
                true,
                property.defaultValue(),
                property.filler(),
                property.annotations());
    }
}
