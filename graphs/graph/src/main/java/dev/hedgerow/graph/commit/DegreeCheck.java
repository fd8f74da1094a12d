package dev.hedgerow.graph.commit;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.DegreeLimit;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Violations;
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
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks {@code @card} and the limits of labels. A limit counts the relationships of several types
 * if their declaration has several ends, and the types are written one after the other. So the
 * changes of each node's degree are sorted by limit and node, and summed at the end.
 *
 * <p>A limit of an open graph depends on the labels that a node has afterwards, so the changed
 * nodes are spilled and joined with those sums. A node that cannot have stored relationships and
 * stays within its limit is not sorted, which covers all nodes of a first import.
 */
final class DegreeCheck implements AutoCloseable {
    private static final byte NEW = 1;

    private final BranchOverlay branchOverlay;
    private final RowMapper rowMapper;
    private final TargetBranch target;
    private final Violations violations;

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
    private @Nullable RowChange lastEdge;
    private @Nullable PeekingCursor sources;

    DegreeCheck(TargetBranch target, LoadRequest.Limits limits, Violations violations) {
        this.target = target;
        this.violations = violations;
        branchOverlay = target.state();
        rowMapper = target.rows();
        changes = new ExternalSorter(limits.folder(), limits.partBytes());
        openNodes = new SortedRecords(limits.folder());
    }

    /** Whether a limit counts all relationships of a type at one of their ends. */
    boolean isLimited(EdgeType type, boolean outgoing) {
        return type.cardinality(outgoing).isLimited()
                || rowMapper.pending().limits().stream()
                        .anyMatch(limit -> limit.counts(type.number(), outgoing));
    }

    /**
     * Records the changed relationships of a type at a node that exists afterwards.
     *
     * @param node its key, encoded
     * @param inserted the number of new relationships
     * @param deleted the number of deleted stored relationships
     */
    void add(
            EdgeType type,
            boolean outgoing,
            byte[] node,
            long inserted,
            long deleted,
            byte[] location) {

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
                                        && target.isKnownEmpty(type));
    }

    /**
     * Records a changed row for the limits on labels. Rows must come in the order of their keys.
     */
    void add(RowChange row) {
        if (rowMapper.labelLimits().isEmpty() || !row.type().rows().isOpen()) {
            return;
        }
        Change.Kind kind = row.kind();
        if (row.type().type() instanceof NodeType type) {
            if (kind == Change.Kind.UPDATED) {
                addUpdate(row);
            }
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
                if (lastEdge != null
                        && !SortKeys.haveSameEnd(
                                lastEdge.key(), row.key(), row.type().sortPrefix().length)) {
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
        byte[] source = SortKeys.nodeKeyAt(lastEdge.key(), lastEdge.type().sortPrefix().length);
        byte[] location = lastEdge.location();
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
    private void addUpdate(RowChange row) {
        for (DegreeLimit limit : rowMapper.labelLimits()) {
            if (limit.end().number() == row.type().type().number()
                    && limit.beginsToApply(
                            Objects.requireNonNull(row.before()),
                            Objects.requireNonNull(row.after()))) {
                add(limit, row.ownKey(), 0, row.location());
            }
        }
    }

    /** Checks a limit that the stored rows did not have to obey, for every node that stays. */
    void addAll(DegreeLimit limit, ChangedNodes nodes) {
        Predicate<byte[]> exists = nodes.existing(limit.end());
        for (Entry entry : branchOverlay.scan(space -> space.rows(limit.end()))) {
            byte[] node = GraphKeys.node(entry.key()).key().encode();
            if (exists.test(node)) {
                add(limit, node, 0, SourceLocations.merge());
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
    void check(ChangedNodes nodes) {
        endSource();
        for (DegreeLimit limit : rowMapper.minima()) {
            nodes.eachNew(limit.end(), (node, location) -> add(limit, node, 0, location));
        }
        var sorted = new PeekingCursor(changes.sorted());
        for (int number = 0; number < checked.size(); number++) {
            check(checked.get(number), Tuple.of(number).encode(), sorted);
        }
    }

    private void check(DegreeLimit limit, byte[] prefix, PeekingCursor sorted) {
        var changed = new PeekingCursor(openNodes.of(limit.end()));
        Lookup stored = target.lookup(space -> space.rowPrefix(limit.end()));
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
                            () -> target.place(location))
                    .ifPresent(violations::add);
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
    private static Optional<byte[]> row(byte[] node, PeekingCursor changed, Lookup stored) {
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
