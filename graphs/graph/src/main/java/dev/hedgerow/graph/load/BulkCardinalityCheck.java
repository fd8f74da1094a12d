package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.migration.DegreeLimit;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Checks {@code @card} in a load or a large merge. A limit counts the relationships of several
 * types if their declaration has several ends, and the types are written one after the other. So
 * the changes of each node's degree are sorted by limit and node, and summed at the end.
 */
public final class BulkCardinalityCheck implements AutoCloseable {

    private final BranchOverlay branchOverlay;
    private final RowMapper rowMapper;
    private final SourceLocations locations;
    private final Consumer<Violation> violations;

    private final Map<DegreeLimit, Integer> numbers = new HashMap<>();
    private final List<DegreeLimit> checked = new ArrayList<>();

    /** From (position of the limit, node key) to (change of the degree, location). */
    private final ExternalSorter changes;

    public BulkCardinalityCheck(
            BranchOverlay branchOverlay,
            RowMapper rowMapper,
            LoadRequest.Limits limits,
            Consumer<Violation> violations) {
        this(branchOverlay, rowMapper, limits, violations, new SourceLocations());
    }

    BulkCardinalityCheck(
            BranchOverlay branchOverlay,
            RowMapper rowMapper,
            LoadRequest.Limits limits,
            Consumer<Violation> violations,
            SourceLocations locations) {
        this.locations = locations;
        this.branchOverlay = branchOverlay;
        this.rowMapper = rowMapper;
        this.violations = violations;
        changes = new ExternalSorter(limits.folder(), limits.partBytes());
    }

    /**
     * Records the changed relationships of a type at a node that exists afterwards.
     *
     * @param node its key, encoded
     * @param inserted the number of new relationships
     * @param deleted the number of deleted stored relationships
     */
    public void add(
            EdgeType type,
            boolean outgoing,
            byte[] node,
            long inserted,
            long deleted,
            byte[] location) {
        if (inserted + deleted == 0) {
            return;
        }
        if (type.cardinality(outgoing).isLimited()) {
            add(
                    DegreeLimit.of(rowMapper.schema(), type, outgoing),
                    node,
                    inserted - deleted,
                    location);
        }
        for (DegreeLimit limit : rowMapper.pending().limits()) {
            if (limit.counts(type.number(), outgoing)) {
                add(limit, node, inserted - deleted, location);
            }
        }
    }

    /** Checks a limit that the stored rows did not have to obey, for every node that stays. */
    public void addAll(DegreeLimit limit, LoadedNodes nodes) {
        var check = new EndpointCheck(branchOverlay, limit.end(), nodes);
        for (Entry entry : branchOverlay.scan(space -> space.rows(limit.end()))) {
            byte[] node = GraphKeys.node(entry.key()).key().encode();
            if (check.exists(node)) {
                add(limit, node, 0, LoadedRow.mergeLocation());
            }
        }
    }

    private void add(DegreeLimit limit, byte[] node, long change, byte[] location) {
        if (numbers.putIfAbsent(limit, checked.size()) == null) {
            checked.add(limit);
        }
        changes.add(
                Tuple.of(numbers.get(limit), Tuple.decode(node)).encode(),
                Tuple.of(change, location).encode());
    }

    /**
     * Reports the violations, after all relationships were added. New nodes without relationships
     * can violate a minimum.
     */
    public void check(LoadedNodes nodes) {
        for (DegreeLimit limit : rowMapper.minima()) {
            nodes.of(limit.end())
                    .forEachRemaining(node -> {
                        if (node.isNew()) {
                            add(limit, node.key(), 0, node.location());
                        }
                    });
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
            Tuple key = Tuple.decode(first.key());
            byte[] location = Tuple.decode(first.value()).bytes(1);
            checked.get((int) key.number(0))
                    .check(
                            branchOverlay,
                            key.tuple(1),
                            change,
                            () -> locations.decode(location, 0, location.length))
                    .ifPresent(violations);
        }
    }

    @Override
    public void close() {
        changes.close();
    }
}
