package dev.hedgerow.cypher.gq;

import dev.hedgerow.cypher.GraphVocabulary.DeclaredProperty;
import dev.hedgerow.cypher.GraphVocabulary.DeclaredType;
import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.ScalarFunction;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The values of {@code @id}. An id is the text of a key, or a generated id. That of a composite key
 * is a JSON array of texts, and a relationship's key begins with the ids of its ends. As in
 * OmniGraph, the text of a date is its epoch day, and that of a time its epoch millisecond.
 */
final class Ids {
    private final Context context;

    Ids(Context context) {
        this.context = context;
    }

    Term of(Entity entity, Position position) {
        return new Term(of(entity.at(position), entity.types(), position), Type.STRING, entity);
    }

    /** The id of a relationship's source (0) or target (1). */
    Expression ofEnd(Expression edge, List<DeclaredType> pairs, int end, Position position) {
        Expression node = Ast.call(end == 0 ? "startnode" : "endnode", position, edge);
        return of(node, pairs.stream().map(pair -> context.end(pair, end)).toList(), position);
    }

    /** The id of an entity that has one of some types. */
    Expression of(Expression entity, List<DeclaredType> types, Position position) {
        var byName = new LinkedHashMap<String, List<DeclaredType>>();
        types.forEach(
                type -> byName.computeIfAbsent(type.name(), _ -> new ArrayList<>()).add(type));
        var branches = new ArrayList<Expression.CaseExpression.Branch>();
        for (List<DeclaredType> named : byName.values()) {
            context.budget().step();
            branches.add(
                    new Expression.CaseExpression.Branch(
                            new Expression.LabelPredicate(
                                    entity, Ast.labels(named, position), position),
                            ofNamed(entity, named, position)));
        }
        return branches.size() == 1
                ? branches.getFirst().result()
                : new Expression.CaseExpression(null, branches, null);
    }

    private Expression ofNamed(Expression entity, List<DeclaredType> pairs, Position position) {
        DeclaredType type = pairs.getFirst();
        if (type.key().isEmpty() && (type.isNode() || type.isMulti())) {
            return Ast.apply(
                    Generated.ID, position, List.of(Ast.call("elementid", position, entity)));
        }
        var parts = new ArrayList<Expression>();
        if (!type.isNode()) {
            parts.add(ofEnd(entity, pairs, 0, position));
            parts.add(ofEnd(entity, pairs, 1, position));
        }
        type.key()
                .forEach(each ->
                        parts.add(new Expression.PropertyAccess(entity, each.name(), position)));
        return isOwnText(type) ? parts.getFirst() : Ast.apply(Key.TEXT, position, parts);
    }

    private static boolean isOwnText(DeclaredType type) {
        return type.isNode()
                && type.key().size() == 1
                && Type.of(type.key().getFirst()).kind() == Type.Kind.STRING;
    }

    /** Whether a node has an id, in a form for which the planner uses the key index. */
    Expression has(Entity node, Expression id, Position position) {
        DeclaredType type = node.type();
        var conditions = new ArrayList<Expression>();
        if (type.key().isEmpty()) {
            conditions.add(
                    Ast.equal(
                            Ast.call("elementid", position, node.at(position)),
                            Ast.apply(new ElementId(type.name()), position, List.of(id)),
                            position));
        } else if (!isOwnText(type)) {
            for (DeclaredProperty each : type.key()) {
                var part =
                        new KeyPart(
                                type.key().indexOf(each), type.key().size(), Type.of(each).kind());
                conditions.add(
                        Ast.equal(
                                new Expression.PropertyAccess(
                                        node.at(position), each.name(), position),
                                Ast.apply(part, position, List.of(id)),
                                position));
            }
        }
        // the parts of a malformed id are null, but the comparison must be false
        conditions.add(Ast.equal(of(node, position).expression(), id, position));
        return Ast.chain(BinaryOperator.AND, conditions, position);
    }

    /**
     * The generated id in a value of {@code elementId()}: the text in its last brackets, without
     * escapes.
     */
    private enum Generated implements ScalarFunction.Body {
        ID;

        @Override
        public @Nullable Object call(CallContext context, @Nullable Object[] arguments) {
            String element = String.valueOf(arguments[0]);
            var id = new StringBuilder();
            int at = element.indexOf('[');
            while (at >= 0) {
                id.setLength(0);
                for (at++; element.charAt(at) != ']'; at++) {
                    id.append(element.charAt(element.charAt(at) == '\\' ? ++at : at));
                }
                at = element.indexOf('[', at);
            }
            return id.toString();
        }
    }

    /** The inverse of {@link Generated} for a node. */
    private record ElementId(String type) implements ScalarFunction.Body {
        @Override
        public @Nullable Object call(CallContext context, @Nullable Object[] arguments) {
            return arguments[0] instanceof String id
                    ? type + "[" + id.replace("\\", "\\\\").replace("]", "\\]") + "]"
                    : null;
        }
    }

    /** The id for the values of a key. */
    private enum Key implements ScalarFunction.Body {
        TEXT;

        @Override
        public @Nullable Object call(CallContext context, @Nullable Object[] arguments) {
            return arguments.length == 1
                    ? text(arguments[0])
                    : Arrays.stream(arguments)
                            .map(each -> JsonTexts.quoted(text(each)))
                            .collect(Collectors.joining(",", "[", "]"));
        }

        private static String text(@Nullable Object value) {
            return switch (value) {
                case LocalDate day -> Long.toString(day.toEpochDay());
                case ZonedDateTime time ->
                        milliseconds(time.toInstant()).stripTrailingZeros().toPlainString();
                case BigDecimal number -> number.toPlainString();
                case null, default -> String.valueOf(value);
            };
        }

        /** Hedgerow's times have microseconds, which must not share an id. */
        private static BigDecimal milliseconds(Instant time) {
            return BigDecimal.valueOf(time.getEpochSecond(), -3)
                    .add(BigDecimal.valueOf(time.getNano(), 6));
        }
    }

    /** One value of the key in an id; null if the id is malformed. */
    private record KeyPart(int index, int count, Type.Kind kind) implements ScalarFunction.Body {
        private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,40}(\\.[0-9]{1,40})?");

        @Override
        public @Nullable Object call(CallContext context, @Nullable Object[] arguments) {
            if (!(arguments[0] instanceof String id)) {
                return null;
            }
            context.budget().step(id.length());
            List<String> parts = count == 1 ? List.of(id) : JsonTexts.parse(id);
            return parts.size() == count ? value(parts.get(index)) : null;
        }

        private @Nullable Object value(String text) {
            if (kind == Type.Kind.STRING || kind == Type.Kind.BOOL) {
                return kind == Type.Kind.STRING ? text : (Object) text.equals("true");
            }
            if (!NUMBER.matcher(text).matches()) {
                return null;
            }
            var number = new BigDecimal(text);
            try {
                return switch (kind) {
                    case DATE -> LocalDate.ofEpochDay(number.longValueExact());
                    case DATE_TIME ->
                            Instant.EPOCH
                                    .plus(
                                            number.movePointRight(3).longValueExact(),
                                            ChronoUnit.MICROS)
                                    .atZone(ZoneOffset.UTC);
                    default ->
                            number.scale() == 0 && number.unscaledValue().bitLength() < Long.SIZE
                                    ? (Object) number.longValue()
                                    : number;
                };
            } catch (ArithmeticException | DateTimeException _) {
                return null;
            }
        }
    }
}
