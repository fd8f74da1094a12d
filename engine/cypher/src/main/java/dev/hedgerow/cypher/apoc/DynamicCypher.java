package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.function.Arguments.optional;
import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.function.Arguments;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.FunctionRegistry;
import dev.hedgerow.cypher.function.NestedQuery;
import dev.hedgerow.cypher.procedure.Call;
import dev.hedgerow.cypher.procedure.Procedure;
import dev.hedgerow.cypher.value.ListValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * {@code apoc.cypher} and the conditionals, which run Cypher from a string. Each parameter is also
 * a variable.
 */
final class DynamicCypher {
    private static final String NAME = "apoc.cypher";
    private static final String VALUE = " YIELD value: MAP";

    private DynamicCypher() {}

    static void register(FunctionRegistry registry) {
        registry.add(
                "apoc.cypher.runFirstColumnSingle(statement: STRING, params: MAP): ANY",
                "The first value of a query that only reads; null without a row.",
                (c, a) ->
                        firstColumn(c, a, 1).stream()
                                .map(Optional::<Object>ofNullable)
                                .findFirst()
                                .flatMap(first -> first)
                                .orElse(null));
        registry.add(
                "apoc.cypher.runFirstColumnMany(statement: STRING, params: MAP): LIST",
                "The first column of such a query.",
                (c, a) -> firstColumn(c, a, Integer.MAX_VALUE));
    }

    private static ListValue firstColumn(
            CallContext context, @Nullable Object[] arguments, int limit) {
        var text =
                new NestedQuery.Text(
                        text(NAME, arguments[0]),
                        Arguments.map(NAME, optional(Object.class, NAME, arguments, 1, Map.of())),
                        true);
        var values = new ListValue();
        try (var query = context.statement().queries().open(context, text, null)) {
            while (values.size() < limit && query.hasNext()) {
                values.append(query.next().firstEntry().getValue(), context.budget());
            }
        }
        return values;
    }

    static List<Procedure> all() {
        String statement = "(statement: STRING, params: MAP)" + VALUE;
        String when =
                "when(condition: BOOLEAN, ifQuery: STRING, elseQuery?: STRING, params?: MAP)"
                        + VALUE;
        String cases = "case(conditionals: LIST, elseQuery?: STRING, params?: MAP)" + VALUE;
        return List.of(
                Procedure.reading(
                        "apoc.cypher.run" + statement,
                        "The rows of a query that only reads. Each parameter is also a variable.",
                        call -> run(call, call.get(String.class, 0), 1, false)),
                Procedure.writing(
                        "apoc.cypher.doIt" + statement,
                        "The same for a query that can write.",
                        call -> run(call, call.get(String.class, 0), 1, true)),
                Procedure.writing(
                        "apoc.cypher.runWrite" + statement,
                        "Another name of `apoc.cypher.doIt`.",
                        call -> run(call, call.get(String.class, 0), 1, true)),
                Procedure.reading(
                        "apoc." + when,
                        "Runs one of two queries that only read. An empty one gives one row.",
                        call -> when(call, false)),
                Procedure.writing(
                        "apoc.do." + when,
                        "Like `apoc.when`, for queries that can write.",
                        call -> when(call, true)),
                Procedure.reading(
                        "apoc." + cases,
                        "Of alternating conditions and queries that only read, runs the first whose condition is true.",
                        call -> cases(call, false)),
                Procedure.writing(
                        "apoc.do." + cases,
                        "Like `apoc.case`, for queries that can write.",
                        call -> cases(call, true)));
    }

    private static void when(Call call, boolean mayWrite) {
        branch(call, call.value(call.get(Boolean.class, 0) ? 1 : 2), 3, mayWrite);
    }

    private static void cases(Call call, boolean mayWrite) {
        List<?> pairs = call.list(0);
        if (pairs.size() % 2 != 0) {
            throw call.failure(
                    "'conditionals' needs a query after each condition, as in [condition1, query1, condition2, query2].");
        }
        int chosen = 0;
        while (chosen < pairs.size()
                && !call.typed(Boolean.class, "conditionals", pairs.get(chosen))) {
            chosen += 2;
        }
        branch(call, chosen < pairs.size() ? pairs.get(chosen + 1) : call.value(1), 2, mayWrite);
    }

    private static void branch(
            Call call, @Nullable Object query, int parameters, boolean mayWrite) {
        if (query == null || query.equals("")) {
            call.emit(Map.of());
        } else {
            run(call, call.typed(String.class, "query", query), parameters, mayWrite);
        }
    }

    private static void run(Call call, String query, int parameters, boolean mayWrite) {
        call.emitQuery(
                new NestedQuery.Text(query, call.map(parameters), true), mayWrite, row -> row);
    }
}
