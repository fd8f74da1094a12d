package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.DegreeLimit;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.SortedLookup;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Cardinality;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks {@code @card} in a load or a large merge. A limit counts the relationships of several
 * types if their declaration has several ends, and the types are written one after the other. So
 * the changes of each node's degree are sorted by limit and node, and summed at the end.
 *
 * <p>A limit of an open graph depends on the labels that a node has afterwards, so the changed
 * nodes are spilled and joined with those sums. A node that cannot have stored relationships and
 * stays within its limit is not sorted, which covers all nodes of a first import.
 */
final class BulkCardinalityCheck implements AutoCloseable {
    private static final byte NEW = 1;

    private final BranchOverlay branchOverlay;
    private final RowMapper rowMapper;
    private final SourceLocations locations;
    private final Consumer<Violation> violations;

    private final Map<DegreeLimit, Integer> numbers = new HashMap<>();
    private final List<DegreeLimit> checked = new ArrayList<>();

    /** From (position of the limit, node key) to (change of the degree, location). */
    private final ExternalSorter changes;

    /**
     * The changed nodes of an open graph that has limits, each with {@link #NEW} or not, and its
     * row.
     */
    private final SortedRecords openNodes;

    /** By limit, the change of the degree at the source of {@link #lastEdge}. */
    private final Map<DegreeLimit, Long> atSource = new LinkedHashMap<>();

    private final Map<Integer, Boolean> isEmpty = new HashMap<>();
    private @Nullable LoadedRow lastEdge;
    private @Nullable PeekingCursor sources;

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
        openNodes = new SortedRecords(limits.folder());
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
        if (inserted == deleted) {
            return;
        }
        if (type.cardinality(outgoing).isLimited() && !isSurelyAllowed(type, outgoing, inserted)) {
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

    private boolean isSurelyAllowed(EdgeType type, boolean outgoing, long inserted) {
        Cardinality allowed = type.cardinality(outgoing);
        return allowed.min() == 0
                && inserted <= allowed.max()
                && isEmpty.computeIfAbsent(
                        type.number(),
                        _ ->
                                rowMapper.schema().pairs(type).size() == 1
                                        && branchOverlay.count(type) == 0);
    }

    /**
     * Records a changed row for the limits on labels. Rows must come in the order of their keys.
     */
    void addOpen(LoadedRow row, Change.Kind kind) {
        if (rowMapper.labelLimits().isEmpty() || !row.type().rows().isOpen()) {
            return;
        }
        if (row.type().type() instanceof NodeType type) {
            byte[] stored = kind == Change.Kind.DELETED ? BranchOverlay.TOMBSTONE : row.row();
            openNodes.add(
                    type,
                    row.ownKey(),
                    ByteBuffer.allocate(1 + stored.length)
                            .put(kind == Change.Kind.INSERTED ? NEW : 0)
                            .put(stored)
                            .array());
        } else if (kind != Change.Kind.UPDATED) {
            for (DegreeLimit limit : rowMapper.labelLimits((Ref.EdgeRef) row.ref())) {
                if (lastEdge != null && !lastEdge.hasSourceOf(row)) {
                    endSource();
                }
                lastEdge = row;
                atSource.merge(limit, kind == Change.Kind.INSERTED ? 1L : -1L, Long::sum);
            }
        }
    }

    private void endSource() {
        if (lastEdge == null) {
            return;
        }
        if (sources == null) {
            sources = new PeekingCursor(openNodes.of(((EdgeType) lastEdge.type().type()).from()));
        }
        byte[] source = lastEdge.from();
        byte[] location = lastEdge.encodedLocation();
        boolean isNew =
                sources.has(source) && Objects.requireNonNull(sources.peek()).value()[0] == NEW;
        atSource.forEach((limit, change) -> {
            if (isNew ? change > limit.allowed().max() : change != 0) {
                add(limit, source, change, location);
            }
        });
        atSource.clear();
    }

    /** Records an updated row, which can be a node that gets the label of a limit. */
    void addUpdate(LoadedRow row, Map<Integer, Object> before, Map<Integer, Object> after) {
        for (DegreeLimit limit : rowMapper.labelLimits()) {
            if (limit.end().number() == row.type().type().number()
                    && limit.beginsToApply(before, after)) {
                add(limit, row.ownKey(), 0, row.encodedLocation());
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
        endSource();
        for (DegreeLimit limit : rowMapper.minima()) {
            nodes.of(limit.end())
                    .forEachRemaining(node -> {
                        if (node.isNew()) {
                            add(limit, node.key(), 0, node.location());
                        }
                    });
        }
        var sorted = new PeekingCursor(changes.sorted());
        for (int number = 0; number < checked.size(); number++) {
            check(checked.get(number), Tuple.of(number).encode(), sorted);
        }
    }

    private void check(DegreeLimit limit, byte[] prefix, PeekingCursor sorted) {
        var changed = new PeekingCursor(openNodes.of(limit.end()));
        var stored = new SortedLookup(branchOverlay, space -> space.rowPrefix(limit.end()));
        for (KeyedBytes first = sorted.peek(prefix); first != null; first = sorted.peek(prefix)) {
            long change = sum(sorted, first.key());
            Tuple node = Tuple.decode(first.key()).tuple(1);
            byte[] location = Tuple.decode(first.value()).bytes(1);
            limit.check(
                            node,
                            () ->
                                    row(node.encode(), changed, stored)
                                            .map(rowMapper.of(limit.end())::decode),
                            () -> limit.degree(branchOverlay, node, change),
                            () -> locations.decode(location, 0, location.length))
                    .ifPresent(violations);
        }
    }

    private static long sum(PeekingCursor sorted, byte[] key) {
        long sum = 0;
        for (; sorted.has(key); sorted.next()) {
            sum += Tuple.decode(Objects.requireNonNull(sorted.peek()).value()).number(0);
        }
        return sum;
    }

    /** The row of an open graph's node afterwards. Keys must ascend. */
    private static Optional<byte[]> row(byte[] node, PeekingCursor changed, SortedLookup stored) {
        if (!changed.has(node)) {
            return stored.get(node, 0, node.length).map(Entry::value);
        }
        byte[] value = Objects.requireNonNull(changed.peek()).value();
        return Optional.of(Arrays.copyOfRange(value, 1, value.length))
                .filter(row -> row.length > 0);
    }

    @Override
    public void close() {
        try (openNodes) {
            changes.close();
        }
    }
}
