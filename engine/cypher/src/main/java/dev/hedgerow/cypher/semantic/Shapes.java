package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.UnaryOperator;
import dev.hedgerow.cypher.function.FunctionLibrary;
import dev.hedgerow.cypher.value.Budget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Infers the {@link Shape} of an expression that has passed its other checks. */
record Shapes(TypeGraph schema, Budget budget) {
    private static final Set<String> SIMPLE =
            Set.of(
                    "BOOLEAN,INTEGER,FLOAT,NUMBER,STRING,DATE,LOCAL TIME,ZONED TIME,LOCAL DATETIME,ZONED DATETIME,DURATION,POINT,VECTOR"
                            .split(",", -1));

    Shape of(Expression expression, Variables variables) {
        if (schema.isEmpty()) {
            return Shape.UNKNOWN;
        }
        budget.step(16);
        return switch (expression) {
            case Literal(Object value) -> value == null ? Shape.UNKNOWN : constant(value);
            case Expression.Parameter(String name, _) -> new Shape.Given(name, List.of());
            case Expression.Variable(String name, _) -> variables.shape(name);
            case Expression.PropertyAccess(Expression target, String name, _) ->
                    property(of(target, variables), name);
            case Expression.Subscript(Expression target, Literal(String name), _) ->
                    property(of(target, variables), name);
            case Expression.Subscript(Expression target, Literal(Long _), _) ->
                    of(target, variables).element();
            case Expression.Subscript(Expression target, _, _) ->
                    switch (of(target, variables)) {
                        case Shape.ListOf list -> list.element();
                        case Shape.Json json -> json;
                        default -> Shape.UNKNOWN;
                    };
            case Expression.MapLiteral(var entries) -> {
                var fields = new HashMap<String, Shape>();
                entries.forEach((name, value) -> fields.put(name, stored(of(value, variables))));
                yield new Shape.MapOf(fields, Shape.UNKNOWN);
            }
            case Expression.MapProjection projection -> projected(projection, variables);
            case Expression.CaseExpression(_, var branches, Expression otherwise) ->
                    stored(
                            any(
                                    Stream.concat(
                                                    branches.stream()
                                                            .map(
                                                                    Expression.CaseExpression.Branch
                                                                            ::result),
                                                    Stream.ofNullable(otherwise))
                                            .filter(each -> !each.equals(new Literal(null)))
                                            .toList(),
                                    variables));
            case Expression.ListLiteral(var items) -> list(any(items, variables));
            case FunctionCall call -> call(call, variables);
            case BinaryOperation operation when operation.operator().isArithmetic() ->
                    arithmetic(operation, variables);
            case Expression.UnaryOperation(var operator, Literal(Number value), _)
                    when operator == UnaryOperator.NEGATE ->
                    constant(value);
            case Expression.CountAll _ -> Shape.named("INTEGER");
            default -> Shape.UNKNOWN;
        };
    }

    private Shape projected(Expression.MapProjection projection, Variables variables) {
        var fields = new HashMap<String, Shape>();
        Shape rest = Shape.UNKNOWN;
        for (Expression.MapProjection.Item item : projection.items()) {
            if (item instanceof Expression.MapProjection.Entry(String name, Expression value)) {
                fields.put(name, stored(of(value, variables)));
            } else if (of(projection.target(), variables) instanceof Shape.Entity entity) {
                rest = entity;
            }
        }
        return new Shape.MapOf(fields, rest);
    }

    /** Keeps only what the schema declares. So maps are not nested, which bounds their depth. */
    private static Shape stored(Shape shape) {
        boolean isStored =
                switch (shape instanceof Shape.ListOf list ? list.element() : shape) {
                    case Shape.Entity _, Shape.Json _ -> true;
                    case Shape.Simple(var types) ->
                            types.stream().noneMatch(each -> each.declared().isEmpty());
                    default -> false;
                };
        return isStored ? shape : Shape.UNKNOWN;
    }

    private static Shape constant(Object value) {
        return new Shape.Simple(List.of(Shape.Type.of(value)));
    }

    /** Lists of lists are not followed, which bounds the depth of a shape. */
    private static Shape list(Shape element) {
        return new Shape.ListOf(element instanceof Shape.ListOf ? Shape.UNKNOWN : element);
    }

    private Shape any(List<Expression> expressions, Variables variables) {
        return expressions.isEmpty() || expressions.size() > Shape.VALUES_MAX
                ? Shape.UNKNOWN
                : expressions.stream()
                        .map(each -> of(each, variables))
                        .reduce(Shape::or)
                        .orElseThrow();
    }

    private Shape property(Shape owner, String name) {
        return switch (owner) {
            case Shape.Entity entity -> schema.property(entity, name);
            case Shape.MapOf(var fields, Shape rest) ->
                    fields.getOrDefault(name, property(rest, name));
            case Shape.Json json -> json;
            case Shape.Given given when !name.equals(Shape.Given.EACH) -> given.then(name);
            default ->
                    is(owner, Shapes::isDated) && !name.matches("(?i)timezone|offset")
                            ? Shape.named("INTEGER")
                            : Shape.UNKNOWN;
        };
    }

    private Shape call(FunctionCall call, Variables variables) {
        List<Expression> arguments = call.arguments();
        if (Coercions.digits(call, schema.vocabulary()).isPresent()) {
            return Shape.named("DECIMAL");
        }
        return switch (call.name()) {
            case "min", "max", "coalesce" -> any(arguments, variables);
            case "properties" ->
                    any(arguments, variables) instanceof Shape.Entity entity
                            ? new Shape.MapOf(Map.of(), entity)
                            : Shape.UNKNOWN;
            case "collect" -> list(any(arguments, variables));
            case "head", "last" ->
                    any(arguments, variables) instanceof Shape.ListOf list
                            ? list.element()
                            : Shape.UNKNOWN;
            case "split", "labels", "keys" -> list(Shape.named("STRING"));
            case "nodes" -> list(schema.all(true));
            case "relationships" -> list(schema.all(false));
            case "datetime" -> Shape.named("ZONED DATETIME");
            default ->
                    FunctionLibrary.signature(call.name())
                            .map(each -> result(call.name(), each.resultType()))
                            .orElse(Shape.UNKNOWN);
        };
    }

    /** The shape of what a function or procedure declares. APOC has entities outside the schema. */
    Shape result(String routine, String type) {
        if (schema.isEmpty() || routine.startsWith("apoc.")) {
            return Shape.UNKNOWN;
        }
        return switch (type) {
            case "NODE", "RELATIONSHIP" -> schema.all(type.equals("NODE"));
            default -> SIMPLE.contains(type) ? Shape.named(type) : Shape.UNKNOWN;
        };
    }

    private Shape arithmetic(BinaryOperation operation, Variables variables) {
        Shape left = of(operation.left(), variables);
        Shape right = of(operation.right(), variables);
        if (is(left, Shape.Type::isNumber) && is(right, Shape.Type::isNumber)) {
            return Shape.named("NUMBER");
        }
        if (operation.operator() == BinaryOperator.ADD
                && is(left, Shapes::isString)
                && is(right, Shapes::isString)) {
            return Shape.named("STRING");
        }
        boolean shifts =
                operation.operator() == BinaryOperator.ADD
                        || operation.operator() == BinaryOperator.SUBTRACT;
        return shifts && is(left, Shapes::isDated) && is(right, it -> it.name().equals("DURATION"))
                ? left.types(Map.of()).stream()
                        .<Shape>map(each ->
                                new Shape.Simple(
                                        List.of(
                                                new Shape.Type(
                                                        each.name(), each.declared(), null))))
                        .reduce(Shape::or)
                        .orElseThrow()
                : Shape.UNKNOWN;
    }

    private static boolean isString(Shape.Type type) {
        return type.name().equals("STRING");
    }

    private static boolean isDated(Shape.Type type) {
        return type.name().contains("DATE");
    }

    private static boolean is(Shape shape, Predicate<Shape.Type> condition) {
        return shape instanceof Shape.Simple(var types) && types.stream().allMatch(condition);
    }
}
