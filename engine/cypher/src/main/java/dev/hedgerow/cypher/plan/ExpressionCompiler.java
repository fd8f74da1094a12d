package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.CaseExpression;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.CountAll;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.LabelPredicate;
import dev.hedgerow.cypher.ast.Expression.ListComprehension;
import dev.hedgerow.cypher.ast.Expression.ListLiteral;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.MapLiteral;
import dev.hedgerow.cypher.ast.Expression.MapProjection;
import dev.hedgerow.cypher.ast.Expression.Parameter;
import dev.hedgerow.cypher.ast.Expression.PatternComprehension;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Quantifier;
import dev.hedgerow.cypher.ast.Expression.Reduce;
import dev.hedgerow.cypher.ast.Expression.Slice;
import dev.hedgerow.cypher.ast.Expression.Subquery;
import dev.hedgerow.cypher.ast.Expression.Subscript;
import dev.hedgerow.cypher.ast.Expression.UnaryOperation;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.ExpressionText;
import dev.hedgerow.cypher.ast.LabelExpression;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.UnaryOperator;
import dev.hedgerow.cypher.execution.CompiledExpression;
import dev.hedgerow.cypher.execution.Conditions;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.Slot;
import dev.hedgerow.cypher.join.Connected;
import dev.hedgerow.cypher.optimizer.ReferencedVariables;
import dev.hedgerow.cypher.predicate.EntityProperty;
import dev.hedgerow.cypher.predicate.OperatorCompiler;
import dev.hedgerow.cypher.semantic.ExpressionPositions;
import dev.hedgerow.cypher.value.Coercion;
import dev.hedgerow.cypher.value.Comparisons;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.Lists;
import dev.hedgerow.cypher.value.MapValue;
import dev.hedgerow.cypher.value.NumberOperations;
import dev.hedgerow.cypher.value.Properties;
import dev.hedgerow.cypher.value.ValueFormat;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compiles expressions into trees of evaluators (closure generation: Feeley and Lapalme, 1987). */
final class ExpressionCompiler {
    /** The work for an expression, in steps of the budget. */
    private static final int EXPRESSION_STEPS = 16;

    private final PlanContext context;
    private final SubqueryCompiler subqueries;
    private final CallCompiler calls;
    private final OperatorCompiler operators;

    /** Whether the expression is a part of a constant, so that it is constant too. */
    private boolean inConstant;

    /** The number of subexpressions so far. Its growth during a loop body is that body's cost. */
    private int compiled;

    ExpressionCompiler(PlanContext context, QueryPlanner queries) {
        this.context = context;
        this.subqueries = new SubqueryCompiler(context, queries);
        this.calls = new CallCompiler();
        this.operators = new OperatorCompiler(context::vector, context::constant);
    }

    /** Translates a condition, whose value can have a wrong type. */
    CompiledExpression condition(Expression expression, Scope scope) {
        CompiledExpression condition = compile(expression, scope);
        return new CompiledExpression(
                new PositionedEvaluator(condition.evaluator(), ExpressionPositions.of(expression)),
                condition.reads(),
                condition.text());
    }

    /** Translates an expression. */
    CompiledExpression compile(Expression expression, Scope scope) {
        var reads = new BitSet();
        Evaluator evaluator = compile(expression, scope, reads);
        boolean hasPlace =
                expression instanceof Literal
                        || expression instanceof Variable
                        || expression instanceof PropertyAccess
                        || expression instanceof FunctionCall;
        return new CompiledExpression(
                hasPlace
                        ? evaluator
                        : new PositionedEvaluator(evaluator, ExpressionPositions.of(expression)),
                reads,
                ExpressionText.of(expression));
    }

    private @Nullable Evaluator optional(
            @Nullable Expression expression, Scope scope, BitSet reads) {
        return expression == null ? null : compile(expression, scope, reads);
    }

    private List<Evaluator> all(List<Expression> expressions, Scope scope, BitSet reads) {
        return expressions.stream().map(each -> compile(each, scope, reads)).toList();
    }

    /**
     * @param reads gets the slots that the expression reads
     */
    private Evaluator compile(Expression expression, Scope scope, BitSet reads) {
        context.budget().step(EXPRESSION_STEPS);
        compiled++;
        boolean outermost = !inConstant && ConstantEvaluator.isConstant(expression);
        inConstant |= outermost;
        Evaluator evaluator = evaluator(expression, scope, reads);
        boolean keep = inConstant && ConstantEvaluator.needsWork(expression);
        inConstant &= !outermost;
        return keep ? new ConstantEvaluator(context.constant(), evaluator, false) : evaluator;
    }

    private Evaluator evaluator(Expression expression, Scope scope, BitSet reads) {
        return switch (expression) {
            case Literal(Object value) -> (_, _, _) -> value;
            case Parameter(String name, _) -> (execution, _, _) -> execution.parameter(name);
            case Variable(String name, _) -> {
                Slot slot = scope.slot(name);
                reads.set(slot.index());
                yield VariableEvaluators.variable(slot);
            }
            case PropertyAccess property -> property(property, scope, reads);
            case Subscript(Expression target, Expression index, _) -> {
                Evaluator list = compile(target, scope, reads);
                Evaluator place = compile(index, scope, reads);
                yield (x, batch, row) -> {
                    Object container = list.value(x, batch, row);
                    Object key = place.value(x, batch, row);
                    x.budget().visit(key);
                    return Properties.element(container, key);
                };
            }
            case Slice slice -> slice(slice, scope, reads);
            case ListLiteral(List<Expression> items) -> list(all(items, scope, reads));
            case MapLiteral map -> map(map, scope, reads);
            case BinaryOperation operation -> binary(operation, scope, reads);
            case Comparison comparison ->
                    operators.comparison(
                            comparison, all(comparison.terms(), scope, reads), scope::slot);
            case UnaryOperation operation -> unary(operation, scope, reads);
            case LabelPredicate(Expression target, LabelExpression labels, _) -> {
                Evaluator entity = compile(target, scope, reads);
                yield (x, batch, row) -> hasLabels(entity.value(x, batch, row), labels);
            }
            case CaseExpression cases -> cases(cases, scope, reads);
            case ListComprehension list -> comprehension(list, scope, reads);
            case Quantifier quantifier -> quantifier(quantifier, scope, reads);
            case Reduce reduce -> reduce(reduce, scope, reads);
            case MapProjection projection -> projection(projection, scope, reads);
            case FunctionCall call -> call(call, scope, reads);
            case PatternComprehension list -> subqueries.compile(list, scope, reads);
            case Subquery subquery -> subquery(subquery, scope, reads);
            case CountAll _ ->
                    throw CypherError.INVALID_AGGREGATION.of(
                            "count(*) cannot be used here. Compute it in WITH or RETURN.");
        };
    }

    private Evaluator comprehension(ListComprehension list, Scope scope, BitSet reads) {
        Slot slot = context.slot(Slot.Kind.VALUE);
        Scope inner = scope.with(list.variable().name(), slot);
        Evaluator elements = listOperand(list.list(), scope, reads);
        int before = compiled;
        Evaluator where = optional(list.where(), inner, reads);
        Evaluator result = optional(list.result(), inner, reads);
        reads.clear(slot.index());
        return new ListEvaluators.Comprehension(slot, elements, where, result, costSince(before));
    }

    private Evaluator quantifier(Quantifier quantifier, Scope scope, BitSet reads) {
        Slot slot = context.slot(Slot.Kind.VALUE);
        Scope inner = scope.with(quantifier.variable().name(), slot);
        Evaluator elements = listOperand(quantifier.list(), scope, reads);
        int before = compiled;
        Evaluator where = optional(quantifier.where(), inner, reads);
        reads.clear(slot.index());
        return new ListEvaluators.Quantified(
                quantifier.kind(), slot, elements, where, costSince(before));
    }

    /** As in Neo4j, a parameter is never a list of one, because its caller has made a mistake. */
    private Evaluator listOperand(Expression list, Scope scope, BitSet reads) {
        if (!(list instanceof Parameter(String name, Position at))) {
            return compile(list, scope, reads);
        }
        return (execution, _, _) -> {
            Object value = execution.parameter(name);
            if (value != null && !(Lists.view(value) instanceof List)) {
                throw CypherError.INVALID_ARGUMENT_TYPE.at(
                        at,
                        CypherError.Type.TYPE,
                        "The parameter $%s must be a list, got %s."
                                .formatted(name, ValueFormat.described(value)));
            }
            return value;
        };
    }

    private int costSince(int before) {
        return Math.max(1, compiled - before);
    }

    private Evaluator call(FunctionCall call, Scope scope, BitSet reads) {
        if (ReferencedVariables.isRandom(call)) {
            context.addRandomCall();
        }
        if (call.arguments().size() == 2
                && call.arguments().getLast() instanceof Literal(Coercion coercion)) {
            return new CoercionEvaluator(
                    context.constant(),
                    compile(call.arguments().getFirst(), scope, reads),
                    coercion);
        }
        return calls.compile(call, all(call.arguments(), scope, reads));
    }

    /** A subquery that reads no variable of the row has the same result for all rows. */
    private Evaluator subquery(Subquery subquery, Scope scope, BitSet reads) {
        int randomCalls = context.randomCalls();
        var outer = new BitSet();
        Evaluator evaluator = subqueries.compile(subquery, scope, outer);
        reads.or(outer);
        return outer.isEmpty() && randomCalls == context.randomCalls()
                ? new ConstantEvaluator(context.constant(), evaluator, true)
                : evaluator;
    }

    private Evaluator property(PropertyAccess property, Scope scope, BitSet reads) {
        String name = property.property();
        if (property.target() instanceof Variable(String variable, _)) {
            Slot slot = scope.slot(variable);
            if (slot.isEntity()) {
                reads.set(slot.index());
                boolean node = slot.kind() == Slot.Kind.NODE;
                return new EntityProperty(slot, context.property(node, name));
            }
        }
        Evaluator target = compile(property.target(), scope, reads);
        return (x, batch, row) -> Properties.get(target.value(x, batch, row), name);
    }

    private Evaluator slice(Slice slice, Scope scope, BitSet reads) {
        Evaluator target = listOperand(slice.target(), scope, reads);
        Evaluator from = optional(slice.from(), scope, reads);
        Evaluator to = optional(slice.to(), scope, reads);
        return (x, batch, row) ->
                ListEvaluators.slice(
                        target.value(x, batch, row),
                        from == null ? (Object) 0L : from.value(x, batch, row),
                        to == null ? (Object) (long) Integer.MAX_VALUE : to.value(x, batch, row),
                        x.budget());
    }

    private static Evaluator list(List<Evaluator> items) {
        return (x, batch, row) -> {
            var list = new ListValue();
            for (Evaluator item : items) {
                list.append(item.value(x, batch, row), x.budget());
            }
            return list;
        };
    }

    private Evaluator map(MapLiteral map, Scope scope, BitSet reads) {
        var entries = new LinkedHashMap<String, Evaluator>();
        map.entries().forEach((key, value) -> entries.put(key, compile(value, scope, reads)));
        return (x, batch, row) -> {
            var result = new MapValue();
            entries.forEach(
                    (key, value) -> result.put(key, value.value(x, batch, row), x.budget()));
            return result;
        };
    }

    private Evaluator binary(BinaryOperation operation, Scope scope, BitSet reads) {
        Evaluator left = compile(operation.left(), scope, reads);
        BinaryOperator operator = operation.operator();
        Evaluator right =
                operator == BinaryOperator.IN
                        ? listOperand(operation.right(), scope, reads)
                        : compile(operation.right(), scope, reads);
        return switch (operator) {
            case AND ->
                    (x, batch, row) -> {
                        x.budget().step();
                        Boolean first = Conditions.truth(left.value(x, batch, row));
                        if (first != null && !first) {
                            return false;
                        }
                        Boolean second = Conditions.truth(right.value(x, batch, row));
                        if (second != null && !second) {
                            return false;
                        }
                        return first == null ? null : second;
                    };
            case OR ->
                    (x, batch, row) -> {
                        x.budget().step();
                        Boolean first = Conditions.truth(left.value(x, batch, row));
                        if (first != null && first) {
                            return true;
                        }
                        Boolean second = Conditions.truth(right.value(x, batch, row));
                        if (second != null && second) {
                            return true;
                        }
                        return first == null ? null : second;
                    };
            case XOR ->
                    (x, batch, row) -> {
                        Boolean first = Conditions.truth(left.value(x, batch, row));
                        Boolean second = Conditions.truth(right.value(x, batch, row));
                        if (first == null || second == null) {
                            return null;
                        }
                        return !first.equals(second);
                    };
            case MATCHES ->
                    (x, batch, row) ->
                            x.context()
                                    .patterns()
                                    .matches(left.value(x, batch, row), right.value(x, batch, row));
            default -> operators.binary(operation, left, right);
        };
    }

    private Evaluator unary(UnaryOperation operation, Scope scope, BitSet reads) {
        Evaluator operand = compile(operation.operand(), scope, reads);
        if (operation.operator() == UnaryOperator.NOT && operand instanceof Connected connected) {
            return connected.negated();
        }
        return switch (operation.operator()) {
            case IS_NULL -> (x, batch, row) -> operand.value(x, batch, row) == null;
            case IS_NOT_NULL -> (x, batch, row) -> operand.value(x, batch, row) != null;
            case NOT ->
                    (x, batch, row) -> {
                        Boolean truth = Conditions.truth(operand.value(x, batch, row));
                        return truth == null ? null : (Boolean) !truth;
                    };
            case NEGATE -> (x, batch, row) -> signed(operand.value(x, batch, row), true);
            case PLUS -> (x, batch, row) -> signed(operand.value(x, batch, row), false);
        };
    }

    private static @Nullable Object signed(@Nullable Object value, boolean negative) {
        return switch (value) {
            case null -> null;
            case Number number -> negative ? NumberOperations.negate(number) : number;
            case dev.hedgerow.kernel.DurationValue duration ->
                    negative ? duration.negated() : duration;
            default ->
                    throw CypherError.INVALID_ARGUMENT_TYPE.of(
                            "Unary + and - need a number or a duration, got %s."
                                    .formatted(ValueFormat.described(value)));
        };
    }

    private static @Nullable Object hasLabels(@Nullable Object entity, LabelExpression labels) {
        return switch (entity) {
            case null -> null;
            case NodeValue node -> labels.matches(node.labels());
            case RelationshipValue relationship -> labels.matches(Set.of(relationship.type()));
            default ->
                    throw CypherError.INVALID_ARGUMENT_TYPE.of(
                            "Cannot test the labels of %s: expected a node or a relationship."
                                    .formatted(ValueFormat.described(entity)));
        };
    }

    private Evaluator cases(CaseExpression cases, Scope scope, BitSet reads) {
        Evaluator subject = optional(cases.subject(), scope, reads);
        Evaluator otherwise = optional(cases.otherwise(), scope, reads);
        List<Evaluator> conditions =
                cases.branches().stream()
                        .map(each -> compile(each.condition(), scope, reads))
                        .toList();
        List<Evaluator> results =
                cases.branches().stream()
                        .map(each -> compile(each.result(), scope, reads))
                        .toList();
        return (x, batch, row) -> {
            Object wanted = subject == null ? null : subject.value(x, batch, row);
            for (int i = 0; i < conditions.size(); i++) {
                x.budget().visit(wanted);
                Object condition = conditions.get(i).value(x, batch, row);
                boolean holds =
                        subject == null
                                ? Conditions.isTrue(condition)
                                : Conditions.isTrue(Comparisons.equal(wanted, condition));
                if (holds) {
                    return results.get(i).value(x, batch, row);
                }
            }
            return otherwise == null ? null : otherwise.value(x, batch, row);
        };
    }

    private Evaluator reduce(Reduce reduce, Scope scope, BitSet reads) {
        Slot accumulator = context.slot(Slot.Kind.VALUE);
        Slot element = context.slot(Slot.Kind.VALUE);
        Scope inner =
                scope.with(reduce.accumulator().name(), accumulator)
                        .with(reduce.variable().name(), element);
        Evaluator initial = compile(reduce.initial(), scope, reads);
        Evaluator list = listOperand(reduce.list(), scope, reads);
        int before = compiled;
        Evaluator step = compile(reduce.step(), inner, reads);
        reads.clear(accumulator.index());
        reads.clear(element.index());
        return new ListEvaluators.Reduction(
                accumulator, initial, element, list, step, costSince(before));
    }

    private Evaluator projection(MapProjection projection, Scope scope, BitSet reads) {
        Evaluator target = compile(projection.target(), scope, reads);
        var entries = new ArrayList<Evaluator>();
        var names = new ArrayList<String>();
        for (MapProjection.Item item : projection.items()) {
            names.add(item instanceof MapProjection.Entry(String key, _) ? key : "");
            entries.add(
                    item instanceof MapProjection.Entry(_, Expression value)
                            ? compile(value, scope, reads)
                            : target);
        }
        List<MapProjection.Item> items = projection.items();
        // an entry wins over a property of the same name, wherever .* stands
        boolean all = items.contains(new MapProjection.AllProperties());
        return (x, batch, row) -> {
            Object entity = target.value(x, batch, row);
            if (entity == null) {
                return null;
            }
            var map = new MapValue();
            if (all) {
                map.putAll(Properties.all(entity), x.budget());
            }
            for (int i = 0; i < items.size(); i++) {
                if (items.get(i) instanceof MapProjection.Entry) {
                    map.put(names.get(i), entries.get(i).value(x, batch, row), x.budget());
                }
            }
            return map;
        };
    }
}
