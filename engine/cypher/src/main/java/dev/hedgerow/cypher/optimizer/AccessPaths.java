package dev.hedgerow.cypher.optimizer;

import dev.hedgerow.cypher.EntitySet;
import dev.hedgerow.cypher.ast.BinaryOperator;
import dev.hedgerow.cypher.ast.Clause.Match;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.BinaryOperation;
import dev.hedgerow.cypher.ast.Expression.CaseExpression;
import dev.hedgerow.cypher.ast.Expression.Literal;
import dev.hedgerow.cypher.ast.Expression.Subquery;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.ast.Pattern.NodePattern;
import dev.hedgerow.cypher.ast.Pattern.RelationshipPattern;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.operator.RangeKind;
import dev.hedgerow.cypher.optimizer.QueryGraph.Conjunct;
import dev.hedgerow.cypher.optimizer.QueryGraph.Link;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The ways to bind a variable of a query graph without following a link, and what predicates keep.
 */
final class AccessPaths {
    /** Costs are in units of about 10 ns. */
    private static final double SEEK = 20;

    private static final double SCANNED_ROW = 0.5;

    /**
     * The least cost of a scan. Where both are cheap, a seek is preferred: the graph may grow while
     * the plan is in use, and a scan puts a whole type into the read set of a write.
     */
    private static final double SCAN = 2_000;

    /** Larger graphs are not planned again for each side of an {@code OR}. */
    private static final int SPLIT_MAX = 9;

    private final QueryGraph graph;
    private final Statistics statistics;
    private final Cardinalities cardinalities;
    private final Map<String, List<Restriction>> restrictions = new HashMap<>();
    private final Map<List<Object>, Optional<Access>> cheapest = new HashMap<>();
    private final IdentityHashMap<Conjunct, Double> shares = new IdentityHashMap<>();

    /**
     * A way to bind a variable, for one input row.
     *
     * @param rows how many candidates it reads
     */
    record Access(Move move, double cost, double rows) {}

    /**
     * What a conjunct says about a variable once others are bound.
     *
     * @param semiJoin if the conjunct is a pattern, the access through it; else it has bounds
     */
    private record Restriction(
            Conjunct conjunct,
            Set<String> needs,
            List<List<Bound>> bounds,
            @Nullable Access semiJoin) {}

    AccessPaths(QueryGraph graph, Statistics statistics, Cardinalities cardinalities) {
        this.graph = graph;
        this.statistics = statistics;
        this.cardinalities = cardinalities;
        for (Conjunct conjunct : graph.conjuncts()) {
            for (String variable : conjunct.mentions()) {
                statistics.budget().step(conjunct.mentions().size());
                if (cardinalities.entities(variable) != null) {
                    addRestriction(conjunct, variable);
                }
            }
        }
        for (Map.Entry<String, List<Restriction>> each : restrictions.entrySet()) {
            distributeShares(each.getKey(), each.getValue());
        }
    }

    private void addRestriction(Conjunct conjunct, String variable) {
        List<List<Bound>> bounds = Bound.implied(conjunct.expression(), variable);
        if (bounds.getFirst().stream().anyMatch(each -> statistics.readsBlank(each.unless()))) {
            shares.put(conjunct, 1.0);
            return;
        }
        Access semiJoin =
                conjunct.expression() instanceof Subquery subquery
                                && graph.nodes().containsKey(variable)
                        ? semiJoin(subquery, variable)
                        : null;
        var needs = new HashSet<String>();
        if (semiJoin != null) {
            needs.addAll(conjunct.mentions());
            needs.remove(variable);
        }
        bounds.forEach(list ->
                list.forEach(each ->
                        Stream.concat(Stream.of(each.value()), Stream.ofNullable(each.unless()))
                                .forEach(read ->
                                        needs.addAll(
                                                ReferencedVariables.among(
                                                        read, graph.introduced())))));
        if (semiJoin != null || !bounds.getFirst().isEmpty()) {
            restrictions
                    .computeIfAbsent(variable, _ -> new ArrayList<>())
                    .add(new Restriction(conjunct, needs, bounds, semiJoin));
        }
    }

    /**
     * Two bounds of a range are not independent, so each gets the share that it adds to the former.
     */
    private void distributeShares(String variable, List<Restriction> all) {
        var simple = new ArrayList<Bound>();
        double before = 1;
        for (Restriction each : all) {
            statistics.budget().step(simple.size());
            if (each.conjunct().mentions().size() > 1) {
                continue;
            }
            if (each.semiJoin() != null) {
                shares.put(
                        each.conjunct(),
                        Math.min(0.9, each.semiJoin().rows() / cardinalities.size(variable)));
            } else if (each.bounds().size() > 1) {
                shares.put(each.conjunct(), share(variable, each.bounds()));
            } else {
                simple.addAll(each.bounds().getFirst());
                double after = cardinalities.share(variable, simple);
                shares.put(each.conjunct(), Math.min(1, after / before));
                before = after;
            }
        }
    }

    private double share(String variable, List<List<Bound>> alternatives) {
        return Math.min(
                1,
                alternatives.stream()
                        .mapToDouble(each -> cardinalities.share(variable, each))
                        .sum());
    }

    /** The share of the rows that a conjunct keeps. */
    double share(Conjunct conjunct) {
        return shares.computeIfAbsent(conjunct, _ -> cardinalities.share(conjunct.expression()));
    }

    /**
     * The cheapest access to a variable; null for a relationship without bounds.
     *
     * @param isBound whether an introduced variable has its value
     * @param isCorrelated whether the variables of earlier clauses can be used
     */
    @Nullable Access cheapest(String variable, Predicate<String> isBound, boolean isCorrelated) {
        List<Restriction> all = restrictions.getOrDefault(variable, List.of());
        var usable = new ArrayList<Restriction>();
        var chosen = new BitSet();
        for (int i = 0; i < all.size(); i++) {
            Restriction each = all.get(i);
            if (each.needs().stream().allMatch(isBound)
                    && (isCorrelated
                            || (each.conjunct().isSelfContained() && each.semiJoin() == null))) {
                usable.add(each);
                chosen.set(i);
            }
        }
        return cheapest.computeIfAbsent(List.of(variable, chosen), _ -> cheapest(variable, usable))
                .orElse(null);
    }

    private Optional<Access> cheapest(String variable, List<Restriction> usable) {
        var candidates = new ArrayList<Access>();
        List<Bound> simple = simple(usable);
        if (!simple.isEmpty()) {
            candidates.add(seek(variable, List.of(simple)));
        } else if (graph.nodes().containsKey(variable)) {
            double size = cardinalities.size(variable);
            candidates.add(new Access(new Move.Scan(variable), SCAN + SCANNED_ROW * size, size));
        }
        for (Restriction each : usable) {
            if (each.semiJoin() != null) {
                candidates.add(each.semiJoin());
            } else if (each.bounds().size() > 1) {
                candidates.add(seek(variable, Bound.and(each.bounds(), List.of(simple))));
            }
        }
        return candidates.stream()
                .min(Comparator.comparingDouble(each -> each.cost() + each.rows()));
    }

    private static List<Bound> simple(List<Restriction> usable) {
        return usable.stream()
                .filter(each -> each.bounds().size() == 1)
                .flatMap(each -> each.bounds().getFirst().stream())
                .toList();
    }

    private Access seek(String variable, List<List<Bound>> alternatives) {
        EntitySet entities = Objects.requireNonNull(cardinalities.entities(variable));
        double size = cardinalities.size(variable);
        // in a write, a seek by a property reads all relationships of a type
        double cost =
                graph.nodes().containsKey(variable)
                                || alternatives.stream()
                                        .allMatch(list -> list.stream().anyMatch(Bound::isIdentity))
                        ? 0
                        : SCAN;
        double rows = 0;
        var sought = new ArrayList<List<Bound>>();
        for (List<Bound> bounds : alternatives) {
            var used =
                    new ArrayList<>(
                            bounds.stream().filter(each -> each.kind() != RangeKind.IN).toList());
            double share = indexedShare(variable, used);
            Bound list = null;
            for (Bound each : bounds) {
                if (each.kind() == RangeKind.IN && isIndexed(entities, each)) {
                    double narrowed =
                            indexedShare(
                                    variable,
                                    Stream.concat(used.stream(), Stream.of(each)).toList());
                    if (narrowed * size + SEEK * Cardinalities.values(each) < share * size
                            || (share == 1 && list == null)) {
                        share = narrowed;
                        list = each;
                    }
                }
            }
            if (list != null) {
                used.add(list);
            }
            if (bounds.stream().anyMatch(each -> each.unless() != null)) {
                // the seek falls back on another list where a bound is suspended
                bounds.stream()
                        .filter(each -> !used.contains(each) && isIndexed(entities, each))
                        .forEach(used::add);
            }
            boolean indexed = used.stream().anyMatch(each -> isIndexed(entities, each));
            cost +=
                    indexed
                            ? SEEK * (list == null ? 1 : Cardinalities.values(list)) + share * size
                            : SCAN + SCANNED_ROW * size;
            rows += share * size;
            sought.add(used);
        }
        boolean scans = graph.nodes().containsKey(variable) && sought.contains(List.<Bound>of());
        return new Access(
                scans ? new Move.Scan(variable) : new Move.Seek(variable, sought, null),
                cost,
                rows);
    }

    private static boolean isIndexed(EntitySet entities, Bound bound) {
        return bound.isIdentity() || entities.isIndexed(bound.property());
    }

    private double indexedShare(String variable, List<Bound> bounds) {
        EntitySet entities = Objects.requireNonNull(cardinalities.entities(variable));
        List<Bound> indexed = bounds.stream().filter(each -> isIndexed(entities, each)).toList();
        return indexed.isEmpty() ? 1 : cardinalities.share(variable, indexed);
    }

    /** The access in the order of an index, or null. */
    @Nullable Access ordered(Demand.Top top) {
        String variable = top.variable();
        EntitySet entities =
                graph.introduced().contains(variable) ? cardinalities.entities(variable) : null;
        if (entities == null || !entities.isOrdered(top.property())) {
            return null;
        }
        List<Bound> bounds =
                simple(
                                restrictions.getOrDefault(variable, List.of()).stream()
                                        .filter(each -> each.needs().isEmpty())
                                        .toList())
                        .stream()
                        .filter(each ->
                                each.property().equals(top.property())
                                        && each.kind() != RangeKind.IN)
                        .toList();
        double rows = indexedShare(variable, bounds) * cardinalities.size(variable);
        return new Access(new Move.Seek(variable, List.of(bounds), top), SEEK + 2 * rows, rows);
    }

    /** The access through {@code EXISTS { (n)-->(:Town {id: 5}) }}, or null. */
    private @Nullable Access semiJoin(Subquery subquery, String variable) {
        Match match = subquery.existing();
        if (match == null
                || match.patterns().stream()
                        .flatMap(each -> each.nodes().stream())
                        .noneMatch(each -> each.variable().equals(variable))) {
            return null;
        }
        var patterns = new ArrayList<>(match.patterns());
        patterns.add(pattern(List.of(variable), List.of()));
        var pattern = new Match(false, patterns, match.where(), match.position());
        var inner =
                new QueryGraph(
                        List.of(pattern),
                        name ->
                                graph.isOuter(name)
                                        || (!name.equals(variable)
                                                && graph.introduced().contains(name)),
                        statistics.budget());
        if (!inner.links().stream().allMatch(Link::isSingle)
                || !inner.conjuncts().stream()
                        .allMatch(each -> inner.cannotFail(each.expression()))) {
            return null;
        }
        JoinOrder.Plan plan = JoinOrder.of(inner, statistics, Demand.ROWS, 1);
        return new Access(
                new Move.SemiJoin(variable, pattern),
                plan.cost() + 3 * plan.rows(),
                Math.min(plan.rows(), cardinalities.size(variable)));
    }

    /**
     * The cheapest access to the whole graph through a conjunct like {@code n.id = 1 OR m.id = 2},
     * or null.
     */
    @Nullable Access union() {
        if (graph.links().size() + graph.nodes().size() > SPLIT_MAX
                || !graph.links().stream().allMatch(Link::isSingle)
                || graph.patterns().stream().anyMatch(each -> each.path() != null)) {
            return null;
        }
        Access best = null;
        for (Conjunct conjunct : graph.conjuncts()) {
            List<Match> sides = sides(conjunct);
            double cost = 0;
            double rows = 0;
            for (Match side : sides) {
                JoinOrder.Plan plan =
                        JoinOrder.of(
                                new QueryGraph(List.of(side), graph::isOuter, statistics.budget()),
                                statistics,
                                Demand.ROWS,
                                1);
                cost += plan.cost() + 6 * plan.rows();
                rows += plan.rows();
            }
            if (!sides.isEmpty() && (best == null || cost < best.cost())) {
                best = new Access(new Move.Union(sides), cost, rows);
            }
        }
        return best;
    }

    /**
     * The bare graph with each variable's part of a disjunction. Its relationships may repeat,
     * which only adds matches.
     */
    private List<Match> sides(Conjunct conjunct) {
        if (conjunct.mentions().size() < 2 || !graph.cannotFail(conjunct.expression())) {
            return List.of();
        }
        var parts = new LinkedHashMap<Set<String>, Expression>();
        for (Expression disjunct : PathPredicates.disjuncts(conjunct.expression())) {
            parts.merge(
                    ReferencedVariables.among(disjunct, graph.introduced()),
                    disjunct,
                    Bound::either);
        }
        if (parts.keySet().stream().anyMatch(each -> each.size() != 1)) {
            return List.of();
        }
        Position at = Position.START;
        var patterns = new ArrayList<Pattern>();
        graph.nodes().keySet().forEach(node -> patterns.add(pattern(List.of(node), List.of())));
        for (Link link : graph.links()) {
            var bare =
                    new RelationshipPattern(
                            link.variable(),
                            link.relationship().types(),
                            null,
                            null,
                            link.relationship().direction(),
                            null,
                            at);
            patterns.add(pattern(List.of(link.left(), link.right()), List.of(bare)));
        }
        var sides = new ArrayList<Match>();
        Expression earlier = null;
        for (Expression part : parts.values()) {
            Expression where =
                    earlier == null
                            ? part
                            : new BinaryOperation(
                                    BinaryOperator.AND,
                                    part,
                                    new CaseExpression(
                                            null,
                                            List.of(
                                                    new CaseExpression.Branch(
                                                            earlier, new Literal(false))),
                                            new Literal(true)),
                                    at);
            sides.add(new Match(false, patterns, where, at));
            earlier = Bound.either(earlier, part);
        }
        return sides;
    }

    private Pattern pattern(List<String> nodes, List<RelationshipPattern> relationships) {
        return new Pattern(
                null,
                nodes.stream()
                        .map(each ->
                                new NodePattern(
                                        each, graph.nodes().get(each), null, null, Position.START))
                        .toList(),
                relationships,
                Pattern.Selector.ALL,
                Pattern.Mode.WALK,
                null,
                Position.START);
    }
}
