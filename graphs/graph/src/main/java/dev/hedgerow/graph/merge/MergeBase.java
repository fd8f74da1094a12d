package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.branch.BranchRetention;
import dev.hedgerow.graph.branch.History;
import dev.hedgerow.graph.branch.RetainedBranches;
import dev.hedgerow.graph.branch.ValueOrigins;
import dev.hedgerow.graph.load.JoinedRow;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchRecord.Ancestor;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.ResolvedView;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/**
 * The merge base of two branches: their best common ancestors in the commit DAG, as in {@code git
 * merge-base}. After a criss-cross merge there are several, which are first merged into a virtual
 * base, as in Git's recursive strategy.
 *
 * <p>An older ancestor never replaces a base that the store no longer keeps, because that would
 * undo changes. The merge fails instead. If only the base of two bases is gone, whatever they
 * dispute is a conflict.
 */
public final class MergeBase {
    /** The maximum recursion depth for merging several bases. */
    private static final int DEPTH_MAX = 16;

    private static final int AUTHORS_MAX = 1_000;

    private final Reader now;
    private final GraphId graph;
    private final VersionVector ours;
    private final VersionVector theirs;
    private final BranchOverlay merged;
    private final List<Candidate> best;
    private final State state;
    private final List<BranchRecord> branches;
    private final RetainedBranches retained;

    private MergeBase(
            Reader now,
            Function<CommitTimestamp, Reader> past,
            GraphId graph,
            BranchOverlay into,
            BranchOverlay merged,
            List<BranchRecord> branches) {
        this.now = now;
        this.graph = graph;
        this.merged = merged;
        this.branches = branches;
        this.ours = VersionVector.of(into);
        this.theirs = VersionVector.of(merged);
        retained = new RetainedBranches(now, graph, branches);
        var finder = new Finder(now, past, graph, retained);
        best = finder.best(ours.newestCommon(theirs)).orElseThrow(MergeBase::gone);
        state = finder.joined(best, 0);
    }

    private static HedgerowException gone() {
        return HedgerowException.of(
                Failure.HISTORY_GONE,
                "The merge base of the two branches is older than the retention, because one of them"
                        + " was created from an earlier commit. Merge its parent branch into it first.");
    }

    /**
     * @param now a snapshot with both branches
     * @param past opens earlier snapshots
     * @param branches the rows of both
     */
    static MergeBase find(
            Reader now,
            Function<CommitTimestamp, Reader> past,
            GraphId graph,
            BranchOverlay ours,
            BranchOverlay theirs,
            List<BranchRecord> branches) {
        return new MergeBase(now, past, graph, ours, theirs, branches);
    }

    /** A state that both branches contain, or the merge of several such states. */
    sealed interface State {
        /** The values of a row in this state. */
        @Nullable Map<Integer, Object> read(
                Function<BranchOverlay, @Nullable Map<Integer, Object>> rows);

        /** Whether it is merged from several states. It can then have an edge without its end. */
        default boolean isVirtual() {
            return !(this instanceof Single);
        }

        /** Whether it is the state after a commit. */
        default boolean isAt(CommitTimestamp commit) {
            return this instanceof Single(BranchOverlay layers) && layers.head().equals(commit);
        }

        /** The state of one branch. */
        static State of(BranchOverlay layers) {
            return new Single(layers);
        }
    }

    private record Single(BranchOverlay layers) implements State {
        @Override
        public @Nullable Map<Integer, Object> read(
                Function<BranchOverlay, @Nullable Map<Integer, Object>> rows) {
            return rows.apply(layers);
        }
    }

    private record Joined(State one, State other, State base) implements State {
        @Override
        public @Nullable Map<Integer, Object> read(
                Function<BranchOverlay, @Nullable Map<Integer, Object>> rows) {
            return JoinedRow.of(base.read(rows), one.read(rows), other.read(rows));
        }
    }

    /** Two states whose own base is unknown. */
    private record Disputed(State one, State other) implements State {
        @Override
        public @Nullable Map<Integer, Object> read(
                Function<BranchOverlay, @Nullable Map<Integer, Object>> rows) {
            return JoinedRow.withoutBase(one.read(rows), other.read(rows));
        }
    }

    /** A state that both branches contain. */
    private record Candidate(BranchRecord branch, BranchOverlay layers, VersionVector known) {
        ValueOrigins.State state() {
            return new ValueOrigins.State(branch, layers.layers().getFirst().reader().stamp());
        }
    }

    State state() {
        return state;
    }

    /** The states that the base consists of, newest first. */
    List<ValueOrigins.State> states() {
        return best.stream().map(Candidate::state).toList();
    }

    /**
     * The rows that can have changed on the merged branch since the base. Rows can repeat.
     *
     * @param more receives a row, and returns whether to continue
     * @return false if it stopped early
     */
    boolean eachChanged(Predicate<Ref> more) {
        VersionVector since = ours;
        if (best.size() > 1) {
            // if several bases differ, a merge may have kept its own row, which is in no log
            since = best.stream().map(Candidate::known).reduce(ours, VersionVector::common);
        }
        return eachChanged(since, theirs, more) && (!hasSettled(since) || eachDifferent(more));
    }

    /** Whether a merge of the merged branch can have left a row that differs from a base. */
    private boolean hasSettled(VersionVector since) {
        return commits(since).anyMatch(CommitCodec::isSettled);
    }

    /** The log entries that the merged branch contains, and the other state does not. */
    private Stream<Entry> commits(VersionVector since) {
        return theirs.beyond(since).entrySet().stream()
                .flatMap(branch -> {
                    var space = new BranchKeys(graph, branch.getKey());
                    KeyRange log =
                            space.log()
                                    .after(space.commit(since.of(branch.getKey())))
                                    .before(space.commit(branch.getValue().next()));
                    return StreamSupport.stream(now.stream(log).spliterator(), false);
                });
    }

    /** Who made the commits that the merge brings. Empty for main, whose log stays. */
    List<String> authors() {
        return merged.space().branch() == BranchRecord.MAIN
                ? List.of()
                : commits(ours)
                        .flatMap(entry -> CommitCodec.authors(entry).stream())
                        .distinct()
                        .limit(AUTHORS_MAX)
                        .toList();
    }

    /** The rows that the merged branch and a base store with different values. */
    private boolean eachDifferent(Predicate<Ref> more) {
        for (Candidate base : best) {
            CommitTimestamp common = commonUntil(merged, base.layers());
            Predicate<Ref> different = ref -> isSame(ref, base.layers()) || more.test(ref);
            if (!History.eachChangedSince(merged, common, different)
                    || !History.eachChangedSince(base.layers(), common, different)) {
                return false;
            }
        }
        return true;
    }

    private boolean isSame(Ref ref, BranchOverlay base) {
        return Arrays.equals(stored(merged, ref), stored(base, ref));
    }

    private static byte @Nullable [] stored(BranchOverlay branch, Ref ref) {
        return branch.get(space -> space.row(ref)).map(Entry::value).orElse(null);
    }

    /** The rows that were changed by commits that only one of the states contains. */
    private boolean eachChanged(VersionVector without, VersionVector with, Predicate<Ref> more) {
        for (var branch : with.beyond(without).entrySet()) {
            var layer = new Layer(new BranchKeys(graph, branch.getKey()), now);
            CommitTimestamp after = without.of(branch.getKey());
            if (!History.eachChangedBetween(layer, after, branch.getValue(), more)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether the merge brings commits of third branches through one that can be deleted. If that
     * one has undone their changes, only its log shows it.
     */
    boolean bringsThirdBranches() {
        long source = merged.space().branch();
        return source != BranchRecord.MAIN
                && theirs.beyond(ours).keySet().stream()
                        .anyMatch(each -> each != source && retained.find(each).isPresent());
    }

    /** Records that the target branch contains all commits of the merged one. */
    void recordMerge(Transaction tx, BranchKeys into) {
        BranchRetention.addSuccessor(tx, graph, merged.space().branch(), into.branch());
        var present = new RetainedBranches(tx.snapshot(), graph, branches);
        var replaced = new TreeMap<Long, CommitTimestamp>();
        Map<Long, CommitTimestamp> brought = theirs.beyond(ours);
        brought.keySet()
                .removeIf(branch -> branch == into.branch() || present.find(branch).isEmpty());
        brought.keySet().forEach(branch -> replaced.put(branch, ours.of(branch)));
        replaced.values().removeIf(CommitTimestamp.ZERO::equals);
        handOver(tx, into, replaced);
        brought.forEach((branch, seen) -> {
            tx.putVersionstamped(
                    GraphKeys.GRAPH, into.merged(branch), Tuple.of(seen, Tuple.COMMIT_STAMP));
            BranchRetention.keepMerged(tx, graph, into, branch, seen);
        });
    }

    /** Protects for the forks of a branch the merge bases that it is about to replace. */
    private void handOver(Transaction tx, BranchKeys of, Map<Long, CommitTimestamp> replaced) {
        if (replaced.isEmpty()) {
            return;
        }
        // a concurrent fork reads and writes this key
        tx.addReadConflict(GraphKeys.branchCount(graph));
        tx.addWriteConflict(GraphKeys.branchCount(graph));
        CommitTimestamp oldest = Collections.min(replaced.values());
        for (BranchRecord fork : BranchRetention.descendants(tx, graph, of.branch())) {
            if (oldest.isAfter(fork.ancestors().getFirst().upTo())) {
                continue;
            }
            VersionVector known = VersionVector.of(BranchOverlay.snapshot(graph, fork, tx));
            replaced.forEach((branch, seen) -> {
                if (known.of(branch).equals(seen)) {
                    BranchRetention.keepMerged(
                            tx, graph, new BranchKeys(graph, fork.number()), branch, seen);
                }
            });
        }
    }

    /** Protects for a fork from the past the merge bases that it inherits from its ancestors. */
    public static void inherit(Transaction tx, GraphId graph, BranchRecord fresh) {
        Map<Long, CommitTimestamp> inherited = new TreeMap<>();
        for (Ancestor ancestor : fresh.ancestors()) {
            var space = new BranchKeys(graph, ancestor.branch());
            VersionVector.merged(tx.asOf(GraphKeys.all(graph), ancestor.upTo()), space)
                    .forEach((branch, seen) ->
                            inherited.merge(branch, seen, (a, b) -> a.isAfter(b) ? a : b));
        }
        if (!inherited.isEmpty()) {
            inherited.keySet().retainAll(RetainedBranches.readAll(tx.snapshot(), graph).keySet());
        }
        var space = new BranchKeys(graph, fresh.number());
        inherited.forEach(
                (branch, seen) -> BranchRetention.keepMerged(tx, graph, space, branch, seen));
    }

    /** The newest timestamp up to which two states have the same layers. */
    static CommitTimestamp commonUntil(BranchOverlay one, BranchOverlay other) {
        for (Layer layer : other.layers()) {
            for (Layer same : one.layers()) {
                if (layer.space().branch() == same.space().branch()) {
                    return BranchRecord.min(layer.reader().stamp(), same.reader().stamp());
                }
            }
        }
        throw new IllegalStateException("every branch comes from main");
    }

    /** The newest timestamp up to which two lineages are identical. */
    static CommitTimestamp commonUntil(List<Ancestor> one, List<Ancestor> other) {
        for (Ancestor ancestor : one) {
            Optional<Ancestor> same =
                    other.stream().filter(a -> a.branch() == ancestor.branch()).findFirst();
            if (same.isPresent()) {
                return BranchRecord.min(ancestor.upTo(), same.get().upTo());
            }
        }
        throw new IllegalStateException("every branch comes from main");
    }

    /** Finds common states. */
    private static final class Finder {
        private final Reader now;
        private final Function<CommitTimestamp, Reader> past;
        private final GraphId graph;
        private final RetainedBranches branches;
        private final Map<Map<Long, CommitTimestamp>, Optional<List<Candidate>>> found =
                new HashMap<>();

        Finder(
                Reader now,
                Function<CommitTimestamp, Reader> past,
                GraphId graph,
                RetainedBranches branches) {
            this.now = now;
            this.past = past;
            this.graph = graph;
            this.branches = branches;
        }

        /** The newest commit of a branch that two states contain, and a timestamp that shows it. */
        private record Tip(long branch, CommitTimestamp commit, CommitTimestamp seen) {}

        /**
         * The common states that no other common state contains, newest first. Empty if the store
         * no longer keeps one of them.
         */
        Optional<List<Candidate>> best(VersionVector one, VersionVector other) {
            VersionVector common = one.common(other);
            return found.computeIfAbsent(common.upTo(), _ -> best(common));
        }

        private Optional<List<Candidate>> best(VersionVector common) {
            var tips = new ArrayList<Tip>();
            common.upTo().forEach((branch, seen) -> tip(branch, seen).ifPresent(tips::add));
            // a commit is newer than those that it contains
            tips.sort(Comparator.comparing(Tip::commit).reversed());
            var best = new ArrayList<Candidate>();
            for (Tip tip : tips) {
                long number = tip.branch();
                if (best.stream()
                        .anyMatch(newer -> !tip.commit().isAfter(newer.known().of(number)))) {
                    continue;
                }
                // a dropped branch is never the best
                BranchRecord branch = branches.find(number).orElse(null);
                if (branch != null) {
                    var space = new BranchKeys(graph, number);
                    Optional<Candidate> candidate =
                            open(branch, tip.seen())
                                    .or(() ->
                                            open(
                                                    branch,
                                                    ResolvedView.unchangedUntil(
                                                            now, space, tip.seen())));
                    if (candidate.isEmpty()) {
                        return Optional.empty();
                    }
                    best.add(candidate.get());
                }
            }
            return Optional.of(best);
        }

        /** Empty without a commit of the branch itself, because its parent then has everything. */
        private Optional<Tip> tip(long number, CommitTimestamp seen) {
            if (seen.equals(CommitTimestamp.ZERO)) {
                return Optional.empty();
            }
            var space = new BranchKeys(graph, number);
            KeyRange log = space.log().before(space.commit(seen.next()));
            return now.scan(log, 1, Reader.Direction.DESCENDING).stream()
                    .findFirst()
                    .map(entry -> new Tip(number, entry.stamp(), seen));
        }

        private Optional<Candidate> open(BranchRecord branch, CommitTimestamp at) {
            try {
                var layers = BranchOverlay.of(graph, branch, past.apply(at), past);
                return Optional.of(new Candidate(branch, layers, VersionVector.of(layers)));
            } catch (HedgerowException e) {
                if (e.failure() != Failure.HISTORY_GONE) {
                    throw e;
                }
                return Optional.empty();
            }
        }

        State joined(List<Candidate> candidates, int depth) {
            Candidate first = candidates.getFirst();
            State state = new Single(first.layers());
            VersionVector contained = first.known();
            for (Candidate next : candidates.subList(1, candidates.size())) {
                Optional<List<Candidate>> common =
                        depth < DEPTH_MAX ? best(contained, next.known()) : Optional.empty();
                var other = new Single(next.layers());
                state =
                        common.isPresent()
                                ? new Joined(state, other, joined(common.get(), depth + 1))
                                : new Disputed(state, other);
                contained = contained.with(next.known());
            }
            return state;
        }
    }
}
