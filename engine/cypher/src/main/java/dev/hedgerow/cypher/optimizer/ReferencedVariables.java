package dev.hedgerow.cypher.optimizer;

import dev.hedgerow.cypher.ast.Clause;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.PatternComprehension;
import dev.hedgerow.cypher.ast.Expression.Subquery;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Projection;
import dev.hedgerow.cypher.ast.Query;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects the names that an expression mentions, also in its subqueries and patterns. Variables
 * that a subquery introduces itself are among them.
 */
public final class ReferencedVariables {
    /** Stands for all variables, because the expression has a {@code *}. */
    public static final String ALL = "*";

    /** Stands for a call of a function that returns another value each time. */
    static final String RANDOM = " random";

    private final Set<String> names = new HashSet<>();

    private ReferencedVariables() {}

    public static Set<String> of(Expression expression) {
        var mentioned = new ReferencedVariables();
        mentioned.expression(expression);
        return mentioned.names;
    }

    public static Set<String> of(Pattern pattern) {
        var mentioned = new ReferencedVariables();
        mentioned.pattern(pattern);
        return mentioned.names;
    }

    static Set<String> of(Clause clause) {
        var mentioned = new ReferencedVariables();
        mentioned.clause(clause);
        return mentioned.names;
    }

    /** Those of some variables that an expression names. */
    public static Set<String> among(Expression expression, Set<String> variables) {
        Set<String> names = of(expression);
        if (names.contains(ALL)) {
            return variables;
        }
        names.retainAll(variables);
        return names;
    }

    /** Whether a function returns another value each time. */
    public static boolean isRandom(FunctionCall call) {
        return call.name().equals("rand")
                || call.name().equals("randomuuid")
                || call.name().startsWith("apoc.create.")
                || call.name().startsWith("apoc.cypher.")
                || call.name().equals("gds.graph.exists")
                || call.name().endsWith(".realtime");
    }

    private void expression(@Nullable Expression expression) {
        var _ =
                ExpressionTree.contains(
                        expression,
                        each -> {
                            switch (each) {
                                case Variable(String name, _) -> names.add(name);
                                case FunctionCall call when isRandom(call) -> names.add(RANDOM);
                                case Subquery subquery -> query(subquery.query());
                                case PatternComprehension list -> {
                                    pattern(list.pattern());
                                    expression(list.where());
                                    expression(list.result());
                                }
                                default -> {}
                            }
                            return false;
                        });
    }

    private void query(Query query) {
        query.parts().forEach(part -> part.clauses().forEach(this::clause));
    }

    private void clause(Clause clause) {
        switch (clause) {
            case Clause.Match match -> {
                match.patterns().forEach(this::pattern);
                expression(match.where());
            }
            case Clause.Unwind(Expression list, _) -> expression(list);
            case Clause.With(Projection projection, Expression where) -> {
                projection(projection);
                expression(where);
            }
            case Clause.Return(Projection projection) -> projection(projection);
            case Clause.CallSubquery call -> {
                query(call.query());
                if (call.importsAll()) {
                    names.add(ALL);
                }
                if (call.scope() != null) {
                    call.scope().forEach(this::expression);
                }
            }
            case Clause.CallProcedure call -> {
                List<Expression> arguments = call.arguments();
                if (arguments != null) {
                    arguments.forEach(this::expression);
                }
                expression(call.where());
            }
            default -> names.add(ALL);
        }
    }

    private void projection(Projection projection) {
        if (projection.all()) {
            names.add(ALL);
        }
        projection.items().forEach(each -> expression(each.expression()));
        projection.order().forEach(each -> expression(each.expression()));
        expression(projection.skip());
        expression(projection.limit());
    }

    private void pattern(Pattern pattern) {
        pattern.variables().forEach(names::add);
        expression(pattern.where());
        pattern.relationships().stream()
                .flatMap(each -> Stream.ofNullable(each.group()))
                .forEach(this::pattern);
        pattern.nodes()
                .forEach(each -> {
                    expression(each.properties());
                    expression(each.where());
                });
        pattern.relationships()
                .forEach(each -> {
                    expression(each.properties());
                    expression(each.where());
                });
    }
}
