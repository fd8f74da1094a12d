package dev.hedgerow.cypher.semantic;

import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Query;

/** Checks the legacy import of variables into {@code CALL { … }} with a first {@code WITH}. */
public final class SubqueryImports {
    private SubqueryImports() {}

    /** Whether a part of the subquery begins with such a clause. */
    public static boolean isFirst(Query.Part part) {
        return part.clauses().getFirst() instanceof Clause.With(var projection, _)
                && projection.items().stream()
                        .allMatch(each -> each.expression() instanceof Variable);
    }
}
