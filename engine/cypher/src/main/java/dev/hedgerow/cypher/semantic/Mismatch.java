package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.Notification;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.temporal.TemporalParser;
import dev.hedgerow.cypher.temporal.TemporalType;
import dev.hedgerow.kernel.HedgerowException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A comparison whose sides may have no value in common. Cypher makes that false or null instead of
 * an error. Immutable, so a cached plan can keep it until it has the parameters.
 *
 * @param left the side that the schema decides
 * @param operator as the query has it, such as {@code >=} or {@code STARTS WITH}
 */
record Mismatch(Side left, String operator, Side right, Position position) {
    private static final List<String> EQUALITIES = List.of("=", "<>", "IN");
    private static final List<String> ORDERS = List.of("<", "<=", ">", ">=");
    private static final Pattern UUID =
            Pattern.compile("(?i)[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}");
    private static final Map<String, String> FROM_STRING =
            Map.of(
                    "INTEGER", "toInteger",
                    "FLOAT", "toFloat",
                    "DECIMAL", "toFloat",
                    "NUMBER", "toFloat",
                    "BOOLEAN", "toBoolean",
                    "DATE", "date",
                    "ZONED DATETIME", "datetime",
                    "LOCAL DATETIME", "localdatetime",
                    "DURATION", "duration");

    /**
     * @param isList whether the text is that of a list, and the shape that of its elements
     */
    record Side(String text, Shape shape, boolean isList) {
        private String subject() {
            return (isList ? "an element of " : "") + text;
        }

        private String is(Shape.Type type) {
            return "%s is %s %s"
                    .formatted(subject(), type.name().equals("INTEGER") ? "an" : "a", type.name());
        }

        /** The advice to convert it with a template. */
        private String write(String template) {
            return "Write %s."
                    .formatted(
                            isList
                                    ? "[x IN %s | %s]".formatted(text, template.formatted("x"))
                                    : template.formatted(text));
        }
    }

    boolean needsParameters() {
        return right.shape() instanceof Shape.Given;
    }

    Optional<Notification> warning(Map<String, ? extends @Nullable Object> parameters) {
        List<Shape.Type> own = left.shape().types(parameters);
        List<Shape.Type> others = right.shape().types(parameters);
        return problem(own, others)
                .map(each -> SchemaCheck.warning("comparison", each, position))
                .map(each ->
                        needsParameters() && sharesType(own, others)
                                ? new Notification(
                                        Notification.Kind.IMPOSSIBLE_VALUE,
                                        each.message(),
                                        each.line(),
                                        each.column())
                                : each);
    }

    /** Whether the sides of an equality share a type, so that another value could match. */
    private boolean sharesType(List<Shape.Type> own, List<Shape.Type> others) {
        return EQUALITIES.contains(operator)
                && own.stream()
                        .anyMatch(one -> others.stream().anyMatch(other -> isSame(one, other)));
    }

    private Optional<String> problem(List<Shape.Type> own, List<Shape.Type> others) {
        if (!EQUALITIES.contains(operator) && !ORDERS.contains(operator)) {
            return notString(left, own).or(() -> notString(right, others));
        }
        for (Shape.Type one : own) {
            for (Shape.Type other : others) {
                if (isSame(one, other) && admits(one, other)) {
                    return Optional.empty();
                }
            }
        }
        if (own.isEmpty() || others.isEmpty()) {
            return Optional.empty();
        }
        Shape.Type one = own.getFirst();
        Shape.Type other = others.getFirst();
        return Optional.of(
                isSame(one, other)
                        ? outside(one)
                        : "%s and %s, so %s. %s"
                                .formatted(
                                        left.is(one), right.is(other), never(), fix(one, other)));
    }

    private Optional<String> notString(Side side, List<Shape.Type> types) {
        return types.isEmpty() || types.stream().anyMatch(each -> each.name().equals("STRING"))
                ? Optional.empty()
                : Optional.of(
                        "%s and not a STRING, so %s. %s"
                                .formatted(
                                        side.is(types.getFirst()),
                                        never(),
                                        types.getFirst().name().equals("LIST")
                                                ? "Test its elements: any(x IN %s WHERE …)."
                                                        .formatted(side.text())
                                                : toText(side, types.getFirst())));
    }

    private static String toText(Side side, Shape.Type type) {
        return FROM_STRING.containsKey(type.name())
                ? side.write("toString(%s)")
                : "Compare a STRING, such as a property.";
    }

    private String never() {
        // Other elements of a list can match.
        return switch (operator) {
            case "<>" -> "<> is never false";
            case "IN" -> "they never match";
            default -> operator + " is never true";
        };
    }

    static boolean isSame(Shape.Type one, Shape.Type other) {
        return one.name().equals(other.name())
                || (one.declared().startsWith("Vector") && other.name().equals("LIST"))
                || (one.isNumber() && other.isNumber());
    }

    /** Whether a property can equal a constant of its own Cypher type. */
    private boolean admits(Shape.Type property, Shape.Type other) {
        String declared = property.declared();
        if (!EQUALITIES.contains(operator)) {
            return true;
        }
        return switch (other.value()) {
            case String text when declared.startsWith("enum(") ->
                    (", " + declared.substring(5, declared.length() - 1) + ", ")
                            .contains(", " + text + ", ");
            case String text when declared.equals("Uuid") -> UUID.matcher(text).matches();
            case null, default -> true;
        };
    }

    private String outside(Shape.Type property) {
        String other =
                "%s has the type %s, and %s"
                        .formatted(left.subject(), property.declared(), right.subject());
        return switch (property.declared()) {
            case "Uuid" ->
                    "%s is not a value of that type, so %s. Write a UUID with hyphens."
                            .formatted(other, never());
            default ->
                    "%s is not a value of that type, so %s. Write one of these values."
                            .formatted(other, never());
        };
    }

    private String fix(Shape.Type one, Shape.Type other) {
        if (one.name().equals("LIST") != other.name().equals("LIST")
                && operator.equals("=")
                && !one.name().equals("VECTOR")) {
            return one.name().equals("LIST")
                    ? "Write %s IN %s.".formatted(right.text(), left.text())
                    : "Write %s IN %s.".formatted(left.text(), right.text());
        }
        if (one.name().equals("NODE") || one.name().equals("RELATIONSHIP")) {
            return "Compare a property of %s.".formatted(left.text());
        }
        if (one.name().contains("DATE") && other.value() instanceof String text) {
            return parsing(one, text);
        }
        // Strings of digits have another order than their numbers.
        boolean convertsLeft = one.name().equals("STRING") && ORDERS.contains(operator);
        return (convertsLeft ? Optional.<String>empty() : conversion(other, one).map(right::write))
                .or(() -> conversion(one, other).map(left::write))
                .orElse("Compare values of one type.");
    }

    /** The advice for a known string beside a date or time. */
    private String parsing(Shape.Type time, String text) {
        String function = Objects.requireNonNull(FROM_STRING.get(time.name()));
        TemporalType type = function.equals("date") ? TemporalType.DATE : TemporalType.DATE_TIME;
        if (type != TemporalType.DATE
                && EQUALITIES.contains(operator)
                && parses(TemporalType.DATE, text)) {
            return right.write("date(%s)") + " " + left.write("date(%s)");
        }
        if (parses(type, text)) {
            return right.write(function + "(%s)");
        }
        return parses(type, text.replace(' ', 'T'))
                ? right.write(function + "(replace(%s, ' ', 'T'))")
                : right.write(function + "(%s, PATTERN)")
                        + " PATTERN is the form of the string, such as 'dd.MM.yyyy HH:mm'.";
    }

    private static boolean parses(TemporalType type, String text) {
        try {
            var _ = TemporalParser.parse(type, text);
            return true;
        } catch (HedgerowException _) {
            return false;
        }
    }

    /** A template of the expression that converts a value. */
    private static Optional<String> conversion(Shape.Type from, Shape.Type to) {
        boolean isDated = from.name().contains("DATE");
        if (from.name().equals("STRING")) {
            return Optional.ofNullable(FROM_STRING.get(to.name())).map(name -> name + "(%s)");
        }
        return Optional.ofNullable(
                switch (to.name()) {
                    case "STRING" -> FROM_STRING.containsKey(from.name()) ? "toString(%s)" : null;
                    case "DATE" -> isDated ? "date(%s)" : null;
                    // A date would become midnight, and miss the other times of its day.
                    case "ZONED DATETIME" ->
                            from.name().equals("LOCAL DATETIME")
                                    ? "datetime({datetime: %s})"
                                    : null;
                    case "BOOLEAN" -> from.name().equals("INTEGER") ? "toBoolean(%s)" : null;
                    case "INTEGER" ->
                            isDated
                                    ? "%s.year, or another component"
                                            + (from.name().equals("ZONED DATETIME")
                                                    ? " such as epochMillis"
                                                    : "")
                                    : null;
                    default -> null;
                });
    }
}
