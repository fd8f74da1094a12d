package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.branch.VersionVector;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RetainedBranches;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists the commits that one state contains and another one does not, on whichever branches they
 * were made.
 *
 * <p>The log of a dropped branch is read as it was when the branch was merged, if that merge says
 * that it brings anything of interest. If the store no longer keeps that state, the merge commit
 * stands for all that it brought.
 */
record UpdateLog(GraphContext context, Reader now, Function<CommitTimestamp, Reader> past) {
    /**
     * In the {@link Commit.Derivation#computed} of a merge, in place of a name: it brings a
     * repeated update.
     */
    private static final String REPEATS = "";

    /**
     * A commit with the snapshot that has its log.
     *
     * @param isUndone whether it is being reverted
     */
    record Update(Reader reader, long branch, Reader.Entry entry, Commit commit, boolean isUndone) {
        Update(Reader reader, long branch, Reader.Entry entry, boolean isUndone) {
            this(reader, branch, entry, CommitCodec.decode("", entry), isUndone);
        }

        /** The derivation to record in a commit that repeats or reverts this update. */
        Commit.Derivation derivation() {
            return commit.derivation().repeated(commit.id(), isUndone);
        }

        boolean isMerge() {
            return commit.mergeParent().isPresent();
        }

        private Update withoutComputed() {
            return new Update(reader, branch, entry, commit.with(Commit.Derivation.NONE), isUndone);
        }

        /**
         * No commit that makes this update is older, except for a migration, whose identity is a
         * hash.
         */
        CommitTimestamp earliest() {
            return new CommitTimestamp(
                    Math.min(commit.id().value(), Math.abs(derivation().identity())) - 1);
        }

        boolean isRepetition() {
            return isUndone || commit.derivation().identity() != 0;
        }
    }

    /** The derivation of a merge that brings these commits. */
    static Commit.Derivation summary(Stream<Reader.Entry> commits) {
        Set<Commit.Derivation> distinct =
                commits.map(CommitCodec::derivation).collect(Collectors.toSet());
        var names = new HashSet<>(Commit.Derivation.squashed(distinct));
        if (distinct.stream().anyMatch(each -> each.identity() != 0)) {
            names.add(REPEATS);
        }
        return new Commit.Derivation(names, 0);
    }

    /** The commits of a branch between two timestamps, in a snapshot that has them. */
    private record Range(Reader reader, long branch, CommitTimestamp after, CommitTimestamp upTo) {}

    /**
     * Passes each update that {@code state} has and {@code without} lacks, once. A merge commit has
     * no computed properties, unless it stands for commits that are gone.
     */
    void each(VersionVector state, VersionVector without, Consumer<Update> updates) {
        each(state.beyond(without), without::of, updates);
    }

    /** Passes the updates of a state that were committed after a timestamp. */
    void eachSince(VersionVector state, CommitTimestamp after, Consumer<Update> updates) {
        each(state.upTo(), _ -> after, updates);
    }

    private void each(
            Map<Long, CommitTimestamp> logs,
            LongFunction<CommitTimestamp> after,
            Consumer<Update> updates) {
        Deque<Range> ranges = new ArrayDeque<>();
        logs.forEach((branch, upTo) -> {
            if (upTo.isAfter(after.apply(branch)) && isRetained(branch)) {
                ranges.add(new Range(now, branch, after.apply(branch), upTo));
            }
        });
        while (!ranges.isEmpty()) {
            Range range = ranges.pop();
            var space = new BranchKeys(context.id(), range.branch());
            KeyRange log =
                    space.log()
                            .after(space.commit(range.after()))
                            .before(space.commit(range.upTo().next()));

            for (Reader.Entry entry : range.reader().stream(log)) {
                ResourceAccount.current().checkpoint();
                var update = new Update(range.reader(), range.branch(), entry, false);
                Optional<List<Range>> brought =
                        update.isMerge() && !update.derivation().computed().isEmpty()
                                ? kept(() -> dropped(update))
                                : Optional.empty();
                brought.ifPresent(ranges::addAll);
                updates.accept(brought.isPresent() ? update.withoutComputed() : update);
            }
        }
    }

    private boolean isRetained(long branch) {
        return RetainedBranches.find(now, context.id(), branch).isPresent();
    }

    /** What a merge has brought of its source and that one's ancestors, as far as they are gone. */
    private List<Range> dropped(Update merge) {
        CommitTimestamp parent = merge.commit().mergeParent().orElseThrow();
        if (branchOf(now, parent).filter(this::isRetained).isPresent()) {
            return List.of();
        }
        Reader then = past.apply(previous(merge));
        VersionVector known = VersionVector.of(state(merge, previous(merge)));
        var ranges = new ArrayList<Range>();
        CommitTimestamp upTo = parent;
        for (long branch = branchOf(then, parent).orElse(BranchRecord.MAIN);
                !isRetained(branch) && upTo.isAfter(known.of(branch)); ) {
            ranges.add(new Range(then, branch, known.of(branch), upTo));
            BranchRecord.Fork fork = record(then, branch).fork().orElseThrow();
            branch = fork.base().branch();
            upTo = fork.base().upTo();
        }
        return ranges;
    }

    /** Whether the log of a merge's source is gone, and a state lacks some of what it brought. */
    boolean hasDroppedSource(Commit merge, VersionVector without) {
        CommitTimestamp parent = merge.mergeParent().orElseThrow();
        return branchOf(now, parent).filter(this::isRetained).isEmpty()
                && branchOf(past.apply(merge.id()), parent)
                        .filter(source -> !parent.isAfter(without.of(source)))
                        .isEmpty();
    }

    private Optional<Long> branchOf(Reader reader, CommitTimestamp commit) {
        return reader.get(new BranchKeys(context.id(), BranchRecord.MAIN).commit(commit))
                        .isPresent()
                ? Optional.of(BranchRecord.MAIN)
                : reader.get(GraphKeys.commitBranch(context.id(), commit))
                        .map(entry -> entry.tuple().number(0));
    }

    private BranchRecord record(Reader reader, long branch) {
        return RetainedBranches.find(reader, context.id(), branch)
                .orElseThrow(
                        () -> HedgerowException.of(Failure.HISTORY_GONE, "The branch is gone"));
    }

    private static CommitTimestamp previous(Update update) {
        return new CommitTimestamp(update.commit().id().value() - 1);
    }

    BranchOverlay state(Update update, CommitTimestamp at) {
        return BranchOverlay.of(
                context, record(update.reader(), update.branch()), past.apply(at), past);
    }

    /** The states before and after the change that an update makes. */
    List<BranchOverlay> around(Update update) {
        List<BranchOverlay> states =
                List.of(state(update, previous(update)), state(update, update.commit().id()));
        return update.isUndone() ? states.reversed() : states;
    }

    /** The updates that a merge has brought; none if the store no longer keeps its states. */
    List<Update> broughtBy(Update merge) {
        var brought = new ArrayList<Update>();
        var _ =
                kept(() -> {
                    each(
                            VersionVector.of(state(merge, merge.commit().id())),
                            VersionVector.of(state(merge, previous(merge))),
                            brought::add);
                    return brought;
                });
        brought.removeIf(Update::isMerge);
        return brought;
    }

    void eachRow(Update update, Consumer<Ref> row) {
        var space = new BranchKeys(context.id(), update.branch());
        for (var chunk : CommitCodec.changedChunks(update.reader(), space, update.entry())) {
            ResourceAccount.current().checkpoint();
            chunk.forEach(each -> row.accept(each.ref()));
        }
    }

    /** A result that needs earlier states; empty if the store no longer keeps them. */
    static <T> Optional<T> kept(Supplier<T> result) {
        try {
            return Optional.of(result.get());
        } catch (HedgerowException e) {
            if (e.failure() != Failure.HISTORY_GONE) {
                throw e;
            }
            return Optional.empty();
        }
    }
}
