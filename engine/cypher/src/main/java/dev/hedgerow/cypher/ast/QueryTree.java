package dev.hedgerow.cypher.ast;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Copies a query or a clause with other expressions, also in patterns and subqueries. It walks the
 * components of the records, so that a new kind of clause needs no code here.
 */
public final class QueryTree {
    private QueryTree() {}

    /**
     * @param replacement gets each expression, and its copy whose operands are replaced already
     */
    @SuppressWarnings("unchecked")
    public static <T> T replace(
            T tree, BiFunction<Expression, Expression, Expression> replacement) {
        return (T) Objects.requireNonNull(copy(tree, replacement));
    }

    private static @Nullable Object copy(
            @Nullable Object node, BiFunction<Expression, Expression, Expression> replacement) {
        return switch (node) {
            case Position _, Expression.Literal _ -> node;
            case List<?> list -> {
                var all = new ArrayList<@Nullable Object>();
                list.forEach(each -> all.add(copy(each, replacement)));
                yield all;
            }
            case Map<?, ?> map -> {
                var all = new LinkedHashMap<Object, @Nullable Object>();
                map.forEach((name, each) -> all.put(name, copy(each, replacement)));
                yield all;
            }
            case Expression original ->
                    replacement.apply(original, (Expression) rebuilt(original, replacement));
            case Record record
                    when record.getClass().getPackageName().equals(Query.class.getPackageName()) ->
                    rebuilt(record, replacement);
            case null, default -> node;
        };
    }

    private static Object rebuilt(
            Object node, BiFunction<Expression, Expression, Expression> replacement) {
        RecordComponent[] components = node.getClass().getRecordComponents();
        var values = new @Nullable Object[components.length];
        try {
            for (int i = 0; i < values.length; i++) {
                values[i] = copy(components[i].getAccessor().invoke(node), replacement);
            }
            return node.getClass()
                    .getConstructor(
                            Arrays.stream(components)
                                    .map(RecordComponent::getType)
                                    .toArray(Class<?>[]::new))
                    .newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("Cannot copy " + node.getClass(), e);
        }
    }
}
