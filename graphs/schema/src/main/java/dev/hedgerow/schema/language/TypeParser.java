package dev.hedgerow.schema.language;

import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.ValueType.Scalar;
import dev.hedgerow.schema.language.Token.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the types of properties. */
final class TypeParser {
    static final int ENUM_VALUES_MAX = 1_000;
    private static final int DIGITS_MAX = 9;
    private static final Pattern ENUM_VALUE = Pattern.compile("[A-Za-z0-9_-]+");
    private static final Map<String, Scalar> SCALARS = new LinkedHashMap<>();
    private static final List<String> WORDS = new ArrayList<>();

    /** Types of other languages, in small letters, with the nearest one of this language. */
    private static final Map<String, String> ELSEWHERE =
            Map.ofEntries(
                    Map.entry("bigint", "I64"),
                    Map.entry("boolean", "Bool"),
                    Map.entry("bytes", "Blob"),
                    Map.entry("double", "F64"),
                    Map.entry("float", "F64"),
                    Map.entry("int", "I64"),
                    Map.entry("integer", "I64"),
                    Map.entry("long", "I64"),
                    Map.entry("money", "Decimal(12,2)"),
                    Map.entry("numeric", "Decimal(12,2)"),
                    Map.entry("number", "F64"),
                    Map.entry("text", "String"),
                    Map.entry("timestamp", "DateTime"),
                    Map.entry("varchar", "String"));

    static {
        for (Scalar scalar : Scalar.values()) {
            SCALARS.put(scalar.toString(), scalar);
        }
        WORDS.addAll(SCALARS.keySet());
        WORDS.addAll(List.of("Decimal", "Vector", "enum"));
    }

    private final TokenStream tokenStream;
    private final Problems problems;
    private @Nullable Token distance;

    TypeParser(TokenStream tokenStream, Problems problems) {
        this.tokenStream = tokenStream;
        this.problems = problems;
    }

    /** A property whose type is the whole text; empty after an error. */
    static Optional<Property> property(String name, List<Token> tokens, Problems problems) {
        var stream = new TokenStream(tokens, problems);
        try {
            var parser = new TypeParser(stream, problems);
            ValueType type = parser.type();
            boolean nullable = stream.accept("?");
            if (!stream.isEnd() || parser.takeDistance().isPresent()) {
                throw stream.fail("expected only a type, such as String or [I64]?", "");
            }
            return Optional.of(
                    new Property(
                            1,
                            name,
                            type,
                            nullable,
                            Optional.empty(),
                            Optional.empty(),
                            List.of()));
        } catch (TokenStream.SyntaxError _) {
            return Optional.empty();
        }
    }

    /** The {@code distance} of the last {@code Vector(n, distance = "cosine")}, once. */
    Optional<Token> takeDistance() {
        Optional<Token> taken = Optional.ofNullable(distance);
        distance = null;
        return taken;
    }

    ValueType type() {
        distance = null;
        if (tokenStream.accept("[")) {
            Token at = tokenStream.peek();
            ValueType element = simple();
            tokenStream.expect("]", "after the type of the elements");
            if (!(element instanceof Scalar) && !(element instanceof ValueType.Decimal)) {
                problems.report(at, "a list cannot have elements of type " + element);
            }
            return new ValueType.ListOf(element);
        }
        return simple();
    }

    private ValueType simple() {
        Token word = tokenStream.peek();
        if (word.kind() != Kind.TYPE && word.kind() != Kind.NAME) {
            throw tokenStream.fail("expected a type, found " + word, "such as String or I64?");
        }
        Scalar scalar = SCALARS.get(word.text());
        if (scalar != null) {
            tokenStream.next();
            return scalar;
        }
        return switch (word.text()) {
            case "enum" -> enumeration();
            case "Vector" -> vector();
            case "Decimal" -> decimal();
            default ->
                    throw tokenStream.fail(
                            "unknown type " + word,
                            Optional.ofNullable(ELSEWHERE.get(word.text().toLowerCase(Locale.ROOT)))
                                    .or(() -> SpellingSuggester.word(word.text(), WORDS))
                                    .map(near -> "did you mean `" + near + "`?")
                                    .orElse("the types are " + String.join(", ", WORDS)));
        };
    }

    private ValueType enumeration() {
        tokenStream.next();
        tokenStream.expect("(", "after enum, as in enum(red, green)");
        Set<String> values = new LinkedHashSet<>();
        do {
            Token value = tokenStream.peek();
            if (!isEnumValue(value)) {
                throw tokenStream.fail(
                        "expected an enum value, found " + value,
                        value.kind() == Kind.TEXT
                                ? "write it without quotes"
                                : "use letters from a to z, digits, _ and -");
            }
            tokenStream.next();
            if (value.text().length() > Names.LENGTH_MAX) {
                problems.report(value, Names.TOO_LONG);
            } else if (!values.add(value.text())) {
                problems.report(value, "%s is in the enum twice".formatted(value), "remove it");
            } else if (values.size() == ENUM_VALUES_MAX + 1) {
                problems.report(
                        value, "an enum must have at most %,d values".formatted(ENUM_VALUES_MAX));
            }
        } while (tokenStream.accept(","));
        tokenStream.expect(")", "or `,` after an enum value");
        return new ValueType.Enumeration(List.copyOf(values));
    }

    private static boolean isEnumValue(Token token) {
        return switch (token.kind()) {
            case NAME, TYPE, WORD, NUMBER -> ENUM_VALUE.matcher(token.text()).matches();
            case TEXT, QUOTED, SYMBOL, END -> false;
        };
    }

    private ValueType vector() {
        tokenStream.next();
        tokenStream.expect("(", "after Vector, as in Vector(384)");
        int size = integer("components", 1, ValueType.VectorOf.DIMENSIONS_MAX);
        if (tokenStream.accept(",")) {
            if (!tokenStream.peek().text().equals("distance")
                    || !(tokenStream.peek(1).is("=") || tokenStream.peek(1).is(":"))) {
                throw tokenStream.fail(
                        "unknown Vector option",
                        "the only option is distance, as in distance = \"cosine\"");
            }
            tokenStream.next();
            tokenStream.next();
            if (!Set.of("cosine", "l2", "dot").contains(tokenStream.peek().text())) {
                throw tokenStream.fail("unknown vector distance", "use cosine, l2 or dot");
            }
            distance = tokenStream.next();
        }
        tokenStream.expect(")", "after the number of components");
        return new ValueType.VectorOf(size);
    }

    private ValueType decimal() {
        tokenStream.next();
        tokenStream.expect("(", "after Decimal, as in Decimal(18,2)");
        int precision = integer("digits", 1, ValueType.Decimal.PRECISION_MAX);
        tokenStream.expect(",", "and the digits after the point");
        int scale = integer("digits after the point", 0, precision);
        tokenStream.expect(")", "after the number of digits");
        return new ValueType.Decimal(precision, scale);
    }

    private int integer(String what, int min, int max) {
        Token number = tokenStream.peek();
        boolean whole =
                number.kind() == Kind.NUMBER
                        && number.text().length() <= DIGITS_MAX
                        && number.text().chars().allMatch(c -> c >= '0' && c <= '9');
        int value = whole ? Integer.parseInt(number.text()) : -1;
        if (value < min || value > max) {
            throw tokenStream.fail(
                    "expected the number of %s, %,d to %,d, found %s"
                            .formatted(what, min, max, number),
                    "");
        }
        tokenStream.next();
        return value;
    }
}
