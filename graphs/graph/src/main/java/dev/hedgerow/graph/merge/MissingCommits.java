package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.Segment;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.branch.History;
import dev.hedgerow.graph.branch.VersionVector;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.graph.storage.RetainedBranches;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The commits that one branch contains and another one does not. */
public final class MissingCommits {
    /** The maximum number of commits that are counted. */
    public static final int MAX = 100;

    private MissingCommits() {}

    /**
     * Counts those in the log of the branch, where a merge is one commit.
     *
     * @param in the branch that can lack commits
     * @param of the branch that has them
     */
    public static int count(GraphContext graphContext, String in, String of) {
        return count(graphContext, in, of, false, _ -> true, MAX);
    }

    /** Whether the actor has made one of the commits, also of those that came through merges. */
    public static boolean anyBy(
            GraphContext graphContext, String in, String of, Predicate<String> actor) {
        return count(
                        graphContext,
                        in,
                        of,
                        true,
                        entry -> CommitCodec.authors(entry).stream().anyMatch(actor),
                        1)
                > 0;
    }

    /** See {@code Graph.thirdBranches}. */
    public static List<Branch.Third> thirdBranches(
            GraphContext graphContext, MergeRequest merge, Predicate<Branch> isOfInterest) {
        GraphId graph = graphContext.id();
        try (var theirs = BranchSnapshot.open(graphContext, source(merge));
                var ours = BranchSnapshot.open(graphContext, new ViewAddress.Head(merge.into()))) {
            Reader now = ours.layers().top().reader();
            VersionVector known = VersionVector.of(ours.layers());
            Map<Long, CommitTimestamp> tips = VersionVector.of(theirs.layers()).beyond(known);
            tips.remove(theirs.branch().number());

            var found = new ArrayList<Branch.Third>();
            var covered = new HashSet<Long>();
            // A newer branch often contains the older ones, which then need no look of their own.
            for (long number : new TreeSet<>(tips.keySet()).descendingSet()) {
                BranchRecord third = RetainedBranches.find(now, graph, number).orElse(null);
                if (third != null
                        && !covered.contains(number)
                        && isOfInterest.test(third.branch())
                        && isDeleted(now, graph, number)) {
                    try (var state = BranchSnapshot.open(graphContext, third, now.stamp())) {
                        covered.addAll(VersionVector.of(state.layers()).beyond(known).keySet());
                    }
                }
            }
            tips.forEach((number, tip) -> {
                KeyRange log = between(new BranchKeys(graph, number), known.of(number), tip);
                // A branch that contains any of these commits contains the first.
                for (Reader.Entry first : now.scan(log, 1, Reader.Direction.ASCENDING)) {
                    RetainedBranches.find(now, graph, number)
                            .ifPresent(third ->
                                    found.add(
                                            new Branch.Third(
                                                    third.branch(),
                                                    holder(
                                                            graphContext,
                                                            now,
                                                            third,
                                                            first.stamp(),
                                                            isOfInterest),
                                                    number != BranchRecord.MAIN
                                                            && covered.contains(number)
                                                            && !isDeleted(now, graph, number))));
                }
            });
            return found;
        }
    }

    /** See {@code GraphView.rounds}. */
    public static List<MergePreview.Round> rounds(
            GraphContext graphContext, MergeRequest merge, BranchOverlay ours, int max) {
        try (var theirs = BranchSnapshot.open(graphContext, source(merge))) {
            VersionVector known = VersionVector.of(ours);
            var rounds = new ArrayList<MergePreview.Round>();
            Optional<CommitTimestamp> merged = Optional.empty();
            for (Segment segment : VersionVector.of(theirs.layers()).above(known).reversed()) {
                KeyRange log =
                        between(
                                theirs.layers().space(segment),
                                known.of(segment.branch()),
                                segment.upTo());
                for (Reader.Entry entry : theirs.layers().top().reader().stream(log)) {
                    ResourceAccount.current().checkpoint();
                    Commit commit = CommitCodec.decode("", entry);
                    if (commit.mergeParent().flatMap(ours::logEntry).isPresent()) {
                        merged = commit.mergeParent();
                        continue;
                    }
                    // Only the branch's own state has what the target has merged of it meanwhile.
                    CommitTimestamp basis =
                            rounds.isEmpty()
                                    ? History.log(theirs, Optional.of(commit.id()), 1)
                                            .getFirst()
                                            .id()
                                    : merged.orElseGet(() -> rounds.removeLast().basis());
                    rounds.add(new MergePreview.Round(basis, commit.id()));
                    merged = Optional.empty();
                    if (rounds.size() > max) {
                        CommitTimestamp oldest = rounds.removeFirst().basis();
                        rounds.set(0, new MergePreview.Round(oldest, rounds.getFirst().last()));
                    }
                }
            }
            return rounds;
        }
    }

    /** Whether one of the commits has written nodes or relationships. */
    static boolean anyWithRows(UpdateLog log, BranchOverlay in, BranchOverlay of) {
        VersionVector known = VersionVector.of(in);
        return count(
                        log.context().id(),
                        in,
                        of,
                        true,
                        entry -> {
                            Commit commit = CommitCodec.decode("", entry);
                            // The commits that a merge has brought count by themselves, as long as
                            // their log exists.
                            return commit.counts().byType().keySet().stream()
                                            .anyMatch(type -> !Schema.isSystem(type))
                                    && (commit.mergeParent().isEmpty()
                                            || log.hasDroppedSource(commit, known));
                        },
                        1)
                > 0;
    }

    private static boolean isDeleted(Reader now, GraphId graph, long number) {
        return RetainedBranches.detached(now, graph, number).isPresent();
    }

    /** The state of its source that a merge of a branch brings. */
    public static ViewAddress source(MergeRequest merge) {
        return merge.part()
                .<ViewAddress>map(part -> new ViewAddress.AtTimestamp(merge.from(), part.upTo()))
                .orElse(new ViewAddress.Head(merge.from()));
    }

    /** See {@code Graph.inheritedBy}. */
    public static List<Branch.Inherited> inheritedBy(
            GraphContext graphContext, MergeRequest merge) {
        try (var theirs = BranchSnapshot.open(graphContext, source(merge));
                var ours = BranchSnapshot.open(graphContext, new ViewAddress.Head(merge.into()))) {
            return VersionVector.of(theirs.layers()).above(VersionVector.of(ours.layers())).stream()
                    .skip(1)
                    .flatMap(each ->
                            RetainedBranches.find(theirs.now(), graphContext.id(), each.branch())
                                    .stream()
                                    .map(branch ->
                                            new Branch.Inherited(branch.branch(), each.upTo())))
                    .toList();
        }
    }

    /**
     * A live branch of interest that contains a commit of another one. Commits spread only to the
     * successors of a branch, so the search does not read all branches.
     */
    private static Optional<String> holder(
            GraphContext graphContext,
            Reader now,
            BranchRecord origin,
            CommitTimestamp commit,
            Predicate<Branch> isOfInterest) {
        if (!isOfInterest.test(origin.branch())) {
            return Optional.empty();
        }
        GraphId graph = graphContext.id();

        var open = new ArrayDeque<>(List.of(origin));
        var seen = new TreeSet<>(List.of(origin.number()));
        while (!open.isEmpty()) {
            BranchRecord next = open.pop();
            if (isOfInterest.test(next.branch())
                    && BranchRecord.find(now, graph, next.name())
                            .filter(live -> live.number() == next.number())
                            .isPresent()) {
                try (var state = BranchSnapshot.open(graphContext, next, now.stamp())) {
                    if (!commit.isAfter(VersionVector.of(state.layers()).of(origin.number()))) {
                        return Optional.of(next.name());
                    }
                }
            }
            RetainedBranches.successors(now, graph, next.number())
                    .filter(seen::add)
                    .forEach(each -> RetainedBranches.find(now, graph, each).ifPresent(open::add));
        }
        return Optional.empty();
    }

    private static KeyRange between(BranchKeys space, CommitTimestamp after, CommitTimestamp upTo) {
        return space.log().after(space.commit(after)).before(space.commit(upTo.next()));
    }

    private static int count(
            GraphContext graphContext,
            String in,
            String of,
            boolean withMerged,
            Predicate<Reader.Entry> counts,
            int max) {
        try (var one = BranchSnapshot.open(graphContext, new ViewAddress.Head(in));
                var other = BranchSnapshot.open(graphContext, new ViewAddress.Head(of))) {
            return count(graphContext.id(), one.layers(), other.layers(), withMerged, counts, max);
        }
    }

    private static int count(
            GraphId graph,
            BranchOverlay in,
            BranchOverlay of,
            boolean withMerged,
            Predicate<Reader.Entry> counts,
            int max) {
        VersionVector known = VersionVector.of(in);
        Layer top = of.top();
        int count = 0;
        Map<Long, CommitTimestamp> tips =
                withMerged
                        ? VersionVector.of(of).beyond(known)
                        : VersionVector.of(of).above(known).stream()
                                .collect(Collectors.toMap(Segment::branch, Segment::upTo));
        for (var branch : tips.entrySet()) {
            CommitTimestamp last = known.of(branch.getKey());
            if (count < max && branch.getValue().isAfter(last)) {
                var space = new BranchKeys(graph, branch.getKey());
                KeyRange log = between(space, last, branch.getValue());
                for (var entries = top.reader().stream(log).iterator();
                        count < max && entries.hasNext(); ) {
                    count += counts.test(entries.next()) ? 1 : 0;
                }
            }
        }
        return count;
    }
}
