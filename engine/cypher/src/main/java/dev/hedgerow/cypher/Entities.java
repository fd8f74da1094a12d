package dev.hedgerow.cypher;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Finds the nodes and relationships in a value. */
public final class Entities {
    private Entities() {}

    /** Whether a {@link NodeValue} or {@link RelationshipValue} at any depth meets a condition. */
    public static boolean anyIn(@Nullable Object value, Predicate<Object> condition) {
        return switch (value) {
            case NodeValue _, RelationshipValue _ -> condition.test(value);
            case PathValue path ->
                    anyIn(path.nodes(), condition) || anyIn(path.relationships(), condition);
            case List<?> list ->
                    !ValueSizes.isPacked(list)
                            && list.stream().anyMatch(each -> anyIn(each, condition));
            case Map<?, ?> map -> map.values().stream().anyMatch(each -> anyIn(each, condition));
            case null, default -> false;
        };
    }
}
