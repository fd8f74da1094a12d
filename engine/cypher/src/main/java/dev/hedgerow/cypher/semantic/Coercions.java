package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.ValueTypes;
import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.CaseExpression;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.ListLiteral;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.MapLiteral;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.QueryTree;
import dev.hedgerow.cypher.function.FunctionLibrary;
import dev.hedgerow.cypher.value.Coercion;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Makes a query find what it has written: a value that meets a typed property is first converted as
 * a write to that property would convert it. The analysis notes the places, and {@link #applyTo}
 * rewrites them. The property's side stays as it is, so indexes still serve it.
 *
 * <p>A comparison converts only within a type of Cypher, because {@link Mismatch} explains the
 * others. {@code MERGE} converts whatever a write accepts, or it would create a row each time.
 */
public final class Coercions {
    private static final Set<String> NUMBERS = Set.of("INTEGER", "FLOAT", "DECIMAL");
    private static final String TIME = "DateTime";

    private final GraphVocabulary vocabulary;
    private final TypeGraph schema;
    private final Shapes shapes;

    /** By {@link #identity}, the conversion of each of the {@link #operands}. */
    private final IdentityHashMap<Object, List<Optional<Coercion>>> noted = new IdentityHashMap<>();

    /** Like {@link #noted}, but by structural equality. Of equal expressions, the last one wins. */
    private final Map<Expression, List<Optional<Coercion>>> byStructure = new HashMap<>();

    private boolean isEmpty = true;
    private @Nullable Boolean hasTimes;

    Coercions(GraphVocabulary vocabulary, TypeGraph schema, Shapes shapes) {
        this.vocabulary = vocabulary;
        this.schema = schema;
        this.shapes = shapes;
    }

    /**
     * An object that identifies an expression and its copies: the analysis copies expressions, but
     * keeps their positions and patterns.
     */
    private static Object identity(Expression node) {
        return switch (node) {
            case Comparison comparison -> comparison.position();
            case BinaryOperation operation -> operation.position();
            case CaseExpression cases when cases.subject() != null ->
                    ExpressionPositions.of(cases.subject());
            default -> node;
        };
    }

    /** Empty if the node compares nothing. */
    private static List<Expression> operands(Expression node) {
        return switch (node) {
            case Comparison comparison -> comparison.terms();
            case BinaryOperation(var operator, Expression left, Expression right, _)
                    when operator == BinaryOperator.IN ->
                    List.of(left, right);
            case CaseExpression cases when cases.subject() != null ->
                    Stream.concat(
                                    Stream.of(cases.subject()),
                                    cases.branches().stream().map(CaseExpression.Branch::condition))
                            .toList();
            case MapLiteral map -> List.copyOf(map.entries().values());
            default -> List.of();
        };
    }

    /** Notes a chain of comparisons, IN, or CASE with a subject. */
    void noteComparison(Expression node, Variables variables) {
        List<Shape> operands =
                (schema.isEmpty() ? List.<Expression>of() : operands(node))
                        .stream().map(each -> shapes.of(each, variables)).toList();
        boolean mayBeTimes =
                !operands.isEmpty()
                        && operands.stream().allMatch(Coercions::mayBeTime)
                        && ExpressionTree.contains(node, Coercions::canRead)
                        && hasTimes();
        var all = new ArrayList<Optional<Coercion>>();
        for (int i = 0; i < operands.size(); i++) {
            Shape own = operands.get(i);
            // A side that is only in part a property, as with coalesce, is converted too.
            Stream<Integer> others =
                    node instanceof CaseExpression ? Stream.of(0, 1) : Stream.of(i - 1, i + 1, i);
            all.add(
                    Stream.concat(
                                    others.filter(other -> other >= 0 && other < operands.size())
                                            .map(operands::get),
                                    mayBeTimes ? Stream.of(Shape.declared(TIME)) : Stream.empty())
                            .flatMap(other -> toward(other, own).stream())
                            .findFirst());
        }
        note(node, all);
    }

    /** The analysis loses track of a property in nested maps and in most functions. */
    private static boolean mayBeTime(Shape shape) {
        List<Shape.Type> types = types(shape);
        return types.isEmpty()
                || types.stream().anyMatch(each -> each.name().equals("ZONED DATETIME"));
    }

    private static boolean canRead(Expression part) {
        return part instanceof Expression.Variable
                || part instanceof Expression.Subquery
                || part instanceof Expression.PatternComprehension;
    }

    private boolean hasTimes() {
        if (hasTimes == null) {
            hasTimes = vocabulary.declares(TIME);
        }
        return hasTimes;
    }

    /** Notes the properties of a pattern. */
    void notePattern(
            Shape.Entity entity, MapLiteral properties, boolean merges, Variables variables) {
        var all = new ArrayList<Optional<Coercion>>();
        properties
                .entries()
                .forEach((name, value) -> {
                    Shape property = schema.property(entity, name);
                    List<Shape.Type> types = declared(property);
                    all.add(
                            merges
                                            && types.size() == 1
                                            && !types.getFirst().declared().equals("String")
                                    ? Optional.of(
                                            new Coercion(
                                                    types.getFirst().declared(),
                                                    vocabulary.conversion(
                                                            types.getFirst().declared())))
                                    : toward(property, shapes.of(value, variables)));
                });
        note(properties, all);
    }

    private void note(Expression node, List<Optional<Coercion>> all) {
        isEmpty &= all.stream().allMatch(Optional::isEmpty);
        if (!isEmpty && !all.isEmpty()) {
            noted.put(identity(node), all);
            byStructure.put(node, all);
        }
    }

    /**
     * Notes an ORDER BY or WHERE of a projection. A part that repeats a column is not analysed, so
     * it gets the column's conversions, and stays equal to it.
     */
    void noteRepeatedColumns(Expression expression) {
        if (!isEmpty) {
            var _ =
                    QueryTree.replace(
                            expression,
                            (original, copy) -> {
                                Optional.ofNullable(byStructure.get(original))
                                        .ifPresent(all -> noted.put(identity(original), all));
                                return copy;
                            });
        }
    }

    /** Notes a call, which can be a literal with more digits than a float has. */
    void noteCall(FunctionCall call) {
        isEmpty &= digits(call, vocabulary).isEmpty();
    }

    /**
     * The exact value of a {@link FunctionLibrary#LONG_FLOAT} literal, if the graph has decimals.
     */
    static Optional<BigDecimal> digits(Expression node, GraphVocabulary vocabulary) {
        return node instanceof FunctionCall(String name, _, List<Expression> arguments, _)
                        && name.equals(FunctionLibrary.LONG_FLOAT)
                        && arguments.getFirst() instanceof Literal(BigDecimal number)
                        && vocabulary.declares("Decimal")
                ? Optional.of(number)
                : Optional.empty();
    }

    /** The types of a shape, or of its elements, that come from the schema. */
    private static List<Shape.Type> declared(Shape shape) {
        return types(shape).stream().filter(each -> !each.declared().isEmpty()).toList();
    }

    private static List<Shape.Type> types(Shape shape) {
        return (shape instanceof Shape.ListOf ? shape.element() : shape).types(Map.of());
    }

    /** How a value is converted for a comparison with a property; empty if it need not be. */
    private Optional<Coercion> toward(Shape property, Shape value) {
        List<Shape.Type> targets = declared(property);
        List<Shape.Type> own = types(value);
        if (!own.isEmpty() && declared(value).size() == own.size()) {
            return Optional.empty();
        }
        if (isJson(property)) {
            return Optional.of(Coercion.JSON).filter(_ -> !isJson(value) && mayBeDecimal(own));
        }
        return targets.stream()
                .filter(type ->
                        switch (type.declared()) {
                            case TIME, "Uuid", "F32" -> true;
                            case "F64" -> mayBeDecimal(own);
                            default -> type.name().equals("VECTOR");
                        })
                // Skip a type if another target has the same Cypher type, but needs another
                // conversion.
                .filter(type ->
                        targets.stream()
                                .allMatch(
                                        each -> each.equals(type) || !Mismatch.isSame(each, type)))
                .findFirst()
                .map(this::withinType);
    }

    private static boolean isJson(Shape shape) {
        return (shape instanceof Shape.ListOf list ? list.element() : shape) instanceof Shape.Json;
    }

    private static boolean mayBeDecimal(List<Shape.Type> types) {
        return types.isEmpty() || types.stream().anyMatch(each -> each.name().equals("DECIMAL"));
    }

    private Coercion withinType(Shape.Type target) {
        String type = target.name();
        UnaryOperator<Object> conversion = vocabulary.conversion(target.declared());
        return new Coercion(
                target.declared(),
                value -> {
                    String own = ValueTypes.name(value);
                    return own.equals(type)
                                    || value instanceof List
                                    || (NUMBERS.contains(own) && NUMBERS.contains(type))
                            ? conversion.apply(value)
                            : value;
                });
    }

    /** The query or clause with the conversions. */
    public <T> T applyTo(T tree) {
        return isEmpty ? tree : QueryTree.replace(tree, this::rewritten);
    }

    private Expression rewritten(Expression original, Expression copy) {
        List<Expression> operands = new ArrayList<>(operands(copy));
        List<Optional<Coercion>> all = noted.get(identity(original));
        if (all == null || all.size() != operands.size()) {
            return digits(original, vocabulary).<Expression>map(Literal::new).orElse(copy);
        }
        for (int i = 0; i < operands.size(); i++) {
            operands.set(i, converted(operands.get(i), all.get(i).orElse(null)));
        }
        return with(copy, operands);
    }

    private static Expression converted(Expression value, @Nullable Coercion coercion) {
        if (coercion == null) {
            return value;
        }
        // A Json literal is not folded, because MERGE writes its unconverted value.
        boolean folds = !coercion.equals(Coercion.JSON);
        if (folds
                && value instanceof ListLiteral(var items)
                && !coercion.type().startsWith("Vector")) {
            return new ListLiteral(items.stream().map(each -> converted(each, coercion)).toList());
        }
        if (folds && value instanceof Literal(Object constant)) {
            Object result = coercion.apply(constant);
            if (Objects.equals(result, constant)
                    || result instanceof Number
                    || result instanceof String) {
                return new Literal(result);
            }
        }
        return new FunctionCall(
                FunctionLibrary.AS_STORED,
                false,
                List.of(value, new Literal(coercion)),
                Position.START);
    }

    private static Expression with(Expression node, List<Expression> operands) {
        return switch (node) {
            case Comparison(_, var operators, Position at) ->
                    new Comparison(operands, operators, at);
            case BinaryOperation(var operator, _, _, Position at) ->
                    new BinaryOperation(operator, operands.getFirst(), operands.getLast(), at);
            case CaseExpression(_, var branches, Expression otherwise) -> {
                var all = new ArrayList<CaseExpression.Branch>();
                branches.forEach(each ->
                        all.add(
                                new CaseExpression.Branch(
                                        operands.get(all.size() + 1), each.result())));
                yield new CaseExpression(operands.getFirst(), all, otherwise);
            }
            case MapLiteral(var entries) -> {
                var all = new LinkedHashMap<String, Expression>();
                entries.keySet().forEach(name -> all.put(name, operands.get(all.size())));
                yield new MapLiteral(all);
            }
            default -> node;
        };
    }
}
