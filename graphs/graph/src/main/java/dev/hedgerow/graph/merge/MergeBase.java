package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.branch.BranchRetention;
import dev.hedgerow.graph.branch.History;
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
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The merge base of two branches: their best common ancestors in the commit DAG, as in {@code git
 * merge-base}. After a criss-cross merge there are several, which are first merged into a virtual
 * base, as in Git's recursive strategy.
 */
public final class MergeBase {
    /** The maximum recursion depth for merging several bases. */
    private static final int DEPTH_MAX = 6;

    private final Reader now;
    private final GraphId graph;
    private final VersionVector ours;
    private final VersionVector theirs;
    private final BranchOverlay merged;
    private final List<Candidate> best;
    private final State state;

    private MergeBase(
            Reader now,
            Function<CommitTimestamp, Reader> past,
            GraphId graph,
            BranchOverlay into,
            BranchOverlay merged) {
        this.now = now;
        this.graph = graph;
        this.merged = merged;
        this.ours = VersionVector.of(into);
        this.theirs = VersionVector.of(merged);
        var finder = new Finder(now, past, graph);
        best = finder.best(ours, theirs);
        state = finder.joined(best, 0);
    }

    /**
     * @param now a snapshot with both branches
     * @param past opens earlier snapshots
     */
    static MergeBase find(
            Reader now,
            Function<CommitTimestamp, Reader> past,
            GraphId graph,
            BranchOverlay ours,
            BranchOverlay theirs) {
        return new MergeBase(now, past, graph, ours, theirs);
    }

    /** A state that both branches contain, or the merge of several such states. */
    sealed interface State {
        /** The values of a row in this state. */
        @Nullable Map<Integer, Object> read(
                Function<BranchOverlay, @Nullable Map<Integer, Object>> rows);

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

    /**
     * A state that both branches contain.
     *
     * @param commit the newest commit of the branch itself
     */
    private record Candidate(
            BranchRecord branch,
            CommitTimestamp commit,
            BranchOverlay layers,
            VersionVector known) {
        /** Whether the other state contains this one and more. */
        boolean isBelow(Candidate other) {
            long number = branch.number();
            return number != other.branch().number() && !commit.isAfter(other.known().of(number));
        }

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
        boolean requested = eachChanged(ours, theirs, more);
        // if several bases differ, a merge may have kept its own row, which is in no log
        return requested
                && (best.size() == 1
                        || eachChanged(
                                best.stream()
                                        .map(Candidate::known)
                                        .reduce(VersionVector::common)
                                        .get(),
                                best.stream()
                                        .map(Candidate::known)
                                        .reduce(VersionVector::with)
                                        .get(),
                                more))
                && (!hasSettled() || eachDifferent(more));
    }

    /** Whether a merge that only the merged branch contains can have kept a row against a base. */
    private boolean hasSettled() {
        for (var branch : theirs.upTo().entrySet()) {
            var space = new BranchKeys(graph, branch.getKey());
            KeyRange log =
                    space.log()
                            .after(space.commit(ours.of(branch.getKey())))
                            .before(space.commit(branch.getValue().next()));
            for (Entry entry : now.stream(log)) {
                if (CommitCodec.isSettled(entry)) {
                    return true;
                }
            }
        }
        return false;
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
        for (var branch : with.upTo().entrySet()) {
            var layer = new Layer(new BranchKeys(graph, branch.getKey()), now);
            CommitTimestamp after = without.of(branch.getKey());
            if (branch.getValue().isAfter(after)
                    && !History.eachChangedBetween(layer, after, branch.getValue(), more)) {
                return false;
            }
        }
        return true;
    }

    /** Records that the target branch contains all commits of the merged one. */
    void recordMerge(Transaction tx, BranchKeys into) {
        theirs.upTo()
                .forEach((branch, seen) -> {
                    if (branch != into.branch() && seen.isAfter(ours.of(branch))) {
                        recordMerge(tx, into, branch, seen);
                    }
                });
    }

    private static void recordMerge(
            Transaction tx, BranchKeys into, long branch, CommitTimestamp seen) {
        tx.putVersionstamped(
                GraphKeys.GRAPH, into.merged(branch), Tuple.of(seen, Tuple.COMMIT_STAMP));
        BranchRetention.keepMerged(tx, into, branch, seen);
    }

    /** Copies the record of merged commits from the ancestors to a new branch. */
    public static void inherit(Transaction tx, GraphId graph, BranchRecord fresh) {
        Map<Long, CommitTimestamp> inherited = new HashMap<>();
        for (Ancestor ancestor : fresh.ancestors()) {
            var space = new BranchKeys(graph, ancestor.branch());
            VersionVector.merged(tx.asOf(ancestor.upTo()), space)
                    .forEach((branch, seen) ->
                            inherited.merge(branch, seen, (a, b) -> a.isAfter(b) ? a : b));
        }
        var space = new BranchKeys(graph, fresh.number());
        inherited.forEach((branch, seen) -> recordMerge(tx, space, branch, seen));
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
        private final Function<CommitTimestamp, Reader> past;
        private final GraphId graph;
        private final Map<Long, BranchRecord> branches = new HashMap<>();
        private final Map<List<VersionVector>, List<Candidate>> found = new HashMap<>();

        Finder(Reader now, Function<CommitTimestamp, Reader> past, GraphId graph) {
            this.past = past;
            this.graph = graph;
            for (Entry entry : now.stream(GraphKeys.branches(graph))) {
                String name = entry.key().tuple().string(2);
                BranchRecord branch = BranchRecord.decode(name, entry.tuple());
                branches.put(branch.number(), branch);
            }
        }

        /** The newest common states: those that no other common state contains, newest first. */
        List<Candidate> best(VersionVector one, VersionVector other) {
            return found.computeIfAbsent(
                    List.of(one, other),
                    _ -> {
                        var all = new ArrayList<Candidate>();
                        one.upTo()
                                .forEach((branch, seen) -> {
                                    CommitTimestamp both = BranchRecord.min(seen, other.of(branch));
                                    candidate(branch, both).ifPresent(all::add);
                                });
                        return all.stream()
                                .filter(candidate -> all.stream().noneMatch(candidate::isBelow))
                                .sorted(Comparator.comparing(Candidate::commit).reversed())
                                .toList();
                    });
        }

        /**
         * The newest commit of the branch that both contain. Empty for a deleted branch, and if
         * both contain no commit of the branch itself, because its parent then has everything.
         */
        private Optional<Candidate> candidate(long number, CommitTimestamp seen) {
            BranchRecord branch = branches.get(number);
            if (branch == null || seen.equals(CommitTimestamp.ZERO)) {
                return Optional.empty();
            }
            try {
                Reader then = past.apply(seen);
                var space = new BranchKeys(graph, number);
                return then.get(space.head())
                        .map(head -> {
                            var layers = new ArrayList<Layer>(List.of(new Layer(space, then)));
                            for (Ancestor ancestor : branch.ancestors()) {
                                layers.add(
                                        new Layer(
                                                new BranchKeys(graph, ancestor.branch()),
                                                past.apply(
                                                        BranchRecord.min(ancestor.upTo(), seen))));
                            }
                            var all = new BranchOverlay(layers);
                            return new Candidate(
                                    branch, head.tuple().stamp(0), all, VersionVector.of(all));
                        });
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
            VersionVector versionVector = first.known();
            for (Candidate next : candidates.subList(1, candidates.size())) {
                List<Candidate> common = best(versionVector, next.known());
                State base =
                        depth < DEPTH_MAX
                                ? joined(common, depth + 1)
                                : new Single(common.getFirst().layers());
                state = new Joined(state, new Single(next.layers()), base);
                versionVector = versionVector.with(next.known());
            }
            return state;
        }
    }
}
