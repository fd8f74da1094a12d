package dev.hedgerow.cypher.optimizer;

import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.FunctionCall;
import dev.hedgerow.cypher.ast.Expression.ListLiteral;
import dev.hedgerow.cypher.ast.Expression.Quantifier;
import dev.hedgerow.cypher.ast.Expression.QuantifierKind;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Pattern.RelationshipPattern;
import dev.hedgerow.cypher.ast.Position;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Moves predicates into the search for paths. */
public final class PathPredicates {
    private PathPredicates() {}

    /** The operands of a conjunction. */
    public static List<Expression> conjuncts(@Nullable Expression predicate) {
        if (predicate instanceof BinaryOperation(var operator, var left, var right, _)
                && operator == BinaryOperator.AND) {
            return Stream.concat(conjuncts(left).stream(), conjuncts(right).stream()).toList();
        }
        return predicate == null ? List.of() : List.of(predicate);
    }

    /**
     * Gives a {@code shortestPath(…)} the predicates of its clause that are about its path. As in
     * Neo4j, one that also needs an unconnected pattern or another shortest path only filters the
     * result.
     *
     * @param predicates those that move are removed
     * @param introduced the new variables of the clause
     */
    static Pattern absorb(
            Pattern pattern,
            List<Pattern> clause,
            List<Expression> predicates,
            Set<String> introduced) {
        if (!pattern.selector().isFunction()) {
            return pattern.isSelected()
                    ? absorbEnds(pattern, introduced)
                    : absorbEach(pattern, predicates, introduced);
        }
        Set<String> connected = pattern.variables().collect(Collectors.toCollection(HashSet::new));
        for (int before = 0; before < connected.size(); ) {
            before = connected.size();
            for (Pattern other : clause) {
                if (!other.isSelected() && other.variables().anyMatch(connected::contains)) {
                    other.nodes().forEach(each -> connected.add(each.variable()));
                    other.relationships().forEach(each -> connected.add(each.variable()));
                }
            }
        }
        Pattern result = pattern;
        for (Expression predicate : List.copyOf(predicates)) {
            Set<String> variables = ReferencedVariables.among(predicate, introduced);
            if (isAboutPath(pattern, variables) && connected.containsAll(variables)) {
                predicates.remove(predicate);
                result = result.and(predicate);
            }
        }
        return result;
    }

    /**
     * A predicate inside a node pattern applies before the selection, so one that reads the path
     * joins the search.
     */
    private static Pattern absorbEnds(Pattern pattern, Set<String> introduced) {
        var nodes = new ArrayList<Pattern.NodePattern>();
        Pattern result = pattern;
        for (Pattern.NodePattern node : pattern.nodes()) {
            Expression where = node.where();
            if (where != null
                    && isAboutPath(pattern, ReferencedVariables.among(where, introduced))) {
                result = result.and(where);
                nodes.add(
                        new Pattern.NodePattern(
                                node.variable(),
                                node.labels(),
                                node.properties(),
                                null,
                                node.position()));
            } else {
                nodes.add(node);
            }
        }
        return new Pattern(
                pattern.path(),
                nodes,
                pattern.relationships(),
                pattern.selector(),
                pattern.mode(),
                result.where(),
                pattern.position());
    }

    /**
     * Moves {@code all(r IN rs WHERE …)} into a path of variable length, which then stops early.
     */
    private static Pattern absorbEach(
            Pattern pattern, List<Expression> predicates, Set<String> introduced) {
        var relationships = new ArrayList<RelationshipPattern>();
        for (RelationshipPattern each : pattern.relationships()) {
            var own = new Variable(each.variable(), each.position());
            Expression where = each.where();
            boolean isPath =
                    each.length() != null
                            && each.group() == null
                            && introduced.contains(own.name());
            for (Expression predicate :
                    isPath && where == null ? List.copyOf(predicates) : List.<Expression>of()) {
                if (predicate
                                instanceof
                                Quantifier(
                                        var kind,
                                        Variable element,
                                        Expression list,
                                        Expression condition)
                        && kind == QuantifierKind.ALL
                        && (list.equals(own)
                                || (pattern.isSimple() && isOfPath(list, "relationships", pattern)))
                        && condition != null
                        && Set.of(element.name()).containsAll(ReferencedVariables.of(condition))
                        && TotalPredicates.test(condition, _ -> true)
                        && predicates.stream().noneMatch(TotalPredicates::guardsConstants)) {
                    predicates.remove(predicate);
                    Expression moved =
                            ExpressionTree.replace(
                                    condition, part -> part.equals(element) ? own : null);
                    where =
                            where == null
                                    ? moved
                                    : new BinaryOperation(
                                            BinaryOperator.AND, where, moved, each.position());
                }
            }
            relationships.add(
                    new RelationshipPattern(
                            own.name(),
                            each.types(),
                            each.properties(),
                            where,
                            each.direction(),
                            each.length(),
                            each.position()));
        }
        return new Pattern(
                pattern.path(),
                pattern.nodes(),
                relationships,
                pattern.selector(),
                pattern.mode(),
                pattern.where(),
                pattern.position());
    }

    private static boolean isAboutPath(Pattern pattern, Set<String> variables) {
        return variables.contains(pattern.relationships().getFirst().variable())
                || (pattern.path() != null && variables.contains(pattern.path()));
    }

    /**
     * What {@code all} or {@code none} over the nodes or relationships of a path demands of each
     * relationship, so that a breadth-first search can skip the others.
     *
     * @param each the relationship
     */
    public static Optional<Expression> onEach(
            Expression predicate, Pattern pattern, Variable each) {
        if (!(predicate instanceof Quantifier(var kind, var variable, var list, var where))
                || where == null
                || (kind != QuantifierKind.ALL && kind != QuantifierKind.NONE)) {
            return Optional.empty();
        }
        Set<String> own = pattern.variables().collect(Collectors.toSet());
        if (isAboutPath(pattern, ReferencedVariables.among(where, own))) {
            return Optional.empty();
        }
        List<Expression> elements;
        if (isOfPath(list, "nodes", pattern)) {
            elements = List.of(call("startnode", each), call("endnode", each));
        } else if (isOfPath(list, "relationships", pattern)
                || list.equals(
                        new Variable(
                                pattern.relationships().getFirst().variable(), Position.START))) {
            elements = List.of(each);
        } else {
            return Optional.empty();
        }
        return Optional.of(new Quantifier(kind, variable, new ListLiteral(elements), where));
    }

    private static boolean isOfPath(Expression list, String function, Pattern pattern) {
        return pattern.path() != null
                && list.equals(call(function, new Variable(pattern.path(), Position.START)));
    }

    private static Expression call(String function, Expression argument) {
        return new FunctionCall(function, false, List.of(argument), Position.START);
    }

    /** The operands of nested {@code OR}s, from left to right. */
    static List<Expression> disjuncts(Expression condition) {
        var all = new ArrayList<Expression>();
        var left = new ArrayDeque<>(List.of(condition));
        while (!left.isEmpty()) {
            Expression next = left.pop();
            if (next
                            instanceof
                            BinaryOperation(var operator, Expression first, Expression second, _)
                    && operator == BinaryOperator.OR) {
                left.push(second);
                left.push(first);
            } else {
                all.add(next);
            }
        }
        return all;
    }
}
