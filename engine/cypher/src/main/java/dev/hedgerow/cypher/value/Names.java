package dev.hedgerow.cypher.value;

import dev.hedgerow.cypher.CypherError;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Labels, relationship types and property names that a query computes. */
public final class Names {
    private Names() {}

    /** One name. */
    public static String one(@Nullable Object value) {
        if (value instanceof String name && !name.isEmpty() && name.indexOf(0) < 0) {
            return name;
        }
        throw CypherError.INVALID_ARGUMENT_VALUE.of(
                "A label, type or property name must be a non-empty string without NUL characters, got %s."
                        .formatted(ValueFormat.described(value)));
    }

    /** The names in a string or a list of strings, in their order. */
    public static Set<String> all(@Nullable Object value, Budget budget) {
        if (!(value instanceof List<?> list)) {
            return Set.of(one(value));
        }
        var names = new LinkedHashSet<String>();
        for (Object each : list) {
            budget.step();
            budget.visit(each);
            names.add(one(each));
        }
        return names;
    }
}
