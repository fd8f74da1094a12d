package dev.hedgerow.graph.write;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.DegreeLimit;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Sizes;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.graph.write.ChangeSet.StagedEntity;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.store.Reader.Entry;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * Reads the branch with the change set applied. Each node and relationship is read from the store
 * at most once.
 */
public final class ChangeSetReader {
    private static final int EDGE_PAGE = 256;

    /** The objects of a relationship in a change set. */
    private static final int EDGE_BYTES = 500;

    private final BranchOverlay branchOverlay;
    private final ChangeSet changeSet;
    private final RowMapper rowMapper;
    private final Premises premises;
    private final LongConsumer memory;
    private final Map<NodeRef, Boolean> present = new HashMap<>();

    public ChangeSetReader(BranchOverlay branchOverlay, ChangeSet changeSet, RowMapper rowMapper) {
        this(branchOverlay, changeSet, rowMapper, Premises.NONE, _ -> {});
    }

    /**
     * @param memory is told the bytes of what is read, which a short request does not bound
     */
    ChangeSetReader(
            BranchOverlay branchOverlay,
            ChangeSet changeSet,
            RowMapper rowMapper,
            Premises premises,
            LongConsumer memory) {
        this.memory = memory;
        this.premises = premises;
        this.branchOverlay = branchOverlay;
        this.changeSet = changeSet;
        this.rowMapper = rowMapper;
    }

    /** Adds a stored node or relationship to the change set, unless it is already there. */
    public StagedEntity take(Ref ref, String place) {
        return take(ref, () -> place);
    }

    private StagedEntity take(Ref ref, Supplier<String> place) {
        StagedEntity known = changeSet.find(ref);
        if (known != null) {
            return known;
        }
        Optional<Entry> stored = stored(ref);
        if (stored.isEmpty()) {
            return changeSet.stage(ref, place, null, CommitTimestamp.ZERO);
        }
        Map<Integer, Object> values = rowMapper.values(ref, stored.get().value());
        memory.accept(Sizes.of(values));
        return changeSet.stage(ref, place, values, TypeRowCodec.version(stored.get()));
    }

    /**
     * The same for a row. A statement has seen its stored values, unless a later commit has changed
     * them.
     */
    StagedEntity take(TypedRow row) {
        Change change = row.content().computed().orElse(null);
        if (change == null || changeSet.find(row.ref()) != null || !premises.holdFor(row.ref())) {
            return take(row.ref(), row::place);
        }
        Map<Integer, Object> before = change.oldValues().orElse(null);
        // The new row is encoded with the values that it keeps, which the statement has not
        // counted.
        memory.accept(change.kind() == Change.Kind.UPDATED ? Sizes.of(before) : 0);
        return changeSet.stage(row.ref(), row::place, before, CommitTimestamp.ZERO);
    }

    /**
     * Whether the end of a new relationship exists after the change. A statement connects only
     * nodes that it sees.
     */
    boolean isEnd(NodeRef node) {
        if (changeSet.find(node) == null && !present.containsKey(node) && premises.holdFor(node)) {
            present.put(node, true);
        }
        return exists(node);
    }

    private Optional<Entry> stored(Ref ref) {
        return branchOverlay.get(space -> space.row(ref));
    }

    /** Whether the node exists after the change. */
    public boolean exists(NodeRef node) {
        StagedEntity known = changeSet.find(node);
        return known != null
                ? known.after() != null
                : present.computeIfAbsent(node, ref -> stored(ref).isPresent());
    }

    /** The values of a node after the change; empty if it does not exist. */
    Optional<Map<Integer, Object>> values(NodeRef node) {
        StagedEntity known = changeSet.find(node);
        return known != null
                ? Optional.ofNullable(known.after())
                : stored(node).map(entry -> rowMapper.values(node, entry.value()));
    }

    /** The number of a node's relationships after the change, up to {@link DegreeLimit#enough}. */
    int degree(DegreeLimit limit, NodeRef node) {
        int count = 0;
        for (int pair : limit.counted()) {
            for (Entry entry : limit.scan(branchOverlay, pair, node.key())) {
                EdgeRef edge =
                        limit.outgoing()
                                ? GraphKeys.edge(entry.key())
                                : GraphKeys.incoming(entry.key());
                StagedEntity known = changeSet.find(edge);
                if (limit.counts(edge)
                        && (known == null || known.after() != null)
                        && ++count == limit.enough()) {
                    return count;
                }
            }
        }
        for (EdgeRef edge : changeSet.written(node)) {
            if (limit.counted().contains(edge.type())
                    && limit.counts(edge)
                    && (limit.outgoing() ? edge.from() : edge.to()).equals(node.key())
                    && Objects.requireNonNull(changeSet.find(edge)).isNew()
                    && ++count == limit.enough()) {
                return count;
            }
        }
        return count;
    }

    /** All relationships of the node, stored or changed. Adds them to the change set. */
    public Set<EdgeRef> edgesOf(NodeRef node) {
        var edges = new LinkedHashSet<EdgeRef>(changeSet.written(node));
        if (premises.holdForEdgesOf(node)) {
            // a statement deletes the relationships of a node before it
            return edges;
        }
        for (EdgeType type : rowMapper.schema().edges()) {
            if (type.from().number() == node.type()) {
                for (Entry entry :
                        branchOverlay.scan(s -> s.outgoing(type.number(), node.key()), EDGE_PAGE)) {
                    edges.add(counted(GraphKeys.edge(entry.key())));
                }
            }
            if (type.to().number() == node.type()) {
                for (Entry entry :
                        branchOverlay.scan(s -> s.incoming(type.number(), node.key()), EDGE_PAGE)) {
                    edges.add(counted(GraphKeys.incoming(entry.key())));
                }
            }
        }
        return edges;
    }

    private EdgeRef counted(EdgeRef edge) {
        memory.accept(EDGE_BYTES + Sizes.of(edge.tuple()));
        return edge;
    }
}
