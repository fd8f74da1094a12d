package dev.hedgerow.cypher.optimizer;

import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.ast.Expression.Subquery;
import dev.hedgerow.cypher.ast.ExpressionTree;
import dev.hedgerow.cypher.ast.Pattern;
import dev.hedgerow.cypher.optimizer.AccessPaths.Access;
import dev.hedgerow.cypher.optimizer.QueryGraph.Conjunct;
import dev.hedgerow.cypher.optimizer.QueryGraph.Link;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Extends partial plans by one move, with its estimated rows and cost. It anticipates the eager
 * aggregation of the planner, because the best order for counting differs from that for listing.
 */
final class CostModel {
    private static final double LIST_LOOKUP = 3;
    private static final double EXPAND_INTO = 6;
    private static final double PATH = 4;
    private static final double SHORTEST_PATH = 500;
    private static final double SUBQUERY = 15;
    private static final double HASH_BUILD = 12;
    private static final double HASH_PROBE = 4;
    private static final double HASH_JOIN = 300;

    /** Larger patterns get no estimates whose time is quadratic in the links. */
    private static final int DETAILED_LINKS_MAX = 24;

    private final QueryGraph graph;
    private final Cardinalities cardinalities;
    private final AccessPaths accessPaths;
    private final Demand demand;
    private final boolean isDetailed;

    /** The bit of each introduced variable. Links have the bits below them. */
    private final Map<String, Integer> bits = new HashMap<>();

    private final Map<String, List<Conjunct>> conjuncts = new HashMap<>();

    CostModel(
            QueryGraph graph, Cardinalities cardinalities, AccessPaths accessPaths, Demand demand) {
        this.graph = graph;
        this.cardinalities = cardinalities;
        this.accessPaths = accessPaths;
        this.isDetailed = graph.links().size() <= DETAILED_LINKS_MAX;
        boolean buildsPaths =
                graph.patterns().stream()
                        .anyMatch(
                                each -> each.path() != null || each.mode() == Pattern.Mode.ACYCLIC);
        this.demand = buildsPaths || !isDetailed ? Demand.ROWS : demand;
        graph.introduced().forEach(each -> bits.put(each, graph.links().size() + bits.size()));
        for (Conjunct conjunct : graph.conjuncts()) {
            conjunct.mentions()
                    .forEach(each ->
                            conjuncts.computeIfAbsent(each, _ -> new ArrayList<>()).add(conjunct));
        }
    }

    /** Variables of earlier clauses are always bound. */
    boolean isBound(BitSet solved, String variable) {
        Integer bit = bits.get(variable);
        return bit == null || solved.get(bit);
    }

    boolean areBound(BitSet solved, Set<String> variables) {
        for (String each : variables) {
            if (!isBound(solved, each)) {
                return false;
            }
        }
        return true;
    }

    /** The introduced variables that a plan binds. */
    Set<String> variables(PartialPlan plan) {
        return bits.keySet().stream()
                .filter(each -> isBound(plan.solved(), each))
                .collect(Collectors.toSet());
    }

    /** What a move binds, and what the conjuncts that become evaluable keep and cost. */
    private final class Effect {
        private final BitSet solved;
        private final boolean isCorrelated;
        private double share = 1;
        private double filter;

        Effect(BitSet before, boolean isCorrelated) {
            this.solved = (BitSet) before.clone();
            this.isCorrelated = isCorrelated;
        }

        /** Binds a variable; conjuncts for which {@code counts} is false were applied elsewhere. */
        void bind(String variable, Predicate<Conjunct> counts) {
            if (isBound(solved, variable)) {
                return;
            }
            solved.set(Objects.requireNonNull(bits.get(variable)));
            for (Conjunct each : conjuncts.getOrDefault(variable, List.of())) {
                if (areBound(solved, each.mentions())
                        && (isCorrelated || each.isSelfContained())
                        && counts.test(each)) {
                    filter +=
                            share
                                    * (ExpressionTree.contains(
                                                    each.expression(), Subquery.class::isInstance)
                                            ? SUBQUERY
                                            : 1);
                    share *= accessPaths.share(each);
                }
            }
        }

        void bind(String variable) {
            bind(variable, _ -> true);
        }
    }

    PartialPlan start(PartialPlan plan, String variable, Access access, boolean isCorrelated) {
        var effect = new Effect(plan.solved(), isCorrelated);
        effect.bind(variable);
        double produced = plan.rows() * access.rows();
        double kept = Math.min(produced, plan.rows() * cardinalities.size(variable) * effect.share);
        return next(
                plan,
                new Move.Estimated(access.move(), produced, kept),
                effect,
                plan.rows() * access.cost());
    }

    /** The plan that binds every variable and matches every link with one access. */
    PartialPlan whole(PartialPlan empty, Access access) {
        var solved = new BitSet();
        solved.set(0, graph.links().size() + bits.size());
        double rows = empty.rows() * access.rows();
        return new PartialPlan(
                empty,
                new Move.Estimated(access.move(), rows, rows),
                solved,
                rows,
                empty.rows() * access.cost() + LIST_LOOKUP * graph.links().size() * rows);
    }

    PartialPlan follow(PartialPlan plan, int number, boolean isCorrelated) {
        Link link = graph.links().get(number);
        BitSet before = plan.solved();
        var effect = new Effect(before, isCorrelated);
        effect.solved.set(number);
        Stream.concat(Stream.of(link.left(), link.right()), link.relationship().variables())
                .forEach(effect::bind);
        String from = isBound(before, link.left()) ? link.left() : link.right();
        String to = link.opposite(from);
        double fanOut;
        double cost;
        if (link.relationship().length() == null && isBound(before, link.variable())) {
            fanOut =
                    Stream.of(from, to)
                            .filter(each -> isBound(before, each))
                            .mapToDouble(each -> 1 / cardinalities.size(each))
                            .reduce(1, (a, b) -> a * b);
            cost = LIST_LOOKUP;
        } else if (link.isSelected()) {
            fanOut = 1;
            cost = SHORTEST_PATH;
        } else if (isBound(before, to)) {
            double paths = Math.min(cardinalities.fanOut(link, from), 1e9);
            fanOut = paths / cardinalities.size(to);
            cost = link.isSingle() ? EXPAND_INTO : LIST_LOOKUP + PATH * paths;
        } else {
            fanOut = fanOut(plan, link, from);
            cost = LIST_LOOKUP + (link.isSingle() ? 1 : PATH) * fanOut;
            if (isLeaf(effect.solved, link, from)) {
                PartialPlan counted = counted(plan, link, from, fanOut, effect);
                if (counted != null) {
                    return counted;
                }
            }
        }
        double produced = plan.rows() * fanOut;
        return next(
                plan,
                new Move.Estimated(new Move.Follow(link), produced, produced * effect.share),
                effect,
                plan.rows() * cost);
    }

    private double fanOut(PartialPlan plan, Link link, String from) {
        double fanOut = cardinalities.fanOut(link, from);
        if (!bits.containsKey(from)) {
            // an earlier clause has probably found a node that has such relationships
            return Math.max(1, fanOut);
        }
        double chosen = cardinalities.size(from);
        for (Conjunct each : conjuncts.getOrDefault(from, List.of())) {
            chosen *= each.mentions().size() == 1 ? accessPaths.share(each) : 1;
        }
        // a few chosen nodes are no more likely to be hubs than others
        for (int i = 0; isDetailed && chosen > 10 && i < graph.links().size(); i++) {
            Link other = graph.links().get(i);
            if (plan.solved().get(i) && touches(other, from)) {
                return fanOut * cardinalities.skew(from, other, link);
            }
        }
        return fanOut;
    }

    private static boolean touches(Link link, String node) {
        return link.left().equals(node) || link.right().equals(node);
    }

    /** Whether a link leads to a node of which nothing is needed but that it exists. */
    private boolean isLeaf(BitSet solved, Link link, String from) {
        String to = link.opposite(from);
        return demand.kind() != Demand.Kind.ROWS
                && link.isSingle()
                && link.leaving(from) != Direction.BOTH
                && !conjuncts.containsKey(to)
                && !conjuncts.containsKey(link.variable())
                && !demand.variables().contains(link.variable())
                && !isNeeded(solved, to);
    }

    /**
     * The plan that reads a degree instead of a list; null if a later link needs the relationship.
     */
    private @Nullable PartialPlan counted(
            PartialPlan plan, Link link, String from, double fanOut, Effect effect) {
        if (isExcludedLater(effect.solved, link)) {
            return null;
        }
        PartialPlan base = plan;
        PartialPlan earlier = plan.before();
        if (earlier != null
                && plan.last() != null
                && plan.last().move() instanceof Move.Follow(Link other)
                && touches(other, from)
                && isBound(earlier.solved(), from)
                && !isBound(earlier.solved(), other.opposite(from))
                && other.excludes(link)
                && isLeaf(effect.solved, other, from)) {
            // pairs of relationships of one node are the product of two degrees
            base = earlier;
        }
        double rows = base.rows() * Math.min(1, fanOut);
        return new PartialPlan(
                plan,
                new Move.Estimated(new Move.Follow(link), rows, rows),
                effect.solved,
                rows,
                base.cost() + 2 * base.rows());
    }

    /**
     * @param joined the node that both plans bind, or null
     */
    PartialPlan join(
            PartialPlan plan, PartialPlan build, Move.HashJoin move, @Nullable String joined) {
        var effect = new Effect(plan.solved(), true);
        for (String variable : move.variables()) {
            effect.bind(
                    variable,
                    each ->
                            !each.isSelfContained()
                                    || !move.variables().containsAll(each.mentions()));
        }
        effect.solved.or(build.solved());
        double pairs = plan.rows() * build.rows();
        if (joined != null) {
            pairs /= cardinalities.size(joined);
            // both plans have applied the predicates of the node
            for (Conjunct each : conjuncts.getOrDefault(joined, List.of())) {
                pairs /=
                        each.isSelfContained() && each.mentions().size() == 1
                                ? accessPaths.share(each)
                                : 1;
            }
            pairs *= skew(joined, plan, build);
        }
        double kept = pairs * effect.share;
        double produced = joined != null || move.keys() == null ? pairs : kept;
        double cost =
                HASH_JOIN
                        + build.cost()
                        + HASH_BUILD * build.rows()
                        + HASH_PROBE * plan.rows()
                        + 2 * produced;
        return next(plan, new Move.Estimated(move, produced, kept), effect, cost);
    }

    private double skew(String node, PartialPlan first, PartialPlan second) {
        List<Link> arriving = links(first.solved(), node);
        List<Link> leaving = links(second.solved(), node);
        return arriving.isEmpty() || leaving.isEmpty()
                ? 1
                : cardinalities.skew(node, arriving.getFirst(), leaving.getFirst());
    }

    private List<Link> links(BitSet solved, String node) {
        return solved.stream()
                .filter(i -> i < graph.links().size())
                .mapToObj(graph.links()::get)
                .filter(each -> touches(each, node))
                .toList();
    }

    private PartialPlan next(PartialPlan plan, Move.Estimated move, Effect effect, double cost) {
        double total = plan.cost() + cost + move.produced() * effect.filter;
        double groups = groups(effect.solved);
        return groups * 2 <= move.kept()
                ? new PartialPlan(
                        plan, move, effect.solved, groups, total + LIST_LOOKUP * move.kept())
                : new PartialPlan(plan, move, effect.solved, move.kept(), total);
    }

    /** The most rows that are left if those are merged that later moves cannot tell apart. */
    private double groups(BitSet solved) {
        if (demand.kind() == Demand.Kind.ROWS || solved.nextClearBit(0) >= graph.links().size()) {
            return Double.POSITIVE_INFINITY;
        }
        double groups = 1;
        for (String variable : bits.keySet()) {
            if (isBound(solved, variable) && isNeeded(solved, variable)) {
                groups *=
                        graph.nodes().containsKey(variable)
                                ? cardinalities.size(variable)
                                : Double.POSITIVE_INFINITY;
            }
        }
        for (int i = 0; i < graph.links().size(); i++) {
            if (solved.get(i) && isExcludedLater(solved, graph.links().get(i))) {
                return Double.POSITIVE_INFINITY;
            }
        }
        return groups;
    }

    private boolean isNeeded(BitSet solved, String variable) {
        for (int i = 0; i < graph.links().size(); i++) {
            if (!solved.get(i) && touches(graph.links().get(i), variable)) {
                return true;
            }
        }
        return demand.variables().contains(variable)
                || conjuncts.getOrDefault(variable, List.of()).stream()
                        .anyMatch(each -> !areBound(solved, each.mentions()));
    }

    private boolean isExcludedLater(BitSet solved, Link link) {
        for (int i = 0; i < graph.links().size(); i++) {
            if (!solved.get(i) && graph.links().get(i).excludes(link)) {
                return true;
            }
        }
        return false;
    }
}
