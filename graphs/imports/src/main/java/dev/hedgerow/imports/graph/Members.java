package dev.hedgerow.imports.graph;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A JSON object. A member of another type than the wanted one is an {@link
 * IllegalArgumentException}.
 */
record Members(Map<String, @Nullable Object> values) {
    String text(String name) {
        return typed(String.class, name, values.get(name), "a string");
    }

    /** A string or a number as an id. */
    String id(String name) {
        return values.get(name) instanceof Number number
                ? number.toString()
                : typed(String.class, name, values.get(name), "a string or a number");
    }

    /** None if it is absent. */
    List<String> texts(String name) {
        List<?> all =
                values.get(name) == null
                        ? List.of()
                        : typed(List.class, name, values.get(name), "an array");
        return all.stream().map(each -> typed(String.class, name, each, "strings")).toList();
    }

    /** Empty if it is absent. */
    @SuppressWarnings("unchecked") // the names in JSON are strings
    Members object(String name) {
        return new Members(
                values.get(name) == null
                        ? Map.of()
                        : typed(Map.class, name, values.get(name), "an object"));
    }

    Map<String, @Nullable Object> without(String... names) {
        var rest = new HashMap<String, @Nullable Object>(values);
        Stream.of(names).forEach(rest::remove);
        return rest;
    }

    private static <T> T typed(Class<T> type, String name, @Nullable Object value, String what) {
        if (value == null || !type.isInstance(value)) {
            throw new IllegalArgumentException("expected %s for '%s'".formatted(what, name));
        }
        return type.cast(value);
    }
}
