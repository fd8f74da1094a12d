package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.CaseExpression;
import dev.hedgerow.cypher.ast.Expression.CaseExpression.Branch;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.CountAll;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.ListComprehension;
import dev.hedgerow.cypher.ast.Expression.ListLiteral;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.MapProjection;
import dev.hedgerow.cypher.ast.Expression.PatternComprehension;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Quantifier;
import dev.hedgerow.cypher.ast.Expression.QuantifierKind;
import dev.hedgerow.cypher.ast.Expression.Reduce;
import dev.hedgerow.cypher.ast.Expression.Subquery;
import dev.hedgerow.cypher.ast.Expression.SubqueryKind;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.function.FunctionLibrary;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.Nullable;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.BooleanLiteralContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CaseExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CollectExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CountExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CountStarContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ExistsExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.Expression1Context;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ExtendedCaseAlternativeContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ExtendedCaseExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ExtendedWhenContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.FunctionInvocationContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.KeywordLiteralContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ListComprehensionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ListItemsPredicateContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ListLiteralContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.LiteralContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.MapProjectionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.MapProjectionElementContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.NumericLiteralContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.OtherLiteralContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ParameterContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ParenthesizedExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PatternComprehensionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.PatternExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ReduceExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.StringsLiteralContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.TrimFunctionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.VariableContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.WhenAdvancedComparisonContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.WhenEqualsContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.WhenSimpleComparisonContext;

/** Builds literals, calls, comprehensions, subqueries and other expressions without operators. */
final class AtomBuilder {
    private final ClauseBuilder clauses;
    private final PatternBuilder patterns;
    private final ExpressionBuilder expressions;

    AtomBuilder(ClauseBuilder clauses, PatternBuilder patterns, ExpressionBuilder expressions) {
        this.clauses = clauses;
        this.patterns = patterns;
        this.expressions = expressions;
    }

    Expression expression(Expression1Context context) {
        var child = (ParserRuleContext) context.getChild(0);
        Position position = SourcePositions.of(context);
        return switch (child) {
            case LiteralContext literal -> literal(literal);
            case ParameterContext parameter -> ExpressionBuilder.parameter(parameter);
            case VariableContext variable -> ExpressionBuilder.variable(variable);
            case ParenthesizedExpressionContext inner -> expressions.expression(inner.expression());
            case ListLiteralContext list ->
                    new ListLiteral(
                            list.expression().stream().map(expressions::expression).toList());
            case CountStarContext _ -> new CountAll();
            case FunctionInvocationContext call -> call(call);
            case TrimFunctionContext trim -> trim(trim);
            case CaseExpressionContext cases -> cases(cases);
            case ExtendedCaseExpressionContext cases -> cases(cases);
            case ListComprehensionContext list ->
                    new ListComprehension(
                            ExpressionBuilder.variable(list.variable()),
                            expressions.expression(list.expression(0)),
                            expressions.optional(list.whereExp),
                            expressions.optional(list.barExp));
            case ListItemsPredicateContext items ->
                    new Quantifier(
                            QuantifierKind.valueOf(
                                    items.getChild(0).getText().toUpperCase(Locale.ROOT)),
                            ExpressionBuilder.variable(items.variable()),
                            expressions.expression(items.inExp),
                            expressions.optional(items.whereExp));
            case ReduceExpressionContext reduce ->
                    new Reduce(
                            ExpressionBuilder.variable(reduce.variable(0)),
                            expressions.expression(reduce.expression(0)),
                            ExpressionBuilder.variable(reduce.variable(1)),
                            expressions.expression(reduce.expression(1)),
                            expressions.expression(reduce.expression(2)));
            case MapProjectionContext projection -> projection(projection);
            default -> subquery(child, position);
        };
    }

    private Expression subquery(ParserRuleContext context, Position position) {
        return switch (context) {
            case PatternExpressionContext pattern ->
                    new Subquery(
                            SubqueryKind.PATTERN,
                            match(
                                    List.of(
                                            patterns.chain(
                                                    null,
                                                    pattern.pathPatternNonEmpty(),
                                                    Pattern.Mode.TRAIL)),
                                    null,
                                    position),
                            position);
            case PatternComprehensionContext list ->
                    new PatternComprehension(
                            patterns.chain(
                                    list.variable() == null
                                            ? null
                                            : ExpressionBuilder.name(list.variable()),
                                    list.pathPatternNonEmpty(),
                                    Pattern.Mode.TRAIL),
                            expressions.optional(list.whereExp),
                            expressions.expression(list.barExp));
            case ExistsExpressionContext exists ->
                    new Subquery(
                            SubqueryKind.EXISTS,
                            exists.patternList() == null
                                    ? clauses.query(exists.queryWithLocalDefinitions())
                                    : match(
                                            patterns.patterns(
                                                    exists.patternList(), exists.matchMode()),
                                            clauses.where(exists.whereClause()),
                                            position),
                            position);
            case CountExpressionContext count ->
                    new Subquery(
                            SubqueryKind.COUNT,
                            count.patternList() == null
                                    ? clauses.query(count.queryWithLocalDefinitions())
                                    : match(
                                            patterns.patterns(
                                                    count.patternList(), count.matchMode()),
                                            clauses.where(count.whereClause()),
                                            position),
                            position);
            case CollectExpressionContext collect ->
                    new Subquery(
                            SubqueryKind.COLLECT,
                            clauses.query(collect.queryWithLocalDefinitions()),
                            position);
            default -> new SpecialForms(patterns, expressions).expression(context, position);
        };
    }

    private static Query match(
            List<Pattern> patterns, @Nullable Expression where, Position position) {
        var match = new Clause.Match(false, patterns, where, position);
        return new Query(List.of(new Query.Part(List.of(match))), false);
    }

    private Expression literal(LiteralContext context) {
        Position position = SourcePositions.of(context);
        return switch (context) {
            case NumericLiteralContext number -> Literals.numeric(number.getText(), position);
            case StringsLiteralContext text -> new Literal(Literals.text(text.getText(), position));
            case BooleanLiteralContext truth -> new Literal(truth.TRUE() != null);
            case KeywordLiteralContext word -> {
                if (word.NULL() != null) {
                    yield new Literal(null);
                }
                yield new Literal(word.NAN() != null ? Double.NaN : Double.POSITIVE_INFINITY);
            }
            case OtherLiteralContext map -> expressions.map(map.map());
            default -> throw SourcePositions.unsupported(context);
        };
    }

    private Expression call(FunctionInvocationContext context) {
        String name =
                ExpressionBuilder.qualified(
                        context.functionName().namespace(),
                        context.functionName().symbolicNameString());
        List<Expression> arguments =
                context.functionArgument().stream()
                        .map(each -> expressions.expression(each.expression()))
                        .toList();
        Position position = SourcePositions.of(context);
        if (arguments.isEmpty() && Set.of("linenumber", "file").contains(Keywords.lower(name))) {
            return clauses.calls().csvFunction(Keywords.lower(name), position);
        }
        if (name.equalsIgnoreCase("exists")
                && context.DISTINCT() == null
                && arguments.size() == 1
                && arguments.getFirst() instanceof Subquery pattern
                && pattern.kind() == SubqueryKind.PATTERN) {
            // a pattern is a boolean only as the operand of a logical operator
            return ExpressionBuilder.negated(
                    true, ExpressionBuilder.negated(true, pattern, position), position);
        }
        String canonical = FunctionLibrary.canonical(Keywords.lower(name));
        // the error about an unknown function quotes it as it is written
        return new FunctionCall(
                FunctionLibrary.signature(canonical).isPresent() ? canonical : name,
                context.DISTINCT() != null,
                arguments,
                position);
    }

    private Expression trim(TrimFunctionContext context) {
        String name =
                context.LEADING() != null ? "ltrim" : context.TRAILING() != null ? "rtrim" : "trim";
        var arguments = new ArrayList<Expression>();
        arguments.add(expressions.expression(context.trimSource));
        if (context.trimCharacterString != null) {
            arguments.add(expressions.expression(context.trimCharacterString));
        }
        return new FunctionCall(name, false, arguments, SourcePositions.of(context));
    }

    private Expression cases(CaseExpressionContext context) {
        List<Branch> branches =
                context.caseAlternative().stream()
                        .map(each ->
                                new Branch(
                                        expressions.expression(each.expression(0)),
                                        expressions.expression(each.expression(1))))
                        .toList();
        return new CaseExpression(null, branches, expressions.optional(context.expression()));
    }

    /** A case with a subject. Branches with operators compare the subject themselves. */
    private Expression cases(ExtendedCaseExpressionContext context) {
        Expression subject = expressions.expression(context.expression(0));
        boolean plain =
                context.extendedCaseAlternative().stream()
                        .flatMap(each -> each.extendedWhen().stream())
                        .allMatch(WhenEqualsContext.class::isInstance);
        var branches = new ArrayList<Branch>();
        for (ExtendedCaseAlternativeContext each : context.extendedCaseAlternative()) {
            Expression result = expressions.expression(each.expression());
            for (ExtendedWhenContext when : each.extendedWhen()) {
                branches.add(new Branch(condition(subject, when, plain), result));
            }
        }
        return new CaseExpression(
                plain ? subject : null, branches, expressions.optional(context.elseExp));
    }

    private Expression condition(Expression subject, ExtendedWhenContext context, boolean plain) {
        return switch (context) {
            case WhenEqualsContext equals -> {
                Expression value = expressions.expression(equals.expression());
                yield plain ? value : comparison(subject, "=", value, context);
            }
            case WhenSimpleComparisonContext simple ->
                    comparison(
                            subject,
                            simple.getChild(0).getText(),
                            expressions.predicate(simple.expression7()),
                            context);
            case WhenAdvancedComparisonContext advanced ->
                    expressions.predicate(subject, advanced.comparisonExpression6());
            default -> throw SourcePositions.unsupported(context);
        };
    }

    private static Expression comparison(
            Expression left, String operator, Expression right, ParserRuleContext context) {
        return new Comparison(
                List.of(left, right),
                List.of(ExpressionBuilder.comparisonOperator(operator)),
                SourcePositions.of(context));
    }

    private Expression projection(MapProjectionContext context) {
        var target = ExpressionBuilder.variable(context.variable());
        var items = new ArrayList<MapProjection.Item>();
        for (MapProjectionElementContext each : context.mapProjectionElement()) {
            if (each.TIMES() != null) {
                items.add(new MapProjection.AllProperties());
            } else if (each.property() != null) {
                String name = ExpressionBuilder.nonEmpty(each.property().propertyKeyName());
                items.add(
                        new MapProjection.Entry(
                                name, new PropertyAccess(target, name, SourcePositions.of(each))));
            } else if (each.variable() != null) {
                items.add(
                        new MapProjection.Entry(
                                ExpressionBuilder.name(each.variable()),
                                ExpressionBuilder.variable(each.variable())));
            } else {
                items.add(
                        new MapProjection.Entry(
                                ExpressionBuilder.unquoted(each.propertyKeyName().getText()),
                                expressions.expression(each.expression())));
            }
        }
        return new MapProjection(target, items);
    }
}
