package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.procedure.DbmsProcedures;
import dev.hedgerow.cypher.procedure.ShowProcedures;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.antlr.v4.runtime.ParserRuleContext;
import org.jspecify.annotations.Nullable;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ComposableCommandClausesContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ComposableShowCommandClausesContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ExecutableByContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.NodeEntityContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ReturnClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShowCommandYieldWhereContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShowConstraintCommandContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShowConstraintEntityContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShowConstraintExistContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShowConstraintKeyContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShowConstraintPropTypeContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShowConstraintUniqueContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShowConstraintsEndContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShowCurrentUserContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShowDatabaseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShowFunctionsContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShowIndexCommandContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShowProceduresContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShowTransactionsContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ShowUsersContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.StringsOrExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SymbolicAliasNameOrParameterContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.TerminateTransactionsContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.WhereClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.YieldClauseContext;

/** Rewrites {@code SHOW} to the call of a hidden procedure, a {@code WITH} and a {@code RETURN}. */
final class ShowBuilder {
    private final ClauseBuilder clauses;

    ShowBuilder(ClauseBuilder clauses) {
        this.clauses = clauses;
    }

    List<Clause> show(ComposableCommandClausesContext context, boolean isLast) {
        ComposableShowCommandClausesContext show = context.composableShowCommandClauses();
        ParserRuleContext command =
                Objects.<ParserRuleContext>requireNonNullElseGet(show, context::terminateCommand);
        return switch (command.getRuleContext(ParserRuleContext.class, 0)) {
            case ShowDatabaseContext databases -> databases(databases, isLast);
            case ShowCurrentUserContext user ->
                    listing(DbmsProcedures.CURRENT_USER, "ALL", user, isLast);
            case ShowTransactionsContext all ->
                    listing(
                            DbmsProcedures.TRANSACTIONS,
                            ids(all.namesAndClauses().stringsOrExpression()),
                            all.namesAndClauses(),
                            isLast);
            case TerminateTransactionsContext some ->
                    listing(
                            DbmsProcedures.TERMINATE,
                            ids(some.stringsOrExpression()),
                            some,
                            isLast);
            case ShowIndexCommandContext indexes ->
                    listing(
                            ShowProcedures.INDEXES,
                            word(indexes.showIndexType()),
                            indexes.showIndexesEnd(),
                            isLast);
            case ShowConstraintCommandContext constraints ->
                    listing(
                            ShowProcedures.CONSTRAINTS,
                            constraintTypes(constraints),
                            constraints.getRuleContext(ShowConstraintsEndContext.class, 0),
                            isLast);
            case ShowProceduresContext procedures ->
                    listing(ShowProcedures.PROCEDURES, "ALL", procedures, isLast);
            case ShowFunctionsContext functions ->
                    listing(
                            ShowProcedures.FUNCTIONS,
                            word(functions.showFunctionsType()),
                            functions,
                            isLast);
            case null, default ->
                    throw CypherError.UNSUPPORTED_COMMAND.at(
                            SourcePositions.of(context),
                            "This command is not supported. SHOW lists INDEXES, CONSTRAINTS, PROCEDURES, FUNCTIONS, DATABASES, TRANSACTIONS, USERS and the CURRENT USER. For roles and privileges, see 'hedgerow auth policy'.");
        };
    }

    /** The grammar has it as a command, with a {@code RETURN} of its own. */
    Query users(ShowUsersContext context) {
        ReturnClauseContext result =
                context.showCommandYield() == null
                        ? null
                        : context.showCommandYield().returnClause();
        var all = new ArrayList<>(listing(DbmsProcedures.USERS, "ALL", context, result == null));
        if (result != null) {
            all.add(new Clause.Return(clauses.projection(result.returnBody(), false)));
        }
        return new Query(List.of(new Query.Part(inYieldOrder(all))), false);
    }

    private List<Clause> databases(ShowDatabaseContext context, boolean isLast) {
        if (context.HOME() != null || context.DEFAULT() != null) {
            return listing(DbmsProcedures.HOME_DATABASE, "ALL", context, isLast);
        }
        SymbolicAliasNameOrParameterContext name = context.symbolicAliasNameOrParameter();
        Expression filter =
                name == null
                        ? new Literal(true)
                        : name.parameter() != null
                                ? ExpressionBuilder.parameter(name.parameter())
                                : new Literal(DefinitionBuilder.name(name.symbolicAliasName()));
        return listing(DbmsProcedures.DATABASES, filter, context, isLast);
    }

    /** A string or a list of them, or true for all. */
    private Expression ids(@Nullable StringsOrExpressionContext context) {
        if (context == null) {
            return new Literal(true);
        }
        return context.expression() != null
                ? clauses.expressions().expression(context.expression())
                : new Expression.ListLiteral(
                        context.stringList().stringLiteral().stream()
                                .<Expression>map(each ->
                                        new Literal(
                                                Literals.text(
                                                        each.getText(), SourcePositions.of(each))))
                                .toList());
    }

    private List<Clause> listing(
            ShowProcedures.Table table, String filter, ParserRuleContext context, boolean isLast) {
        return listing(table, new Literal(filter), context, isLast);
    }

    private static String word(@Nullable ParserRuleContext filter) {
        return filter == null ? "ALL" : Keywords.upper(filter.getStart().getText());
    }

    /** The entity type or {@code ALL}, then the kind or {@code ALL}. */
    private static String constraintTypes(ShowConstraintCommandContext context) {
        ShowConstraintEntityContext entity =
                context.getRuleContext(ShowConstraintEntityContext.class, 0);
        return (entity == null
                        ? "ALL "
                        : entity instanceof NodeEntityContext ? "NODE " : "RELATIONSHIP ")
                + switch (context) {
                    case ShowConstraintExistContext _ -> SchemaRule.Kind.EXISTENCE.name();
                    case ShowConstraintKeyContext _ -> SchemaRule.Kind.KEY.name();
                    case ShowConstraintPropTypeContext _ -> SchemaRule.Kind.PROPERTY_TYPE.name();
                    case ShowConstraintUniqueContext _ -> SchemaRule.Kind.UNIQUENESS.name();
                    default -> "ALL";
                };
    }

    /**
     * @param context has the {@code YIELD} or {@code WHERE}
     */
    private List<Clause> listing(
            ShowProcedures.Table table,
            Expression filter,
            ParserRuleContext context,
            boolean isLast) {
        Position at = SourcePositions.of(context);
        requireOwnRights(context);
        ParserRuleContext end =
                context instanceof ShowUsersContext users
                        ? users.showCommandYield()
                        : context.getRuleContext(ShowCommandYieldWhereContext.class, 0);
        YieldClauseContext chosen =
                end == null ? null : end.getRuleContext(YieldClauseContext.class, 0);
        if (chosen == null && !isLast) {
            throw CypherError.UNEXPECTED_SYNTAX.at(
                    at, "SHOW needs YIELD when other clauses follow it.");
        }

        List<Clause.Yield> yields =
                chosen == null || chosen.TIMES() != null
                        ? table.columns(chosen != null).stream()
                                .map(each -> new Clause.Yield(each, new Variable(each, at)))
                                .toList()
                        : chosen.yieldItem().stream()
                                .map(each ->
                                        new Clause.Yield(
                                                ExpressionBuilder.name(each.variable(0)),
                                                ExpressionBuilder.variable(
                                                        each.variable().getLast())))
                                .toList();
        Projection order =
                chosen == null
                        ? QueryBuilder.projection(true, List.of(), at)
                        : new Projection(
                                false,
                                true,
                                List.of(),
                                clauses.order(chosen.orderBy()),
                                count(chosen.yieldSkip()),
                                count(chosen.yieldLimit()),
                                at);
        var all = new ArrayList<Clause>();
        all.add(
                new Clause.CallProcedure(
                        table.procedure().name(), List.of(filter), yields, false, null, at));
        all.add(
                new Clause.With(
                        order,
                        clauses.where(
                                chosen != null
                                        ? chosen.whereClause()
                                        : end == null
                                                ? null
                                                : end.getRuleContext(
                                                        WhereClauseContext.class, 0))));
        if (isLast) {
            all.add(new Clause.Return(QueryBuilder.projection(false, items(yields), at)));
        }
        return all;
    }

    private static @Nullable Expression count(@Nullable ParserRuleContext context) {
        return context == null
                ? null
                : new Literal(
                        Literals.number(
                                context.getChild(1).getText(), SourcePositions.of(context)));
    }

    private static List<Projection.Item> items(List<Clause.Yield> yields) {
        return yields.stream()
                .map(Clause.Yield::variable)
                .map(each -> new Projection.Item(each, each.name(), each.position()))
                .toList();
    }

    /** In {@code SHOW … YIELD … RETURN *}, the columns are not sorted by name. */
    static List<Clause> inYieldOrder(List<Clause> all) {
        if (all.getLast() instanceof Clause.Return(Projection last)
                && last.all()
                && last.items().isEmpty()
                && all.getFirst() instanceof Clause.CallProcedure call
                && call.yields() != null) {
            all.set(
                    all.size() - 1,
                    new Clause.Return(
                            new Projection(
                                    last.distinct(),
                                    false,
                                    items(call.yields()),
                                    last.order(),
                                    last.skip(),
                                    last.limit(),
                                    last.position())));
        }
        return all;
    }

    private static void requireOwnRights(ParserRuleContext context) {
        ExecutableByContext user = context.getRuleContext(ExecutableByContext.class, 0);
        if (user != null && user.symbolicNameString() != null) {
            throw SourcePositions.unsupported(
                    user, "Omit the user name: permissions belong to tokens, not to users.");
        }
    }
}
