package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Commit.Revision;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.EntityKey.NodeKey;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.Segment;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.KeyParser;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.ResolvedView;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Sizes;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SameValue;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader.Entry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one node or relationship. A row has the commit that wrote it, so the state before
 * it is read just before that commit. Only a deletion on main leaves no tombstone, and is searched
 * in the log. A schema change that gives it a default, or alters, renames or drops a value, is a
 * change too.
 *
 * <p>A merge writes the rows of the merged branch again. The changes that it contains are those on
 * the merged branch which the target did not contain before it.
 */
public final class EntityHistory {
    /** Most commits that are searched for one deletion. */
    private static final int SEARCHED_MAX = 10_000;

    private static final int PAGE = 500;

    /** One more than is listed for a merge shows that the list is truncated. */
    private static final int MERGED_READ = Revision.MERGED_MAX + 1;

    private final GraphContext graphContext;

    public EntityHistory(GraphContext graphContext) {
        this.graphContext = graphContext;
    }

    /** See {@link dev.hedgerow.graph.Graph#history}. */
    public List<Revision> of(
            ViewAddress address,
            Schema names,
            EntityKey entity,
            Optional<CommitTimestamp> before,
            int limit) {
        var timeline = BranchTimeline.of(graphContext, address);
        var key = new Subject(entity, Subject.type(names, entity).map(EntityType::number));
        var changes = new ArrayList<Revision>();
        try (var origins = new ValueOrigins(graphContext)) {
            for (Revision change : new Walk(timeline, key, _ -> false).before(before, limit)) {
                List<Revision> merged =
                        merged(new Step(timeline, change, VersionVector.none()), key);
                changes.add(
                        new Revision(
                                change.commit(),
                                change.change(),
                                change.complete(),
                                merged.stream().limit(Revision.MERGED_MAX).toList(),
                                merged.size() > Revision.MERGED_MAX,
                                origins.blame(change)));
            }
        }
        return changes;
    }

    /**
     * A change on a branch.
     *
     * @param known what the targets of the merges that have brought it contained before
     */
    private record Step(BranchTimeline branch, Revision change, VersionVector known) {}

    /** The changes that a merge contains, through any number of merges; the newest first. */
    private List<Revision> merged(Step merge, Subject key) {
        var changes = new ArrayList<Revision>();
        var open = new ArrayDeque<>(brought(merge, key).orElse(List.of()));
        while (!open.isEmpty() && changes.size() < MERGED_READ) {
            Step next = open.pop();
            brought(next, key)
                    .ifPresentOrElse(
                            steps -> steps.reversed().forEach(open::push),
                            () -> changes.add(next.change()));
        }
        return changes;
    }

    /**
     * The changes on the branch that a merge has merged, without those that were known. Empty if
     * the store no longer keeps them, and for a commit that is no merge.
     */
    private Optional<List<Step>> brought(Step step, Subject key) {
        CommitTimestamp merge = step.change().commit().id();
        Optional<CommitTimestamp> parent = step.change().commit().mergeParent();
        if (parent.isEmpty()) {
            return Optional.empty();
        }
        try (var before = step.branch().at(previous(merge))) {
            VersionVector contained = step.known().with(VersionVector.of(before.layers()));
            var then = before.layers().top().reader();
            BranchRecord from = ResolvedView.branchOf(then, graphContext.id(), parent.get());
            var timeline = BranchTimeline.until(graphContext, from, previous(merge));
            Segment lineage = graphContext.lineage(from, parent.get());
            Predicate<Commit> isKnown =
                    commit ->
                            !commit.id().isAfter(contained.of(lineage.asOf(commit.id()).branch()));
            return Optional.of(
                    new Walk(timeline, key, isKnown)
                            .before(Optional.of(parent.get().next()), MERGED_READ).stream()
                                    .map(each -> new Step(timeline, each, contained))
                                    .toList());
        } catch (HedgerowException e) {
            if (e.failure() == Failure.HISTORY_GONE || e.failure() == Failure.COMMIT_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private static CommitTimestamp previous(CommitTimestamp commit) {
        return new CommitTimestamp(commit.value() - 1);
    }

    /**
     * @param number of the type. An earlier or later type of the same name can have another key.
     */
    private record Subject(EntityKey entity, Optional<Integer> number) {
        static Optional<EntityType> type(Schema schema, EntityKey key) {
            return key instanceof NodeKey
                    ? schema.node(key.type()).map(EntityType.class::cast)
                    : schema.edge(key.type()).map(EntityType.class::cast);
        }

        /** The key in a schema, where the type can have an earlier name. */
        Optional<EntityKey> in(Schema schema) {
            return number.<EntityType>flatMap(schema::find)
                    .or(() -> type(schema, entity).filter(_ -> number.isEmpty()))
                    .map(type ->
                            entity instanceof EntityKey.EdgeKey edge
                                    ? new EntityKey.EdgeKey(
                                            type.name(), edge.from(), edge.to(), edge.key())
                                    : new NodeKey(type.name(), ((NodeKey) entity).key()));
        }
    }

    /** What the walk needs of a {@link Node} or an {@link Edge}. */
    private record Row(
            Object entity,
            EntityType type,
            Map<String, @Nullable Object> properties,
            CommitTimestamp version) {
        /** A page can have hundreds of versions of a large row, so each is charged. */
        static Row of(RowMapper rows, Ref ref, Entry entry) {
            if (ref instanceof Ref.EdgeRef key) {
                Edge edge = rows.edge(key, entry);
                Sizes.charge(Sizes.of(edge.values()));
                return new Row(edge, edge.type(), edge.properties(), edge.version());
            }
            Node node = rows.node((Ref.NodeRef) ref, entry);
            Sizes.charge(Sizes.of(node.values()));
            return new Row(node, node.type(), node.properties(), node.version());
        }
    }

    /** The entity at a time. */
    private sealed interface State {
        /**
         * @param changed see {@link History#lastChange}
         */
        record Present(Row row, Commit changed) implements State {}

        /**
         * @param until no later commit has deleted it
         */
        record Absent(CommitTimestamp until) implements State {}

        /** The store no longer keeps the time. */
        record Gone() implements State {}
    }

    /** A commit that deleted the entity, which was there before. */
    private record Deletion(Revision change, State.Present before) {}

    /** The changes of an entity on one branch, from the newest to the first that is known. */
    private final class Walk {
        private final BranchTimeline timeline;
        private final Subject key;
        private final Predicate<Commit> isKnown;

        Walk(BranchTimeline timeline, Subject key, Predicate<Commit> isKnown) {
            this.timeline = timeline;
            this.key = key;
            this.isKnown = isKnown;
        }

        List<Revision> before(Optional<CommitTimestamp> before, int limit) {
            var changes = new ArrayList<Revision>();
            CommitTimestamp at = before.map(EntityHistory::previous).orElse(CommitTimestamp.MAX);
            State state = read(at);
            while (changes.size() < limit) {
                switch (state) {
                    case State.Gone _ -> {
                        return changes;
                    }
                    case State.Present(Row row, Commit commit) -> {
                        if (isKnown.test(commit)) {
                            return changes;
                        }
                        at = previous(commit.id());
                        state = read(at);
                        if (!readsAlike(state, row)
                                || (commit.id().equals(row.version())
                                        && !isConverted(state, row))) {
                            changes.add(written(commit, row, state));
                        }
                    }
                    case State.Absent(CommitTimestamp until) -> {
                        Deletion deletion = deletion(until);
                        if (deletion == null) {
                            return changes;
                        }
                        changes.add(deletion.change());
                        at = previous(deletion.change().commit().id());
                        state = deletion.before();
                    }
                }
            }
            return changes;
        }

        private Revision written(Commit commit, Row row, State before) {
            Change change =
                    Change.between(
                            before instanceof State.Present(Row old, _) ? old.entity() : null,
                            row.entity());
            if (!(before instanceof State.Gone)) {
                return new Revision(commit, change, true);
            }
            Change updated =
                    switch (change) {
                        case Change.OfNode node ->
                                new Change.OfNode(
                                        Change.Kind.UPDATED,
                                        node.key(),
                                        node.before(),
                                        node.after());
                        case Change.OfEdge edge ->
                                new Change.OfEdge(
                                        Change.Kind.UPDATED,
                                        edge.key(),
                                        edge.before(),
                                        edge.after());
                    };
            return new Revision(commit, updated, false);
        }

        /** A merge that brings a conversion writes all rows of the type. */
        private static boolean isConverted(State before, Row row) {
            return before instanceof State.Present(Row old, _)
                    && !old.type().shape().conversions().equals(row.type().shape().conversions());
        }

        private static boolean readsAlike(State before, Row row) {
            return before instanceof State.Present(Row old, _)
                    && old.type().declaredName().equals(row.type().declaredName())
                    && Stream.of(old, row)
                            .flatMap(each -> each.properties().keySet().stream())
                            .allMatch(name ->
                                    SameValue.test(
                                            old.properties().get(name),
                                            row.properties().get(name)));
        }

        private State read(CommitTimestamp at) {
            try (var open = timeline.at(at)) {
                var rows = graphContext.rows(open.branch().schemaVersion());
                Optional<EntityKey> then = key.in(rows.schema());
                if (then.isEmpty()) {
                    return new State.Absent(at);
                }
                var ref = new KeyParser(rows).ref(then.get());
                Optional<Entry> stored = open.layers().topmost(space -> space.row(ref));
                return stored.filter(Layer::isRow)
                        .map(entry -> Row.of(rows, ref, entry))
                        .<State>map(row ->
                                new State.Present(
                                        row,
                                        History.lastChange(graphContext, open, ref, row.version())))
                        .orElseGet(() -> new State.Absent(stored.map(Entry::stamp).orElse(at)));
            } catch (HedgerowException e) {
                if (e.failure() == Failure.HISTORY_GONE) {
                    return new State.Gone();
                }
                throw e;
            }
        }

        /** The newest deletion up to a time at which the entity does not exist. */
        private @Nullable Deletion deletion(CommitTimestamp at) {
            Optional<CommitTimestamp> before =
                    at.equals(CommitTimestamp.MAX) ? Optional.empty() : Optional.of(at.next());
            for (int searched = 0; searched < SEARCHED_MAX; searched += PAGE) {
                List<Commit> page = timeline.log(before, PAGE);
                for (Commit commit : page) {
                    if (isKnown.test(commit)) {
                        return null;
                    }
                    EntityKey then =
                            key.in(graphContext.rows(commit.schemaVersion()).schema())
                                    .orElse(key.entity());
                    if (commit.counts().of(then.type()).deleted() == 0) {
                        continue;
                    }
                    switch (read(previous(commit.id()))) {
                        case State.Present present -> {
                            Change change = Change.between(present.row().entity(), null);
                            return new Deletion(new Revision(commit, change, true), present);
                        }
                        case State.Gone _ -> {
                            return null;
                        }
                        case State.Absent _ -> {
                            // another one was deleted
                        }
                    }
                }
                if (page.size() < PAGE) {
                    return null;
                }
                before = Optional.of(page.getLast().id());
            }
            return null;
        }
    }
}
