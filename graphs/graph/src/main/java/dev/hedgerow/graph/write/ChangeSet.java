package dev.hedgerow.graph.write;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.commit.ChangeChecker;
import dev.hedgerow.graph.commit.CheckOptions;
import dev.hedgerow.graph.commit.CheckedChanges;
import dev.hedgerow.graph.commit.RowChange;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.commit.TargetBranch;
import dev.hedgerow.graph.commit.TransactionSink;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The before and after image of every node and relationship that a mutation, a small merge or an
 * erasure has touched. Such a writer changes rows in any order, and more than once, and {@link
 * #check} sorts the result.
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
        private final String place;
        private final @Nullable Map<Integer, Object> before;
        private final CommitTimestamp version;
        private @Nullable Map<Integer, Object> after;
        private boolean isChanged;

        private StagedEntity(
                Ref ref,
                String place,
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
            return place;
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
            Ref ref, String place, @Nullable Map<Integer, Object> before, CommitTimestamp version) {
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

    private NodeRef from(EdgeRef edge) {
        return new NodeRef(schema.edge(edge.type()).from().number(), edge.from());
    }

    private NodeRef to(EdgeRef edge) {
        return new NodeRef(schema.edge(edge.type()).to().number(), edge.to());
    }

    /** Checks the complete change set for a transaction. */
    public CheckedChanges check(
            GraphContext context,
            TargetBranch target,
            Violations violations,
            CheckOptions options) {
        var sink = new TransactionSink(target.state(), Long.MAX_VALUE);
        try (var checker = new ChangeChecker(context, target, sink, violations, options)) {
            staged.values().stream()
                    .filter(entry -> entry.isChanged || hasDeletedEnd(entry))
                    .map(entry -> change(entry, target))
                    .sorted(Comparator.comparing(RowChange::key, Arrays::compareUnsigned))
                    .forEach(checker::add);
            return checker.finish();
        }
    }

    private RowChange change(StagedEntity entry, TargetBranch target) {
        byte[] key = SortKeys.of(entry.ref);
        var change =
                RowChange.ofValues(
                        target.typeOf(key),
                        key,
                        SourceLocations.encode(entry.place),
                        entry.before,
                        entry.after);
        change = hasDeletedEnd(entry) ? change.withDeletedEnd() : change;
        return entry.isChanged ? change : change.markUnchanged();
    }

    private boolean hasDeletedEnd(StagedEntity entry) {
        return entry.after != null
                && entry.ref instanceof EdgeRef edge
                && (isDeleted(from(edge)) || isDeleted(to(edge)));
    }

    private boolean isDeleted(NodeRef node) {
        StagedEntity entry = staged.get(node);
        return entry != null && entry.isGone();
    }
}
