package dev.hedgerow.cypher.value;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.temporal.TemporalComponents;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.PointValue;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads properties of entities and maps, components of temporal values, and elements of lists. */
public final class Properties {
    private Properties() {}

    /** {@code target.name}. */
    public static @Nullable Object get(@Nullable Object target, String name) {
        return switch (target) {
            case null -> null;
            case NodeValue node -> node.property(name);
            case RelationshipValue relationship -> relationship.property(name);
            case Map<?, ?> map -> map.get(name);
            case PointValue point -> Points.component(point, name);
            case Temporal _, DurationValue _ -> TemporalComponents.get(target, name);
            default ->
                    throw CypherError.INVALID_ARGUMENT_TYPE.of(
                            CypherError.Type.TYPE,
                            "%s has no property '%s'."
                                    .formatted(ValueFormat.described(target), name));
        };
    }

    /** {@code target[index]}. */
    public static @Nullable Object element(@Nullable Object target, @Nullable Object index) {
        if (target == null || index == null) {
            return null;
        }
        if (Lists.view(target) instanceof List<?> list) {
            if (!(index instanceof Long number)) {
                throw CypherError.INVALID_ARGUMENT_TYPE.of(
                        CypherError.Type.TYPE,
                        "A list index must be an integer, got %s."
                                .formatted(ValueFormat.described(index)));
            }
            long place = number < 0 ? number + list.size() : number;
            return place < 0 || place >= list.size() ? null : list.get((int) place);
        }
        if (index instanceof String name) {
            return get(target, name);
        }
        throw CypherError.MAP_ELEMENT_ACCESS_BY_NON_STRING.of(
                "A property name must be a string, got %s."
                        .formatted(ValueFormat.described(index)));
    }

    /** All properties that are not null, of an entity or map. */
    public static Map<String, @Nullable Object> all(Object target) {
        return switch (target) {
            case NodeValue node -> nullable(node.properties());
            case RelationshipValue relationship -> nullable(relationship.properties());
            case Map<?, ?> map -> nullable(map);
            default ->
                    throw CypherError.INVALID_ARGUMENT_TYPE.of(
                            "%s has no properties.".formatted(ValueFormat.described(target)));
        };
    }

    /** Keys of maps in the language are always texts. */
    @SuppressWarnings("unchecked")
    private static Map<String, @Nullable Object> nullable(Map<?, ?> map) {
        return (Map<String, @Nullable Object>) map;
    }
}
