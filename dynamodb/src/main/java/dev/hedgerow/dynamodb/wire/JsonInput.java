package dev.hedgerow.dynamodb.wire;

import dev.hedgerow.dynamodb.error.ApiException;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.value.Utf8;
import dev.hedgerow.dynamodb.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/**
 * The body of a request, read once as a stream. Each method reads the value at the current
 * position. A value of another type is refused with the error of the API.
 */
public final class JsonInput {
    /** The maximum number of characters in the name of an attribute. */
    private static final int NAME_MAX = 65_535;

    private static final int NESTING_MAX = 10_000;
    static final JsonFactory FACTORY =
            JsonFactory.builder()
                    .streamReadConstraints(
                            StreamReadConstraints.builder()
                                    .maxNestingDepth(NESTING_MAX)
                                    .maxNameLength(NAME_MAX)
                                    .build())
                    .build();

    private final JsonParser parser;
    private ValueLayer valueLayer;

    private JsonInput(JsonParser parser, ValueLayer valueLayer) {
        this.parser = parser;
        this.valueLayer = valueLayer;
    }

    /** Reads the members of the JSON object in the body. */
    @FunctionalInterface
    public interface Member {
        /** Reads the value of the member, or {@linkplain JsonInput#skip() skips} it. */
        void read(String name, JsonInput input);
    }

    /**
     * Reads a complete body.
     *
     * @throws ApiException if it is not one JSON object
     */
    public static void read(byte[] body, Member member) {
        read(body, ValueLayer.NEWER, member);
    }

    /**
     * The same for an operation whose values another layer validates.
     *
     * @throws ApiException if it is not one JSON object
     */
    public static void read(byte[] body, ValueLayer valueLayer, Member member) {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), body)) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                throw ErrorMessage.JSON.refusal();
            }
            new JsonInput(parser, valueLayer).members(member);
            if (parser.nextToken() != null) {
                throw ErrorMessage.JSON.refusal();
            }
        } catch (JacksonException _) {
            // the details of the error are useless for clients of this protocol, which has no
            // message for it
            throw ErrorMessage.JSON.refusal();
        }
    }

    private void members(Member member) {
        var seen = new HashSet<String>();
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = parser.currentName();
            if (!seen.add(name)) {
                throw ErrorMessage.JSON.refusal();
            }
            if (parser.nextToken() != JsonToken.VALUE_NULL) {
                member.read(name, this);
            }
        }
    }

    public void skip() {
        parser.skipChildren();
    }

    public String string() {
        return text().text();
    }

    /** The same as a value. */
    public Value.Text text() {
        return switch (parser.currentToken()) {
            case VALUE_STRING -> wholeText();
            case START_OBJECT -> throw ErrorMessage.JSON_MAP_NOT_EXPECTED.refusal();
            case START_ARRAY -> throw ErrorMessage.JSON_LIST_NOT_EXPECTED.refusal();
            default -> throw ErrorMessage.JSON_CONVERSION.refusal(kind(), "String");
        };
    }

    private Value.Text wholeText() {
        var text = new Value.Text(parser.getString());
        if (text.size() < 0) {
            throw ErrorMessage.JSON.refusal();
        }
        return text;
    }

    public boolean bool() {
        return switch (parser.currentToken()) {
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case START_OBJECT -> throw ErrorMessage.JSON_MAP_NOT_EXPECTED.refusal();
            case START_ARRAY -> throw ErrorMessage.JSON_LIST_NOT_EXPECTED.refusal();
            default -> throw ErrorMessage.JSON_CONVERSION.refusal(kind(), "Boolean");
        };
    }

    /** An integer. A value outside of the range of an int becomes the nearest one. */
    public int integer() {
        return Math.clamp(whole(), Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    /**
     * An integer. A value outside of the range of a long becomes the nearest one, and fractions are
     * dropped.
     */
    public long whole() {
        return switch (parser.currentToken()) {
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> (long) Math.floor(parser.getDoubleValue());
            case START_OBJECT -> throw ErrorMessage.JSON_MAP_NOT_EXPECTED.refusal();
            case START_ARRAY -> throw ErrorMessage.JSON_LIST_NOT_EXPECTED.refusal();
            default -> throw ErrorMessage.JSON_CONVERSION.refusal(kind(), "Integer");
        };
    }

    /** A number with a fraction, such as a time in seconds. */
    public double number() {
        return switch (parser.currentToken()) {
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
            case START_OBJECT -> throw ErrorMessage.JSON_MAP_NOT_EXPECTED.refusal();
            case START_ARRAY -> throw ErrorMessage.JSON_LIST_NOT_EXPECTED.refusal();
            default ->
                    throw ErrorMessage.JSON_CONVERSION.refusal(kind(), "milliseconds since epoch");
        };
    }

    private String kind() {
        return switch (parser.currentToken()) {
            case VALUE_TRUE -> "TRUE_VALUE";
            case VALUE_FALSE -> "FALSE_VALUE";
            case VALUE_NUMBER_INT -> "NUMBER_VALUE";
            case VALUE_NUMBER_FLOAT -> "DECIMAL_VALUE";
            default -> "STRING_VALUE";
        };
    }

    /** A structure. Null members are skipped, repeated ones refused. */
    public void structure(Member member) {
        expectObject();
        members(member);
    }

    /** A map. Null values are omitted. */
    public <T> Map<String, T> map(Supplier<T> value) {
        expectObject();
        var map = new LinkedHashMap<String, T>();
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = parser.currentName();
            if (Utf8.length(name) < 0) {
                throw ErrorMessage.JSON.refusal();
            }
            if (parser.nextToken() != JsonToken.VALUE_NULL && map.put(name, value.get()) != null) {
                throw ErrorMessage.JSON.refusal();
            }
        }
        return map;
    }

    /** A list. Null values are omitted. */
    public <T> List<T> list(Supplier<T> value) {
        expectArray();
        var list = new ArrayList<T>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            if (parser.currentToken() != JsonToken.VALUE_NULL) {
                list.add(value.get());
            }
        }
        return list;
    }

    /** Named values. */
    public Attributes attributes() {
        expectObject();
        var reader = new ValueReader(this);
        var values = new LinkedHashMap<String, Value>();
        @Nullable String faultyName = null;
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            if (Utf8.length(name) < 0 || values.put(name, reader.named(name, 1)) != null) {
                throw ErrorMessage.JSON.refusal();
            }
            if (faultyName == null && reader.fault() != null) {
                faultyName = name;
            }
        }
        return new Attributes(values, valueLayer, faultyName, reader.fault());
    }

    /**
     * One value.
     *
     * @param name of the value in error messages
     */
    public Attributes value(String name) {
        var reader = new ValueReader(this);
        var values = new LinkedHashMap<String, Value>();
        values.put(name, reader.value(1));
        return new Attributes(values, valueLayer, name, reader.fault());
    }

    /** The layer that validates the values which were read so far. */
    public ValueLayer valueLayer() {
        return valueLayer;
    }

    void foundDeepValue() {
        valueLayer = valueLayer == ValueLayer.NEWER ? ValueLayer.OLDER : valueLayer;
    }

    JsonParser parser() {
        return parser;
    }

    void expectObject() {
        switch (parser.currentToken()) {
            case START_OBJECT -> {}
            case START_ARRAY -> throw ErrorMessage.JSON_LIST_NOT_EXPECTED.refusal();
            default -> throw ErrorMessage.JSON_SCALAR_NOT_EXPECTED.refusal();
        }
    }

    void expectArray() {
        switch (parser.currentToken()) {
            case START_ARRAY -> {}
            case START_OBJECT -> throw ErrorMessage.JSON_MAP_NOT_EXPECTED.refusal();
            default -> throw ErrorMessage.JSON_SCALAR_NOT_EXPECTED.refusal();
        }
    }
}
