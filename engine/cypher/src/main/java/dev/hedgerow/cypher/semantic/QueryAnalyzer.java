package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.LabelPredicate;
import dev.hedgerow.cypher.ast.Expression.Subquery;
import dev.hedgerow.cypher.ast.Expression.SubqueryKind;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.procedure.CsvProcedure;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.procedure.Procedures;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.kernel.ValueMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Checks queries and the order and variables of their clauses. */
public final class QueryAnalyzer {
    private final NameCheck names;
    private final SchemaCheck schema;
    private final PatternAnalyzer patterns;
    private final ExpressionAnalyzer expressions;
    private final ProjectionAnalyzer projections;
    private final ProcedureCheck procedures;

    private final List<BatchScope> batches = new ArrayList<>();

    /**
     * @param batches for each {@code IN TRANSACTIONS}, in their order
     */
    public record Analysis(
            Warnings warnings,
            UsedProperties properties,
            List<BatchScope> batches,
            Set<Procedure.Mode> calls,
            Coercions coercions) {}

    /**
     * The variables before a {@code CALL { … } IN TRANSACTIONS}, and the columns of its subquery.
     */
    public record BatchScope(Clause clause, List<String> variables, List<String> columns) {}

    private QueryAnalyzer(GraphVocabulary vocabulary, Procedures procedures, Budget budget) {
        this.names = new NameCheck(vocabulary);
        this.schema = new SchemaCheck(vocabulary, budget);
        this.expressions = new ExpressionAnalyzer(this, names, schema, budget);
        this.patterns = new PatternAnalyzer(expressions, names, schema);
        this.projections = new ProjectionAnalyzer(expressions);
        this.procedures = new ProcedureCheck(procedures, expressions, vocabulary);
    }

    /**
     * Checks a query.
     *
     * @param budget its deadline is the one for the check
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID for the first error
     */
    public static Analysis check(
            Query query, GraphVocabulary vocabulary, Procedures procedures, Budget budget) {
        var analyzer = new QueryAnalyzer(vocabulary, procedures, budget);
        analyzer.query(query, _ -> new Variables(), Place.QUERY);
        Coercions coercions = analyzer.schema.coercions();
        return new Analysis(
                analyzer.names.warnings(analyzer.schema),
                analyzer.names.properties(),
                analyzer.batches.stream()
                        .map(each ->
                                new BatchScope(
                                        coercions.applyTo(each.clause()),
                                        each.variables(),
                                        each.columns()))
                        .toList(),
                analyzer.procedures.modes(),
                coercions);
    }

    PatternAnalyzer patterns() {
        return patterns;
    }

    /** Where a query stands; it decides how the query has to end. */
    private enum Place {
        QUERY,
        CALL,
        EXPRESSION
    }

    /** Checks a subquery in an expression, which only reads. */
    void checkSubquery(Subquery subquery, Variables outer) {
        for (Query.Part part : subquery.query().parts()) {
            for (Clause clause : part.clauses()) {
                if (changesGraph(clause)
                        || (clause instanceof Clause.Return last && last.isFinish())) {
                    throw CypherError.INVALID_CLAUSE_COMPOSITION.at(
                            subquery.position(),
                            "A subquery in an expression can only read, and cannot end with FINISH.");
                }
            }
        }
        List<String> columns = query(subquery.query(), _ -> outer.imported(), Place.EXPRESSION);
        if (columns.isEmpty()
                && subquery.query().distinct()
                && subquery.query().parts().size() > 1
                && subquery.kind() == SubqueryKind.COUNT) {
            throw CypherError.INVALID_CLAUSE_COMPOSITION.at(
                    subquery.position(),
                    "In COUNT { … }, each part of a UNION must end with RETURN.");
        }
        if (subquery.kind() == SubqueryKind.COLLECT && columns.size() != 1) {
            throw CypherError.INVALID_CLAUSE_COMPOSITION.at(
                    subquery.position(), "COLLECT { … } must return exactly one column.");
        }
    }

    private boolean changesGraph(Clause clause) {
        return isUpdate(clause)
                || procedures.has(Procedure.Mode.WRITE, clause)
                || (clause instanceof Clause.CallSubquery call
                        && call.query().parts().stream()
                                .flatMap(each -> each.clauses().stream())
                                .anyMatch(this::changesGraph));
    }

    private boolean commitsRows(Clause clause) {
        return changesGraph(clause)
                || clause instanceof Clause.InTransactions
                || procedures.has(Procedure.Mode.BATCHES, clause);
    }

    private static boolean isUpdate(Clause clause) {
        return switch (clause) {
            case Clause.Create _,
                    Clause.Merge _,
                    Clause.SetProperties _,
                    Clause.Delete _,
                    Clause.Foreach _ ->
                    true;
            default -> false;
        };
    }

    /**
     * Checks all parts and returns the columns of the result.
     *
     * @param outer new variables for each part, with which it begins; it leaves its columns in them
     */
    private List<String> query(Query query, Function<Query.Part, Variables> outer, Place place) {
        List<String> columns = null;
        for (Query.Part part : query.parts()) {
            checkBatches(part, place == Place.QUERY && query.parts().size() == 1);
            Variables variables = outer.apply(part);
            List<String> returned = part(part, variables, place);
            if (columns != null && !ValueMap.setOf(columns).equals(ValueMap.setOf(returned))) {
                throw CypherError.DIFFERENT_COLUMNS_IN_UNION.at(
                        Position.START,
                        "All parts of a UNION must return the same columns, got %s and %s."
                                .formatted(columns, returned));
            }
            columns = returned;
        }
        return columns == null ? List.of() : columns;
    }

    private void checkBatches(Query.Part part, boolean isWholeQuery) {
        boolean hasWritten = false;
        for (Clause clause : part.clauses()) {
            if (clause instanceof Clause.InTransactions batched && (hasWritten || !isWholeQuery)) {
                throw CypherError.INVALID_CLAUSE_COMPOSITION.at(
                        batched.call().position(),
                        "IN TRANSACTIONS cannot be in a subquery or UNION, or follow a clause that writes.");
            }
            if (clause instanceof Clause.CallProcedure call
                    && (hasWritten || !isWholeQuery)
                    && procedures.has(Procedure.Mode.BATCHES, call)) {
                throw CypherError.INVALID_CLAUSE_COMPOSITION.at(
                        call.position(),
                        "%s commits by itself, so it cannot be in a subquery or UNION, or follow a clause that writes."
                                .formatted(call.name()));
            }
            if (clause instanceof Clause.CallProcedure call
                    && procedures.has(Procedure.Mode.SCHEMA, call)
                    && (!isWholeQuery || part.clauses().stream().anyMatch(this::commitsRows))) {
                throw CypherError.INVALID_CLAUSE_COMPOSITION.at(
                        call.position(),
                        "%s changes the schema, so it cannot be in a subquery or UNION, or beside a clause that writes."
                                .formatted(call.name()));
            }
            hasWritten |= changesGraph(clause);
        }
    }

    private List<String> part(Query.Part part, Variables variables, Place place) {
        List<Clause> clauses = part.clauses();
        List<String> columns = List.of();
        for (int i = 0; i < clauses.size(); i++) {
            Clause clause = clauses.get(i);
            boolean last = i == clauses.size() - 1;
            if (clause instanceof Clause.Return(var projection)) {
                if (!last) {
                    throw CypherError.INVALID_CLAUSE_COMPOSITION.at(
                            projection.position(),
                            "RETURN or FINISH must be the last clause of a query. Only ORDER BY, SKIP and LIMIT can follow RETURN, in this order.");
                }
                if (projection.all()
                        && projection.items().isEmpty()
                        && variables.names().isEmpty()
                        && variables.imports().isEmpty()) {
                    throw CypherError.NO_VARIABLES_IN_SCOPE.at(
                            projection.position(),
                            "RETURN * needs at least one variable in scope.");
                }
                columns = projections.check(projection, null, variables);
            } else if (clause instanceof Clause.CallProcedure call) {
                List<String> yielded = procedures.check(call, variables, clauses.size() == 1);
                boolean isWholeQuery =
                        clauses.size() == 1 && !call.name().equals(CsvProcedure.NAME);
                if (last && !isWholeQuery && !yielded.isEmpty() && place != Place.EXPRESSION) {
                    throw CypherError.INVALID_CLAUSE_COMPOSITION.at(
                            call.position(), "A read query must end with RETURN.");
                }
                columns = clauses.size() == 1 ? yielded : List.of();
                if (procedures.has(Procedure.Mode.BATCHES, call)) {
                    variables.dropHidden();
                    batches.add(new BatchScope(call, variables.names(), columns));
                }
            } else {
                clause(clause, variables);
                boolean ends =
                        isUpdate(clause)
                                || ((clause instanceof Clause.InTransactions batched
                                                        ? batched.call()
                                                        : clause)
                                                instanceof Clause.CallSubquery call
                                        && !call.query().parts().getFirst().returnsRows());
                if (last && !ends && place != Place.EXPRESSION) {
                    throw CypherError.INVALID_CLAUSE_COMPOSITION.at(
                            position(clause), "A read query must end with RETURN.");
                }
            }
        }
        return columns;
    }

    private static Position position(Clause clause) {
        return clause instanceof Clause.Match match ? match.position() : Position.START;
    }

    private void clause(Clause clause, Variables variables) {
        switch (clause) {
            case Clause.Match match -> {
                // A row without a match keeps its nodes, whatever their types are.
                Variables before = match.optional() ? variables.copy() : new Variables();
                patterns.match(match.patterns(), variables);
                expressions.checkCondition(match.where(), variables);
                variables.restore(before);
            }
            case Clause.Unwind(Expression list, var variable) -> {
                if (Aggregates.isIn(list)) {
                    throw CypherError.INVALID_AGGREGATION.at(
                            variable.position(), "Only WITH and RETURN can use aggregates.");
                }
                expressions.check(list, variables);
                variables.declare(variable.name(), StaticType.ANY, variable.position());
                variables.narrow(variable.name(), schema.shapes().of(list, variables).element());
            }
            case Clause.With(var projection, Expression where) ->
                    projections.check(projection, where, variables);
            case Clause.Create(var created) -> patterns.create(created, variables, false);
            case Clause.Merge(var pattern, var onCreate, var onMatch) -> {
                patterns.create(List.of(pattern), variables, true);
                onCreate.forEach(each -> change(each, variables));
                onMatch.forEach(each -> change(each, variables));
            }
            case Clause.SetProperties(var items) -> items.forEach(each -> change(each, variables));
            case Clause.Delete delete -> delete(delete, variables);
            case Clause.Foreach(var variable, Expression list, var clauses) -> {
                if (!clauses.stream().allMatch(QueryAnalyzer::isUpdate)) {
                    throw CypherError.INVALID_CLAUSE_COMPOSITION.at(
                            variable.position(),
                            "FOREACH must contain only clauses that change the graph.");
                }
                expressions.check(list, variables);
                Variables inner = variables.with(variable);
                clauses.forEach(each -> clause(each, inner));
            }
            case Clause.CallSubquery call -> subquery(call, variables);
            case Clause.InTransactions batched -> inTransactions(batched, variables);
            case Clause.CallProcedure _, Clause.Return _ ->
                    throw new IllegalStateException("Not an inner clause: " + clause);
        }
    }

    private void change(Clause.SetItem item, Variables variables) {
        switch (item) {
            case Clause.SetItem.Assignments(var assignments) -> {
                for (Clause.SetItem.Assignment each : assignments) {
                    addWritten(each.name());
                    if (each.name() instanceof Expression.Literal(String name)) {
                        names.expectProperty(
                                name,
                                () ->
                                        schema.shapes()
                                                .of(each.entity(), variables)
                                                .schemaType("TYPE"),
                                () -> schema.shapes().of(each.value(), variables));
                    }
                    expressions.check(each.target(), variables);
                    expressions.check(each.value(), variables);
                }
            }
            case Clause.SetItem.AllProperties(var target, Expression value, _) -> {
                variables.type(target);
                names.properties().add(target.name(), value);
                expressions.check(value, variables);
            }
            case Clause.SetItem.Labels(var target, var labels, _) -> {
                variables.type(target);
                for (Expression label : labels) {
                    addWritten(label);
                    expressions.check(label, variables);
                }
            }
        }
    }

    private void addWritten(Expression name) {
        if (name instanceof Expression.Literal(String text)) {
            names.addWritten(text);
        }
    }

    private void inTransactions(Clause.InTransactions clause, Variables variables) {
        for (Expression setting :
                List.of(clause.rows(), clause.concurrency(), clause.retrySeconds())) {
            expressions.check(setting, new Variables());
        }
        variables.dropHidden();
        List<String> before = variables.names();
        subquery(clause.call(), variables);
        List<String> after = variables.names();
        batches.add(new BatchScope(clause, before, after.subList(before.size(), after.size())));
        if (clause.status() != null) {
            variables.declare(clause.status().name(), StaticType.MAP, clause.status().position());
        }
    }

    private void delete(Clause.Delete delete, Variables variables) {
        for (Expression entity : delete.entities()) {
            expressions.check(entity, variables);
            if (entity instanceof LabelPredicate) {
                throw CypherError.INVALID_DELETE.at(
                        delete.position(), "DELETE cannot remove labels. Use REMOVE.");
            }
            StaticType type = expressions.type(entity, variables);
            if (!DELETABLE.contains(type)) {
                throw CypherError.INVALID_ARGUMENT_TYPE.at(
                        delete.position(),
                        "A %s cannot be deleted. DELETE accepts only nodes, relationships and paths."
                                .formatted(type));
            }
        }
    }

    private static final Set<StaticType> DELETABLE =
            Set.of(StaticType.NODE, StaticType.RELATIONSHIP, StaticType.PATH, StaticType.ANY);

    private void subquery(Clause.CallSubquery call, Variables variables) {
        Variables imported = new Variables();
        if (call.scope() != null) {
            for (Expression.Variable variable : call.scope()) {
                imported.put(variable.name(), variables.type(variable));
                imported.narrow(variable.name(), variables.shape(variable.name()));
            }
        }
        Variables before = variables.copy();
        var parts = new ArrayList<Variables>();
        Function<Query.Part, Variables> outer =
                part -> {
                    parts.add(
                            call.scope() == null && SubqueryImports.isFirst(part)
                                    ? before.local()
                                    : (call.importsAll() ? before : imported).imported());
                    return parts.getLast();
                };
        for (String column : query(call.query(), outer, Place.CALL)) {
            variables.declare(column, StaticType.ANY, call.position());
            variables.narrow(
                    column,
                    parts.stream().map(each -> each.shape(column)).reduce(Shape::or).orElseThrow());
        }
    }
}
