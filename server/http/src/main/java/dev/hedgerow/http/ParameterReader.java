package dev.hedgerow.http;

import dev.hedgerow.kernel.FloatList;
import dev.hedgerow.kernel.SameValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;

/**
 * Reads the parameters of a query, and packs lists of floats as it goes. Other bodies keep exact
 * decimals, since only the schema knows their types.
 */
final class ParameterReader extends ValueDeserializer<Optional<Object>> {
    /** Assigns this reader to a request. */
    public interface OfRequest {
        @JsonDeserialize(using = ParameterReader.class)
        Optional<Map<String, @Nullable Object>> parameters();
    }

    @Override
    public Optional<Object> deserialize(JsonParser in, DeserializationContext context) {
        return Optional.of(
                in.isExpectedStartObjectToken()
                        ? members(in, context)
                        : context.handleUnexpectedToken(Map.class, in));
    }

    @Override
    public Optional<Object> getNullValue(DeserializationContext context) {
        return Optional.empty();
    }

    private static Map<String, @Nullable Object> members(
            JsonParser in, DeserializationContext context) {
        var members = new LinkedHashMap<String, @Nullable Object>();
        for (String name = in.nextName(); name != null; name = in.nextName()) {
            in.nextToken();
            members.put(name, value(in, context));
        }
        return members;
    }

    /** The parser limits the depth. */
    private static @Nullable Object value(JsonParser in, DeserializationContext context) {
        return switch (in.currentToken()) {
            case START_OBJECT -> members(in, context);
            case START_ARRAY -> elements(in, context);
            case VALUE_NULL -> null;
            default -> context.readValue(in, Object.class);
        };
    }

    private static List<?> elements(JsonParser in, DeserializationContext context) {
        var floats = DoubleStream.builder();
        while (in.nextToken() == JsonToken.VALUE_NUMBER_FLOAT && !isLong(in)) {
            floats.add(in.getDoubleValue());
        }
        var packed = new FloatList(floats.build().toArray());
        if (in.currentToken() == JsonToken.END_ARRAY) {
            return packed.isEmpty() ? List.of() : packed;
        }
        var elements = new ArrayList<@Nullable Object>(packed);
        for (; in.currentToken() != JsonToken.END_ARRAY; in.nextToken()) {
            elements.add(value(in, context));
        }
        return elements;
    }

    /** Whether a number has more digits than any float needs, so that it can be a decimal. */
    private static boolean isLong(JsonParser in) {
        char[] text = in.getStringCharacters();
        int end = in.getStringOffset() + in.getStringLength();
        int digits = 0;
        for (int i = in.getStringOffset(); i < end && text[i] <= '9'; i++) {
            digits += text[i] > '0' || (text[i] == '0' && digits > 0) ? 1 : 0;
        }
        return digits > SameValue.FLOAT_DIGITS_MAX;
    }
}
