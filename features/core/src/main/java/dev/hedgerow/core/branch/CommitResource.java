package dev.hedgerow.core.branch;

import dev.hedgerow.api.BranchEndpoints;
import dev.hedgerow.api.BranchEndpoints.RevertToRequest;
import dev.hedgerow.api.BranchEndpoints.ShowLogRequest;
import dev.hedgerow.api.Excerpts;
import dev.hedgerow.api.History;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.CheckOverride;
import dev.hedgerow.core.access.CommitGuard;
import dev.hedgerow.core.access.MaskedCallers;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.catalog.StorageResource;
import dev.hedgerow.core.change.Captions;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.IdempotentExecutor;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Progress;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.core.row.RowResource;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.database.host.CheckResult;
import dev.hedgerow.database.host.CheckedMerges;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The log of a branch, and reverts to an earlier state. */
public final class CommitResource {
    private static final String REVERT = "revert";

    /** A summary names the rows of a commit that changes at most so many. */
    private static final int NAMED_ROWS_MAX = 3;

    /** Only the first commits of a page get such a summary, because each costs a diff. */
    private static final int NAMED_COMMITS_MAX = 100;

    private final Engine engine;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;

    public CommitResource(Engine engine, Authorizer authorizer, IdempotentExecutor once) {
        this.engine = engine;
        this.authorizer = authorizer;
        this.once = once;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(BranchEndpoints.SHOW_LOG, this::list),
                Route.replying(BranchEndpoints.REVERT_TO, this::revertTo)
                        .needs(Privilege.READ, REVERT)
                        .onlyCommits());
    }

    private History.Log list(Call call, ShowLogRequest request) {
        Graph graph =
                authorizer.graph(
                        call.principal(),
                        Privilege.READ,
                        RowResource.READ_HISTORY,
                        request.graph());
        String branch = Parameters.branch(request.on());
        int limit = request.page().limit();
        // One more, which is the parent of the last.
        List<Commit> log =
                graph.log(
                        ViewAddress.parse(branch),
                        request.page().after().map(Parameters::commit),
                        limit + 1);
        List<Commit> commits = log.subList(0, Math.min(limit, log.size()));
        CommitTimestamp horizon =
                engine.store().transact(tx -> StorageResource.scope(tx, graph)).horizon();
        Map<String, String> captions = GraphSettings.captions(engine.store(), graph.id());
        var shown = new ArrayList<History.Commit>();
        for (Commit each : commits) {
            int parent = shown.size() + 1;
            boolean readable = !horizon.isAfter(each.id()) || isReadable(graph, each.id());
            if (MaskedCallers.includes(call.principal(), graph.entry())) {
                shown.add(GraphViews.masked(each, readable, call.principal().actor()));
                continue;
            }
            Optional<String> rows =
                    readable && parent < log.size() && parent <= NAMED_COMMITS_MAX
                            ? engine.charged(
                                    call.principal().account(),
                                    () ->
                                            summary(
                                                    graph,
                                                    log.get(parent),
                                                    each,
                                                    new Captions(captions)))
                            : Optional.empty();
            shown.add(
                    GraphViews.commit(
                            each,
                            readable,
                            rows,
                            parent < log.size() && converts(graph, log.get(parent), each)));
        }
        return new History.Log(
                graph.entry().name(),
                branch,
                shown,
                request.page().next(commits, last -> last.id().toString()));
    }

    /**
     * Names the rows of a small commit without a message. The text is never stored, so an erasure
     * has no copy to find. It shows a part of the commit's diff, which needs the same right as the
     * log.
     */
    private static Optional<String> summary(
            Graph graph, Commit parent, Commit commit, Captions captions) {
        if (!commit.message().isEmpty()
                || commit.schemaVersion() != parent.schemaVersion()
                || commit.counts().total() - commit.counts().of(OpenRow.RETIRED).total()
                        > NAMED_ROWS_MAX) {
            return Optional.empty();
        }
        try (GraphView before = graph.view(new ViewAddress.AtCommit(parent.id()));
                GraphView after = graph.view(new ViewAddress.AtCommit(commit.id()))) {
            List<ChangedRow> rows =
                    graph
                            .diff(
                                    before.address(),
                                    after.address(),
                                    Commit.Difference.Selection.first(2 * NAMED_ROWS_MAX))
                            .changes()
                            .stream()
                            .filter(RowViews::isShown)
                            .map(ChangedRow::of)
                            .toList();
            rows.forEach(captions::add);
            var _ = captions.complete(List.of(after, before));
            return rows.stream()
                    .map(row -> summary(row, captions))
                    .reduce((one, other) -> one + "; " + other);
        } catch (HedgerowException _) {
            // The log outlives the states that it lists, such as a parent before the retention.
            return Optional.empty();
        }
    }

    private static boolean converts(Graph graph, Commit parent, Commit commit) {
        if (commit.mergeParent().isEmpty() || commit.schemaVersion() == parent.schemaVersion()) {
            return false;
        }
        try (GraphView before = graph.view(new ViewAddress.AtCommit(parent.id()));
                GraphView after = graph.view(new ViewAddress.AtCommit(commit.id()))) {
            return Schemas.compare(before.schema(), after.schema()).stream()
                    .anyMatch(SchemaStep.ConvertProperty.class::isInstance);
        } catch (HedgerowException _) {
            // as for the summary
            return false;
        }
    }

    private static String summary(ChangedRow row, Captions captions) {
        String text =
                RowViews.op(row.change().kind()) + " " + captions.subject(row.nodes(), row.label());
        if (row.change().kind() != Change.Kind.UPDATED) {
            return text;
        }
        String changed =
                Stream.concat(
                                row.effectsOnRow().stream(),
                                row.differing().stream().map(ValueTexts::property))
                        .collect(Collectors.joining(", "));
        return text + ": " + Excerpts.cut(changed, Captions.LENGTH_MAX);
    }

    /**
     * A commit before the retention is readable if a tag, a fork point or a release protects it.
     */
    private static boolean isReadable(Graph graph, CommitTimestamp commit) {
        try (var _ = graph.view(new ViewAddress.AtCommit(commit))) {
            return true;
        } catch (HedgerowException e) {
            if (e.failure() == Failure.HISTORY_GONE) {
                return false;
            }
            throw e;
        }
    }

    private Reply revertTo(Call call, RevertToRequest request) {
        Principal principal = call.principal();
        History.RevertTo body = request.body();
        String branch = Parameters.branch(body.on());
        // An unknown commit is an error, and not the state at its timestamp.
        boolean isName = !body.at().isEmpty() && Character.isLetter(body.at().charAt(0));
        String reason = CheckResult.reason(body.reason());
        var revert =
                new MergeRequest.RevertTo(
                                branch,
                                ViewAddress.parse(isName ? body.at() : branch + "@" + body.at()),
                                body.ifHead().map(Parameters::commit),
                                CheckResult.withReason(body.message().orElse(""), reason),
                                principal.actor(),
                                once.commitKey(principal, call.key()))
                        .revertingChecks(body.revertChecks().orElse(false));
        if (body.dryRun().orElse(false)) {
            Graph graph =
                    authorizer.graph(
                            principal, Privilege.READ, "preview a revert", request.graph());
            return Reply.ok(preview(principal, graph, revert));
        }
        return Progress.written(
                call,
                progress ->
                        revertTo(principal, request.graph(), revert, body.at(), reason, progress));
    }

    private WriteResult preview(Principal principal, Graph graph, MergeRequest.RevertTo revert) {
        LoadRequest.Preview preview =
                engine.preview(
                        principal.origin(),
                        principal.account(),
                        graph,
                        () -> graph.previewRevertTo(revert));
        WriteResult result =
                RowViews.previewed(graph, revert.branch(), preview)
                        .withWarning(CheckedMerges.dryRunWarning(graph, revert.branch()));
        return hasQueries(preview.counts())
                ? result.withQueries(
                        queries(graph, preview.head(), revert.at(), !revert.revertsChecks()))
                : result;
    }

    private static boolean hasQueries(Counts counts) {
        return counts.of(Schema.QUERIES).total() > 0;
    }

    /** The listed rows are only the first ones, so the queries are compared themselves. */
    private static List<String> queries(
            Graph graph, CommitTimestamp from, ViewAddress to, boolean keepsChecks) {
        try (GraphView before = graph.view(new ViewAddress.AtCommit(from));
                GraphView after = graph.view(to)) {
            return QueryChanges.between(before, after, keepsChecks);
        }
    }

    /**
     * Reverts a branch to an earlier state as one commit.
     *
     * @param to the earlier state, as the audit log names it
     * @param reason with which an administrator reverts although a check fails; may be empty
     * @param progress an exception from it ends a large revert, and nothing is written
     */
    public WriteResult revertTo(
            Principal principal,
            String graph,
            MergeRequest.RevertTo revert,
            String to,
            String reason,
            MergeRequest.Progress progress) {
        Graph open = authorizer.commit(principal, REVERT, graph, revert.branch());
        CommitGuard guard = authorizer.guard(principal, open, revert.branch());
        CommitPolicy policy = guard.ofMerge().and(guard.auditUnreviewed(REVERT, "to " + to));
        CommitTimestamp head = open.head(revert.branch());
        CheckedMerges.Gate gate =
                new CheckOverride(
                                authorizer,
                                principal,
                                open,
                                revert.branch(),
                                reason,
                                "give a reason")
                        .gate(CheckedMerges.subject(revert.asMerge()));
        var reverted =
                engine.merges()
                        .revertTo(
                                principal.origin(),
                                principal.account(),
                                open,
                                revert,
                                gate,
                                (condition, checked) ->
                                        commit(
                                                policy.and(condition),
                                                principal,
                                                open,
                                                checked,
                                                progress))
                        .orThrow();
        // Without anything to undo, the outcome names the head, which is not a commit of this
        // revert.
        return reverted.replayed() || !reverted.commit().equals(head)
                ? undone(open, revert.branch(), reverted)
                : RowViews.written(open, revert.branch(), reverted);
    }

    private WriteOutcome commit(
            CommitPolicy policy,
            Principal principal,
            Graph graph,
            MergeRequest.RevertTo revert,
            MergeRequest.Progress progress) {
        return RequestOperation.runIfLarge(
                engine.operations(),
                principal.origin(),
                REVERT,
                graph,
                revert.branch(),
                run -> {
                    WriteOutcome outcome =
                            engine.charged(
                                    principal.account(),
                                    () -> graph.revertTo(policy, revert, run.and(progress)));
                    // A rejection fails the operation, but after a conflict the checks can run
                    // again.
                    return outcome instanceof WriteOutcome.Conflict ? outcome : outcome.orThrow();
                });
    }

    /** Reads what a revert has changed from its commit, so that a retry gets the same answer. */
    private static WriteResult undone(Graph graph, String branch, WriteOutcome.Committed revert) {
        CommitTimestamp commit = revert.commit();
        WriteResult result =
                RowViews.written(graph, branch, revert)
                        .with(RowViews.schemaSteps(graph, branch, commit));
        List<Commit> last = RowViews.withPrevious(graph, branch, commit);
        return hasQueries(revert.counts()) && last.size() == 2
                ? result.withQueries(
                        queries(
                                graph,
                                last.getLast().id(),
                                new ViewAddress.AtCommit(commit),
                                false))
                : result;
    }
}
