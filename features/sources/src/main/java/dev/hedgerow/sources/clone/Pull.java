package dev.hedgerow.sources.clone;

import dev.hedgerow.api.Source;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.route.Progress;
import dev.hedgerow.exports.ExportReader;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.ClonedGraphs;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.sources.clone.Clone.Checkpoint;
import dev.hedgerow.store.Transaction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;

/** Brings the main of one clone to the head of its origin. One thread uses it, once. */
final class Pull {
    /** The prefix of temporary branches. */
    static final String STAGED = Authorizer.SOURCE_BRANCHES + "pull-";

    private static final int REPORTED_COMMITS = 100;

    /** Failures of the log after which a snapshot can still work. */
    private static final Set<Failure> REPAIRABLE =
            Set.of(
                    Failure.HISTORY_GONE,
                    Failure.ROWS_INVALID,
                    Failure.SCHEMA_INVALID,
                    Failure.MERGE_CONFLICT);

    private final Core core;
    private final Graph graph;
    private final Remote remote;
    private final Progress progress;
    private final Ledger ledger;
    private final Deque<Delta> unread = new ArrayDeque<>();
    private Optional<Checkpoint> checkpoint;
    private boolean startsOver;
    private Counts counts = Counts.NONE;
    private long commits;
    private boolean tookSnapshot;

    /**
     * Moves the stored checkpoint in the transaction of a commit, and throws if it is not the
     * expected one.
     */
    interface Ledger {
        void advance(Transaction tx, Optional<Checkpoint> from, Checkpoint to);
    }

    /**
     * @param checkpoint empty for a new graph
     */
    Pull(
            Core core,
            Graph graph,
            Remote remote,
            Optional<Checkpoint> checkpoint,
            Ledger ledger,
            Progress progress) {
        this.core = core;
        this.graph = graph;
        this.remote = remote;
        this.checkpoint = checkpoint;
        this.ledger = ledger;
        this.progress = progress;
    }

    Graph graph() {
        return graph;
    }

    /** Stores the origin's settings, which belong to no commit. */
    void adoptSettings(Transaction tx) {
        GraphSettings.putOfOrigin(tx, graph.id(), remote.state().settings());
    }

    /** The origin's marks of hidden properties. Only an administrator of the clone removes one. */
    List<String> hidden() {
        return remote.state().settings().hidden();
    }

    Checkpoint checkpoint() {
        return checkpoint.orElseThrow();
    }

    Source.Pulled report(long bytes, List<String> notes) {
        return new Source.Pulled(
                graph.entry().name(),
                checkpoint().commit().toString(),
                commits,
                tookSnapshot,
                GraphViews.counts(counts),
                bytes,
                notes,
                Optional.empty());
    }

    /**
     * Builds the columns after many rows, as a load does, because the first query would miss its
     * deadline. The graph must be listed.
     *
     * @return a warning if it is too large to query
     */
    Optional<String> warm() {
        Graph listed = core.graphs().open(graph.id());
        return core.queries()
                .warmAfterLoad(
                        listed,
                        Branch.MAIN,
                        new WriteOutcome.Committed(listed.head(Branch.MAIN), counts, false),
                        () -> progress.report(counts.total(), 0, "rows", "preparing for queries"));
    }

    /** Fills a new graph that has the schema of the snapshot. */
    void begin(ExportReader snapshot) {
        tookSnapshot = true;
        startsOver = true;
        CommitTimestamp at = commit(snapshot);
        repairing(() -> {
            commit(
                    at,
                    Optional.empty(),
                    policy ->
                            writer(policy, Branch.MAIN)
                                    .load(
                                            snapshot.sources(),
                                            LoadRequest.Mode.INSERT,
                                            Delta.ORIGIN,
                                            "snapshot of the origin",
                                            snapshot.manifest().rows()));
            commit(
                    at,
                    Optional.empty(),
                    policy -> {
                        graph.replaceMigrations(
                                policy,
                                Branch.MAIN,
                                snapshot.manifest().migrations(),
                                Delta.ORIGIN);
                        return Counts.NONE;
                    });
            replay();
        });
    }

    /** Applies the log, to which the remote is positioned. */
    void follow() {
        repairing(this::replay);
        if (!checkpoint().publication().equals(remote.state().publication())) {
            commit(checkpoint().commit(), Optional.empty(), _ -> Counts.NONE);
        }
    }

    private void repairing(Runnable work) {
        try {
            work.run();
        } catch (HedgerowException e) {
            if (!REPAIRABLE.contains(e.failure())) {
                throw e;
            }
            resynchronize(false);
        }
    }

    /**
     * Takes a snapshot and the log after it as one commit, because the snapshot of a publication
     * can be older than main.
     *
     * @param forgets whether the origin's commit ids that main has had no longer count
     */
    void resynchronize(boolean forgets) {
        ExportReader snapshot = remote.snapshot(0);
        unread.clear();
        tookSnapshot = true;
        startsOver |= forgets;
        staged(
                remote.state().head(),
                Delta.ORIGIN,
                "snapshot of the origin",
                branch -> {
                    writer(CommitPolicy.ofPull(remote.state().head(), Optional.empty()), branch)
                            .synchronize(snapshot);
                    applyAll(branch, commit(snapshot));
                });
    }

    static CommitTimestamp commit(ExportReader snapshot) {
        return new Untrusted(snapshot.manifest().commit()).commit();
    }

    private BranchWriter writer(CommitPolicy policy, String branch) {
        return new BranchWriter(policy, core, graph, branch, progress);
    }

    private void replay() {
        CommitTimestamp head = remote.state().head();
        while (!checkpoint().commit().equals(head)) {
            if (remote.state().isRelease()) {
                staged(
                        head,
                        Delta.ORIGIN,
                        "release of the origin",
                        branch -> applyAll(branch, checkpoint().commit()));
                return;
            }
            Delta next = next(checkpoint().commit(), Branch.MAIN);
            if (next.patch().hasOnlyRows()) {
                commit(
                        next.commit(),
                        next.author(),
                        policy -> apply(writer(policy, Branch.MAIN), next));
            } else {
                staged(
                        next.commit(),
                        next.actor(),
                        next.patch().message(),
                        branch -> apply(branch, next));
            }
        }
    }

    private void applyAll(String branch, CommitTimestamp after) {
        for (CommitTimestamp at = after; !at.equals(remote.state().head()); ) {
            Delta next = next(at, branch);
            apply(branch, next);
            at = next.commit();
        }
    }

    /**
     * The first part of the next commit. A clone that is more than a page behind gets the page as
     * one commit.
     */
    private Delta next(CommitTimestamp after, String branch) {
        CommitTimestamp head = remote.state().head();
        Delta next = take();
        if (unread.size() + 1 == ServerRemote.PAGE
                && head.isAfter(unread.getLast().commit())
                && next.hasOnlyRows()) {
            var joined = new ArrayList<>(List.of(next));
            while (!unread.isEmpty() && unread.getFirst().hasOnlyRows()) {
                joined.add(unread.remove());
            }
            commits += joined.size() - 1;
            next = Delta.join(joined, graph.schema(branch));
        }
        if (!next.commit().isAfter(after) || next.commit().isAfter(head)) {
            throw Untrusted.damaged("its commits are out of order");
        }
        if (next.needsSnapshot()) {
            throw HedgerowException.of(
                    Failure.HISTORY_GONE,
                    "Cannot pull incrementally: a schema change in the origin converted values that its"
                            + " log does not list, so the clone needs a full copy of the origin");
        }
        if (++commits % REPORTED_COMMITS == 0) {
            progress.report(commits, 0, "commits", "");
        }
        return next;
    }

    private Delta take() {
        if (unread.isEmpty()) {
            unread.addAll(remote.nextPage());
        }
        if (unread.isEmpty()) {
            throw Untrusted.damaged("its log ends before its head");
        }
        return unread.remove();
    }

    /** Repeats a commit on a temporary branch, where blame finds its author. */
    private void apply(String branch, Delta first) {
        CommitPolicy policy = CommitPolicy.ofPull(first.commit(), first.author());
        var _ = apply(writer(policy.with(first.patch().derivation()), branch), first);
    }

    private Counts apply(BranchWriter branch, Delta first) {
        Patch patch = first.patch();
        patch.schema()
                .ifPresent(text ->
                        branch.changeSchema(
                                Schemas.parse("the origin's schema", text), first.actor()));
        Iterator<Row> rows =
                patch.rows(() -> {
                    Delta next = take();
                    if (!next.commit().equals(first.commit())) {
                        throw Untrusted.damaged(
                                "the commit %s is incomplete".formatted(first.commit()));
                    }
                    return next.patch();
                });
        Counts loaded =
                branch.load(
                        List.of(RowSource.of("feed", rows)),
                        LoadRequest.Mode.MERGE,
                        first.actor(),
                        patch.message(),
                        0);
        // Of the commits with a migration's identity, merges take the first for its update.
        patch.migrations().ifPresent(all -> branch.replaceMigrations(all, first.actor()));
        return loaded;
    }

    /**
     * Runs writes that make at most one commit on main, with which it has a commit of the origin.
     *
     * @param writes receives the policy for main
     */
    private void commit(
            CommitTimestamp origin,
            Optional<String> author,
            Function<CommitPolicy, Counts> writes) {
        Remote.State state = remote.state();
        boolean hasErasedData =
                checkpoint
                        .filter(each -> each.hasErasedData() || each.epoch() != state.epoch())
                        .isPresent();
        var next =
                new Checkpoint(
                        state.graphId(),
                        state.epoch(),
                        origin,
                        state.publication(),
                        state.sequence(),
                        hasErasedData,
                        core.store().time());
        var isRecorded = new AtomicBoolean();
        Consumer<Transaction> record =
                tx -> {
                    ledger.advance(tx, checkpoint, next);
                    if (startsOver) {
                        ClonedGraphs.begin(tx, graph.id());
                    }
                    ClonedGraphs.reached(tx, graph.id(), origin);
                    isRecorded.set(true);
                };
        counts = counts.plus(writes.apply(CommitPolicy.ofPull(origin, author).and(record)));
        if (!isRecorded.get()) {
            // Nothing has changed, so there was no commit to join.
            core.store()
                    .transact(tx -> {
                        record.accept(tx);
                        return next;
                    });
        }
        checkpoint = Optional.of(next);
        startsOver = false;
    }

    /** Shows several writes to readers as one commit. */
    private void staged(
            CommitTimestamp origin, String actor, String message, Consumer<String> writes) {
        String branch = STAGED + new Ids(core.environment()).body().toLowerCase(Locale.ROOT);
        var _ = graph.createBranch(CreateBranch.of(branch, Delta.ORIGIN));
        try {
            commit(
                    origin,
                    Optional.empty(),
                    policy -> {
                        writes.accept(branch);
                        return switch (graph.merge(
                                policy,
                                MergeRequest.of(branch, Branch.MAIN, actor).message(message),
                                rows -> progress.report(rows, 0, "rows", "merged"))) {
                            case MergeOutcome.Merged merged -> merged.counts();
                            case MergeOutcome.UpToDate _ -> Counts.NONE;
                            case MergeOutcome.Conflicts _,
                                    MergeOutcome.Rejected _,
                                    MergeOutcome.HeadMoved _ ->
                                    throw HedgerowException.of(
                                            Failure.MERGE_CONFLICT,
                                            "Cannot merge the commit %s of the origin into main: pull again"
                                                    .formatted(origin));
                        };
                    });
        } finally {
            delete(core, graph, branch);
        }
        var _ = graph.fillIndexes(Branch.MAIN, rows -> progress.report(rows, 0, "rows", "indexed"));
    }

    /** Deletes the temporary branches that a crash has left. */
    static void cleanUp(Core core, Graph graph) {
        graph.branches(Optional.of(STAGED), 2).stream()
                .filter(each -> each.actor().equals(Delta.ORIGIN))
                .forEach(each -> delete(core, graph, each.name()));
    }

    private static void delete(Core core, Graph graph, String branch) {
        core.store()
                .transact(tx -> {
                    graph.findBranch(tx, branch)
                            .ifPresent(_ ->
                                    core.engine().deleteBranch(tx, graph, branch, Delta.ORIGIN));
                    return branch;
                });
        core.engine().freeBranch(graph, branch);
    }
}
