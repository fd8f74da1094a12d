package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.value.Budget;
import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.Nullable;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.AddPropContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CallClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CreateClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.DeleteClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.FilterClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ForeachClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.LetClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.LimitContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.MatchClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.MergeActionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.MergeClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.NodeLabelsContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.OrderByContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.OrderBySkipLimitClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ProcedureResultItemContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.QueryWithLocalDefinitionsContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.RegularQueryContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.RemoveClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.RemoveItemContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.RemoveLabelsContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.RemovePropContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ReturnBodyContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ReturnClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ReturnItemContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SetClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SetItemContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SetLabelsContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SetPropContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SetPropsContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SingleQueryContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SkipContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SubqueryClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SubqueryScopeContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.UnionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.UnwindClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.WhereClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.WithClauseContext;

/** Builds queries and clauses. */
final class ClauseBuilder {
    private static final int CLAUSES_MAX = 1_000;
    private static final int COLUMNS_MAX = 1_000;

    private final PatternBuilder patterns = new PatternBuilder(this);
    private final ExpressionBuilder expressions;
    private int clauses;

    /**
     * @param budget its deadline is the one for reading the text
     */
    ClauseBuilder(Budget budget) {
        this.expressions = new ExpressionBuilder(this, patterns, budget);
    }

    ExpressionBuilder expressions() {
        return expressions;
    }

    Query query(QueryWithLocalDefinitionsContext context) {
        if (!context.localDefinition().isEmpty()
                || context.nextStatement().regularQuery().size() != 1) {
            throw SourcePositions.unsupported(context);
        }
        RegularQueryContext query = context.nextStatement().regularQuery(0);
        UnionContext union = query.union();
        if (union == null) {
            throw SourcePositions.unsupported(query);
        }
        boolean all = !union.ALL().isEmpty();
        if (all && union.ALL().size() < union.UNION().size()) {
            throw CypherError.INVALID_CLAUSE_COMPOSITION.at(
                    SourcePositions.of(union), "A query cannot combine UNION and UNION ALL.");
        }
        return new Query(union.singleQuery().stream().map(this::part).toList(), !all);
    }

    private Query.Part part(SingleQueryContext context) {
        if (context.useClause() != null || context.queryWithLocalDefinitions() != null) {
            throw SourcePositions.unsupported(context);
        }
        return new Query.Part(context.clause().stream().map(this::clause).toList());
    }

    private Clause clause(ClauseContext context) {
        if (++clauses > CLAUSES_MAX) {
            throw CypherError.UNSUPPORTED.at(
                    SourcePositions.of(context),
                    "The query has more than %,d clauses.".formatted(CLAUSES_MAX));
        }
        var clause = (ParserRuleContext) context.getChild(0);
        return switch (clause) {
            case MatchClauseContext match -> match(match);
            case UnwindClauseContext unwind ->
                    new Clause.Unwind(
                            expressions.expression(unwind.expression()),
                            ExpressionBuilder.variable(unwind.variable()));
            case WithClauseContext with ->
                    new Clause.With(projection(with.returnBody(), true), where(with.whereClause()));
            case ReturnClauseContext result ->
                    new Clause.Return(projection(result.returnBody(), false));
            case FilterClauseContext filter ->
                    new Clause.With(
                            everything(filter, List.of(), null, null, null),
                            expressions.expression(filter.expression()));
            case LetClauseContext let -> let(let);
            case OrderBySkipLimitClauseContext sort ->
                    new Clause.With(
                            everything(sort, List.of(), sort.orderBy(), sort.skip(), sort.limit()),
                            null);
            case CreateClauseContext create ->
                    new Clause.Create(patterns.patterns(create.patternList()));
            case MergeClauseContext merge -> merge(merge);
            case SetClauseContext set -> new Clause.SetProperties(changes(set));
            case RemoveClauseContext remove ->
                    new Clause.Remove(remove.removeItem().stream().map(this::removal).toList());
            case DeleteClauseContext delete ->
                    new Clause.Delete(
                            delete.DETACH() != null,
                            delete.expression().stream().map(expressions::expression).toList(),
                            SourcePositions.of(delete));
            case ForeachClauseContext each ->
                    new Clause.Foreach(
                            ExpressionBuilder.variable(each.variable()),
                            expressions.expression(each.expression()),
                            each.clause().stream().map(this::clause).toList());
            case SubqueryClauseContext subquery -> subquery(subquery);
            case CallClauseContext call -> call(call);
            default -> throw SourcePositions.unsupported(clause);
        };
    }

    private Clause match(MatchClauseContext context) {
        if (context.matchMode() != null || context.searchClause() != null) {
            throw SourcePositions.unsupported(context);
        }
        return new Clause.Match(
                context.OPTIONAL() != null,
                patterns.patterns(context.patternList()),
                where(context.whereClause()),
                SourcePositions.of(context));
    }

    @Nullable Expression where(@Nullable WhereClauseContext context) {
        return context == null ? null : expressions.expression(context.expression());
    }

    private Clause let(LetClauseContext context) {
        List<Projection.Item> items =
                context.letItem().stream()
                        .map(each ->
                                new Projection.Item(
                                        expressions.expression(each.expression()),
                                        ExpressionBuilder.name(each.variable()),
                                        SourcePositions.of(each)))
                        .toList();
        return new Clause.With(everything(context, items, null, null, null), null);
    }

    /** A projection that keeps all variables. */
    private Projection everything(
            ParserRuleContext context,
            List<Projection.Item> items,
            @Nullable OrderByContext order,
            @Nullable SkipContext skip,
            @Nullable LimitContext limit) {
        return new Projection(
                false,
                true,
                items,
                order(order),
                skip(skip),
                limit(limit),
                SourcePositions.of(context));
    }

    private Projection projection(ReturnBodyContext context, boolean with) {
        if (context.groupBy() != null) {
            throw SourcePositions.unsupported(context.groupBy());
        }
        List<ReturnItemContext> columns = context.returnItems().returnItem();
        if (columns.size() > COLUMNS_MAX) {
            throw CypherError.UNSUPPORTED.at(
                    SourcePositions.of(columns.getLast()),
                    "The clause has more than %,d columns.".formatted(COLUMNS_MAX));
        }
        List<Projection.Item> items = columns.stream().map(each -> item(each, with)).toList();
        return new Projection(
                context.DISTINCT() != null,
                context.returnItems().TIMES() != null,
                items,
                order(context.orderBy()),
                skip(context.skip()),
                limit(context.limit()),
                SourcePositions.of(context));
    }

    private Projection.Item item(ReturnItemContext context, boolean with) {
        Expression expression = expressions.expression(context.expression());
        Position position = SourcePositions.of(context);
        if (context.variable() != null) {
            String name = ExpressionBuilder.name(context.variable());
            return new Projection.Item(expression, name, position);
        }
        if (expression instanceof Variable(String name, _)) {
            return new Projection.Item(expression, name, position);
        }
        if (with) {
            throw CypherError.NO_EXPRESSION_ALIAS.at(
                    position,
                    "Give '%s' a name with AS."
                            .formatted(SourcePositions.text(context.expression())));
        }
        return new Projection.Item(
                expression, SourcePositions.text(context.expression()), position);
    }

    private List<Projection.SortItem> order(@Nullable OrderByContext context) {
        return context == null
                ? List.of()
                : context.orderItem().stream()
                        .map(each ->
                                new Projection.SortItem(
                                        expressions.expression(each.expression()),
                                        each.descToken() != null))
                        .toList();
    }

    private @Nullable Expression skip(@Nullable SkipContext context) {
        return context == null ? null : expressions.expression(context.expression());
    }

    private @Nullable Expression limit(@Nullable LimitContext context) {
        return context == null ? null : expressions.expression(context.expression());
    }

    private Clause merge(MergeClauseContext context) {
        var onCreate = new ArrayList<Clause.SetItem>();
        var onMatch = new ArrayList<Clause.SetItem>();
        for (MergeActionContext action : context.mergeAction()) {
            (action.CREATE() != null ? onCreate : onMatch).addAll(changes(action.setClause()));
        }
        return new Clause.Merge(patterns.pattern(context.pattern()), onCreate, onMatch);
    }

    private List<Clause.SetItem> changes(SetClauseContext context) {
        return context.setItem().stream().map(this::change).toList();
    }

    private Clause.SetItem change(SetItemContext context) {
        return switch (context) {
            case SetPropContext property ->
                    new Clause.SetItem.Property(
                            property(expressions.expression(property.expression2()), context),
                            expressions.expression(property.expression()));
            case SetPropsContext replace ->
                    new Clause.SetItem.AllProperties(
                            ExpressionBuilder.variable(replace.variable()),
                            expressions.expression(replace.expression()),
                            true);
            case AddPropContext add ->
                    new Clause.SetItem.AllProperties(
                            ExpressionBuilder.variable(add.variable()),
                            expressions.expression(add.expression()),
                            false);
            case SetLabelsContext labels ->
                    new Clause.SetItem.Labels(
                            ExpressionBuilder.variable(labels.variable()),
                            labels(labels.nodeLabels()));
            default -> throw SourcePositions.unsupported(context);
        };
    }

    private Clause.RemoveItem removal(RemoveItemContext context) {
        return switch (context) {
            case RemovePropContext property ->
                    new Clause.RemoveItem.Property(
                            property(expressions.expression(property.expression2()), context));
            case RemoveLabelsContext labels ->
                    new Clause.RemoveItem.Labels(
                            ExpressionBuilder.variable(labels.variable()),
                            labels(labels.nodeLabels()));
            default -> throw SourcePositions.unsupported(context);
        };
    }

    private static PropertyAccess property(Expression expression, ParserRuleContext context) {
        if (expression instanceof PropertyAccess property) {
            return property;
        }
        throw CypherError.UNEXPECTED_SYNTAX.at(
                SourcePositions.of(context), "Name a property, like 'person.name'.");
    }

    private static List<String> labels(NodeLabelsContext context) {
        if (!context.dynamicLabelType().isEmpty()) {
            throw SourcePositions.unsupported(context);
        }
        return context.labelType().stream()
                .map(each -> ExpressionBuilder.name(each.symbolicNameString()))
                .toList();
    }

    private Clause subquery(SubqueryClauseContext context) {
        if (context.subqueryInTransactionsParameters() != null) {
            throw SourcePositions.unsupported(context.subqueryInTransactionsParameters());
        }
        SubqueryScopeContext scope = context.subqueryScope();
        return new Clause.CallSubquery(
                query(context.queryWithLocalDefinitions()),
                scope == null
                        ? null
                        : scope.variable().stream().map(ExpressionBuilder::variable).toList(),
                scope != null && scope.TIMES() != null,
                context.OPTIONAL() != null,
                SourcePositions.of(context));
    }

    private Clause call(CallClauseContext context) {
        if (context.OPTIONAL() != null) {
            throw SourcePositions.unsupported(context);
        }
        return new Clause.CallProcedure(
                ExpressionBuilder.qualified(
                        context.procedureName().namespace(),
                        context.procedureName().symbolicNameString()),
                context.LPAREN() == null
                        ? null
                        : context.procedureArgument().stream()
                                .map(each -> expressions.expression(each.expression()))
                                .toList(),
                context.YIELD() == null || context.TIMES() != null
                        ? null
                        : context.procedureResultItem().stream()
                                .map(ClauseBuilder::yieldItem)
                                .toList(),
                context.TIMES() != null,
                where(context.whereClause()),
                SourcePositions.of(context));
    }

    private static Clause.Yield yieldItem(ProcedureResultItemContext context) {
        return new Clause.Yield(
                ExpressionBuilder.name(context.yieldItemName),
                ExpressionBuilder.variable(
                        context.yieldItemAlias != null
                                ? context.yieldItemAlias
                                : context.yieldItemName));
    }
}
