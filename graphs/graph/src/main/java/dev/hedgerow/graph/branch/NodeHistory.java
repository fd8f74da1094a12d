package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Commit.NodeChange;
import dev.hedgerow.graph.EntityKey.NodeKey;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.merge.VersionVector;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.ResolvedView;
import dev.hedgerow.graph.storage.Sizes;
import dev.hedgerow.graph.write.KeyParser;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one node. A row has the commit that wrote it, so the state before it is read just
 * before that commit. Only the deletion of a node has no row, and is searched in the log. A schema
 * change that gives the node a default, or converts, renames or drops a value, is a change too.
 *
 * <p>A merge writes the rows of the merged branch again. The changes that it contains are those on
 * the merged branch which the target did not contain before it.
 */
public final class NodeHistory {
    /** Most commits that are searched for one deletion. */
    private static final int SEARCHED_MAX = 10_000;

    private static final int PAGE = 500;

    /** Most changes that are listed for one merge. */
    private static final int MERGED_MAX = 20;

    /** Most merges that are followed from branch to branch. */
    private static final int DEPTH_MAX = 16;

    private final GraphContext graphContext;

    public NodeHistory(GraphContext graphContext) {
        this.graphContext = graphContext;
    }

    /** See {@link dev.hedgerow.graph.Graph#history}. */
    public List<NodeChange> of(
            String branch, NodeKey node, Optional<CommitTimestamp> before, int limit) {
        var timeline = BranchTimeline.of(graphContext, branch);
        Subject key;
        try (var head = timeline.at(CommitTimestamp.MAX)) {
            key =
                    new Subject(
                            node,
                            graphContext
                                    .rows(head.branch().schemaVersion())
                                    .schema()
                                    .node(node.type())
                                    .map(NodeType::number));
        }
        var changes = new ArrayList<NodeChange>();
        for (NodeChange change : new Walk(timeline, key, _ -> false).before(before, limit)) {
            var known = VersionVector.none();
            List<NodeChange> merged = merged(timeline, key, change, known, 0).orElse(List.of());
            changes.add(
                    new NodeChange(change.commit(), change.change(), change.complete(), merged));
        }
        return changes;
    }

    /**
     * The changes that a merge contains, without those that were known. Empty if the store no
     * longer keeps them, and for a commit that is no merge.
     */
    private Optional<List<NodeChange>> merged(
            BranchTimeline into, Subject key, NodeChange change, VersionVector known, int depth) {
        CommitTimestamp merge = change.commit().id();
        Optional<CommitTimestamp> parent = change.commit().mergeParent();
        if (parent.isEmpty() || depth == DEPTH_MAX) {
            return Optional.empty();
        }
        try (var before = into.at(previous(merge))) {
            VersionVector contained = known.with(VersionVector.of(before.layers()));
            var then = before.layers().layers().getFirst().reader();
            BranchRecord from = ResolvedView.branchOf(then, graphContext.id(), parent.get());
            var timeline = BranchTimeline.until(graphContext, from, previous(merge));
            List<BranchRecord.Ancestor> lineage = from.lineage(previous(merge));
            Predicate<Commit> isKnown =
                    commit ->
                            lineage.stream()
                                    .filter(each -> each.name().equals(commit.branch()))
                                    .noneMatch(each ->
                                            commit.id().isAfter(contained.of(each.branch())));
            var changes = new ArrayList<NodeChange>();
            for (NodeChange each :
                    new Walk(timeline, key, isKnown)
                            .before(Optional.of(parent.get().next()), MERGED_MAX)) {
                merged(timeline, key, each, contained, depth + 1)
                        .ifPresentOrElse(changes::addAll, () -> changes.add(each));
            }
            return Optional.of(changes.stream().limit(MERGED_MAX).toList());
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
     * @param number of the type at the head. An earlier type of the same name can have another key.
     */
    private record Subject(NodeKey node, Optional<Integer> number) {
        /** The key in a schema, where the type can have an earlier name. */
        Optional<NodeKey> in(Schema schema) {
            return number.<EntityType>flatMap(schema::find)
                    .or(() -> schema.node(node.type()).filter(_ -> number.isEmpty()))
                    .map(type -> new NodeKey(type.name(), node.key()));
        }
    }

    /** The node at a time. */
    private sealed interface State {
        /**
         * @param changed see {@link History#lastChange}
         */
        record Present(Node node, Commit changed) implements State {}

        record Absent() implements State {}

        /** The store no longer keeps the time. */
        record Gone() implements State {}
    }

    /** A commit that deleted the node, which was there before. */
    private record Deletion(NodeChange change, State.Present before) {}

    /** The changes of a node on one branch, from the newest to the first that is known. */
    private final class Walk {
        private final BranchTimeline timeline;
        private final Subject key;
        private final Predicate<Commit> isKnown;

        Walk(BranchTimeline timeline, Subject key, Predicate<Commit> isKnown) {
            this.timeline = timeline;
            this.key = key;
            this.isKnown = isKnown;
        }

        List<NodeChange> before(Optional<CommitTimestamp> before, int limit) {
            var changes = new ArrayList<NodeChange>();
            CommitTimestamp at = before.map(NodeHistory::previous).orElse(CommitTimestamp.MAX);
            State state = read(at);
            while (changes.size() < limit) {
                switch (state) {
                    case State.Gone _ -> {
                        return changes;
                    }
                    case State.Present(Node node, Commit commit) -> {
                        if (isKnown.test(commit)) {
                            return changes;
                        }
                        at = previous(commit.id());
                        state = read(at);
                        if (commit.id().equals(node.version()) || !readsAlike(state, node)) {
                            changes.add(written(commit, node, state));
                        }
                    }
                    case State.Absent _ -> {
                        Deletion deletion = deletion(at);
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

        private NodeChange written(Commit commit, Node node, State before) {
            Optional<Node> old =
                    before instanceof State.Present(Node present, _)
                            ? Optional.of(present)
                            : Optional.empty();
            var kind = before instanceof State.Absent ? Change.Kind.INSERTED : Change.Kind.UPDATED;
            return new NodeChange(
                    commit,
                    new Change.OfNode(kind, node.entity(), old, Optional.of(node)),
                    !(before instanceof State.Gone),
                    List.of());
        }

        private static boolean readsAlike(State before, Node node) {
            return before instanceof State.Present(Node old, _)
                    && old.type().name().equals(node.type().name())
                    && Stream.of(old, node)
                            .flatMap(each -> each.properties().keySet().stream())
                            .allMatch(name ->
                                    Objects.equals(
                                            old.properties().get(name),
                                            node.properties().get(name)));
        }

        /** A page can have hundreds of versions of a large node. */
        private static Node charged(Node node) {
            Sizes.charge(Sizes.of(node.values()));
            return node;
        }

        private State read(CommitTimestamp at) {
            try (var open = timeline.at(at)) {
                var rows = graphContext.rows(open.branch().schemaVersion());
                Optional<NodeKey> then = key.in(rows.schema());
                if (then.isEmpty()) {
                    return new State.Absent();
                }
                var ref = new KeyParser(rows).ref(then.get());
                return open.layers()
                        .get(space -> space.node(ref))
                        .map(entry -> charged(rows.node(ref, entry)))
                        .<State>map(node ->
                                new State.Present(
                                        node,
                                        History.lastChange(
                                                graphContext, open, ref, node.version())))
                        .orElseGet(State.Absent::new);
            } catch (HedgerowException e) {
                if (e.failure() == Failure.HISTORY_GONE) {
                    return new State.Gone();
                }
                throw e;
            }
        }

        /** The newest deletion up to a time at which the node does not exist. */
        private @Nullable Deletion deletion(CommitTimestamp at) {
            Optional<CommitTimestamp> before =
                    at.equals(CommitTimestamp.MAX) ? Optional.empty() : Optional.of(at.next());
            for (int searched = 0; searched < SEARCHED_MAX; searched += PAGE) {
                List<Commit> page = timeline.log(before, PAGE);
                for (Commit commit : page) {
                    if (isKnown.test(commit)) {
                        return null;
                    }
                    if (commit.counts().of(key.node().type()).deleted() == 0) {
                        continue;
                    }
                    switch (read(previous(commit.id()))) {
                        case State.Present present -> {
                            Node node = present.node();
                            var change =
                                    new Change.OfNode(
                                            Change.Kind.DELETED,
                                            node.entity(),
                                            Optional.of(node),
                                            Optional.empty());
                            return new Deletion(
                                    new NodeChange(commit, change, true, List.of()), present);
                        }
                        case State.Gone _ -> {
                            return null;
                        }
                        case State.Absent _ -> {
                            // another node was deleted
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
