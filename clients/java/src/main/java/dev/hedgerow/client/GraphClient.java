package dev.hedgerow.client;

import dev.hedgerow.api.ArchiveEndpoints;
import dev.hedgerow.api.ArchiveEndpoints.ExportRequest;
import dev.hedgerow.api.ArchiveEndpoints.StartExportRequest;
import dev.hedgerow.api.BranchEndpoints;
import dev.hedgerow.api.BranchEndpoints.ChangeBranchRequest;
import dev.hedgerow.api.BranchEndpoints.CreateBranchRequest;
import dev.hedgerow.api.BranchEndpoints.CreateTagRequest;
import dev.hedgerow.api.BranchEndpoints.OfBranch;
import dev.hedgerow.api.BranchEndpoints.OfTag;
import dev.hedgerow.api.BranchEndpoints.PageOfGraph;
import dev.hedgerow.api.BranchEndpoints.RevertToRequest;
import dev.hedgerow.api.BranchEndpoints.ShowLogRequest;
import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.FindResult;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.GraphEndpoints;
import dev.hedgerow.api.GraphEndpoints.ForkGraphRequest;
import dev.hedgerow.api.History;
import dev.hedgerow.api.MergeEndpoints;
import dev.hedgerow.api.MergeEndpoints.DryRunMergeRequest;
import dev.hedgerow.api.MergeEndpoints.DryRunPickRequest;
import dev.hedgerow.api.MergeEndpoints.MergeInGraph;
import dev.hedgerow.api.MergeEndpoints.PickRequest;
import dev.hedgerow.api.MergeEndpoints.UnifyDuplicatesRequest;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.QueryEndpoints;
import dev.hedgerow.api.QueryEndpoints.QueryInGraph;
import dev.hedgerow.api.QueryEndpoints.ValueForm;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.api.Release;
import dev.hedgerow.api.ReleaseEndpoints;
import dev.hedgerow.api.ReleaseEndpoints.ChangeReleaseRequest;
import dev.hedgerow.api.ReleaseEndpoints.ShowReleaseRequest;
import dev.hedgerow.api.Review;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.ReviewEndpoints.CloseReviewRequest;
import dev.hedgerow.api.ReviewEndpoints.ListReviewChangesRequest;
import dev.hedgerow.api.ReviewEndpoints.ListReviewConflictsRequest;
import dev.hedgerow.api.ReviewEndpoints.ListReviewsRequest;
import dev.hedgerow.api.ReviewEndpoints.MergeReviewRequest;
import dev.hedgerow.api.ReviewEndpoints.OfReview;
import dev.hedgerow.api.ReviewEndpoints.OpenReviewRequest;
import dev.hedgerow.api.ReviewEndpoints.RequestChangesRequest;
import dev.hedgerow.api.ReviewEndpoints.ResolveReviewRequest;
import dev.hedgerow.api.Row;
import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.api.RowEndpoints.DiffRequest;
import dev.hedgerow.api.RowEndpoints.FeedRequest;
import dev.hedgerow.api.RowEndpoints.MutateRequest;
import dev.hedgerow.api.RowEndpoints.NodeHistoryRequest;
import dev.hedgerow.api.RowEndpoints.SearchInGraph;
import dev.hedgerow.api.RowEndpoints.Selection;
import dev.hedgerow.api.RowEndpoints.ShowNodeRequest;
import dev.hedgerow.api.Schema;
import dev.hedgerow.api.SchemaEndpoints;
import dev.hedgerow.api.SchemaEndpoints.SchemaRequest;
import dev.hedgerow.api.SchemaEndpoints.ShowSchemaRequest;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.client.http.ExportArchive;
import dev.hedgerow.client.http.Json;
import dev.hedgerow.client.http.LongRunningCall;
import dev.hedgerow.client.http.Transport;
import java.io.FileNotFoundException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Client for one graph. A view is a branch, a commit or a time. A branch is a name. */
public final class GraphClient {

    private final Transport transport;
    private final String graph;
    private final Optional<String> lockToken;

    GraphClient(Transport transport, String graph) {
        this(transport, graph, Optional.empty());
    }

    private GraphClient(Transport transport, String graph, Optional<String> lockToken) {
        this.lockToken = lockToken;
        this.transport = transport;
        this.graph = graph;
    }

    public Graph show() {
        return transport.call(GraphEndpoints.SHOW_GRAPH, new OfGraph(graph));
    }

    public Schema schema(Optional<String> at) {
        return transport.call(SchemaEndpoints.SHOW_SCHEMA, new ShowSchemaRequest(graph, at, false));
    }

    /**
     * Plans the migration of a branch to the schema, or lists why it is impossible. Changes
     * nothing.
     */
    public Schema.Plan planSchema(Schema.ChangeSchema requested) {
        return transport.call(SchemaEndpoints.PLAN_SCHEMA, new SchemaRequest(graph, requested));
    }

    /** Starts the migration of a branch to the schema. Returns no operation if nothing changes. */
    public Schema.Plan applySchema(Schema.ChangeSchema requested) {
        return transport.call(SchemaEndpoints.APPLY_SCHEMA, new SchemaRequest(graph, requested));
    }

    /** Returns all branches, ordered by name. */
    public List<History.Branch> branches() {
        return transport
                .pages(BranchEndpoints.LIST_BRANCHES, page -> new PageOfGraph(graph, page))
                .stream()
                .flatMap(page -> page.branches().stream())
                .toList();
    }

    /** Returns a branch with all its forks and theirs, depth first. */
    public History.BranchTree branchTree(String name) {
        return transport.call(BranchEndpoints.SHOW_BRANCH_TREE, new OfBranch(graph, name));
    }

    /** Creates a branch that starts at a view. */
    public History.Branch createBranch(String name, String from) {
        var body = new History.CreateBranch(Optional.of(name), Optional.of(from), Optional.empty());
        return transport.call(BranchEndpoints.CREATE_BRANCH, new CreateBranchRequest(graph, body));
    }

    /** Deletes a branch with all its forks and theirs. */
    public History.DeletedTree deleteBranchTree(String name) {
        return transport.call(BranchEndpoints.DELETE_BRANCH_TREE, new OfBranch(graph, name));
    }

    /** Deletes a branch. Its forks get its parent as theirs. */
    public History.Branch deleteBranch(String name) {
        return transport.call(BranchEndpoints.DELETE_BRANCH, new OfBranch(graph, name));
    }

    /** Returns all tags, ordered by name. */
    public List<History.Tag> tags() {
        return transport
                .pages(BranchEndpoints.LIST_TAGS, page -> new PageOfGraph(graph, page))
                .stream()
                .flatMap(page -> page.tags().stream())
                .toList();
    }

    public History.Tag createTag(History.CreateTag tag) {
        return transport.call(BranchEndpoints.CREATE_TAG, new CreateTagRequest(graph, tag));
    }

    public History.DeletedTag deleteTag(String name) {
        return transport.call(BranchEndpoints.DELETE_TAG, new OfTag(graph, name));
    }

    /** Sets whether only merges of reviews, and administrators, can change a branch. */
    public History.Branch protectBranch(String name, History.ChangeBranch rules) {
        return transport.call(
                BranchEndpoints.CHANGE_BRANCH, new ChangeBranchRequest(graph, name, rules));
    }

    /** The stored queries of the graph, and {@code .gq} files. */
    public StoredQueries storedQueries() {
        return new StoredQueries(transport, graph);
    }

    /** The history of a branch, newest first. */
    public History.Log log(String branch, Optional<Integer> limit, Optional<String> after) {
        return transport.call(
                BranchEndpoints.SHOW_LOG,
                new ShowLogRequest(graph, Optional.of(branch), PageRequest.of(limit, after)));
    }

    /** A node by its key. A composite key is a JSON array. */
    public FindResult.NodeAt node(String type, String key, Optional<String> at) {
        return transport.call(
                RowEndpoints.SHOW_NODE,
                new ShowNodeRequest(graph, type, key, at, Optional.empty()));
    }

    /** The commits that changed a node, newest first. */
    public History.NodeHistory history(
            String type, String key, String branch, Optional<Integer> limit) {
        var page = PageRequest.of(limit, Optional.empty());
        return transport.call(
                RowEndpoints.NODE_HISTORY,
                new NodeHistoryRequest(graph, type, key, Optional.of(branch), page));
    }

    /** The nodes and relationships that best match some words, or their meaning. */
    public FindResult.SearchResult search(FindResult.SearchRequest requested) {
        return transport.call(
                RowEndpoints.SEARCH, new SearchInGraph(graph, ValueForm.PLAIN, requested));
    }

    /** Writes all rows as one commit, or none of them. */
    public WriteResult mutate(String branch, List<Row> rows, Optional<String> message) {
        return mutate(branch, rows, message, null);
    }

    /**
     * @param rows of type {@link Row}, or maps of the same form
     * @param idempotencyKey generated when null
     */
    public WriteResult mutate(
            String branch,
            List<?> rows,
            Optional<String> message,
            @Nullable String idempotencyKey) {
        var body =
                new Row.Mutate(
                        Optional.of(branch),
                        Json.objects(rows),
                        Optional.empty(),
                        message,
                        Optional.empty());
        return transport.call(RowEndpoints.MUTATE, new MutateRequest(graph, body), idempotencyKey);
    }

    /** Sends files, which are loaded as one commit or not at all. */
    public WriteResult load(Load load, Load.Listener listener) {
        return load.send(transport, graph, listener);
    }

    /** Exports all nodes and relationships of a view. The caller closes the stream. */
    public Export export(Optional<String> at) {
        return Export.open(
                transport, ArchiveEndpoints.EXPORT, new ExportRequest(graph, at, Optional.empty()));
    }

    /**
     * Downloads a view into a new or empty directory, with a directory for each type. Returns the
     * commit.
     *
     * @param format {@code parquet} or {@code csv}
     * @param progress receives the bytes so far
     */
    public String export(Optional<String> at, String format, Path folder, LongConsumer progress) {
        var request = new ExportRequest(graph, at, Optional.of(format));
        return ExportArchive.download(transport, request, folder, progress);
    }

    /** Starts an export that the server writes to S3, or to a directory of its machine. */
    public Operation startExport(Graph.StartExport export) {
        return transport.call(ArchiveEndpoints.START_EXPORT, new StartExportRequest(graph, export));
    }

    public QueryResult query(Query query) {
        return QueryRows.readWhole(
                transport, QueryEndpoints.QUERY, new QueryInGraph(graph, ValueForm.PLAIN, query));
    }

    /** Runs a query whose rows are read while the server computes them; the caller closes it. */
    public QueryRows rows(Query query) {
        return rows(query, ValueForm.PLAIN);
    }

    /** Like {@link #rows(Query)}, with the values in the given form. */
    public QueryRows rows(Query query, ValueForm form) {
        return QueryRows.open(
                transport, QueryEndpoints.QUERY, new QueryInGraph(graph, form, query));
    }

    /** Previews a merge. Changes nothing. */
    public History.MergePreview dryRunMerge(String from, String into) {
        var body =
                new History.DryRunMerge(
                        from,
                        Optional.of(into),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        return transport.call(MergeEndpoints.DRY_RUN_MERGE, new DryRunMergeRequest(graph, body));
    }

    /**
     * Unifies the first duplicates of a merge, with a commit on the merged branch. Without counts,
     * there were none.
     */
    public WriteResult unify(History.Unify unify) {
        return transport.call(
                MergeEndpoints.UNIFY_DUPLICATES, new UnifyDuplicatesRequest(graph, unify));
    }

    /** Fails with {@code merge_conflict}, which lists the conflicts that need a resolution. */
    public WriteResult merge(History.Merge merge) {
        return transport.call(MergeEndpoints.MERGE, new MergeInGraph(graph, merge));
    }

    /** The same for a merge that may take long. */
    public WriteResult merge(History.Merge merge, Consumer<Operation.Progress> progress) {
        return LongRunningCall.await(
                transport, MergeEndpoints.MERGE, new MergeInGraph(graph, merge), progress);
    }

    /**
     * Reverts a branch to the nodes and relationships that it had earlier, as one commit. A preview
     * writes nothing and lists the first changes.
     */
    public WriteResult revertTo(History.RevertTo revert, Consumer<Operation.Progress> progress) {
        return LongRunningCall.await(
                transport, BranchEndpoints.REVERT_TO, new RevertToRequest(graph, revert), progress);
    }

    /** The ways to apply one commit to a branch. */
    public enum Pick {
        /** Undoes it. */
        REVERT,
        /** Repeats it. */
        CHERRY_PICK
    }

    /** Reverts or cherry-picks a commit. Fails with {@code merge_conflict} like a merge. */
    public WriteResult pick(Pick kind, History.Pick pick, Consumer<Operation.Progress> progress) {
        var endpoint = kind == Pick.REVERT ? MergeEndpoints.REVERT : MergeEndpoints.CHERRY_PICK;
        return LongRunningCall.await(transport, endpoint, new PickRequest(graph, pick), progress);
    }

    /** Previews a revert or cherry-pick. Changes nothing. */
    public History.MergePreview dryRunPick(Pick kind, String commit, String branch) {
        var body =
                new History.DryRunPick(
                        commit, Optional.of(branch), Optional.empty(), Optional.empty());
        var endpoint =
                kind == Pick.REVERT
                        ? MergeEndpoints.DRY_RUN_REVERT
                        : MergeEndpoints.DRY_RUN_CHERRY_PICK;
        return transport.call(endpoint, new DryRunPickRequest(graph, body));
    }

    /** Creates an independent graph with the schema and the rows of a view. */
    public WriteResult fork(History.Fork fork, Consumer<Operation.Progress> progress) {
        return LongRunningCall.await(
                transport, GraphEndpoints.FORK_GRAPH, new ForkGraphRequest(graph, fork), progress);
    }

    /** The lines of a dump of the graph with its history. The caller closes the stream. */
    public Export dump() {
        return Export.open(transport, GraphEndpoints.DUMP_GRAPH, new OfGraph(graph));
    }

    /** Creates this graph from a file with the lines of a {@link #dump}. */
    public Graph loadDump(Path file) throws FileNotFoundException {
        return transport.write(
                transport
                        .request(GraphEndpoints.LOAD_DUMP, new OfGraph(graph))
                        .header("Content-Type", Endpoint.BYTES)
                        .PUT(BodyPublishers.ofFile(file)),
                Graph.class);
    }

    /** Asks for the merge of a branch, for callers that may not merge it themselves. */
    public Review openReview(String from, String into, String message) {
        var body =
                new Review.OpenReview(
                        from, Optional.of(into), Optional.empty(), Optional.of(message));
        return transport.call(ReviewEndpoints.OPEN_REVIEW, new OpenReviewRequest(graph, body));
    }

    /** Returns all requests to merge a branch, newest first. */
    public List<Review> reviews() {
        return transport
                .pages(
                        ReviewEndpoints.LIST_REVIEWS,
                        page -> new ListReviewsRequest(graph, Optional.empty(), page))
                .stream()
                .flatMap(page -> page.reviews().stream())
                .toList();
    }

    public Review review(String id) {
        return transport.call(ReviewEndpoints.SHOW_REVIEW, new OfReview(graph, id));
    }

    /** The first changes of a review. */
    public History.Diff reviewChanges(String id, int limit) {
        return transport.call(
                ReviewEndpoints.LIST_REVIEW_CHANGES,
                new ListReviewChangesRequest(
                        graph,
                        id,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Selection.first(limit)));
    }

    /** A page of the conflicts of a review, each with its decision. */
    public Review.Conflicts reviewConflicts(String id, Optional<String> after) {
        return transport.call(
                ReviewEndpoints.LIST_REVIEW_CONFLICTS,
                new ListReviewConflictsRequest(graph, id, PageRequest.of(Optional.empty(), after)));
    }

    /** Stores decisions about conflicts of a review. */
    public Review resolveReview(String id, Review.ResolveReview decisions) {
        return transport.call(
                ReviewEndpoints.RESOLVE_REVIEW, new ResolveReviewRequest(graph, id, decisions));
    }

    /**
     * Closes a review without a merge.
     *
     * @param reason for its author; may be empty
     */
    public Review closeReview(String id, String reason) {
        return closeReview(id, new Review.CloseReview(Optional.of(reason), Optional.empty()));
    }

    /** Closes a review, if it has the commit that the request names. */
    public Review closeReview(String id, Review.CloseReview request) {
        var body = Optional.of(request);
        return transport.call(
                ReviewEndpoints.CLOSE_REVIEW, new CloseReviewRequest(graph, id, body));
    }

    /** Gives a review back to its author, with a message that says what to change. */
    public Review requestChanges(String id, String message) {
        return requestChanges(
                id, new Review.RequestChanges(message, Optional.empty(), Optional.empty()));
    }

    /** The same, with the commit that the caller has read. */
    public Review requestChanges(String id, Review.RequestChanges request) {
        return transport.call(
                ReviewEndpoints.REQUEST_CHANGES, new RequestChangesRequest(graph, id, request));
    }

    /**
     * Merges the branch of a review, with its decisions. Fails with {@code check_failed} if a check
     * of the graph fails and there is no reason.
     */
    public WriteResult mergeReview(
            String id, Review.MergeReview merge, Consumer<Operation.Progress> progress) {
        return LongRunningCall.await(
                transport,
                ReviewEndpoints.MERGE_REVIEW,
                new MergeReviewRequest(graph, id, merge),
                progress);
    }

    /** Opens a review that undoes the merge of another one. */
    public Review undoReview(String id) {
        return transport.call(ReviewEndpoints.UNDO_REVIEW, new OfReview(graph, id));
    }

    public History.Diff diff(String from, String to, Optional<Integer> limit) {
        var selection = Selection.first(limit.orElse(PageRequest.FIRST.limit()));
        return transport.call(
                RowEndpoints.DIFF, new DiffRequest(graph, from, Optional.of(to), selection));
    }

    /**
     * Reads a page of the change feed. A large commit continues over several pages.
     *
     * @param after a commit, or {@code next} of the previous page; empty for the first commit
     * @param waitMs the maximum time to wait for a new commit, in milliseconds
     */
    public History.Feed feed(String branch, Optional<String> after, Optional<Long> waitMs) {
        int wait = Math.toIntExact(waitMs.orElse(0L));
        var page = PageRequest.of(Optional.empty(), after);
        return transport.call(
                RowEndpoints.FEED,
                new FeedRequest(graph, Optional.of(branch), wait, FeedRequest.ROWS_MAX, page));
    }

    /** Reads the graph into memory, so that the first query does not have to. */
    public Operation warm() {
        return transport.call(ReleaseEndpoints.WARM, new OfGraph(graph));
    }

    /** What readers of a branch see. */
    public Release release(String branch) {
        return transport.call(
                ReleaseEndpoints.SHOW_RELEASE, new ShowReleaseRequest(graph, Optional.of(branch)));
    }

    /** An address of the newest commit of a branch, also while a release hides it from readers. */
    public String headAddress(String branch) {
        Release.Freshness freshness = release(branch).freshness();
        return freshness.head().equals(freshness.visible()) ? branch : freshness.head();
    }

    /**
     * Pins a commit for readers of a branch: the newest one when empty. Fails with {@code
     * check_failed} if a check of the branch fails and there is no reason.
     */
    public Release promote(String branch, Optional<String> commit, Optional<String> reason) {
        return release("promote", branch, commit, reason);
    }

    /** Returns readers of a branch to the previous release. */
    public Release rollback(String branch) {
        return release("rollback", branch, Optional.empty(), Optional.empty());
    }

    /** Lets readers of a branch follow its newest commit again. */
    public Release follow(String branch) {
        return release("follow", branch, Optional.empty(), Optional.empty());
    }

    private Release release(
            String action, String branch, Optional<String> commit, Optional<String> reason) {
        var body = new Release.ChangeRelease(action, Optional.of(branch), commit, reason);
        return transport.call(
                ReleaseEndpoints.CHANGE_RELEASE, new ChangeReleaseRequest(graph, lockToken, body));
    }

    public GraphLock lock() {
        return new GraphLock(transport, graph);
    }

    /** This graph for the holder of its materialization lock, who alone changes releases. */
    public GraphClient withLockToken(String token) {
        return new GraphClient(transport, graph, Optional.of(token));
    }

    /**
     * The schema with the number of rows of each type, and for an open graph with what its entities
     * look like.
     */
    public Schema countedSchema(Optional<String> at) {
        return transport.call(SchemaEndpoints.SHOW_SCHEMA, new ShowSchemaRequest(graph, at, true));
    }
}
