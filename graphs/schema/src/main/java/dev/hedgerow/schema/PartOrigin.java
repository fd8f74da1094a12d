package dev.hedgerow.schema;

import dev.hedgerow.schema.RowDefinition.Conversion;
import dev.hedgerow.schema.ValueType.Scalar;
import dev.hedgerow.store.Tuple;
import java.util.Comparator;
import java.util.Map;

/**
 * What identifies a type or property at the moment when a branch adds it: its name, and whatever
 * decides the meaning of stored rows. Later changes, such as a rename, do not affect it. Parts of
 * two branches are the same part only if their origins are equal (docs/internals/merges.md).
 */
public record PartOrigin(Tuple identity) {
    /** The origin of a type. The ends of a relationship type must have their final numbers. */
    public static PartOrigin ofType(EntityType type) {
        Tuple key =
                Tuple.ofAll(type.key().stream().map(each -> ofProperty(each).identity()).toList());
        return new PartOrigin(
                switch (type) {
                    case NodeType node -> Tuple.of("node", node.name(), key);
                    case EdgeType edge ->
                            Tuple.of(
                                    "edge",
                                    edge.declaredName(),
                                    key,
                                    edge.from().number(),
                                    edge.to().number(),
                                    edge.isMulti());
                });
    }

    /** The origin of a property whose first values are its default, or null. */
    public static PartOrigin ofProperty(Property property) {
        return new PartOrigin(
                Tuple.of(
                        "property",
                        property.name(),
                        encoding(property.type()),
                        RowCodec.encodeByName(
                                property.defaultValue()
                                        .map(value -> Map.of("", value))
                                        .orElse(Map.of()))));
    }

    /**
     * The origin of a property whose first values are computed.
     *
     * @param input the type before the conversion
     */
    public static PartOrigin ofConversion(
            Property property, Conversion conversion, EntityType input) {
        String expression = conversion.expression().orElse("");
        Tuple inputs =
                Tuple.ofAll(
                        input.properties().stream()
                                .filter(each ->
                                        each.number() == conversion.replaces()
                                                || expression.contains(each.name()))
                                .sorted(Comparator.comparing(Property::name))
                                .map(each ->
                                        Tuple.of(
                                                each.name(), each.number(), each.type().toString()))
                                .toList());
        return new PartOrigin(
                Tuple.of(
                        "conversion",
                        property.name(),
                        property.type().toString(),
                        conversion.replaces(),
                        expression,
                        inputs));
    }

    /** The same for all value types between which a property can change without a conversion. */
    private static String encoding(ValueType type) {
        return switch (type) {
            case Scalar.I32, Scalar.I64, Scalar.U32, Scalar.U64 -> "integer";
            case Scalar.F32, Scalar.F64 -> "float";
            case ValueType.Enumeration _ -> Scalar.STRING.toString();
            case ValueType.Decimal decimal -> "decimal " + decimal.scale();
            case ValueType.ListOf list -> "[" + encoding(list.element()) + "]";
            case Scalar _, ValueType.VectorOf _, ValueType.OpenMap _ -> type.toString();
        };
    }
}
