package dev.hedgerow.http;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.TransactionEndpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InlineThread;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.kernel.Violation;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.type.TypeReference;
import tools.jackson.core.util.ByteArrayBuilder;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.MutableCoercionConfig;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.LogicalType;

/**
 * Parses bodies strictly and writes responses. Unknown and repeated fields, text after the end and
 * deep nesting are refused with line and column. Absent values are left out of responses.
 */
final class JsonBodies {
    private static final int SHOWN_FIELDS = 20;
    private static final int NAME_LENGTH_MAX = 4_096;
    private static final int NUMBER_LENGTH_MAX = 1_000;

    /** Shared, because each mapper introspects every record of the API again. */
    static final JsonBodies DEFAULT = new JsonBodies(Limits.Bodies.DEFAULT.depthMax());

    private final JsonMapper mapper;

    static JsonBodies of(int depthMax) {
        return depthMax == Limits.Bodies.DEFAULT.depthMax() ? DEFAULT : new JsonBodies(depthMax);
    }

    private JsonBodies(int depthMax) {
        StreamReadConstraints constraints =
                StreamReadConstraints.builder()
                        .maxNestingDepth(depthMax)
                        .maxNameLength(NAME_LENGTH_MAX)
                        .maxNumberLength(NUMBER_LENGTH_MAX)
                        .build();
        mapper =
                JsonMapper.builder(JsonFactory.builder().streamReadConstraints(constraints).build())
                        .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                        .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                        .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                        .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                        .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
                        .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
                        .withCoercionConfig(LogicalType.Textual, JsonBodies::onlyTexts)
                        .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
                        // else each line of a result would be a chunk and a system call
                        .disable(StreamWriteFeature.FLUSH_PASSED_TO_STREAM)
                        .addMixIn(Violation.class, OptionalFix.class)
                        .addMixIn(Query.class, ParameterReader.OfRequest.class)
                        .addMixIn(
                                TransactionEndpoints.Statement.class,
                                ParameterReader.OfRequest.class)
                        .enable(StreamReadFeature.USE_FAST_DOUBLE_PARSER)
                        .changeDefaultPropertyInclusion(
                                i -> i.withValueInclusion(JsonInclude.Include.NON_ABSENT))
                        .build();
    }

    /** Leaves an empty {@link Violation#fix} out; kernel does not know Jackson. */
    interface OptionalFix {
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        String fix();
    }

    /** Does not convert numbers to texts. */
    private static void onlyTexts(MutableCoercionConfig texts) {
        texts.setCoercion(CoercionInputShape.Integer, CoercionAction.Fail);
        texts.setCoercion(CoercionInputShape.Float, CoercionAction.Fail);
        texts.setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail);
    }

    /**
     * Parses the complete body as one value. A record must have all values that are not optional.
     */
    <T> T read(byte[] body, Class<T> type) {
        try {
            T value = mapper.readValue(body, type);
            if (value == null) {
                throw refused("1:1", "the body is null", "send an object");
            }
            RequiredFields.missing(value)
                    .ifPresent(path -> {
                        throw refused(path, "is missing or null", "");
                    });
            return value;
        } catch (UnrecognizedPropertyException e) {
            throw refused(path(e), unknown(e), meant(e));
        } catch (MismatchedInputException e) {
            throw refused(place(e), mismatch(e), "");
        } catch (JacksonException e) {
            throw refused(place(e), sentence(e), "");
        }
    }

    /** Parses a JSON object that this process has written. */
    Map<String, Object> object(byte[] text) {
        return mapper.readValue(text, new TypeReference<LinkedHashMap<String, Object>>() {});
    }

    byte[] bytes(Object value) {
        return mapper.writeValueAsBytes(value);
    }

    /** Reserves memory while the text grows, because a small value can have a huge one. */
    byte[] bytes(Object value, Reservation reservation) {
        var text = new ByteArrayBuilder();
        write(
                new OutputStream() {
                    private long length;

                    @Override
                    public void write(int single) {
                        write(new byte[] {(byte) single}, 0, 1);
                    }

                    @Override
                    public void write(byte[] bytes, int from, int count) {
                        long more = memory(length + count) - memory(length);
                        if (more > 0) {
                            InlineThread.offload();
                            reservation.take(more);
                        }
                        length += count;
                        text.write(bytes, from, count);
                    }
                },
                value);
        return text.toByteArray();
    }

    /**
     * The memory for the value of a response and its text. Small responses are not counted, because
     * the number of calls is limited.
     */
    static long memory(long length) {
        return length > 64 << 10 ? 2 * length : 0;
    }

    void write(OutputStream out, Object value) {
        try {
            mapper.writeValue(out, value);
        } catch (JacksonException e) {
            throw unwrapped(e);
        }
    }

    /** Writes a line for each value, with one generator. A value that fails stays incomplete. */
    void writeLines(OutputStream out, Stream<?> values) {
        try (JsonGenerator generator =
                mapper.writer()
                        .withRootValueSeparator("")
                        .without(StreamWriteFeature.AUTO_CLOSE_CONTENT)
                        .createGenerator(out)) {
            values.forEachOrdered(value -> generator.writePOJO(value).writeRaw('\n'));
        } catch (JacksonException e) {
            throw unwrapped(e);
        }
    }

    /** Jackson wraps the failures of the stream, and of values that are computed on demand. */
    private static RuntimeException unwrapped(JacksonException e) {
        return switch (e.getCause()) {
            case IOException disconnected -> new ClientDisconnected(disconnected);
            case HedgerowException failure -> failure;
            case null, default -> e;
        };
    }

    private static HedgerowException refused(String place, String problem, String fix) {
        return HedgerowException.refused(
                Failure.INVALID_REQUEST,
                "Invalid request body at %s: %s%s"
                        .formatted(place, problem, fix.isEmpty() ? "" : "; " + fix),
                List.of(new Violation("body:" + place, problem, fix)));
    }

    private static String place(JacksonException e) {
        TokenStreamLocation location = e.getLocation();
        return location == null || location.getLineNr() < 1
                ? "1:1"
                : location.getLineNr() + ":" + location.getColumnNr();
    }

    private static String unknown(UnrecognizedPropertyException e) {
        Collection<Object> known = e.getKnownPropertyIds();
        String fields =
                known == null
                        ? ""
                        : known.stream()
                                .map(Object::toString)
                                .sorted(Comparator.naturalOrder())
                                .limit(SHOWN_FIELDS)
                                .collect(Collectors.joining(", "));
        return "unknown field '%s', expected one of: %s".formatted(e.getPropertyName(), fields);
    }

    private static String meant(UnrecognizedPropertyException e) {
        Collection<Object> known = e.getKnownPropertyIds();
        List<String> fields =
                known == null ? List.of() : known.stream().map(Object::toString).toList();
        return SpellingSuggester.word(e.getPropertyName(), fields)
                .map("did you mean `%s`?"::formatted)
                .orElse("remove it");
    }

    private static String mismatch(MismatchedInputException e) {
        Class<?> type = e.getTargetType();
        String path = path(e);
        String expected = type == null ? "another value" : expected(type);
        return "%s: expected %s".formatted(path.isEmpty() ? "body" : path, expected);
    }

    private static String expected(Class<?> type) {
        if (type == String.class) {
            return "a string";
        } else if (type == Boolean.class || type == boolean.class) {
            return "true or false";
        } else if (Number.class.isAssignableFrom(type) || type.isPrimitive()) {
            return "a number";
        } else if (Collection.class.isAssignableFrom(type)) {
            return "an array";
        } else if (type.isEnum()) {
            return "one of " + List.of(type.getEnumConstants());
        }
        return "an object";
    }

    private static String path(DatabindException e) {
        StringBuilder path = new StringBuilder();
        for (var reference : e.getPath()) {
            if (reference.getPropertyName() == null) {
                path.append('[').append(reference.getIndex()).append(']');
            } else {
                path.append(path.isEmpty() ? "" : ".").append(reference.getPropertyName());
            }
        }
        return path.toString();
    }

    private static String sentence(JacksonException e) {
        String text = String.valueOf(e.getOriginalMessage()).lines().findFirst().orElse("");
        int source = text.indexOf(" (start marker");
        return source < 0 ? text : text.substring(0, source);
    }
}
