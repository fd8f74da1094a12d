package dev.hedgerow.graph.migration;

import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.EntityKeyCodec;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Cardinality;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One side of a {@code @card}: the number of relationships that may leave ({@code outgoing}) or
 * enter a node.
 *
 * @param counted the numbers of the types whose relationships count
 */
public record DegreeLimit(EdgeType type, boolean outgoing, List<Integer> counted) {
    private static final int PAGE = 256;

    public static DegreeLimit of(Schema schema, EdgeType type, boolean outgoing) {
        List<EdgeType> counted = schema.countedTogether(type, outgoing);
        return new DegreeLimit(
                counted.getFirst(), outgoing, counted.stream().map(EdgeType::number).toList());
    }

    /** The limits that the steps tighten, each with its first step. */
    public static Map<DegreeLimit, SchemaStep> tightened(List<SchemaStep> steps, Schema after) {
        var limits = new LinkedHashMap<DegreeLimit, SchemaStep>();
        for (SchemaStep step : steps) {
            if (step instanceof SchemaStep.TightenCardinality(EdgeType type, boolean outgoing)
                    && after.find(type.number()).isPresent()) {
                limits.putIfAbsent(of(after, after.edge(type.number()), outgoing), step);
            }
        }
        return limits;
    }

    /** Hashing the whole type would cost more than the check of a node. */
    @Override
    public int hashCode() {
        return 2 * type.number() + (outgoing ? 1 : 0);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof DegreeLimit limit
                && limit.type.number() == type.number()
                && limit.outgoing == outgoing
                && limit.allowed().equals(allowed())
                && limit.counted.equals(counted);
    }

    public NodeType end() {
        return type.end(outgoing);
    }

    public Cardinality allowed() {
        return type.cardinality(outgoing);
    }

    public boolean counts(int edgeType, boolean leaving) {
        return leaving == outgoing && counted.contains(edgeType);
    }

    /** The number of relationships from which on more do not matter. */
    public int enough() {
        return allowed().isBounded() ? allowed().max() + 1 : allowed().min();
    }

    /**
     * Checks a node.
     *
     * @param change the number of relationships that it gets in addition to the stored ones
     */
    public Optional<Violation> check(
            BranchOverlay stored, Tuple node, long change, Supplier<String> place) {
        long count = change;
        for (int pair : counted) {
            count += stored(stored, pair, node, enough() - count);
        }
        return check(node, Math.min(count, enough()), place);
    }

    /** Checks a node with this number of relationships. */
    public Optional<Violation> check(Tuple node, long count, Supplier<String> place) {
        boolean over = count > allowed().max();
        if (!over && count >= allowed().min()) {
            return Optional.empty();
        }
        var key = new EntityKey.NodeKey(end().name(), EntityKeyCodec.decode(end().key(), node));
        return Optional.of(
                new Violation(
                        place.get(),
                        "%s would have %s%d %s relationships of type %s; %s are allowed"
                                .formatted(
                                        key,
                                        over ? "at least " : "",
                                        count,
                                        outgoing ? "outgoing" : "incoming",
                                        type.declaredName(),
                                        allowed()),
                        over
                                ? "remove a relationship in the same request"
                                : "add relationships in the same request"));
    }

    private long stored(BranchOverlay stored, int pair, Tuple node, long limit) {
        if (limit <= 0) {
            return 0;
        }
        Iterator<Entry> edges =
                stored.scan(
                                space ->
                                        outgoing
                                                ? space.outgoing(pair, node)
                                                : space.incoming(pair, node),
                                (int) Math.min(limit, PAGE))
                        .iterator();
        long count = 0;
        while (count < limit && edges.hasNext()) {
            edges.next();
            count++;
        }
        return count;
    }
}
