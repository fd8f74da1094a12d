package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.write.Constraints;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Cardinality;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.util.Arrays;
import java.util.Iterator;
import java.util.function.Consumer;

/**
 * Checks {@code @card} in a load or a large merge. A limit counts the edges of several types if
 * their declaration has several ends, and the types are written one after the other. So the changes
 * of each node's degree are sorted by limit and node, and summed at the end.
 */
public final class BulkCardinalityCheck implements AutoCloseable {
    private static final int PAGE = 256;

    private final BranchOverlay branchOverlay;
    private final RowMapper rowMapper;
    private final Consumer<Violation> violations;

    /** From (first counted type, incoming, node key) to (change of the degree, place). */
    private final ExternalSorter changes;

    public BulkCardinalityCheck(
            BranchOverlay branchOverlay,
            RowMapper rowMapper,
            LoadRequest.Limits limits,
            Consumer<Violation> violations) {
        this.branchOverlay = branchOverlay;
        this.rowMapper = rowMapper;
        this.violations = violations;
        changes = new ExternalSorter(limits.folder(), limits.partBytes());
    }

    /**
     * Records the changed edges of a type at a node that exists afterwards.
     *
     * @param node its key, encoded
     * @param inserted the number of new edges
     * @param deleted the number of deleted stored edges
     */
    public void add(
            EdgeType type,
            boolean outgoing,
            byte[] node,
            long inserted,
            long deleted,
            String place) {
        if (type.cardinality(outgoing).isLimited() && inserted + deleted > 0) {
            add(first(type, outgoing), outgoing, node, inserted - deleted, place);
        }
    }

    private EdgeType first(EdgeType type, boolean outgoing) {
        return rowMapper.schema().countedTogether(type, outgoing).getFirst();
    }

    private void add(EdgeType first, boolean outgoing, byte[] node, long change, String place) {
        changes.add(
                Tuple.of(first.number(), !outgoing, Tuple.decode(node)).encode(),
                Tuple.of(change, place).encode());
    }

    /**
     * Reports the violations, after all edges were added. New nodes without edges can violate a
     * minimum.
     */
    public void check(LoadedNodes nodes) {
        for (EdgeType type : rowMapper.schema().edges()) {
            addNewNodes(nodes, type, true);
            addNewNodes(nodes, type, false);
        }
        var sorted = new PeekingCursor(changes.sorted());
        for (KeyedBytes first = sorted.peek(); first != null; first = sorted.peek()) {
            long change = 0;
            KeyedBytes next = first;
            while (next != null && Arrays.equals(next.key(), first.key())) {
                change += Tuple.decode(next.value()).number(0);
                sorted.next();
                next = sorted.peek();
            }
            check(Tuple.decode(first.key()), change, Tuple.decode(first.value()).string(1));
        }
    }

    private void addNewNodes(LoadedNodes nodes, EdgeType type, boolean outgoing) {
        if (type.cardinality(outgoing).min() > 0
                && first(type, outgoing).number() == type.number()) {
            nodes.of(type.end(outgoing))
                    .forEachRemaining(node -> {
                        if (node.isNew()) {
                            add(type, outgoing, node.key(), 0, node.place());
                        }
                    });
        }
    }

    private void check(Tuple key, long change, String place) {
        EdgeType type = rowMapper.schema().edge((int) key.number(0));
        boolean outgoing = Boolean.FALSE.equals(key.get(1));
        Tuple node = key.tuple(2);
        Cardinality allowed = type.cardinality(outgoing);
        long enough = allowed.isBounded() ? allowed.max() + 1 : allowed.min();
        long count = change;
        for (EdgeType pair : rowMapper.schema().countedTogether(type, outgoing)) {
            count += stored(pair, outgoing, node, enough - count);
        }
        if (count > allowed.max() || count < allowed.min()) {
            violations.accept(
                    Constraints.miscounted(
                            place,
                            rowMapper.key(rowMapper.endOf(type.number(), node, outgoing)),
                            type,
                            outgoing,
                            Math.min(count, enough)));
        }
    }

    /** The number of a node's stored edges, counted up to a limit. */
    private long stored(EdgeType type, boolean outgoing, Tuple node, long limit) {
        if (limit <= 0) {
            return 0;
        }
        Iterator<Entry> edges =
                branchOverlay
                        .scan(
                                space ->
                                        outgoing
                                                ? space.outgoing(type.number(), node)
                                                : space.incoming(type.number(), node),
                                (int) Math.min(limit, PAGE))
                        .iterator();
        long count = 0;
        while (count < limit && edges.hasNext()) {
            edges.next();
            count++;
        }
        return count;
    }

    @Override
    public void close() {
        changes.close();
    }
}
