package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.function.Arguments.list;
import static dev.hedgerow.cypher.function.Arguments.optional;

import dev.hedgerow.cypher.CsvSource;
import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ValueSizes;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.function.FunctionRegistry;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.MapValue;
import dev.hedgerow.cypher.value.Properties;
import dev.hedgerow.cypher.value.Reservation;
import dev.hedgerow.cypher.value.ValueFormat;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/**
 * {@code apoc.convert.fromJson…} and {@code apoc.load.json}. Like APOC, they accept comments,
 * single quotes and names without quotes.
 */
final class JsonInput {
    private static final String NAME = "apoc.convert";
    private static final int DEPTH_MAX = 64;
    private static final int STRING_MAX = 4 << 20;
    private static final JsonFactory JSON =
            JsonFactory.builder()
                    .enable(
                            JsonReadFeature.ALLOW_JAVA_COMMENTS,
                            JsonReadFeature.ALLOW_SINGLE_QUOTES,
                            JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES,
                            JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
                    .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
                    .streamReadConstraints(
                            StreamReadConstraints.builder()
                                    .maxNestingDepth(DEPTH_MAX)
                                    .maxStringLength(STRING_MAX)
                                    .build())
                    .build();

    /** A step of a JSONPath (RFC 9535): a name, an index, or all elements. */
    private static final Pattern STEP =
            Pattern.compile(
                    "\\.(?<name>[^.\\[*(]++)|\\['(?<quoted>[^']*+)']|\\[(?<index>-?[0-9]{1,9})]|\\[\\*]|\\.\\*");

    private JsonInput() {}

    static void register(FunctionRegistry registry) {
        registry.add(
                "apoc.convert.fromJsonMap(json: STRING, path?: STRING): MAP",
                "The JSON object in a string. A path such as `$.a[0].b` or `$.a[*].b` selects a part.",
                (c, a) -> convert(Map.class, a, c.budget()));
        registry.add(
                "apoc.convert.fromJsonList(json: STRING, path?: STRING): LIST",
                "The same for an array.",
                (c, a) -> convert(List.class, a, c.budget()));
    }

    static Procedure load(CsvSource files) {
        return Procedure.reading(
                "apoc.load.json(url: STRING, path?: STRING, config?: MAP) YIELD value: MAP",
                "The objects in a file that `LOAD CSV` may read. Without a path, an array and JSON Lines are streamed. Option: `failOnError`.",
                call -> load(call, files));
    }

    private static @Nullable Object convert(
            Class<?> type, @Nullable Object[] arguments, Budget budget) {
        try (JsonParser parser =
                JSON.createParser(
                        ObjectReadContext.empty(),
                        optional(String.class, NAME, arguments, 0, ""))) {
            Object whole = parser.nextToken() == null ? null : value(parser, budget);
            if (parser.nextToken() != null) {
                throw CypherError.PROCEDURE_CALL_FAILED.of(
                        "The string must not contain more than one JSON value.");
            }
            Object part = select(whole, optional(String.class, NAME, arguments, 1, ""), budget);
            if (part != null && !type.isInstance(part)) {
                throw CypherError.PROCEDURE_CALL_FAILED.of(
                        "The JSON value is %s, not a %s."
                                .formatted(
                                        ValueFormat.described(part),
                                        Keywords.upper(type.getSimpleName())));
            }
            return part;
        } catch (JacksonException e) {
            throw invalid(e);
        }
    }

    /** The message does not quote the text, which can come from a file. */
    private static RuntimeException invalid(JacksonException e) {
        if (e.getCause() instanceof HedgerowException ofSource) {
            return ofSource;
        }
        return CypherError.PROCEDURE_CALL_FAILED.of(
                "The JSON is invalid, cut off, or has a value that is too large%s."
                        .formatted(
                                e.getLocation() == null
                                        ? ""
                                        : ", at line %d, column %d"
                                                .formatted(
                                                        e.getLocation().getLineNr(),
                                                        e.getLocation().getColumnNr())));
    }

    /** Reads the value that begins with the current token. */
    private static @Nullable Object value(JsonParser parser, Budget budget) {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                var map = new MapValue();
                for (String name = parser.nextName(); name != null; name = parser.nextName()) {
                    budget.step();
                    parser.nextToken();
                    map.put(name, value(parser, budget), budget);
                }
                yield map;
            }
            case START_ARRAY -> {
                parser.nextToken();
                yield elements(parser, budget);
            }
            case VALUE_NUMBER_INT -> parser.getLongValue();
            case VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
            case VALUE_TRUE, VALUE_FALSE -> parser.getBooleanValue();
            case VALUE_STRING -> parser.getString();
            default -> null;
        };
    }

    /** Reads the rest of an array, from the current token. */
    private static ListValue elements(JsonParser parser, Budget budget) {
        var list = new ListValue();
        for (; parser.currentToken() != JsonToken.END_ARRAY; parser.nextToken()) {
            list.append(value(parser, budget), budget);
        }
        return list;
    }

    private static @Nullable Object select(@Nullable Object root, String path, Budget budget) {
        String steps =
                path.isEmpty() || path.startsWith("$") ? path.replaceFirst("^\\$", "") : "." + path;
        List<?> found = Collections.singletonList(root);
        boolean isSeveral = false;
        for (Matcher step = STEP.matcher(steps);
                step.regionStart() < steps.length();
                step.region(step.end(), steps.length())) {
            if (!step.lookingAt()) {
                throw CypherError.PROCEDURE_CALL_FAILED.of(
                        "The JSON path %s is not supported. Use names, indexes and [*]."
                                .formatted(ValueFormat.described(path)));
            }
            String name = step.group("name") != null ? step.group("name") : step.group("quoted");
            String index = step.group("index");
            var next = new ListValue();
            for (Object each : found) {
                if (name == null && index == null) {
                    (each instanceof Map<?, ?> map
                                    ? map.values()
                                    : each instanceof List<?> list ? list : List.of())
                            .forEach(element -> next.append(element, budget));
                } else {
                    next.append(
                            name != null
                                    ? (each instanceof Map<?, ?> map ? map.get(name) : null)
                                    : each instanceof List
                                            ? Properties.element(each, Long.valueOf(index))
                                            : null,
                            budget);
                }
            }
            isSeveral |= name == null && index == null;
            found = next;
        }
        return isSeveral ? found : found.getFirst();
    }

    private static void load(Call call, CsvSource files) {
        String url = call.get(String.class, 0);
        boolean fails = call.options(2, "failOnError").get(Boolean.class, "failOnError", true);
        InputStream bytes;
        try {
            bytes =
                    files.bytes(
                            url.contains(":") ? url : "file:///" + url, call.budget().forStorage());
        } catch (HedgerowException e) {
            if (fails || e.failure() != Failure.CYPHER_INVALID) {
                throw e;
            }
            return;
        }
        call.stream(new Documents(call, bytes, fails));
    }

    /**
     * The rows of a file. An array of other values than objects is one row, with the key {@code
     * result}.
     */
    private static final class Documents implements Call.Cursor {
        private final Call call;
        private final InputStream bytes;
        private final boolean fails;
        private final String path;
        private final Reservation document;
        private @Nullable JsonParser parser;
        private Iterator<?> pending = Collections.emptyIterator();
        private boolean isClosed;

        Documents(Call call, InputStream bytes, boolean fails) {
            this.call = call;
            this.bytes = bytes;
            this.fails = fails;
            this.path = Objects.toString(call.value(1), "");
            this.document = new Reservation(call.budget());
        }

        @Override
        public boolean hasNext() {
            try {
                while (!pending.hasNext() && !isClosed) {
                    if (parser == null) {
                        parser = JSON.createParser(ObjectReadContext.empty(), bytes);
                    }
                    advance(parser);
                }
            } catch (JacksonException e) {
                close();
                if (fails) {
                    throw invalid(e);
                }
            }
            return pending.hasNext();
        }

        private void advance(JsonParser input) {
            call.budget().step();
            document.clear();
            JsonToken token = input.nextToken();
            if (token == null) {
                close();
                return;
            }
            Object read;
            if (token == JsonToken.START_ARRAY
                    && path.isEmpty()
                    && input.streamReadContext().getParent().inRoot()) {
                read =
                        input.nextToken() == JsonToken.START_OBJECT
                                ? value(input, call.budget())
                                : elements(input, call.budget());
            } else {
                read =
                        token == JsonToken.END_ARRAY
                                ? List.of()
                                : select(value(input, call.budget()), path, call.budget());
            }
            document.reserve(ValueSizes.of(read));
            pending =
                    (read instanceof List<?> list
                                            && (list.isEmpty() || list.getFirst() instanceof Map)
                                    ? list
                                    : Collections.singletonList(read))
                            .iterator();
        }

        @Override
        public List<@Nullable Object> next() {
            Object value = pending.next();
            Object row =
                    value instanceof Map
                            ? value
                            : value == null ? Map.of() : Map.of("result", value);
            call.reserve(ValueSizes.of(row));
            return Collections.singletonList(row);
        }

        @Override
        public void close() {
            isClosed = true;
            document.clear();
            try {
                bytes.close();
            } catch (IOException _) {
                // nothing was written, so nothing is lost
            }
        }
    }
}
