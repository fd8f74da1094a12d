package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.branch.BranchRetention;
import dev.hedgerow.graph.branch.HeldBases;
import dev.hedgerow.graph.branch.History;
import dev.hedgerow.graph.branch.ValueOrigins;
import dev.hedgerow.graph.branch.VersionVector;
import dev.hedgerow.graph.load.tables.JoinedRow;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.ResolvedView;
import dev.hedgerow.graph.storage.RetainedBranches;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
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
    /** A merge records each branch whose commits it brings, in one transaction. */
    private static final int BROUGHT_MAX = 12_500;

    private static final int AUTHORS_MAX = 1_000;

    /** A merge reads the log entries that it brings several times, so it caches this many. */
    private static final int KEPT_MAX = 16;

    private final Reader now;
    private final GraphId graph;
    private final VersionVector ours;
    private final VersionVector theirs;
    private final BranchOverlay target;
    private final BranchOverlay merged;
    private final List<Candidate> best;
    private final State state;
    private final ConcurrentUpdates updates;
    private @Nullable Map<Long, CommitTimestamp> brought;
    private @Nullable List<Entry> firstCommits;

    private MergeBase(
            Reader now,
            Function<CommitTimestamp, Reader> past,
            GraphContext context,
            BranchOverlay into,
            BranchOverlay merged) {
        this.now = now;
        this.graph = context.id();
        this.target = into;
        this.merged = merged;
        this.ours = VersionVector.of(into);
        this.theirs = VersionVector.of(merged);
        updates = ConcurrentUpdates.between(new UpdateLog(context, now, past), ours, theirs);
        var finder = new Finder(now, past, context);
        best = finder.best(ours.newestCommon(theirs)).orElseThrow(MergeBase::gone);
        state = best.size() == 1 ? new Single(best.getFirst().layers()) : new Virtual(finder, best);
    }

    private static HedgerowException gone() {
        return HedgerowException.of(
                Failure.HISTORY_GONE,
                "The merge base of the two branches is older than the retention period, because one of them"
                        + " was created from an earlier commit. Merge its parent branch into it first.");
    }

    /**
     * @param now a snapshot with both branches
     * @param past opens earlier snapshots
     */
    static MergeBase find(
            Reader now,
            Function<CommitTimestamp, Reader> past,
            GraphContext context,
            BranchOverlay ours,
            BranchOverlay theirs) {
        return new MergeBase(now, past, context, ours, theirs);
    }

    /** A state that both branches contain, or the merge of several such states. */
    sealed interface State {
        /**
         * A value in this state.
         *
         * @param read gives the value in the state of one branch
         * @param join merges two different values
         * @param withoutBase does so if their base is gone
         */
        <T extends @Nullable Object> T merge(
                Function<BranchOverlay, T> read, Join<T> join, BinaryOperator<T> withoutBase);

        /** The states of branches that it consists of, newest first. */
        List<BranchOverlay> states();

        /** The values of a row in this state. */
        default @Nullable Map<Integer, Object> read(
                Function<BranchOverlay, @Nullable Map<Integer, Object>> rows) {
            return this.<@Nullable Map<Integer, Object>>merge(
                    rows, JoinedRow::of, JoinedRow::withoutBase);
        }

        /**
         * Whether it is merged from several states. It can then have a relationship without its
         * end.
         */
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

    /** A three-way merge of values. */
    @FunctionalInterface
    interface Join<T extends @Nullable Object> {
        T of(T base, T one, T other);
    }

    private record Single(BranchOverlay layers) implements State {
        @Override
        public <T extends @Nullable Object> T merge(
                Function<BranchOverlay, T> read, Join<T> join, BinaryOperator<T> withoutBase) {
            return read.apply(layers);
        }

        @Override
        public List<BranchOverlay> states() {
            return List.of(layers);
        }
    }

    /**
     * The merge of several states. Their own base is only looked for where they differ, so a long
     * ladder of criss-cross merges costs nothing for a row on which its last rung agrees.
     */
    private static final class Virtual implements State {
        private final Finder finder;
        private final List<Candidate> parts;

        /** The base of each part after the first with those before it; empty if it is gone. */
        private final Map<Integer, Optional<Virtual>> bases = new HashMap<>();

        Virtual(Finder finder, List<Candidate> parts) {
            this.finder = finder;
            this.parts = parts;
        }

        @Override
        public List<BranchOverlay> states() {
            return parts.stream().map(Candidate::layers).toList();
        }

        /** The merge of the parts before {@code next}. */
        private record Progress<T extends @Nullable Object>(Virtual state, int next, T value) {
            boolean isDone() {
                return next == state.parts.size();
            }
        }

        private <T extends @Nullable Object> Progress<T> begin(Function<BranchOverlay, T> read) {
            return new Progress<T>(this, 1, read.apply(parts.getFirst().layers()));
        }

        /** The recursion over the bases has its own stack, because it has no bound. */
        @Override
        public <T extends @Nullable Object> T merge(
                Function<BranchOverlay, T> read, Join<T> join, BinaryOperator<T> withoutBase) {
            var done = new HashMap<Virtual, Progress<T>>();
            var waiting = new ArrayDeque<Progress<T>>();
            Progress<T> at = begin(read);
            while (!at.isDone() || !waiting.isEmpty()) {
                Virtual state = at.state();
                if (at.isDone()) {
                    done.put(state, at);
                    at = waiting.pop();
                    continue;
                }
                T value = at.value();
                T other = read.apply(state.parts.get(at.next()).layers());
                if (!Objects.equals(value, other)) {
                    Virtual base = state.bases.computeIfAbsent(at.next(), state::base).orElse(null);
                    Progress<T> known = base == null ? null : done.get(base);
                    if (base != null && known == null) {
                        waiting.push(at);
                        at = base.begin(read);
                        continue;
                    }
                    value =
                            known == null
                                    ? withoutBase.apply(value, other)
                                    : join.of(known.value(), value, other);
                }
                at = new Progress<T>(state, at.next() + 1, value);
            }
            return at.value();
        }

        private Optional<Virtual> base(int part) {
            VersionVector before =
                    parts.stream()
                            .limit(part)
                            .map(Candidate::known)
                            .reduce(VersionVector::with)
                            .orElseThrow();
            return finder.base(before, parts.get(part).known());
        }
    }

    /** A state that both branches contain. */
    private record Candidate(BranchRecord branch, BranchOverlay layers, VersionVector known) {
        ValueOrigins.State state() {
            return new ValueOrigins.State(branch, layers.top().reader().stamp());
        }
    }

    State state() {
        return state;
    }

    ConcurrentUpdates updates() {
        return updates;
    }

    /** The derivation to record in the merge commit. */
    Commit.Derivation derivation() {
        return UpdateLog.summary(commits(ours));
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
        if (best.size() == 1) {
            return eachChanged(ours, more);
        }
        // If several bases differ, a merge may have kept its own row, which is in no log.
        VersionVector since =
                best.stream().map(Candidate::known).reduce(ours, VersionVector::common);
        // Most of these rows are equal on both branches, and then no base has to be read. With
        // two schemas, equal bytes prove nothing: a drop hides a value without rewriting the row.
        // Equal values can also be a conflict, if a side has computed its value from the old one.
        boolean skipsEqual =
                target.schemaVersion() == merged.schemaVersion() && !updates.computesAny();
        return eachChanged(
                since,
                ref -> (skipsEqual && isSame(ref, target) && !isDeleted(ref)) || more.test(ref));
    }

    /** Whether the merged branch lacks a row of a base, which {@link RecreatedRows} must see. */
    private boolean isDeleted(Ref ref) {
        return stored(merged, ref) == null
                && best.stream().anyMatch(base -> stored(base.layers(), ref) != null);
    }

    private boolean eachChanged(VersionVector since, Predicate<Ref> more) {
        boolean compares = hasSettled(since);
        var logs = new TreeMap<>(beyond(since));
        // Without a difference, only the logs tell an empty merge from one that is up to date.
        if (compares && best.size() == 1 && !eachDifferent(_ -> false)) {
            // The comparison finds what came from third branches, as it must once they are dropped.
            // Their logs repeat a row for each merge that has passed it on.
            logs.keySet()
                    .removeIf(each -> merged.lineage().upTo(each).equals(CommitTimestamp.ZERO));
        }
        return eachLogged(logs, since, more) && (!compares || eachDifferent(more));
    }

    /** The entries of the merged branch that are later than those of another state. */
    private Map<Long, CommitTimestamp> beyond(VersionVector since) {
        if (!since.equals(ours)) {
            return theirs.beyond(since);
        }
        if (brought == null) {
            brought = Collections.unmodifiableMap(theirs.beyond(ours));
        }
        return brought;
    }

    /** Whether a merge of the merged branch can have left a row that differs from a base. */
    private boolean hasSettled(VersionVector since) {
        return commits(since).anyMatch(CommitCodec::isSettled);
    }

    /** The log entries that the merged branch contains, and the other state does not. */
    private Stream<Entry> commits(VersionVector since) {
        if (!since.equals(ours)) {
            return readCommits(since);
        }
        if (firstCommits == null) {
            firstCommits = readCommits(ours).limit(KEPT_MAX + 1).toList();
        }
        return firstCommits.size() <= KEPT_MAX ? firstCommits.stream() : readCommits(ours);
    }

    private Stream<Entry> readCommits(VersionVector since) {
        return beyond(since).entrySet().stream()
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
        CommitTimestamp oldest = merged.head();
        for (Candidate base : best) {
            CommitTimestamp common = merged.lineage().commonUntil(base.layers().lineage());
            oldest = oldest.min(common);
            Predicate<Ref> different = ref -> isSame(ref, base.layers()) || more.test(ref);
            if (!History.eachChangedSince(base.layers(), common, different)) {
                return false;
            }
        }
        return History.eachChangedSince(
                merged,
                oldest,
                ref ->
                        best.stream().allMatch(base -> isSame(ref, base.layers()))
                                || more.test(ref));
    }

    private boolean isSame(Ref ref, BranchOverlay other) {
        return Arrays.equals(stored(merged, ref), stored(other, ref));
    }

    private static byte @Nullable [] stored(BranchOverlay branch, Ref ref) {
        return branch.get(space -> space.row(ref)).map(Entry::value).orElse(null);
    }

    /** The rows of the commits that another state lacks, in these logs up to their timestamps. */
    private boolean eachLogged(
            Map<Long, CommitTimestamp> logs, VersionVector without, Predicate<Ref> more) {
        for (var branch : logs.entrySet()) {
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
                && beyond(ours).keySet().stream()
                        .anyMatch(each ->
                                each != source
                                        && RetainedBranches.find(now, graph, each).isPresent());
    }

    /** Records that the target branch contains all commits of the merged one. */
    void recordMerge(Transaction tx, BranchRecord branch) {
        BranchKeys into = target.space();
        BranchRetention.addSuccessor(tx, graph, merged.space().branch(), into.branch());
        var retained = new TreeMap<>(beyond(ours));
        retained.keySet()
                .removeIf(each ->
                        each == into.branch()
                                || RetainedBranches.find(tx.snapshot(), graph, each).isEmpty());
        if (retained.size() > BROUGHT_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The merge includes commits from %,d branches, but the limit is %,d: tag an earlier commit of '%s', and merge that tag first"
                            .formatted(retained.size(), BROUGHT_MAX, merged.lineage().name()));
        }
        var bases = new HeldBases(tx, graph);
        bases.requireRoom(branch);
        long nextFork = GraphKeys.branchCount(tx.snapshot(), graph);
        retained.forEach((from, seen) -> {
            tx.get(Key.of(GraphKeys.GRAPH, into.merged(from)))
                    .map(Entry::tuple)
                    .ifPresent(last -> {
                        // a concurrent fork reads and writes this key
                        tx.addReadConflict(GraphKeys.branchCount(graph));
                        tx.addWriteConflict(GraphKeys.branchCount(graph));
                        bases.share(
                                new HeldBases.Base(from, last.stamp(0)), last.number(2), nextFork);
                    });
            tx.putVersionstamped(
                    GraphKeys.GRAPH,
                    into.merged(from),
                    Tuple.of(seen, Tuple.COMMIT_STAMP, nextFork));
            bases.merged(branch, new HeldBases.Base(from, seen));
        });
    }

    /** Finds common states. */
    private static final class Finder {
        private final Reader now;
        private final Function<CommitTimestamp, Reader> past;
        private final GraphContext context;
        private final GraphId graph;
        private final Map<Map<Long, CommitTimestamp>, Optional<Virtual>> found = new HashMap<>();

        Finder(Reader now, Function<CommitTimestamp, Reader> past, GraphContext context) {
            this.now = now;
            this.past = past;
            this.context = context;
            this.graph = context.id();
        }

        /** The newest commit of a branch that two states contain, and a timestamp that shows it. */
        private record Tip(long branch, CommitTimestamp commit, CommitTimestamp seen) {}

        /** The base of two bases; empty if the store no longer keeps it. */
        Optional<Virtual> base(VersionVector one, VersionVector other) {
            VersionVector common = one.common(other);
            return found.computeIfAbsent(
                    common.upTo(), _ -> best(common).map(parts -> new Virtual(this, parts)));
        }

        /**
         * The common states that no other common state contains, newest first. Empty if the store
         * no longer keeps one of them.
         */
        Optional<List<Candidate>> best(VersionVector common) {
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
                BranchRecord branch = RetainedBranches.find(now, graph, number).orElse(null);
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
                    if (best.size() > 1) {
                        // each is asked about all others, so one scan is cheaper than the lookups
                        var _ = candidate.get().known().upTo();
                    }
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
                var layers = BranchOverlay.of(context, branch, past.apply(at), past);
                return Optional.of(new Candidate(branch, layers, VersionVector.of(layers)));
            } catch (HedgerowException e) {
                if (e.failure() != Failure.HISTORY_GONE) {
                    throw e;
                }
                return Optional.empty();
            }
        }
    }
}
