package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.SchemaRule.Command;
import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Definition;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.Query;
import dev.hedgerow.cypher.ast.Statement;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.procedure.Procedures;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Recognizes the statements that call a procedure which changes branches. Nothing in such a
 * statement can fail after its effect.
 */
public final class CommandCalls {
    private CommandCalls() {}

    /**
     * The statement as a command, if it is {@code CALL … [YIELD …] [RETURN columns]} of such a
     * procedure. Otherwise it stays as it is.
     */
    public static Statement recognized(Statement statement, Procedures procedures) {
        if (!(statement instanceof Query query) || query.parts().size() != 1) {
            return statement;
        }
        List<Clause> clauses = query.parts().getFirst().clauses();
        if (clauses.size() > 2
                || !(clauses.getFirst() instanceof Clause.CallProcedure call)
                || call.where() != null) {
            return statement;
        }
        return procedures
                .find(call.name())
                .filter(procedure -> procedure.mode() == Procedure.Mode.DBMS)
                .flatMap(procedure -> {
                    List<Expression> arguments = arguments(call, procedure);
                    Map<String, String> yielded = yielded(call, procedure);
                    return (clauses.size() == 1
                                    ? Optional.of(yielded)
                                    : returned(clauses.getLast(), yielded))
                            .<Statement>map(columns ->
                                    new Definition(
                                            new Command.Call(call.name(), "", Map.of(), columns),
                                            null,
                                            new Expression.ListLiteral(arguments)));
                })
                .orElse(statement);
    }

    private static List<Expression> arguments(Clause.CallProcedure call, Procedure procedure) {
        List<Expression> arguments = call.arguments();
        if (arguments == null
                || arguments.isEmpty()
                || arguments.size() > procedure.inputs().size()) {
            throw CypherError.INVALID_NUMBER_OF_ARGUMENTS.at(
                    call.position(),
                    "Wrong number of arguments. The signature is %s."
                            .formatted(procedure.signature()));
        }
        return arguments;
    }

    private static Map<String, String> yielded(Clause.CallProcedure call, Procedure procedure) {
        List<String> outputs = procedure.outputs().stream().map(Procedure.Field::name).toList();
        var columns = new LinkedHashMap<String, String>();
        List<Clause.Yield> yields = call.yields();
        if (yields == null) {
            outputs.forEach(each -> columns.put(each, each));
            return columns;
        }
        for (Clause.Yield each : yields) {
            if (!outputs.contains(each.column())
                    || columns.put(each.variable().name(), each.column()) != null) {
                throw CypherError.UNDEFINED_VARIABLE.at(
                        each.variable().position(),
                        "Unknown or duplicate column in YIELD. The procedure yields %s."
                                .formatted(outputs));
            }
        }
        return columns;
    }

    private static Optional<Map<String, String>> returned(
            Clause clause, Map<String, String> yielded) {
        if (!(clause instanceof Clause.Return(Projection projection))
                || !projection.order().isEmpty()
                || projection.skip() != null
                || projection.limit() != null) {
            return Optional.empty();
        }
        var columns =
                new LinkedHashMap<String, String>(
                        projection.all() ? new TreeMap<>(yielded) : Map.of());
        for (Projection.Item item : projection.items()) {
            if (!(item.expression() instanceof Expression.Variable(String name, _))
                    || !yielded.containsKey(name)
                    || columns.put(item.name(), yielded.get(name)) != null) {
                return Optional.empty();
            }
        }
        return Optional.of(columns);
    }
}
