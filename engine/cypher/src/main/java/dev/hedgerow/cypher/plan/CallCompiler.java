package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.function.FunctionLibrary;
import dev.hedgerow.cypher.function.ScalarFunction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Translates calls of functions. */
final class CallCompiler {

    Evaluator compile(FunctionCall call, List<Evaluator> arguments) {
        if (call.name().equals(FunctionLibrary.AS_STORED)) {
            return (execution, batch, row) -> {
                Object value = arguments.getFirst().value(execution, batch, row);
                return value == null ? null : execution.writer().asStored(value);
            };
        }
        ScalarFunction function =
                FunctionLibrary.find(call.name())
                        .orElseThrow(() ->
                                CypherError.INVALID_AGGREGATION.at(
                                        call.position(),
                                        "The aggregate %s cannot be used here."
                                                .formatted(call.name())));
        // coalesce evaluates no argument after the first that is not null
        boolean lazy = call.name().equals("coalesce");
        return (execution, batch, row) -> {
            var values = new @Nullable Object[arguments.size()];
            for (int i = 0; i < values.length; i++) {
                values[i] = arguments.get(i).value(execution, batch, row);
                if (lazy && values[i] != null) {
                    break;
                }
            }
            for (Object value : values) {
                execution.budget().visit(value);
            }
            try {
                return function.call(execution.context(), values);
            } catch (RuntimeException e) {
                throw CypherError.placed(e, call.position());
            }
        };
    }
}
