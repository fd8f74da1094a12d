package dev.hedgerow.server.mcp;

import dev.hedgerow.core.change.ValueTexts;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Removes from the JSON values of an answer what a model pays for and cannot use: the coordinates
 * of vectors, and the repetitions of a node's key.
 */
final class AnswerValues {
    private static final Set<String> TYPED_NODE = Set.of("type", "key", "id", "properties");
    private static final Set<String> OPEN_NODE =
            Set.of("type", "key", "id", "properties", "labels", "caption");

    private static final long SAFE_MAX = (1L << 53) - 1;

    private AnswerValues() {}

    /** A row of a query. A vector that is a column of its own keeps its coordinates. */
    static List<@Nullable Object> row(List<?> cells) {
        return cells.stream()
                .<@Nullable Object>map(cell -> isVector(cell) ? cell : brief(cell))
                .toList();
    }

    static List<@Nullable Object> list(List<?> values) {
        return values.stream().<@Nullable Object>map(AnswerValues::brief).toList();
    }

    static Map<?, ?> object(Map<?, ?> fields) {
        var shown = new LinkedHashMap<String, @Nullable Object>();
        fields.forEach((name, value) -> shown.put(String.valueOf(name), brief(value)));
        if ((fields.keySet().equals(TYPED_NODE) || fields.keySet().equals(OPEN_NODE))
                && String.valueOf(fields.get("key")).equals(fields.get("id"))) {
            // a caption repeats a property or the key
            shown.keySet().removeAll(Set.of("id", "caption"));
        }
        return shown;
    }

    /** Replaces integers beyond 2^53 by strings, because clients in JavaScript would round them. */
    static Map<String, Object> exact(Map<?, ?> fields) {
        var exact = new LinkedHashMap<String, Object>();
        fields.forEach((name, value) ->
                exact.put(name.toString(), value == null ? null : exactValue(value)));
        return exact;
    }

    private static Object exactValue(Object value) {
        return switch (value) {
            case Long number when number > SAFE_MAX || number < -SAFE_MAX -> number.toString();
            case BigInteger number -> number.toString();
            case List<?> list ->
                    list.stream()
                            .<@Nullable Object>map(each -> each == null ? null : exactValue(each))
                            .toList();
            case Map<?, ?> fields -> exact(fields);
            default -> value;
        };
    }

    private static @Nullable Object brief(@Nullable Object value) {
        return switch (value) {
            case List<?> list -> isVector(list) ? "vector(%d)".formatted(list.size()) : list(list);
            case Map<?, ?> fields -> object(fields);
            case null, default -> value;
        };
    }

    /** The floats of a response are parsed as decimals. */
    private static boolean isVector(@Nullable Object value) {
        return value instanceof List<?> list
                && list.stream().allMatch(BigDecimal.class::isInstance)
                && ValueTexts.vector(
                                list.stream()
                                        .map(each -> ((BigDecimal) each).doubleValue())
                                        .toList())
                        .isPresent();
    }
}
