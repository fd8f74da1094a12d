package dev.hedgerow.cypher.path;

import dev.hedgerow.cypher.GraphData.RelationshipSet;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.ast.Pattern.Mode;
import dev.hedgerow.cypher.ast.Pattern.Selector;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.value.Reservation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Enumerates the paths between two nodes by increasing length. A backward breadth-first search
 * labels nodes with their distance to the target. Partial paths then grow from the source, and are
 * pruned when that distance exceeds the remaining length.
 */
final class PathSearch {
    private static final int PARTIAL_PATH = 64;

    private final PathStep step;
    private final Selector selector;
    private final Execution execution;
    private final Reservation memory;
    private final PathWalk forward;
    private final PathWalk backward;

    PathSearch(
            PathStep step,
            Selector selector,
            RelationshipSet set,
            Execution execution,
            Reservation memory) {
        this.step = step;
        this.selector = selector;
        this.execution = execution;
        this.memory = memory;
        this.forward = new PathWalk(step, set, false, execution);
        this.backward = new PathWalk(step, set, true, execution);
    }

    /** A path from the start, as its last relationship and the path before it. */
    private record Partial(long node, long relationship, int length, @Nullable Partial before) {
        /** Whether one more relationship to a node would violate the mode. */
        boolean repeats(Mode mode, long next, long to) {
            for (Partial each = this; each != null && mode != Mode.WALK; each = each.before) {
                if (mode == Mode.ACYCLIC
                        ? each.node == to
                        : each.length > 0 && each.relationship == next) {
                    return true;
                }
            }
            return false;
        }
    }

    /**
     * The selected paths, the shortest first.
     *
     * @param predicate the paths to select from; null for all
     */
    List<List<RelationshipValue>> find(
            Batch batch,
            int row,
            long start,
            long end,
            @Nullable Predicate<List<RelationshipValue>> predicate) {
        if (start == end && step.mode() == Mode.ACYCLIC && step.length().min() > 0) {
            return List.of();
        }
        boolean single =
                predicate == null
                        && selector.count() == 1
                        && step.length().min() <= 1
                        && start != end;
        Map<Long, Integer> distances = distances(batch, row, start, end, single);
        if (single && !distances.containsKey(start)) {
            return List.of();
        }
        int longest = single ? distances.getOrDefault(start, 0) : step.length().max();
        var found = new ArrayList<List<RelationshipValue>>();
        List<Partial> partials = List.of(new Partial(start, 0, 0, null));
        int groups = 0;
        for (int length = 0; !partials.isEmpty(); length++) {
            int before = found.size();
            if (length >= step.length().min()) {
                collect(partials, end, predicate, found);
            }
            groups += found.size() > before ? 1 : 0;
            if (isComplete(found, groups) || length >= longest) {
                break;
            }
            partials = grow(batch, row, partials, distances, longest - length - 1);
        }
        return found;
    }

    private boolean isComplete(List<?> found, int groups) {
        return selector.kind() == Selector.Kind.SHORTEST
                ? found.size() >= selector.count()
                : groups >= selector.count();
    }

    private void collect(
            List<Partial> partials,
            long end,
            @Nullable Predicate<List<RelationshipValue>> predicate,
            List<List<RelationshipValue>> found) {
        for (Partial partial : partials) {
            boolean full =
                    selector.kind() == Selector.Kind.SHORTEST && found.size() >= selector.count();
            if (full) {
                return;
            }
            if (partial.node() == end) {
                execution.budget().step(partial.length());
                List<RelationshipValue> path = path(partial);
                if (predicate == null || predicate.test(path)) {
                    memory.reserve(48 + 32L * partial.length());
                    found.add(path);
                }
            }
        }
    }

    private List<RelationshipValue> path(Partial last) {
        var path = new ArrayDeque<RelationshipValue>();
        for (Partial each = last; each != null && each.length() > 0; each = each.before()) {
            path.addFirst(new RelationshipValue(execution.graph(), each.relationship()));
        }
        return List.copyOf(path);
    }

    private List<Partial> grow(
            Batch batch, int row, List<Partial> partials, Map<Long, Integer> distances, int left) {
        var longer = new ArrayList<Partial>();
        for (Partial partial : partials) {
            forward.open(partial.node());
            for (int at = forward.next(batch, row); at >= 0; at = forward.next(batch, row)) {
                long node = forward.nodes[at];
                long relationship = forward.relationships[at];
                execution.budget().step(partial.length() >>> 4);
                Integer distance = distances.get(node);
                if (distance != null
                        && distance <= left
                        && !partial.repeats(step.mode(), relationship, node)) {
                    memory.reserve(PARTIAL_PATH);
                    longer.add(new Partial(node, relationship, partial.length() + 1, partial));
                }
            }
        }
        return longer;
    }

    /**
     * Relationships from each node to the end, for all nodes that a path can use.
     *
     * @param single whether only nodes that are nearer than the start matter
     */
    private Map<Long, Integer> distances(
            Batch batch, int row, long start, long end, boolean single) {
        var distances = new HashMap<Long, Integer>();
        distances.put(end, 0);
        List<Long> frontier = List.of(end);
        int most = step.length().max();
        for (int distance = 1; distance <= most && !frontier.isEmpty(); distance++) {
            if (single && distances.containsKey(start)) {
                break;
            }
            var next = new ArrayList<Long>();
            for (long node : frontier) {
                backward.open(node);
                for (int at = backward.next(batch, row); at >= 0; at = backward.next(batch, row)) {
                    long neighbour = backward.nodes[at];
                    if (distances.putIfAbsent(neighbour, distance) == null) {
                        next.add(neighbour);
                    }
                }
            }
            execution.budget().admit((long) PARTIAL_PATH * distances.size());
            frontier = next;
        }
        return distances;
    }
}
