package dev.hedgerow.files.text;

import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.kernel.Violation;
import java.io.InputStream;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/** Strict JSON parser for objects in lines of text, with the place of an error, and for values. */
public final class JsonTreeParser {
    private static final int MAX_NUMBER_LENGTH = 1000;
    private static final int MAX_EXPONENT = 1000;

    private static final JsonFactory FACTORY =
            JsonFactory.builder()
                    .streamReadConstraints(
                            StreamReadConstraints.builder()
                                    .maxNestingDepth(JsonTree.DEPTH_MAX)
                                    .maxNumberLength(MAX_NUMBER_LENGTH)
                                    .maxStringLength(JsonLines.MAX_LINE_BYTES)
                                    .maxNameLength(JsonLines.MAX_LINE_BYTES)
                                    .build())
                    .build();

    private final SourceLocation sourceLocation;
    private final JsonParser parser;
    private final boolean withColumns;
    private final Map<String, Integer> columns = new LinkedHashMap<>();

    private JsonTreeParser(SourceLocation sourceLocation, JsonParser parser, boolean withColumns) {
        this.sourceLocation = sourceLocation;
        this.parser = parser;
        this.withColumns = withColumns;
    }

    /** The result of parsing a line. */
    public sealed interface Outcome {}

    /** The members, and the column of each member's name if it was requested. */
    public record Parsed(Map<String, @Nullable Object> members, Map<String, Integer> columns)
            implements Outcome {}

    public record Refused(Violation violation) implements Outcome {}

    /**
     * @param withColumns whether to record the columns of names, which is slower
     */
    public static Outcome parse(SourceLocation sourceLocation, String line, boolean withColumns) {
        try (var parser = FACTORY.createParser(ObjectReadContext.empty(), line)) {
            var text = new JsonTreeParser(sourceLocation, parser, withColumns);
            try {
                return text.root();
            } catch (JacksonException e) {
                return text.refused(
                        e.getLocation() == null ? 1 : e.getLocation().getColumnNr(),
                        "the line is not JSON: " + sentence(e));
            }
        }
    }

    /** See {@link JsonTree#parse}. */
    public static Optional<JsonTree> value(String text) {
        try (var parser = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            if (parser.nextToken() == null) {
                return Optional.empty();
            }
            var whole = new JsonTreeParser(new SourceLocation("", 1), parser, false);
            var root = new AtomicReference<@Nullable Object>();
            boolean valid = whole.value(root::set) == null && parser.nextToken() == null;
            return valid ? Optional.of(new JsonTree(root.get())) : Optional.empty();
        } catch (JacksonException _) {
            return Optional.empty();
        }
    }

    static JsonParser open(InputStream stream) {
        return FACTORY.createParser(ObjectReadContext.empty(), stream);
    }

    /** Parses the object whose first token is the current one. */
    static Outcome object(SourceLocation place, JsonParser parser) {
        var text = new JsonTreeParser(place, parser, false);
        var members = new LinkedHashMap<String, @Nullable Object>();
        String problem =
                parser.currentToken() == JsonToken.START_OBJECT
                        ? text.members(members, false)
                        : "the element of the array is not a JSON object";
        return problem == null
                ? new Parsed(members, Map.of())
                : text.refused(text.column(), problem);
    }

    /** The message of the parser without the description of its input and its settings. */
    static String sentence(JacksonException e) {
        return String.valueOf(e.getOriginalMessage())
                .replaceFirst("(?s)( \\(start marker|: enable `).*", "");
    }

    private Outcome root() {
        if (parser.nextToken() != JsonToken.START_OBJECT) {
            return refused(column(), "the line is not a JSON object");
        }
        var members = new LinkedHashMap<String, @Nullable Object>();
        var problem = members(members, true);
        if (problem != null) {
            return refused(column(), problem);
        }
        if (parser.nextToken() != null) {
            return refused(
                    column(),
                    "unexpected content after the object; write one object per line, and end lines with LF or CRLF");
        }
        return new Parsed(members, columns);
    }

    /** Parses the members of an object. Returns the error at the current token, if there is one. */
    private @Nullable String members(Map<String, @Nullable Object> members, boolean top) {
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            var name = parser.currentName();
            if (members.containsKey(name)) {
                return "the field '" + name + "' occurs twice";
            }
            if (top && withColumns) {
                columns.put(name, column());
            }
            parser.nextToken();
            var problem = value(value -> members.put(name, value));
            if (problem != null) {
                return problem;
            }
        }
        return null;
    }

    private @Nullable String value(Consumer<@Nullable Object> to) {
        switch (parser.currentToken()) {
            case VALUE_NULL -> to.accept(null);
            case VALUE_TRUE -> to.accept(true);
            case VALUE_FALSE -> to.accept(false);
            case VALUE_STRING -> {
                var text = parser.getString();
                if (!JsonTree.isWellFormed(text)) {
                    return "the string contains an unpaired surrogate";
                }
                to.accept(text);
            }
            case VALUE_NUMBER_INT -> to.accept(integer());
            case VALUE_NUMBER_FLOAT -> {
                var number = parser.getDecimalValue();
                if (Math.abs((long) number.scale()) > MAX_EXPONENT) {
                    return "the number's exponent exceeds " + MAX_EXPONENT;
                }
                to.accept(fraction(number));
            }
            case START_OBJECT -> {
                var inner = new LinkedHashMap<String, @Nullable Object>();
                to.accept(inner);
                return members(inner, false);
            }
            case START_ARRAY -> {
                List<@Nullable Object> list = new ArrayList<>();
                to.accept(list);
                return elements(list);
            }
            default -> throw new IllegalStateException("Unexpected token " + parser.currentToken());
        }
        return null;
    }

    private @Nullable String elements(List<@Nullable Object> list) {
        Consumer<@Nullable Object> add = list::add;
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            var problem = value(add);
            if (problem != null) {
                return problem;
            }
        }
        return null;
    }

    private Object integer() {
        return switch (parser.getNumberType()) {
            case INT, LONG -> parser.getLongValue();
            default -> parser.getBigIntegerValue();
        };
    }

    /** A decimal has no negative zero, but a floating-point property has. */
    private Object fraction(BigDecimal number) {
        return number.signum() == 0 && parser.getString().startsWith("-")
                ? (Object) (-0.0)
                : number;
    }

    private int column() {
        return parser.currentTokenLocation().getColumnNr();
    }

    private Outcome refused(int column, String problem) {
        return new Refused(new Violation(sourceLocation.column(Math.max(1, column)), problem));
    }
}
