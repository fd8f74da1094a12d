package dev.hedgerow.graph.write;

import dev.hedgerow.graph.storage.BranchOverlay;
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
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;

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
    private final LongConsumer memory;
    private final Map<NodeRef, Boolean> present = new HashMap<>();

    public ChangeSetReader(BranchOverlay branchOverlay, ChangeSet changeSet, RowMapper rowMapper) {
        this(branchOverlay, changeSet, rowMapper, _ -> {});
    }

    /**
     * @param memory is told the bytes of what is read, which a short request does not bound
     */
    ChangeSetReader(
            BranchOverlay branchOverlay,
            ChangeSet changeSet,
            RowMapper rowMapper,
            LongConsumer memory) {
        this.memory = memory;

        this.branchOverlay = branchOverlay;
        this.changeSet = changeSet;
        this.rowMapper = rowMapper;
    }

    /** Adds a stored node or relationship to the change set, unless it is already there. */
    public StagedEntity take(Ref ref, String place) {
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

    /** All relationships of the node, stored or changed. Adds them to the change set. */
    public Set<EdgeRef> edgesOf(NodeRef node) {
        var edges = new LinkedHashSet<EdgeRef>(changeSet.written(node));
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
