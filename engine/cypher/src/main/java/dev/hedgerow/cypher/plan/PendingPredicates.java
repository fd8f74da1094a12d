package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.optimizer.PathPredicates;
import dev.hedgerow.cypher.optimizer.QueryGraph;
import dev.hedgerow.cypher.optimizer.QueryGraph.Conjunct;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The conditions of a query graph that no step has checked yet. */
final class PendingPredicates {
    private final QueryGraph graph;
    private final List<Conjunct> conjuncts;

    PendingPredicates(QueryGraph graph, List<Conjunct> conjuncts) {
        this.graph = graph;
        this.conjuncts = new ArrayList<>(conjuncts);
    }

    /** Adds a condition; the parts of a conjunction are checked one by one. */
    void add(Expression condition) {
        PathPredicates.conjuncts(condition).forEach(each -> conjuncts.add(graph.conjunct(each)));
    }

    /** Forgets conditions that another plan checks. */
    void remove(Predicate<Conjunct> checked) {
        conjuncts.removeIf(checked);
    }

    boolean isEmpty() {
        return conjuncts.isEmpty();
    }

    /** A condition that no step checks would silently widen the match. */
    void requireEmpty() {
        if (!conjuncts.isEmpty()) {
            throw new IllegalStateException("A condition was not planned: " + conjuncts);
        }
    }

    /**
     * Removes and returns the conditions that can be checked now. Those that cannot fail are cheap
     * and come first; the others keep their order, in which one can guard the next.
     */
    List<Expression> take(Predicate<Set<String>> known) {
        var ready = new ArrayList<Expression>();
        conjuncts.removeIf(each -> known.test(each.mentions()) && ready.add(each.expression()));
        Map<Boolean, List<Expression>> parts =
                ready.stream().collect(Collectors.partitioningBy(graph::cannotFail));
        return Stream.of(true, false)
                .flatMap(each -> parts.getOrDefault(each, List.of()).stream())
                .toList();
    }
}
