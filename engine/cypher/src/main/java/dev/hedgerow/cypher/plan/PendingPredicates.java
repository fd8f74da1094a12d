package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.ast.ComparisonOperator;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Variable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The conditions of a pattern that no step has checked yet. */
final class PendingPredicates {
    private final List<Condition> conditions = new ArrayList<>();

    /** A condition with the variables of the pattern that it needs. */
    private record Condition(Expression expression, Set<String> variables) {}

    /**
     * Adds a condition; the parts of a conjunction are checked one by one.
     *
     * @param pattern all variables that the pattern introduces
     */
    void add(Expression expression, Set<String> pattern) {
        PathPredicates.conjuncts(expression)
                .forEach(each -> conditions.add(new Condition(each, variables(each, pattern))));
    }

    /** The variables of the pattern that an expression names. */
    static Set<String> variables(Expression expression, Set<String> pattern) {
        Set<String> names = ReferencedVariables.of(expression);
        if (names.contains(ReferencedVariables.ALL)) {
            return pattern;
        }
        names.retainAll(pattern);
        return names;
    }

    /** A condition that no step checks would silently widen the match. */
    void requireEmpty() {
        if (!conditions.isEmpty()) {
            throw new IllegalStateException("A condition was not planned: " + conditions);
        }
    }

    /** Removes and returns the conditions that can be checked now. */
    List<Expression> take(Predicate<Set<String>> known) {
        var ready = new ArrayList<Expression>();
        conditions.removeIf(each -> {
            boolean takes = known.test(each.variables());
            if (takes) {
                ready.add(each.expression());
            }
            return takes;
        });
        return ready;
    }

    /**
     * The properties of a node that must equal a value which is known before the node.
     *
     * @param known whether some variables have their values
     */
    Map<String, Expression> values(String node, Predicate<Set<String>> known) {
        var values = new LinkedHashMap<String, Expression>();
        for (Condition condition : conditions) {
            if (condition.expression() instanceof Comparison(var terms, var operators, _)
                    && operators.equals(List.of(ComparisonOperator.EQUAL))) {
                add(values, node, terms.getFirst(), terms.getLast(), condition, known);
                add(values, node, terms.getLast(), terms.getFirst(), condition, known);
            }
        }
        return values;
    }

    private static void add(
            Map<String, Expression> values,
            String node,
            Expression property,
            Expression value,
            Condition condition,
            Predicate<Set<String>> known) {
        if (property instanceof PropertyAccess(Variable(String name, _), String key, _)
                && name.equals(node)) {
            var others = new HashSet<>(condition.variables());
            boolean usesNode = !variables(value, Set.of(node)).isEmpty();
            others.remove(node);
            if (!usesNode && known.test(others)) {
                values.putIfAbsent(key, value);
            }
        }
    }
}
