package dev.hedgerow.cypher.algorithm;

import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.value.Reservation;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.function.LongToDoubleFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Dijkstra's algorithm (1959) with a binary heap and lazy deletion. It reads the graph itself, and
 * only as far as the caller asks.
 */
public final class Dijkstra {
    private static final int ENTRY_BYTES = 128;
    private static final int PAGE = 64;

    private final GraphData.NeighbourCursor neighbours;
    private final LongToDoubleFunction weight;
    private final Reservation memory;
    private final Map<Long, Double> costs = new HashMap<>();
    private final PriorityQueue<Route> frontier =
            new PriorityQueue<>(Comparator.comparingDouble(Route::cost));
    private final long[] relationships = new long[PAGE];
    private final long[] nodes = new long[PAGE];

    /** The last step of a path; without {@code previous}, its start. */
    public record Route(long node, double cost, long relationship, @Nullable Route previous) {}

    /**
     * @param weight of a relationship, not negative
     */
    public Dijkstra(
            GraphData.NeighbourCursor neighbours, LongToDoubleFunction weight, Reservation memory) {
        this.neighbours = neighbours;
        this.weight = weight;
        this.memory = memory;
    }

    /** A cheapest route to each reachable node, by ascending cost. Can be called once. */
    public Stream<Route> from(long source) {
        costs.put(source, 0.0);
        return Stream.iterate(
                        Optional.of(new Route(source, 0, GraphData.NONE, null)),
                        Optional::isPresent,
                        last -> after(last.orElseThrow()))
                .map(Optional::orElseThrow);
    }

    private Optional<Route> after(Route settled) {
        neighbours.open(settled.node());
        int count;
        do {
            count = neighbours.next(relationships, nodes, 0);
            memory.budget().batch(count);
            for (int i = 0; i < count; i++) {
                double cost = settled.cost() + weight.applyAsDouble(relationships[i]);
                if (cost < known(nodes[i])) {
                    memory.reserve(ENTRY_BYTES);
                    costs.put(nodes[i], cost);
                    frontier.add(new Route(nodes[i], cost, relationships[i], settled));
                }
            }
        } while (count == PAGE);
        Route next = frontier.poll();
        while (next != null && next.cost() > known(next.node())) {
            memory.budget().step();
            next = frontier.poll();
        }
        return Optional.ofNullable(next);
    }

    private double known(long node) {
        return costs.getOrDefault(node, Double.POSITIVE_INFINITY);
    }
}
