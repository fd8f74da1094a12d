package dev.hedgerow.graph.write;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The write set of a request: the before and after image of every node and relationship that it
 * touched. Constraints are deferred, and nothing is written until all changes are valid.
 */
public final class ChangeSet {
    private final Schema schema;
    private final Map<Ref, StagedEntity> staged = new LinkedHashMap<>();
    private final Map<NodeRef, Set<EdgeRef>> incident = new LinkedHashMap<>();

    /** Not yet in {@link #incident}, which most requests never ask. */
    private final List<EdgeRef> unindexed = new ArrayList<>();

    public ChangeSet(Schema schema) {
        this.schema = schema;
    }

    /** A node or relationship that the request changes. */
    public static final class StagedEntity {
        private final Ref ref;
        private final Supplier<String> place;
        private final @Nullable Map<Integer, Object> before;
        private final CommitTimestamp version;
        private @Nullable Map<Integer, Object> after;
        private boolean isChanged;

        private StagedEntity(
                Ref ref,
                Supplier<String> place,
                @Nullable Map<Integer, Object> before,
                CommitTimestamp version) {
            this.ref = ref;
            this.place = place;
            this.before = before;
            this.version = version;
            this.after = before;
        }

        public Ref ref() {
            return ref;
        }

        /** The location of the first input row for this entity. */
        String place() {
            return place.get();
        }

        /** The stored values; null if it does not exist. */
        @Nullable
        public Map<Integer, Object> before() {
            return before;
        }

        /** The commit that wrote the stored values. */
        CommitTimestamp version() {
            return version;
        }

        /** The new values; null if it is deleted. */
        @Nullable
        public Map<Integer, Object> after() {
            return after;
        }

        public boolean isNew() {
            return before == null && after != null;
        }

        public boolean isGone() {
            return before != null && after == null;
        }

        public boolean isChanged() {
            return isChanged;
        }

        public Change.Kind kind() {
            return isNew()
                    ? Change.Kind.INSERTED
                    : isGone() ? Change.Kind.DELETED : Change.Kind.UPDATED;
        }
    }

    @Nullable StagedEntity find(Ref ref) {
        return staged.get(ref);
    }

    /** Adds a stored entity. */
    StagedEntity stage(
            Ref ref,
            Supplier<String> place,
            @Nullable Map<Integer, Object> before,
            CommitTimestamp version) {
        var entry = new StagedEntity(ref, place, before, version);
        staged.put(ref, entry);
        return entry;
    }

    public void set(StagedEntity entry, @Nullable Map<Integer, Object> after) {
        entry.after = after;
        entry.isChanged = !Objects.equals(entry.before, after);
        if (after != null && entry.ref instanceof EdgeRef edge) {
            unindexed.add(edge);
        }
    }

    public Collection<StagedEntity> all() {
        return staged.values();
    }

    /** The relationships of the node that the request wrote. */
    Set<EdgeRef> written(NodeRef node) {
        for (EdgeRef edge : unindexed) {
            incident.computeIfAbsent(from(edge), _ -> new LinkedHashSet<>()).add(edge);
            incident.computeIfAbsent(to(edge), _ -> new LinkedHashSet<>()).add(edge);
        }
        unindexed.clear();
        return incident.getOrDefault(node, Set.of());
    }

    public NodeRef from(EdgeRef edge) {
        return new NodeRef(schema.edge(edge.type()).from().number(), edge.from());
    }

    public NodeRef to(EdgeRef edge) {
        return new NodeRef(schema.edge(edge.type()).to().number(), edge.to());
    }
}
