package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.GraphVocabulary;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.gds.Gds;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.procedure.Procedure.Field;
import dev.hedgerow.cypher.procedure.Procedures;
import dev.hedgerow.cypher.procedure.SearchProcedures;
import dev.hedgerow.kernel.ValueMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Checks calls of procedures. */
final class ProcedureCheck {

    private static final Set<String> NUMBERS = Set.of("INTEGER", "FLOAT", "NUMBER");

    private final GraphVocabulary vocabulary;
    private final Procedures procedures;
    private final Set<Procedure.Mode> modes = EnumSet.noneOf(Procedure.Mode.class);
    private final ExpressionAnalyzer expressions;

    ProcedureCheck(
            Procedures procedures, ExpressionAnalyzer expressions, GraphVocabulary vocabulary) {
        this.vocabulary = vocabulary;
        this.procedures = procedures;
        this.expressions = expressions;
    }

    /**
     * Checks a call and adds the variables that it yields.
     *
     * @param alone whether the call is the whole query
     * @return the columns of the query when the call is all of it
     */
    List<String> check(Clause.CallProcedure call, Variables variables, boolean alone) {
        Position position = call.position();
        Procedure procedure =
                procedures
                        .find(call.name())
                        .orElseThrow(() ->
                                CypherError.PROCEDURE_NOT_FOUND.at(
                                        position,
                                        "The procedure '%s' does not exist%s."
                                                .formatted(
                                                        call.name(),
                                                        Gds.insteadOf(call.name())
                                                                .map(other -> "; use " + other)
                                                                .orElse(""))));
        if (procedure.mode() == Procedure.Mode.DBMS) {
            throw CypherError.INVALID_CLAUSE_COMPOSITION.at(
                    position,
                    "%s must be a statement of its own: only YIELD and a RETURN of its columns can follow it, and it cannot be in a query passed as a string."
                            .formatted(call.name()));
        }
        modes.add(procedure.mode());
        arguments(call, procedure, variables, alone);
        checkIndex(call);
        if (call.yieldsAll() && !alone) {
            throw CypherError.UNEXPECTED_SYNTAX.at(
                    position,
                    "YIELD * is allowed only in a standalone call. List the columns after YIELD.");
        }
        List<String> outputs = procedure.outputs().stream().map(Field::name).toList();
        if (call.yields() == null) {
            if (alone || outputs.isEmpty()) {
                outputs.forEach(each -> variables.put(each, StaticType.ANY));
                return outputs;
            }
            throw CypherError.UNEXPECTED_SYNTAX.at(
                    position, "A procedure call inside a query must list its columns with YIELD.");
        }
        for (Clause.Yield each : call.yields()) {
            if (!outputs.contains(each.column())) {
                throw CypherError.UNDEFINED_VARIABLE.at(
                        each.variable().position(),
                        "The procedure has no column '%s'. It has %s."
                                .formatted(each.column(), outputs));
            }
            Variable variable = each.variable();
            if (variable.name().startsWith(" ")) {
                variables.put(variable.name(), StaticType.ANY);
            } else {
                variables.declare(variable.name(), StaticType.ANY, variable.position());
            }
            String type = procedure.outputs().get(outputs.indexOf(each.column())).type();
            variables.narrow(variable.name(), expressions.shapes().result(procedure.name(), type));
        }
        expressions.checkCondition(call.where(), variables);
        return call.yields().stream().map(each -> each.variable().name()).toList();
    }

    /**
     * As for other names, only a schema with types makes an unknown index an error before the query
     * runs.
     */
    private void checkIndex(Clause.CallProcedure call) {
        List<Expression> arguments = call.arguments();
        if (vocabulary.isClosed()
                && arguments != null
                && !arguments.isEmpty()
                && arguments.getFirst() instanceof Expression.Literal(String index)) {
            SearchProcedures.missingIndex(call.name(), index, vocabulary.rules())
                    .ifPresent(problem -> {
                        throw CypherError.PROCEDURE_CALL_FAILED.at(call.position(), problem);
                    });
        }
    }

    /** The modes of the procedures that were checked. */
    Set<Procedure.Mode> modes() {
        return ValueMap.setOf(modes);
    }

    boolean has(Procedure.Mode mode, Clause clause) {
        return clause instanceof Clause.CallProcedure call
                && procedures.find(call.name()).filter(each -> each.mode() == mode).isPresent();
    }

    private void arguments(
            Clause.CallProcedure call, Procedure procedure, Variables variables, boolean alone) {
        Position position = call.position();
        List<Expression> arguments = call.arguments();
        if (arguments == null) {
            if (!alone) {
                throw CypherError.INVALID_ARGUMENT_PASSING_MODE.at(
                        position, "A call inside of a query needs its arguments in parentheses.");
            }
            return;
        }
        long required = procedure.inputs().stream().filter(each -> !each.optional()).count();
        if (arguments.size() < required || arguments.size() > procedure.inputs().size()) {
            throw CypherError.INVALID_NUMBER_OF_ARGUMENTS.at(
                    position,
                    "%s accepts %s%d arguments, not %d."
                            .formatted(
                                    call.name(),
                                    required < procedure.inputs().size() ? required + " to " : "",
                                    procedure.inputs().size(),
                                    arguments.size()));
        }
        for (int i = 0; i < arguments.size(); i++) {
            Expression argument = arguments.get(i);
            Field field = procedure.inputs().get(i);
            if (Aggregates.isIn(argument)) {
                throw CypherError.INVALID_AGGREGATION.at(
                        position, "The argument of a procedure cannot be an aggregate.");
            }
            expressions.check(argument, variables);
            if (!fits(expressions.type(argument, variables), field.type())) {
                throw CypherError.INVALID_ARGUMENT_TYPE.at(
                        position,
                        "The argument '%s' must be of type %s."
                                .formatted(field.name(), field.type()));
            }
        }
    }

    private static boolean fits(StaticType type, String wanted) {
        return switch (type) {
            case NUMBER -> NUMBERS.contains(wanted) || wanted.equals("ANY");
            case STRING -> wanted.equals("STRING") || wanted.equals("ANY");
            case BOOLEAN -> wanted.equals("BOOLEAN") || wanted.equals("ANY");
            default -> true;
        };
    }
}
