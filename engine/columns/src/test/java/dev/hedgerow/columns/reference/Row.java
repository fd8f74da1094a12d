package dev.hedgerow.columns.reference;

import dev.hedgerow.cypher.ast.Expression;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The variables of one row.
 *
 * @param projected values of expressions that a projection has computed; ORDER BY can repeat them
 * @param group the rows that aggregates are computed from, or null
 */
record Row(
        Map<String, @Nullable Object> values,
        Map<Expression, @Nullable Object> projected,
        @Nullable List<Row> group) {
    static final Row EMPTY = of(Map.of());

    static Row of(Map<String, @Nullable Object> values) {
        return new Row(values, Map.of(), null);
    }

    Row with(String name, @Nullable Object value) {
        var more = new HashMap<>(values);
        more.put(name, value);
        return new Row(more, projected, group);
    }

    Row withAll(Map<String, @Nullable Object> others) {
        var more = new HashMap<>(values);
        more.putAll(others);
        return new Row(more, projected, group);
    }

    boolean has(String name) {
        return values.containsKey(name);
    }

    @Nullable Object get(String name) {
        if (!values.containsKey(name)) {
            throw new IllegalStateException("No variable " + name);
        }
        return values.get(name);
    }
}
