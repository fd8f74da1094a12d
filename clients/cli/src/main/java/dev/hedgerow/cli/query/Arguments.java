package dev.hedgerow.cli.query;

import dev.hedgerow.cli.session.JsonOutput;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.kernel.Units;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;

/** Parses options of the form {@code NAME=VALUE}. */
public final class Arguments {
    private Arguments() {}

    /** The texts by name. */
    static Map<String, String> texts(@Nullable List<String> pairs) {
        var texts = new LinkedHashMap<String, String>();
        for (String pair : pairs == null ? List.<String>of() : pairs) {
            int equals = pair.indexOf('=');
            if (equals < 1) {
                throw UsageErrors.of(
                        "Parameter '%s' has no value: expected NAME=VALUE".formatted(pair));
            }
            texts.put(pair.substring(0, equals), pair.substring(equals + 1));
        }
        return texts;
    }

    /** Values without declared types: each is JSON, or else a string. */
    public static Map<String, @Nullable Object> values(@Nullable List<String> pairs) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        texts(pairs).forEach((name, text) -> values.put(name, json(text)));
        return values;
    }

    /**
     * Values with declared types. Numbers stay text, so that the type decides whether {@code 007}
     * is one.
     */
    static Map<String, @Nullable Object> typed(@Nullable List<String> pairs) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        texts(pairs).forEach((name, text) -> values.put(name, typed(text)));
        return values;
    }

    static @Nullable Object typed(String text) {
        Object value = json(text);
        return value instanceof Number || value instanceof Boolean ? text : value;
    }

    private static @Nullable Object json(String text) {
        try {
            return JsonOutput.MAPPER
                    .readerFor(Object.class)
                    .with(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .readValue(text);
        } catch (JacksonException _) {
            return text;
        }
    }

    static Optional<Long> milliseconds(Optional<String> duration) {
        return duration.map(text -> Units.parseDuration(text).toMillis());
    }
}
