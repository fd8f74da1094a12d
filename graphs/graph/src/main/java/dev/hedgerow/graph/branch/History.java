package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Segment;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitCodec.ChangedKey;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Reads the log of a branch. The inherited part consists of the ancestors' commits up to the fork
 * points. They are older than the branch's own commits, so the logs are read one after the other.
 */
public final class History {
    /** The number of changed keys that are compared at a time. */
    public static final int KEYS_MAX = 250_000;

    private final GraphContext graphContext;

    public History(GraphContext graphContext) {
        this.graphContext = graphContext;
    }

    public List<Commit> log(ViewAddress address, Optional<CommitTimestamp> before, int limit) {
        try (var open = BranchSnapshot.open(graphContext, address)) {
            return log(open, before, limit);
        }
    }

    /** The commits in a view before the given one, newest first. */
    public static List<Commit> log(
            BranchSnapshot open, Optional<CommitTimestamp> before, int limit) {
        return entries(open, before, limit).stream().map(Logged::commit).toList();
    }

    private record Logged(BranchKeys space, String branch, Entry entry) {
        Commit commit() {
            return CommitCodec.decode(branch, entry);
        }
    }

    private static List<Logged> entries(
            BranchSnapshot open, Optional<CommitTimestamp> before, int limit) {
        var entries = new ArrayList<Logged>();
        Segment lineage = open.layers().lineage();
        // The logs of the ancestors are append-only, so the newest reader has them too.
        Reader reader = open.layers().top().reader();
        for (Segment at = before.map(lineage::asOf).orElse(lineage);
                at != null && entries.size() < limit;
                at = at.base()) {
            var space = open.layers().space(at);
            CommitTimestamp end = at.upTo().next().min(before.orElse(CommitTimestamp.MAX));
            KeyRange range = space.log().before(space.commit(end));
            for (Entry entry : reader.scan(range, limit - entries.size(), Direction.DESCENDING)) {
                entries.add(new Logged(space, at.name(), entry));
            }
        }
        return entries;
    }

    /** See {@code Graph.lastWritten}. */
    public List<EntityKey.NodeKey> lastWritten(ViewAddress address, int limit) {
        try (var open = BranchSnapshot.open(graphContext, address)) {
            var changes = new ArrayList<ChangedKey>();
            for (Logged each : entries(open, Optional.empty(), limit)) {
                int before = changes.size();
                if (!CommitCodec.changed(
                        open.layers().top().reader(),
                        each.space(),
                        each.entry(),
                        change -> changes.add(change) && changes.size() <= limit)) {
                    changes.subList(before, changes.size()).clear();
                    break;
                }
            }
            var rows = graphContext.rows(open.branch().schemaVersion());
            return changes.stream()
                    .filter(change -> change.kind() != Change.Kind.DELETED)
                    .<EntityKey.NodeKey>mapMulti((change, nodes) -> {
                        if (change.ref() instanceof NodeRef ref
                                && !ref.isHidden()
                                && rows.schema().find(ref.type()).isPresent()) {
                            nodes.accept(rows.key(ref));
                        }
                    })
                    .distinct()
                    .toList();
        }
    }

    /**
     * The newest commit of a view that can have changed what a query reads of a row. That is the
     * commit that wrote it, unless the schema has redefined its type since: then it is the last
     * change of the schema.
     *
     * @param written the version of the row
     */
    static Commit lastChange(
            GraphContext context, BranchSnapshot view, Ref row, CommitTimestamp written) {
        int schemaVersion = view.branch().schemaVersion();
        Commit writer = upTo(view, written.value());
        if (writer.schemaVersion() == schemaVersion
                || !context.history()
                        .wasRedefined(
                                context.rows(writer.schemaVersion()).schema(),
                                context.rows(schemaVersion).schema(),
                                row.type())) {
            return writer;
        }
        return firstWithSchema(view, schemaVersion, written);
    }

    private static Commit upTo(BranchSnapshot view, long time) {
        return log(view, Optional.of(new CommitTimestamp(time).next()), 1).getFirst();
    }

    public Commit firstWithSchema(String branch, int schemaVersion, CommitTimestamp before) {
        try (var open = BranchSnapshot.open(graphContext, new ViewAddress.Head(branch))) {
            return firstWithSchema(open, schemaVersion, before);
        }
    }

    private static Commit firstWithSchema(
            BranchSnapshot view, int schemaVersion, CommitTimestamp before) {
        // the versions of a branch only grow, so bisection finds the first commit with this one
        long earlier = before.value();
        Commit first = log(view, Optional.empty(), 1).getFirst();
        while (earlier + 1 < first.id().value()) {
            long middle = earlier + (first.id().value() - earlier) / 2;
            Commit found = upTo(view, middle);
            if (found.schemaVersion() >= schemaVersion) {
                first = found;
            } else {
                earlier = middle;
            }
        }
        return first;
    }

    /** See {@code Graph.hasCommit}. */
    public boolean hasCommit(CommitTimestamp commit) {
        Key onBranch = GraphKeys.commitBranch(graphContext.id(), commit);
        try (var now = graphContext.store().snapshot()) {
            Key onMain = new BranchKeys(graphContext.id(), BranchRecord.MAIN).commit(commit);
            if (now.get(onMain).isPresent() || now.get(onBranch).isPresent()) {
                return true;
            }
            if (commit.isAfter(now.stamp())) {
                return false;
            }
        }
        // A dropped branch has no current keys, but its merged versions stay.
        try (var then = graphContext.snapshot(commit)) {
            return then.get(onBranch).isPresent();
        } catch (HedgerowException e) {
            if (e.failure() != Failure.HISTORY_GONE) {
                throw e;
            }
            return false;
        }
    }

    /** Fails with LIMIT_EXCEEDED if there are too many keys for one comparison. */
    public static void refuseTooMany(int keys) {
        if (keys > KEYS_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "Cannot compare more than %,d changed rows: compare revisions that are closer together"
                            .formatted(KEYS_MAX));
        }
    }

    /** At most {@code max} keys that commits after the timestamp have changed. */
    public static Set<Ref> changedSince(
            BranchOverlay branchOverlay, CommitTimestamp after, int max) {
        var refs = new LinkedHashSet<Ref>();
        var _ =
                eachChangedSince(
                        branchOverlay,
                        after,
                        ref -> {
                            refs.add(ref);
                            return refs.size() < max;
                        });
        return refs;
    }

    /**
     * The keys that commits after the timestamp have changed, in order. Keys can repeat.
     *
     * @param more receives a key, and returns whether to continue
     * @return false if it stopped early
     */
    public static boolean eachChangedSince(
            BranchOverlay branchOverlay, CommitTimestamp after, Predicate<Ref> more) {
        for (Segment segment : branchOverlay.lineage().since(after)) {
            Layer layer = branchOverlay.layer(segment);
            if (!eachChanged(layer, after, layer.space().log().to(), more)) {
                return false;
            }
        }
        return true;
    }

    /**
     * The keys that a branch itself changed between two timestamps.
     *
     * @param more receives a key, and returns whether to continue
     * @return false if it stopped early
     */
    public static boolean eachChangedBetween(
            Layer branch, CommitTimestamp after, CommitTimestamp upTo, Predicate<Ref> more) {
        return eachChanged(branch, after, branch.space().commit(upTo.next()), more);
    }

    private static boolean eachChanged(
            Layer layer, CommitTimestamp after, Key end, Predicate<Ref> more) {
        Reader reader = layer.reader();
        BranchKeys space = layer.space();
        for (Entry entry : reader.appended(space.commit(after), after, end)) {
            boolean requested =
                    CommitCodec.changed(reader, space, entry, change -> more.test(change.ref()));
            if (!requested) {
                return false;
            }
        }
        return true;
    }
}
