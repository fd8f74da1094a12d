package dev.hedgerow.bench.served;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Parameters as text. Their strings are generated, and need no escapes. */
enum Notation {
    JSON,
    /** Like JSON, without quotes around the keys. */
    CYPHER;

    String format(@Nullable Object value) {
        return switch (value) {
            case Long number -> number.toString();
            case Double number -> BigDecimal.valueOf(number).toPlainString();
            case String text -> '"' + text + '"';
            case List<?> list ->
                    list.stream().map(this::format).collect(Collectors.joining(",", "[", "]"));
            case Map<?, ?> map ->
                    map.entrySet().stream()
                            .map(each -> key(each.getKey()) + ":" + format(each.getValue()))
                            .collect(Collectors.joining(",", "{", "}"));
            case null, default -> throw new IllegalArgumentException("Cannot encode " + value);
        };
    }

    private String key(@Nullable Object name) {
        return this == JSON ? format(name) : String.valueOf(name);
    }
}
