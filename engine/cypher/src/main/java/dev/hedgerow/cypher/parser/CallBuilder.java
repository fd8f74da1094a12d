package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Clause.InTransactions.OnError;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.procedure.CsvProcedure;
import java.util.HashSet;
import java.util.List;
import org.antlr.v4.runtime.ParserRuleContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.CallClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ExpressionContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.LoadCSVClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.ProcedureResultItemContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.QueryWithLocalDefinitionsContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SubqueryClauseContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SubqueryInTransactionsBatchParametersContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SubqueryInTransactionsErrorParametersContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SubqueryInTransactionsParametersContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SubqueryInTransactionsReportParametersContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SubqueryInTransactionsRetryParametersContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.SubqueryScopeContext;
import org.neo4j.cypher.internal.parser.v25.Cypher25Parser.UnionContext;

/**
 * Builds the calls of subqueries and procedures. {@code LOAD CSV} is a call of a hidden procedure.
 */
final class CallBuilder {
    private static final Literal BATCH_ROWS = new Literal(1_000L);
    private static final Literal RETRY_SECONDS = new Literal(30L);

    private final ClauseBuilder clauses;
    private final ExpressionBuilder expressions;
    private boolean loadsCsv;

    CallBuilder(ClauseBuilder clauses, ExpressionBuilder expressions) {
        this.clauses = clauses;
        this.expressions = expressions;
    }

    Clause load(LoadCSVClauseContext context) {
        Position at = SourcePositions.of(context);
        String delimiter =
                context.stringLiteral() == null
                        ? ","
                        : Literals.text(context.stringLiteral().getText(), at);
        if (delimiter.length() != 1 || "\"\r\n".contains(delimiter)) {
            throw CypherError.UNEXPECTED_SYNTAX.at(
                    at,
                    "FIELDTERMINATOR must be one character other than a quote or a line break.");
        }
        List<Expression> arguments =
                List.of(
                        expressions.expression(context.expression()),
                        new Literal(context.HEADERS() != null),
                        new Literal(delimiter));
        loadsCsv = true;
        return new Clause.CallProcedure(
                CsvProcedure.NAME,
                arguments,
                List.of(
                        new Clause.Yield("row", ExpressionBuilder.variable(context.variable())),
                        new Clause.Yield("line", csvVariable("linenumber", at)),
                        new Clause.Yield("file", csvVariable("file", at))),
                false,
                null,
                at);
    }

    /** {@code linenumber()} or {@code file()}, which are null without {@code LOAD CSV}. */
    Expression csvFunction(String name, Position at) {
        // a bare variable would give its hidden name to a column
        return loadsCsv
                ? new FunctionCall("coalesce", false, List.of(csvVariable(name, at)), at)
                : new Literal(null);
    }

    private static Variable csvVariable(String function, Position at) {
        return new Variable(" " + function + "()", at);
    }

    Clause subquery(SubqueryClauseContext context) {
        SubqueryInTransactionsParametersContext batches =
                context.subqueryInTransactionsParameters();
        return batches == null ? plain(context) : inTransactions(plain(context), batches);
    }

    private Clause inTransactions(
            Clause.CallSubquery call, SubqueryInTransactionsParametersContext context) {
        Expression rows = BATCH_ROWS;
        Expression retrySeconds = new Literal(0L);
        OnError onError = OnError.FAIL;
        Variable status = null;
        var seen = new HashSet<Integer>();
        for (ParserRuleContext part : context.getRuleContexts(ParserRuleContext.class)) {
            if (!seen.add(part.getRuleIndex())) {
                throw CypherError.UNEXPECTED_SYNTAX.at(
                        SourcePositions.of(part),
                        "An option of IN TRANSACTIONS must not be repeated.");
            }
            switch (part) {
                case ExpressionContext _ -> {}
                case SubqueryInTransactionsBatchParametersContext batch ->
                        rows = expressions.expression(batch.expression());
                case SubqueryInTransactionsReportParametersContext report ->
                        status = ExpressionBuilder.variable(report.variable());
                case SubqueryInTransactionsErrorParametersContext error -> {
                    onError =
                            error.CONTINUE() != null
                                    ? OnError.CONTINUE
                                    : error.BREAK() != null ? OnError.BREAK : OnError.FAIL;
                    SubqueryInTransactionsRetryParametersContext retry =
                            error.subqueryInTransactionsRetryParameters();
                    if (error.RETRY() != null) {
                        retrySeconds =
                                retry == null
                                        ? RETRY_SECONDS
                                        : expressions.expression(retry.expression());
                    }
                }
                default ->
                        throw SourcePositions.unsupported(
                                part, "Remove it: batches run sequentially.");
            }
        }
        if (status != null && onError == OnError.FAIL) {
            throw CypherError.UNEXPECTED_SYNTAX.at(
                    status.position(), "REPORT STATUS needs ON ERROR CONTINUE or BREAK.");
        }
        Expression concurrency =
                context.expression() == null
                        ? new Literal(1L)
                        : expressions.expression(context.expression());
        return new Clause.InTransactions(call, rows, concurrency, retrySeconds, onError, status);
    }

    private Clause.CallSubquery plain(SubqueryClauseContext context) {
        SubqueryScopeContext scope = context.subqueryScope();
        return new Clause.CallSubquery(
                clauses.query(context.queryWithLocalDefinitions()),
                scope == null
                        ? (beginsWithImport(context.queryWithLocalDefinitions()) ? null : List.of())
                        : scope.variable().stream().map(ExpressionBuilder::variable).toList(),
                scope != null && scope.TIMES() != null,
                context.OPTIONAL() != null,
                SourcePositions.of(context));
    }

    /** Only a written {@code WITH} imports variables, not the clauses that are rewritten to one. */
    private static boolean beginsWithImport(QueryWithLocalDefinitionsContext context) {
        UnionContext union = context.nextStatement().regularQuery(0).union();
        return union != null
                && union.singleQuery().stream()
                        .anyMatch(each ->
                                !each.clause().isEmpty() && each.clause(0).withClause() != null);
    }

    Clause call(CallClauseContext context) {
        Clause call = procedure(context);
        if (context.OPTIONAL() == null) {
            return call;
        }
        Position position = SourcePositions.of(context);
        var result =
                new Clause.Return(
                        QueryBuilder.projection(
                                !context.procedureResultItem().isEmpty(), List.of(), position));
        return new Clause.CallSubquery(
                new Query(List.of(new Query.Part(List.of(call, result))), false),
                List.of(),
                true,
                true,
                position);
    }

    private Clause procedure(CallClauseContext context) {
        String name =
                ExpressionBuilder.qualified(
                        context.procedureName().namespace(),
                        context.procedureName().symbolicNameString());
        if (name.contains(
                " ")) { // such names belong to the procedures that clauses are rewritten to
            throw CypherError.PROCEDURE_NOT_FOUND.at(
                    SourcePositions.of(context), "A procedure name must not contain a space.");
        }
        return new Clause.CallProcedure(
                name,
                context.LPAREN() == null
                        ? null
                        : context.procedureArgument().stream()
                                .map(each -> expressions.expression(each.expression()))
                                .toList(),
                context.YIELD() == null || context.TIMES() != null
                        ? null
                        : context.procedureResultItem().stream()
                                .map(CallBuilder::yieldItem)
                                .toList(),
                context.TIMES() != null,
                clauses.where(context.whereClause()),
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
