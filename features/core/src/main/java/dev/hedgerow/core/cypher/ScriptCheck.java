package dev.hedgerow.core.cypher;

import dev.hedgerow.api.QueryResult;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.files.CypherScript;
import dev.hedgerow.query.QueryCheck;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Splits the text of an editor into statements, and checks each one. */
final class ScriptCheck {
    private static final int STATEMENTS_MAX = 100;

    private ScriptCheck() {}

    static QueryResult.Check of(String text, Function<String, QueryCheck> checker) {
        var script = new CypherScript(new StringReader(text));
        List<CypherScript.Statement> statements =
                Stream.generate(script::next)
                        .takeWhile(Optional::isPresent)
                        .map(Optional::orElseThrow)
                        .limit(STATEMENTS_MAX + 1)
                        .toList();
        if (statements.size() > STATEMENTS_MAX) {
            throw Call.invalid(
                    "A script must have at most %d statements: run longer ones with 'hedgerow query'"
                            .formatted(STATEMENTS_MAX));
        }
        if (statements.isEmpty()) {
            statements = List.of(new CypherScript.Statement(text, 1, false));
        }
        List<String> columns = List.of();
        var parameters = new LinkedHashSet<String>();
        var problems = new ArrayList<QueryResult.QueryProblem>();
        boolean writes = false;
        int end = 0;
        for (CypherScript.Statement statement : statements) {
            int start =
                    text.indexOf(
                            statement.text(), Math.max(end, lineStart(text, statement.line())));
            end = start + statement.text().length();
            QueryCheck check = checker.apply(statement.text());
            columns = check.columns();
            parameters.addAll(check.parameters());
            writes |= check.update();
            check.problems()
                    .forEach(each ->
                            problems.add(
                                    new QueryResult.QueryProblem(
                                            start + each.start(),
                                            start + each.end(),
                                            each.message())));
        }
        return new QueryResult.Check(
                columns,
                List.copyOf(parameters),
                writes,
                problems,
                statements.stream().map(CypherScript.Statement::text).toList());
    }

    private static int lineStart(String text, long line) {
        int start = 0;
        for (long i = 1; i < line; i++) {
            start = text.indexOf('\n', start) + 1;
        }
        return start;
    }
}
