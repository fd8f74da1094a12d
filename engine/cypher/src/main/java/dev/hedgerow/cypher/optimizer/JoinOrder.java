package dev.hedgerow.cypher.optimizer;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.EntitySet;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.ast.ComparisonOperator;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Expression.Comparison;
import dev.hedgerow.cypher.ast.Expression.PropertyAccess;
import dev.hedgerow.cypher.ast.Expression.Variable;
import dev.hedgerow.cypher.ast.Position;
import dev.hedgerow.cypher.optimizer.AccessPaths.Access;
import dev.hedgerow.cypher.optimizer.QueryGraph.Conjunct;
import dev.hedgerow.cypher.optimizer.QueryGraph.Link;
import dev.hedgerow.cypher.value.Budget;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Orders the joins of a query graph by dynamic programming over its subgraphs (Selinger et al.,
 * SIGMOD 1979). Plans grow along links, so only connected subgraphs are enumerated (Moerkotte and
 * Neumann, VLDB 2006), except that a selective node can begin another one. A plan is left-deep, but
 * the build side of a hash join is a plan of its own.
 *
 * <p>Only the best subgraphs of each size are extended. That bound does not matter for everyday
 * patterns, and makes the search greedy for very large ones.
 */
public final class JoinOrder {
    private static final int WIDTH_MAX = 64;
    private static final int HASH_JOINED_MAX = 24;

    /** A node with more candidates begins no Cartesian product while a link can be followed. */
    private static final double SELECTIVE_MAX = 100;

    /** Estimated rows of the largest hash table, which has to fit into the memory of a query. */
    private static final double BUILD_MAX = 1e6;

    /** An ordered plan is charged for so many times its limit, because matches can come late. */
    private static final double TOP_MARGIN = 4;

    private final QueryGraph graph;
    private final Budget budget;
    private final Cardinalities cardinalities;
    private final AccessPaths accessPaths;
    private final List<Set<String>> needs;
    private final List<String> starts = new ArrayList<>();
    private final int size;

    /**
     * The moves that match a graph.
     *
     * @param cost in units of about 10 ns
     * @param isOrdered whether the rows come in the order of the demand's {@link Demand#top}
     */
    public record Plan(List<Move.Estimated> moves, double rows, double cost, boolean isOrdered) {}

    /** A plan that reads nothing of the input row, so that one hash table serves all rows. */
    private record Build(PartialPlan plan, List<Move.Estimated> moves, Set<String> variables) {}

    private JoinOrder(
            QueryGraph graph, Statistics statistics, Function<String, @Nullable NodeSet> known) {
        this.graph = graph;
        this.budget = statistics.budget();
        this.cardinalities = new Cardinalities(graph, statistics, known);
        this.accessPaths = new AccessPaths(graph, statistics, cardinalities);
        this.needs =
                graph.links().stream()
                        .map(each ->
                                each.isSingle() ? Set.<String>of() : each.needs(graph.introduced()))
                        .toList();
        starts.addAll(graph.nodes().keySet());
        graph.links().stream().filter(Link::isSingle).forEach(each -> starts.add(each.variable()));
        starts.retainAll(graph.introduced());
        this.size = Math.max(1, graph.links().size() + graph.nodes().size());
    }

    /**
     * Finds the cheapest plan.
     *
     * @param rows estimated rows of the input
     * @param known the nodes that a variable of an earlier clause can have, or null
     * @throws dev.hedgerow.kernel.HedgerowException CYPHER_INVALID if conditions of paths wait for
     *     each other
     */
    public static Plan of(
            QueryGraph graph,
            Statistics statistics,
            Demand demand,
            double rows,
            Function<String, @Nullable NodeSet> known) {
        return new JoinOrder(graph, statistics, known).plan(demand, rows);
    }

    static Plan of(QueryGraph graph, Statistics statistics, Demand demand, double rows) {
        return of(graph, statistics, demand, rows, _ -> null);
    }

    private Plan plan(Demand demand, double rows) {
        budget.step(size);
        var model = new CostModel(graph, cardinalities, accessPaths, demand);
        PartialPlan best = complete(model, PartialPlan.empty(rows), builds(rows));
        Access union = accessPaths.union();
        if (union != null) {
            PartialPlan split = model.whole(PartialPlan.empty(rows), union);
            best = split.rank() < best.rank() ? split : best;
        }
        Demand.Top top = demand.top();
        Access access = top == null ? null : accessPaths.ordered(top);
        if (top != null && access != null) {
            PartialPlan ordered =
                    complete(
                            model,
                            model.start(PartialPlan.empty(rows), top.variable(), access, true),
                            List.of());
            double share = Math.min(1, TOP_MARGIN * (top.rows() + 1) * rows / ordered.rows());
            if (ordered.rank() * share < best.rank()) {
                return new Plan(ordered.moves(), ordered.rows(), ordered.cost() * share, true);
            }
        }
        return new Plan(best.moves(), best.rows(), best.cost(), false);
    }

    private List<Build> builds(double rows) {
        if (size > HASH_JOINED_MAX || (graph.nodes().size() < 2 && rows <= 1)) {
            return List.of();
        }
        var model = new CostModel(graph, cardinalities, accessPaths, Demand.ROWS);
        return search(model, PartialPlan.empty(1), List.of(), false).stream()
                .filter(each -> each.last() != null && each.rows() <= BUILD_MAX)
                .map(each -> new Build(each, each.moves(), model.variables(each)))
                .filter(each ->
                        graph.links().stream()
                                .noneMatch(link ->
                                        each.variables().contains(link.variable())
                                                && !each.variables()
                                                        .containsAll(
                                                                List.of(
                                                                        link.left(),
                                                                        link.right()))))
                .toList();
    }

    private PartialPlan complete(CostModel model, PartialPlan first, List<Build> builds) {
        for (PartialPlan plan : search(model, first, builds, true).reversed()) {
            if (plan.solved().nextClearBit(0) >= graph.links().size()
                    && model.areBound(plan.solved(), graph.nodes().keySet())) {
                return plan;
            }
        }
        throw CypherError.UNSUPPORTED.at(
                graph.links().stream()
                        .filter(each -> !each.isSingle())
                        .findFirst()
                        .orElseThrow()
                        .relationship()
                        .position(),
                "A condition inside a path pattern cannot refer to the path itself. Move it to the WHERE of the MATCH.");
    }

    /**
     * The best plan of each subgraph that was reached, from small to large.
     *
     * @param isCorrelated false to find only connected plans that read nothing of the input row
     */
    private List<PartialPlan> search(
            CostModel model, PartialPlan first, List<Build> builds, boolean isCorrelated) {
        int width = Math.clamp(WIDTH_MAX * 256L / size / size, 1, WIDTH_MAX);
        var found = new ArrayList<PartialPlan>();
        var levels = new TreeMap<Integer, Map<BitSet, PartialPlan>>();
        Consumer<PartialPlan> offer =
                plan -> {
                    budget.step(16 + size / 8);
                    levels.computeIfAbsent(plan.solved().cardinality(), _ -> new LinkedHashMap<>())
                            .merge(
                                    plan.solved(),
                                    plan,
                                    (old, other) ->
                                            other.rank() < 0.999 * old.rank() ? other : old);
                };
        offer.accept(first);
        while (!levels.isEmpty()) {
            List<PartialPlan> level =
                    levels.pollFirstEntry().getValue().values().stream()
                            .sorted(Comparator.comparingDouble(PartialPlan::rank))
                            .limit(width)
                            .toList();
            for (PartialPlan plan : level) {
                found.add(plan);
                extend(model, plan, isCorrelated, offer);
                builds.forEach(build -> join(model, plan, build, offer));
            }
        }
        return found;
    }

    private void extend(
            CostModel model, PartialPlan plan, boolean isCorrelated, Consumer<PartialPlan> offer) {
        BitSet solved = plan.solved();
        budget.step(size);
        boolean follows = false;
        for (int i = solved.nextClearBit(0);
                i < graph.links().size();
                i = solved.nextClearBit(i + 1)) {
            if (canFollow(model, solved, i, isCorrelated)) {
                follows = true;
                offer.accept(model.follow(plan, i, isCorrelated));
            }
        }
        if (!solved.isEmpty() && (!isCorrelated || (follows && size > HASH_JOINED_MAX))) {
            return;
        }
        for (String variable : starts) {
            Access access =
                    model.isBound(solved, variable)
                            ? null
                            : accessPaths.cheapest(
                                    variable, each -> model.isBound(solved, each), isCorrelated);
            if (access != null && (!follows || access.rows() <= SELECTIVE_MAX)) {
                offer.accept(model.start(plan, variable, access, isCorrelated));
            }
        }
    }

    private boolean canFollow(CostModel model, BitSet solved, int number, boolean isCorrelated) {
        Link link = graph.links().get(number);
        if (!isCorrelated
                && !(link.isSingle()
                        && graph.introduced()
                                .containsAll(
                                        List.of(link.left(), link.variable(), link.right())))) {
            return false;
        }
        boolean left = model.isBound(solved, link.left());
        boolean right = model.isBound(solved, link.right());
        boolean known =
                link.relationship().length() == null && model.isBound(solved, link.variable());
        return model.areBound(solved, needs.get(number))
                && (known || (link.isSelected() ? left && right : left || right));
    }

    private void join(CostModel model, PartialPlan plan, Build build, Consumer<PartialPlan> offer) {
        budget.step();
        var common = (BitSet) build.plan().solved().clone();
        common.and(plan.solved());
        if (common.cardinality() == 1 && build.variables().size() > 1) {
            for (String node : graph.nodes().keySet()) {
                if (build.variables().contains(node) && model.isBound(plan.solved(), node)) {
                    var key = new Variable(node, Position.START);
                    var move =
                            new Move.HashJoin(
                                    build.moves(), build.variables(), new Move.Keys(key, key));
                    offer.accept(model.join(plan, build.plan(), move, node));
                }
            }
        } else if (common.isEmpty() && plan.rows() > 1) {
            Move.Keys keys = keys(model, plan, build);
            // a seek for each row reads less than a hash table of all candidates
            if (keys == null || !isIndexed(keys.build())) {
                offer.accept(
                        model.join(
                                plan,
                                build.plan(),
                                new Move.HashJoin(build.moves(), build.variables(), keys),
                                null));
            }
        }
    }

    private boolean isIndexed(Expression key) {
        EntitySet entities =
                key instanceof PropertyAccess(Variable(String name, _), _, _)
                        ? cardinalities.entities(name)
                        : null;
        return entities != null && entities.isIndexed(((PropertyAccess) key).property());
    }

    /** The most selective equality between the build side and the rows so far, or null. */
    private Move.@Nullable Keys keys(CostModel model, PartialPlan plan, Build build) {
        Move.Keys best = null;
        double least = Double.MAX_VALUE;
        for (Conjunct conjunct : graph.conjuncts()) {
            budget.step();
            if (!(conjunct.expression()
                            instanceof Comparison(List<Expression> terms, var operators, _))
                    || !operators.equals(List.of(ComparisonOperator.EQUAL))
                    || Collections.disjoint(conjunct.mentions(), build.variables())
                    || accessPaths.share(conjunct) >= least) {
                continue;
            }
            for (int side = 0; side < 2; side++) {
                Set<String> built = ReferencedVariables.of(terms.get(side));
                Set<String> probed = ReferencedVariables.of(terms.get(1 - side));
                if (!built.isEmpty()
                        && build.variables().containsAll(built)
                        && !probed.isEmpty()
                        && model.areBound(plan.solved(), probed)
                        && !probed.contains(ReferencedVariables.ALL)
                        && !probed.contains(ReferencedVariables.RANDOM)) {
                    best = new Move.Keys(terms.get(side), terms.get(1 - side));
                    least = accessPaths.share(conjunct);
                }
            }
        }
        return best;
    }
}
