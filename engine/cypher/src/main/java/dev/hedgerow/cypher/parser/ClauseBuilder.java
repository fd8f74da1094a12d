package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.ListLiteral;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.ast.Statement;
import dev.hedgerow.cypher.semantic.Aggregates;
import dev.hedgerow.cypher.value.Budget;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.Nullable;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CallClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.FilterClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.FinishClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ForListClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.LetClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.LimitContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.LoadCSVClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.MatchClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.OrderByContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.OrderBySkipLimitClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.QueryWithLocalDefinitionsContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ReturnBodyContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ReturnClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ReturnItemContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SkipContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SubqueryClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.UnwindClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.UseClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.WhereClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.WithClauseContext;

/** Builds queries and clauses. */
final class ClauseBuilder {
    private static final int CLAUSES_MAX = 1_000;
    private static final int COLUMNS_MAX = 1_000;

    private final PatternBuilder patterns;
    private final QueryBuilder queries = new QueryBuilder(this);
    private final ExpressionBuilder expressions;
    private final UpdateBuilder updates;
    private final CallBuilder calls;
    private final List<String> databases = new ArrayList<>();
    private int clauses;
    private @Nullable Position firstHint;

    /**
     * @param budget its deadline is the one for reading the text
     */
    ClauseBuilder(Budget budget) {
        this.patterns = new PatternBuilder(this, budget);
        this.expressions = new ExpressionBuilder(this, patterns, budget);
        this.updates = new UpdateBuilder(this, patterns, expressions);
        this.calls = new CallBuilder(this, expressions);
    }

    ExpressionBuilder expressions() {
        return expressions;
    }

    Statement statement(QueryWithLocalDefinitionsContext context) {
        Query query = query(context);
        return firstHint == null ? query : new Statement.Hinted(query, firstHint);
    }

    Query query(QueryWithLocalDefinitionsContext context) {
        return queries.query(context);
    }

    /** Records a {@code USE}. Its caller routes the statement, so the tree has no clause for it. */
    void use(@Nullable UseClauseContext context) {
        if (context == null) {
            return;
        }
        count(context);
        if (context.graphReference().symbolicAliasName() == null) {
            throw SourcePositions.unsupported(context, "Write the name of the database.");
        }
        databases.add(DefinitionBuilder.name(context.graphReference().symbolicAliasName()));
    }

    List<String> databases() {
        return List.copyOf(databases);
    }

    CallBuilder calls() {
        return calls;
    }

    List<Clause> clauses(List<ClauseContext> written) {
        boolean uses = written.size() > 1 && written.getFirst().useClause() != null;
        use(uses ? written.getFirst().useClause() : null);
        List<ClauseContext> contexts = written.subList(uses ? 1 : 0, written.size());
        var all = new ArrayList<Clause>();
        for (int i = 0; i < contexts.size(); i++) {
            ClauseContext each = contexts.get(i);
            if (each.letClause() != null) {
                all.addAll(let(each.letClause()));
            } else if (each.matchClause() != null && each.matchClause().searchClause() != null) {
                var match = (Clause.Match) clause(each);
                all.addAll(
                        new SearchBuilder(this).search(each.matchClause().searchClause(), match));
            } else if (each.composableCommandClauses() != null) {
                count(each);
                all.addAll(
                        new ShowBuilder(this)
                                .show(each.composableCommandClauses(), i == contexts.size() - 1));
            } else {
                all.add(clause(each));
            }
        }
        return contexts.size() == 2 && contexts.getFirst().composableCommandClauses() != null
                ? ShowBuilder.inYieldOrder(all)
                : all;
    }

    private void count(ParserRuleContext context) {
        if (++clauses > CLAUSES_MAX) {
            throw CypherError.UNSUPPORTED.at(
                    SourcePositions.of(context),
                    "The query has more than %,d clauses.".formatted(CLAUSES_MAX));
        }
    }

    private Clause clause(ClauseContext context) {
        count(context);
        var clause = (ParserRuleContext) context.getChild(0);
        return switch (clause) {
            case MatchClauseContext match -> match(match);
            case UnwindClauseContext unwind ->
                    new Clause.Unwind(
                            expressions.expression(unwind.expression()),
                            ExpressionBuilder.variable(unwind.variable()));
            case ForListClauseContext each ->
                    new Clause.Unwind(
                            expressions.expression(each.expression()),
                            ExpressionBuilder.variable(each.variable()));
            case FinishClauseContext _ ->
                    new Clause.Return(
                            QueryBuilder.projection(false, List.of(), SourcePositions.of(clause)));
            case WithClauseContext with ->
                    new Clause.With(projection(with.returnBody(), true), where(with.whereClause()));
            case ReturnClauseContext result ->
                    new Clause.Return(projection(result.returnBody(), false));
            case FilterClauseContext filter ->
                    new Clause.With(
                            everything(filter, null, null, null),
                            expressions.expression(filter.expression()));

            case OrderBySkipLimitClauseContext sort ->
                    new Clause.With(
                            everything(sort, sort.orderBy(), sort.skip(), sort.limit()), null);
            case SubqueryClauseContext subquery -> calls.subquery(subquery);
            case CallClauseContext call -> calls.call(call);
            case LoadCSVClauseContext load -> calls.load(load);
            default -> updates.update(clause);
        };
    }

    private Clause match(MatchClauseContext context) {

        if (!context.hint().isEmpty() && firstHint == null) {
            firstHint = SourcePositions.of(context.hint(0));
        }
        return new Clause.Match(
                context.OPTIONAL() != null,
                patterns.patterns(context.patternList(), context.matchMode()),
                where(context.whereClause()),
                SourcePositions.of(context));
    }

    @Nullable Expression where(@Nullable WhereClauseContext context) {
        return context == null ? null : expressions.expression(context.expression());
    }

    /** Like {@code UNWIND [value]}, it declares new variables and allows no aggregates. */
    private List<Clause> let(LetClauseContext context) {
        return context.letItem().stream()
                .<Clause>map(each -> {
                    count(each);
                    return new Clause.Unwind(
                            new ListLiteral(List.of(expressions.expression(each.expression()))),
                            ExpressionBuilder.variable(each.variable()));
                })
                .toList();
    }

    /** A projection that keeps all variables. */
    private Projection everything(
            ParserRuleContext context,
            @Nullable OrderByContext order,
            @Nullable SkipContext skip,
            @Nullable LimitContext limit) {
        return new Projection(
                false,
                true,
                List.of(),
                order(order),
                skip(skip),
                limit(limit),
                SourcePositions.of(context));
    }

    Projection projection(ReturnBodyContext context, boolean with) {

        List<ReturnItemContext> columns = context.returnItems().returnItem();
        if (columns.size() > COLUMNS_MAX) {
            throw CypherError.UNSUPPORTED.at(
                    SourcePositions.of(columns.getLast()),
                    "The clause has more than %,d columns.".formatted(COLUMNS_MAX));
        }
        List<Projection.Item> items = columns.stream().map(each -> item(each, with)).toList();
        if (context.groupBy() != null) {
            checkGroupBy(context, items);
        }
        return new Projection(
                context.DISTINCT() != null,
                context.returnItems().TIMES() != null,
                items,
                order(context.orderBy()),
                skip(context.skip()),
                limit(context.limit()),
                SourcePositions.of(context));
    }

    /** Accepts the {@code GROUP BY} that names the keys which the projection has anyway. */
    private void checkGroupBy(ReturnBodyContext context, List<Projection.Item> items) {
        List<Expression> written =
                context.groupBy().expression().stream().map(expressions::expression).toList();
        List<Projection.Item> keys =
                items.stream().filter(each -> !Aggregates.isIn(each.expression())).toList();
        BiPredicate<Projection.Item, Expression> names =
                (key, each) ->
                        each.equals(key.expression())
                                || each.equals(new Variable(key.name(), key.position()));
        boolean same =
                context.groupBy().ALL() != null
                        || (keys.stream()
                                        .allMatch(key ->
                                                written.stream()
                                                        .anyMatch(each -> names.test(key, each)))
                                && written.stream()
                                        .allMatch(each ->
                                                keys.stream()
                                                        .anyMatch(key -> names.test(key, each))));
        if (!same || keys.size() == items.size() || context.returnItems().TIMES() != null) {
            throw SourcePositions.unsupported(
                    context.groupBy(),
                    "GROUP BY must list exactly the columns that are not aggregates.");
        }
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
        if (expression instanceof Expression.MapProjection(Variable target, _)) {
            return new Projection.Item(expression, target.name(), position);
        }
        if (with) {
            throw CypherError.NO_EXPRESSION_ALIAS.at(
                    position,
                    "The expression '%s' must have an alias. Add one with AS."
                            .formatted(SourcePositions.text(context.expression())));
        }
        return new Projection.Item(
                expression, SourcePositions.text(context.expression()), position);
    }

    List<Projection.SortItem> order(@Nullable OrderByContext context) {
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
}
