package dev.hedgerow.cypher.function;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.Direction;
import dev.hedgerow.cypher.GraphData.NeighbourCursor;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads those relationships of nodes that have some types and directions. Used by one thread. */
public final class Adjacency {
    private static final int PAGE = 64;
    private static final int HOP_BYTES = 80;

    private final CallContext context;
    private final List<NeighbourCursor> cursors = new ArrayList<>();
    private final long[] relationships = new long[PAGE];
    private final long[] nodes = new long[PAGE];

    /** A relationship and the node at its other end. */
    public record Hop(RelationshipValue relationship, NodeValue node) {}

    private Adjacency(CallContext context) {
        this.context = context;
    }

    /**
     * @param types gets a set with the type
     */
    public static Adjacency of(
            Predicate<Set<String>> types, Direction direction, CallContext context) {
        var adjacency = new Adjacency(context);
        adjacency.cursors.add(context.graph().relationships(types).neighbours(direction));
        return adjacency;
    }

    /**
     * @param filter APOC's notation, such as {@code KNOWS>|<LIKES|NEAR} or {@code >}; empty for all
     * @param direction of the types that the filter gives none
     */
    public static Adjacency parse(String filter, Direction direction, CallContext context) {
        if (filter.contains(",")) {
            throw CypherError.UNSUPPORTED.of(
                    "This relationship filter cannot be a sequence. Separate its types with | instead of commas, as in 'KNOWS|LIKES'.");
        }
        var directions = new HashMap<String, Direction>();
        for (String part : filter.split("\\|", -1)) {
            context.budget().step();
            Direction own =
                    part.contains("<") == part.contains(">")
                            ? direction
                            : part.contains("<") ? Direction.INCOMING : Direction.OUTGOING;
            directions.merge(
                    part.replaceAll("[<>`]", "").strip().replaceFirst("^:", ""),
                    own,
                    Adjacency::both);
        }
        Direction ofAll = directions.get("");
        var adjacency = new Adjacency(context);
        // a type is read through one cursor, so that no relationship appears twice
        for (Direction each : Direction.values()) {
            adjacency.cursors.add(
                    context.graph()
                            .relationships(types ->
                                    types.stream()
                                            .anyMatch(type ->
                                                    both(ofAll, directions.get(type)) == each))
                            .neighbours(each));
        }
        return adjacency;
    }

    private static @Nullable Direction both(@Nullable Direction first, @Nullable Direction second) {
        return first == null ? second : second == null || first == second ? first : Direction.BOTH;
    }

    /** The relationships of a node; a loop appears once. */
    public List<Hop> of(NodeValue node) {
        var hops = new ArrayList<Hop>();
        for (NeighbourCursor cursor : node.isVirtual() ? List.<NeighbourCursor>of() : cursors) {
            cursor.open(node.number());
            for (int count = cursor.next(relationships, nodes, 0);
                    count > 0;
                    count = cursor.next(relationships, nodes, 0)) {
                for (int i = 0; i < count; i++) {
                    hops.add(
                            new Hop(
                                    new RelationshipValue(context.graph(), relationships[i]),
                                    new NodeValue(context.graph(), nodes[i])));
                }
                context.budget().step(count);
                context.budget().admit((long) HOP_BYTES * hops.size());
            }
        }
        context.budget().step();
        return hops;
    }

    /** About how many relationships {@link #of} would read. */
    public long estimatedDegree(NodeValue node) {
        return cursors.stream().mapToLong(each -> each.estimatedDegree(node.number())).sum();
    }
}
