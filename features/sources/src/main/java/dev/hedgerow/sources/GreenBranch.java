package dev.hedgerow.sources;

import dev.hedgerow.connectors.MappedTables;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.database.host.CheckResult;
import dev.hedgerow.database.host.GraphQueries;
import dev.hedgerow.database.host.SavedQuery;
import dev.hedgerow.database.host.SavedQuery.Kind;
import dev.hedgerow.files.Row;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.query.Queries;
import dev.hedgerow.reviews.ReviewResource;
import dev.hedgerow.sources.SourceStore.Definition;
import dev.hedgerow.sources.SourceStore.Green;
import dev.hedgerow.sources.SourceStore.Settings;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The new side of a blue-green deployment: loads rows of a source on a branch, runs the checks
 * there, and merges them into main together with the source's own records.
 */
final class GreenBranch {
    /** For the commits of the branch. */
    static final CommitPolicy OWN_WRITES = CommitPolicy.ofSource(_ -> {});

    private static final Duration CHECK_TIMEOUT = Duration.ofMinutes(10);
    private static final int MERGES_MAX = 3;

    /** Which side wins a conflict with a commit that main gets meanwhile. */
    enum Winner {
        BRANCH,
        MAIN
    }

    private final RefreshSource operation;
    private final SourceContext context;
    private final Graph graph;
    private final Steps steps;
    private final Winner winner;
    private final String id;
    private final String branch;

    /** The source's last commit on the branch. Any later one is from another writer. */
    private CommitTimestamp head = CommitTimestamp.ZERO;

    private int loads;
    private boolean hasLost;

    /** Deletes the branch of the last attempt. */
    GreenBranch(RefreshSource operation, Graph graph, Steps steps, Winner winner) {
        this.operation = operation;
        this.context = operation.context();
        this.graph = graph;
        this.steps = steps;
        this.winner = winner;
        id = graph.id().value();
        branch =
                Authorizer.SOURCE_BRANCHES
                        + "%s-%d"
                                .formatted(
                                        steps.id().value().toLowerCase(Locale.ROOT), steps.epoch());
        context.read(now -> SourceStore.GREEN.find(now, id))
                .ifPresent(old -> operation.deleteBranch(graph, old.branch()));
    }

    String name() {
        return branch;
    }

    /** Whether main has won a conflict, and so lacks something of the branch. */
    boolean hasLost() {
        return hasLost;
    }

    /** From now on, no other branch can be published. */
    void claim(Transaction tx) {
        SourceStore.GREEN.put(tx, id, new Green(branch));
    }

    /** Fails unless this is still the branch of a running source with these records. */
    void fence(Transaction tx, Settings settings, Definition definition) {
        if (!SourceStore.GREEN.find(tx, id).equals(Optional.of(new Green(branch)))
                || SourceStore.PAUSE.find(tx, id).isPresent()
                || !SourceStore.require(SourceStore.SETTINGS, tx, id).isSame(settings)
                || !SourceStore.require(SourceStore.DEFINITION, tx, id).equals(definition)) {
            throw SourceContext.superseded();
        }
    }

    void checkMayCommit(Transaction tx, Settings settings) {
        context.checkMayCommit(tx, graph, settings.allowProtected());
    }

    /** Deletes the branch afterwards, unless a review shows it. */
    void run(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | AssertionError e) {
            if (!(e instanceof HedgerowException known
                    && known.failure() == Failure.CHECK_FAILED)) {
                operation.deleteBranch(graph, branch);
            }
            throw e;
        }
        operation.deleteBranch(graph, branch);
    }

    void create() {
        var _ = graph.createBranch(CreateBranch.of(branch, SourceContext.ACTOR));
    }

    /** Replaces the rows of some types, and returns the difference. */
    Counts load(Set<String> types, Function<GraphView, Iterator<Row>> rows) {
        return load(types, rows, LoadRequest.Mode.SYNC);
    }

    private Counts load(
            Set<String> types, Function<GraphView, Iterator<Row>> rows, LoadRequest.Mode mode) {
        loads++;
        try (GraphView view = graph.view(new ViewAddress.Head(branch))) {
            WriteOutcome.Committed loaded =
                    graph.load(
                                    OWN_WRITES,
                                    new LoadRequest(
                                            branch,
                                            List.of(
                                                    new SnapshotRows(
                                                            rows.apply(view), types, view)),
                                            "snapshot",
                                            SourceContext.ACTOR,
                                            Optional.empty(),
                                            (done, _) -> steps.progress().at(done, "rows"),
                                            mode,
                                            Optional.empty(),
                                            LoadRequest.IdMap.NONE))
                            .orThrow();
            head = loaded.commit();
            return loaded.counts();
        }
    }

    /**
     * Loads queries as {@link AttachedRows}. A load has each node once, so an extension has its
     * own.
     */
    Counts attach(
            MappedTables mapping,
            List<TableMap> queries,
            Function<List<TableMap>, Iterator<Row>> rows) {
        List<TableMap> own =
                queries.stream().filter(each -> mapping.extendedBy(each).isEmpty()).toList();
        var attached = new AttachedRows(own);
        Counts counts =
                own.isEmpty()
                        ? Counts.NONE
                        : load(attached.types(), view -> attached.attach(rows.apply(own), view));
        for (TableMap extension : queries) {
            if (!own.contains(extension)) {
                counts =
                        counts.plus(
                                load(
                                        Set.of(),
                                        view ->
                                                attached.attach(
                                                        rows.apply(List.of(extension)), view),
                                        LoadRequest.Mode.MERGE));
            }
        }
        return counts;
    }

    /**
     * @param record joins the transaction of the merge. Without a difference, nothing is merged
     */
    void publish(String message, Consumer<Transaction> record) {
        for (int attempt = 1; ; attempt++) {
            // Steady writers must not starve the source. In the end, their commits count as later
            // than the snapshot, and a commit runs no checks.
            boolean isLast = attempt == MERGES_MAX;
            CommitTimestamp main = graph.head(Branch.MAIN);
            var checks =
                    GraphQueries.all(graph, main).stream()
                            .filter(each -> each.kind() == Kind.CHECK)
                            .toList();
            if (!checks.isEmpty()) {
                // the branch becomes the result of the merge, which can be too large for a preview
                head =
                        merge(
                                        OWN_WRITES,
                                        MergeRequest.of(Branch.MAIN, branch, SourceContext.ACTOR)
                                                .ifHead(head),
                                        winner == Winner.BRANCH)
                                .orElseThrow();
                check(checks, head);
            }
            requireOnlyOwnCommits();
            var request =
                    MergeRequest.of(branch, Branch.MAIN, SourceContext.ACTOR)
                            .message(message)
                            .ifHeads(
                                    new MergeRequest.Heads(
                                            Optional.of(head),
                                            Optional.of(main)
                                                    .filter(_ -> !checks.isEmpty() && !isLast)));
            Optional<CommitTimestamp> commit =
                    merge(CommitPolicy.ofSource(record), request, winner == Winner.MAIN);
            if (commit.isPresent()) {
                head = commit.get();
                return;
            }
        }
    }

    /** The source's last commit: on the branch, or on main after {@link #publish}. */
    CommitTimestamp head() {
        return head;
    }

    /**
     * The merge has the rights of the source, which must not carry anything else into a protected
     * main.
     */
    private void requireOnlyOwnCommits() {
        List<Commit> commits = graph.log(branch, Optional.empty(), MERGES_MAX + 2 + loads);
        if (commits.stream()
                .anyMatch(each ->
                        each.branch().equals(branch)
                                && !each.actor().equals(SourceContext.ACTOR))) {
            throw foreignCommit();
        }
    }

    private HedgerowException foreignCommit() {
        return HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "Another writer has changed the branch %s; nothing was merged. The source uses this branch to rebuild the graph, so do not write to it"
                        .formatted(branch));
    }

    /** The new head of the target; empty if main has moved. */
    private Optional<CommitTimestamp> merge(
            CommitPolicy policy, MergeRequest request, boolean targetWins) {
        Function<MergeRequest, MergeOutcome> merge =
                each -> graph.merge(policy, each, rows -> steps.progress().at(rows, "rows merged"));
        MergeRequest settled =
                request.otherwise(
                        targetWins
                                ? new MergeRequest.Resolution.Ours()
                                : new MergeRequest.Resolution.Theirs());
        MergeOutcome outcome = merge.apply(winner == Winner.BRANCH ? settled : request);
        if (winner == Winner.MAIN && outcome instanceof MergeOutcome.Conflicts) {
            hasLost = true;
            outcome = merge.apply(settled);
        }
        return switch (outcome) {
            case MergeOutcome.Merged merged -> Optional.of(merged.commit());
            case MergeOutcome.UpToDate same -> Optional.of(same.head());
            case MergeOutcome.HeadMoved moved when moved.branch().equals(Branch.MAIN) ->
                    Optional.empty();
            case MergeOutcome.HeadMoved _ -> throw foreignCommit();
            case MergeOutcome.Rejected _, MergeOutcome.Conflicts _ ->
                    throw HedgerowException.of(
                            Failure.MERGE_CONFLICT,
                            "The data read from the source conflicts with new commits on main; the source will be read again");
        };
    }

    private void check(List<SavedQuery> checks, CommitTimestamp head) {
        Principal principal = SourceContext.principal(graph);
        Queries queries = context.core().queries();
        var at = new ViewAddress.AtCommit(head);
        var _ = queries.awaitVectors(graph, at, CHECK_TIMEOUT, false);
        CheckResult result =
                operation
                        .checks()
                        .run(
                                principal,
                                graph,
                                Branch.MAIN,
                                queries.versions(graph, at, at, CHECK_TIMEOUT),
                                checks);
        // without a difference, readers have that state already
        if (!result.failed().isEmpty() && graph.missingCommits(Branch.MAIN, branch) > 0) {
            String sentence = "The snapshot of the source " + result.verdict();
            String advice =
                    "Correct the source or the check. The next attempt replaces this review.";
            String review =
                    operation
                            .reviews()
                            .open(
                                    principal,
                                    id,
                                    new ReviewResource.OpenRequest(
                                            branch,
                                            Branch.MAIN,
                                            Optional.of("A snapshot of the source fails a check"),
                                            advice),
                                    Optional.empty())
                            .id();
            throw HedgerowException.of(
                    Failure.CHECK_FAILED,
                    "%s, so readers still see the previous data; see the review %s. %s"
                            .formatted(sentence, review, advice));
        }
    }
}
