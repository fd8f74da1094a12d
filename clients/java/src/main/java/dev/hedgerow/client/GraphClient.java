package dev.hedgerow.client;

import dev.hedgerow.api.FindResult;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.History;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.api.Release;
import dev.hedgerow.api.Review;
import dev.hedgerow.api.Row;
import dev.hedgerow.api.Schema;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.client.http.ExportArchive;
import dev.hedgerow.client.http.Json;
import dev.hedgerow.client.http.LongRunningCall;
import dev.hedgerow.client.http.Paths;
import dev.hedgerow.client.http.Transport;
import java.io.FileNotFoundException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Client for one graph. A view is a branch, a commit or a time. A branch is a name. */
public final class GraphClient {
    private static final int REVIEWS = 1_000;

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
        return transport.get(path(""), Graph.class);
    }

    public Schema schema(Optional<String> at) {
        return transport.get(Paths.graph(graph, "/schema").with("at", at).toString(), Schema.class);
    }

    /**
     * Plans the migration of a branch to the schema, or lists why it is impossible. Changes
     * nothing.
     */
    public Schema.Plan planSchema(Schema.ChangeSchema requested) {
        return transport.post(path("/schema/plan"), requested, null, Schema.Plan.class);
    }

    /** Starts the migration of a branch to the schema. Returns no operation if nothing changes. */
    public Schema.Plan applySchema(Schema.ChangeSchema requested) {
        return transport.post(path("/schema/apply"), requested, null, Schema.Plan.class);
    }

    /** The branches, ordered by name. */
    public List<History.Branch> branches() {
        return transport.get(path("/branches"), History.Branches.class).branches();
    }

    /** Creates a branch that starts at a view. */
    public History.Branch createBranch(String name, String from) {
        var body = new History.CreateBranch(name, Optional.of(from));
        return transport.post(path("/branches"), body, null, History.Branch.class);
    }

    public History.Branch deleteBranch(String name) {
        String path = path("/branches/" + Paths.segment(name));
        return transport.delete(path, null, History.Branch.class);
    }

    /** All tags, ordered by name. */
    public List<History.Tag> tags() {
        var all = new ArrayList<History.Tag>();
        Optional<String> after = Optional.empty();
        do {
            Paths path = Paths.graph(graph, "/tags").with("after", after);
            History.Tags page = transport.get(path.toString(), History.Tags.class);
            all.addAll(page.tags());
            after = page.next();
        } while (after.isPresent());
        return all;
    }

    public History.Tag createTag(History.CreateTag tag) {
        return transport.post(path("/tags"), tag, null, History.Tag.class);
    }

    public History.DeletedTag deleteTag(String name) {
        return transport.delete(
                path("/tags/" + Paths.segment(name)), null, History.DeletedTag.class);
    }

    /** Sets whether only merges of reviews, and administrators, can change a branch. */
    public History.Branch protectBranch(String name, History.ChangeBranch rules) {
        String path = path("/branches/" + Paths.segment(name));
        return transport.put(path, rules, History.Branch.class);
    }

    /** The stored queries of the graph, and {@code .gq} files. */
    public StoredQueries stored() {
        return new StoredQueries(transport, graph);
    }

    /** The history of a branch, newest first. */
    public History.Log log(String branch, Optional<Integer> limit, Optional<String> after) {
        Paths path =
                Paths.graph(graph, "/commits")
                        .with("on", Optional.of(branch))
                        .with("limit", limit)
                        .with("after", after);
        return transport.get(path.toString(), History.Log.class);
    }

    /** A node by its key. A composite key is a JSON array. */
    public FindResult.NodeAt node(String type, String key, Optional<String> at) {
        String rest = "/nodes/" + Paths.segment(type) + "/" + Paths.segment(key);
        return transport.get(
                Paths.graph(graph, rest).with("at", at).toString(), FindResult.NodeAt.class);
    }

    /** The commits that changed a node, newest first. */
    public History.NodeHistory history(
            String type, String key, String branch, Optional<Integer> limit) {
        String rest = "/nodes/" + Paths.segment(type) + "/" + Paths.segment(key) + "/history";
        Paths path = Paths.graph(graph, rest).with("on", Optional.of(branch)).with("limit", limit);
        return transport.get(path.toString(), History.NodeHistory.class);
    }

    /** A page of rows by values of their properties. */
    public FindResult.Page find(FindResult.FindRequest requested) {
        return transport.post(path("/find"), requested, null, FindResult.Page.class);
    }

    /** The nodes and edges that best match some words, or their meaning. */
    public FindResult.SearchResult search(FindResult.SearchRequest requested) {
        return transport.post(path("/search"), requested, null, FindResult.SearchResult.class);
    }

    /** Writes all rows as one commit, or none of them. */
    public WriteResult mutate(String branch, List<Row> rows, Optional<String> message) {
        return mutate(branch, rows, message, null);
    }

    /**
     * @param rows of type {@link Row}, or maps of the same form
     * @param key the idempotency key; generated when null
     */
    public WriteResult mutate(
            String branch, List<?> rows, Optional<String> message, @Nullable String key) {
        var body =
                new Row.Mutate(
                        Optional.of(branch),
                        Json.objects(rows),
                        Optional.empty(),
                        message,
                        Optional.empty());
        return transport.post(path("/mutate"), body, key, WriteResult.class);
    }

    /** Sends files, which are loaded as one commit or not at all. */
    public WriteResult load(Load load, Load.Listener listener) {
        return load.send(transport, path("/load"), listener);
    }

    /** Exports all nodes and edges of a view. The caller closes the stream. */
    public Export export(Optional<String> at) {
        return Export.open(transport, Paths.graph(graph, "/export").with("at", at).toString());
    }

    /**
     * Downloads a view into a new or empty directory, with a directory for each type. Returns the
     * commit.
     *
     * @param format {@code parquet} or {@code csv}
     * @param progress receives the bytes so far
     */
    public String export(Optional<String> at, String format, Path folder, LongConsumer progress) {
        var path = Paths.graph(graph, "/export").with("at", at).with("format", Optional.of(format));
        return ExportArchive.download(transport, path.toString(), folder, progress);
    }

    /** Starts an export that the node writes to S3, or to a directory of its machine. */
    public Operation startExport(Graph.StartExport export) {
        return transport.post(path("/export"), export, null, Operation.class);
    }

    public QueryResult query(Query query) {
        return transport.post(path("/query"), query, null, QueryResult.class);
    }

    /** Runs a query whose rows are read while the node computes them; the caller closes it. */
    public QueryRows rows(Query query) {
        return QueryRows.open(transport, path("/query"), query);
    }

    /** Previews a merge. Changes nothing. */
    public History.MergePreview previewMerge(String from, String into) {
        var body =
                new History.PreviewMerge(
                        from,
                        Optional.of(into),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        return transport.post(path("/merge/preview"), body, null, History.MergePreview.class);
    }

    /**
     * Unifies the first duplicates of a merge, with a commit on the merged branch. Without counts,
     * there were none.
     */
    public WriteResult unify(History.Unify unify) {
        return transport.post(path("/merge/unify"), unify, null, WriteResult.class);
    }

    /** Fails with {@code merge_conflict}, which lists the conflicts that need a resolution. */
    public WriteResult merge(History.Merge merge) {
        return transport.post(path("/merge"), merge, null, WriteResult.class);
    }

    /** The same for a merge that may take long. */
    public WriteResult merge(History.Merge merge, Consumer<Operation.Progress> progress) {
        var request = transport.withKey(transport.request(path("/merge")), null);
        return LongRunningCall.await(transport, Transport.posting(request, merge), progress);
    }

    /**
     * Reverts a branch to the nodes and edges that it had earlier, as one commit. A preview writes
     * nothing and lists the first changes.
     */
    public WriteResult revertTo(History.RevertTo revert, Consumer<Operation.Progress> progress) {
        var request = transport.withKey(transport.request(path("/revert-to")), null);
        return LongRunningCall.await(transport, Transport.posting(request, revert), progress);
    }

    /** The ways to apply one commit to a branch. */
    public enum Pick {
        /** Undoes it. */
        REVERT("/revert"),
        /** Repeats it. */
        CHERRY_PICK("/cherry-pick");

        private final String path;

        Pick(String path) {
            this.path = path;
        }
    }

    /** Reverts or cherry-picks a commit. Fails with {@code merge_conflict} like a merge. */
    public WriteResult pick(Pick kind, History.Pick pick, Consumer<Operation.Progress> progress) {
        var request = transport.withKey(transport.request(path(kind.path)), null);
        return LongRunningCall.await(transport, Transport.posting(request, pick), progress);
    }

    /** Previews a revert or cherry-pick. Changes nothing. */
    public History.MergePreview previewPick(Pick kind, String commit, String branch) {
        var body =
                new History.PreviewPick(
                        commit, Optional.of(branch), Optional.empty(), Optional.empty());
        return transport.post(path(kind.path + "/preview"), body, null, History.MergePreview.class);
    }

    /** Creates an independent graph with the schema and the rows of a view. */
    public WriteResult fork(History.Fork fork, Consumer<Operation.Progress> progress) {
        var request = transport.withKey(transport.request(path("/fork")), null);
        return LongRunningCall.await(transport, Transport.posting(request, fork), progress);
    }

    /** The lines of a dump of the graph with its history. The caller closes the stream. */
    public Export dump() {
        return Export.open(transport, path("/dump"));
    }

    /** Creates this graph from a file with the lines of a {@link #dump}. */
    public Graph loadDump(Path file) throws FileNotFoundException {
        return transport.put(
                path("/dump"),
                BodyPublishers.ofFile(file),
                "application/octet-stream",
                Graph.class);
    }

    /** Asks for the merge of a branch, for callers that may not merge it themselves. */
    public Review openReview(String from, String into, String message) {
        var body =
                new Review.OpenReview(
                        from, Optional.of(into), Optional.empty(), Optional.of(message));
        return transport.post(path("/reviews"), body, null, Review.class);
    }

    /** The newest requests to merge a branch. */
    public List<Review> reviews() {
        Paths path = Paths.graph(graph, "/reviews").with("limit", Optional.of(REVIEWS));
        return transport.get(path.toString(), Review.Reviews.class).reviews();
    }

    public Review review(String id) {
        return transport.get(path("/reviews/" + Paths.segment(id)), Review.class);
    }

    /** The first changes that the merge of a review would make, with its decisions. */
    public History.Diff reviewChanges(String id, int limit) {
        Paths path =
                Paths.graph(graph, "/reviews/" + Paths.segment(id) + "/changes")
                        .with("limit", Optional.of(limit));
        return transport.get(path.toString(), History.Diff.class);
    }

    /** A page of the conflicts of a review, each with its decision. */
    public Review.Conflicts reviewConflicts(String id, Optional<String> after) {
        Paths path =
                Paths.graph(graph, "/reviews/" + Paths.segment(id) + "/conflicts")
                        .with("after", after);
        return transport.get(path.toString(), Review.Conflicts.class);
    }

    /** Stores decisions about conflicts of a review. */
    public Review decideReview(String id, Review.DecideReview decisions) {
        return transport.put(
                path("/reviews/" + Paths.segment(id) + "/resolutions"), decisions, Review.class);
    }

    /**
     * Closes a review without a merge.
     *
     * @param reason for its author; may be empty
     */
    public Review closeReview(String id, String reason) {
        String path = path("/reviews/" + Paths.segment(id) + "/close");
        return transport.post(
                path, new Review.CloseReview(Optional.of(reason)), null, Review.class);
    }

    /** Gives a review back to its author, with a message that says what to change. */
    public Review returnReview(String id, String message) {
        String path = path("/reviews/" + Paths.segment(id) + "/return");
        return transport.post(path, new Review.ReturnReview(message), null, Review.class);
    }

    /**
     * Merges the branch of a review, with its decisions. Fails with {@code check_failed} if a check
     * of the graph fails and there is no reason.
     */
    public WriteResult mergeReview(
            String id, Review.MergeReview merge, Consumer<Operation.Progress> progress) {
        String path = path("/reviews/" + Paths.segment(id) + "/merge");
        var request = transport.withKey(transport.request(path), null);
        return LongRunningCall.await(transport, Transport.posting(request, merge), progress);
    }

    /** Opens a review that undoes the merge of another one. */
    public Review undoReview(String id) {
        String path = path("/reviews/" + Paths.segment(id) + "/undo");
        return transport.post(path, Map.of(), null, Review.class);
    }

    public History.Diff diff(String from, String to, Optional<Integer> limit) {
        Paths path =
                Paths.graph(graph, "/diff")
                        .with("from", Optional.of(from))
                        .with("to", Optional.of(to))
                        .with("limit", limit);
        return transport.get(path.toString(), History.Diff.class);
    }

    /**
     * The commits of a branch after the given one. Waits at most {@code waitMs} for the first one.
     */
    public History.Feed feed(String branch, Optional<String> after, Optional<Long> waitMs) {
        Paths path =
                Paths.graph(graph, "/feed")
                        .with("on", Optional.of(branch))
                        .with("after", after)
                        .with("waitMs", waitMs);
        return transport.get(path.toString(), History.Feed.class);
    }

    /** Reads the graph into memory, so that the first query does not have to. */
    public Operation warm() {
        return transport.post(path("/warm"), null, null, Operation.class);
    }

    /** What readers of a branch see. */
    public Release release(String branch) {
        Paths path = Paths.graph(graph, "/release").with("branch", Optional.of(branch));
        return transport.get(path.toString(), Release.class);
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
        return transport.write(
                Transport.posting(GraphLock.request(transport, path("/release"), lockToken), body),
                Release.class);
    }

    public GraphLock lock() {
        return new GraphLock(transport, path("/lock"));
    }

    /** This graph for the holder of its materialization lock, who alone changes releases. */
    public GraphClient withLockToken(String token) {
        return new GraphClient(transport, graph, Optional.of(token));
    }

    private String path(String rest) {
        return Paths.graph(graph, rest).toString();
    }

    /**
     * The schema with the number of rows of each type, and for an open graph with what its entities
     * look like.
     */
    public Schema countedSchema(Optional<String> at) {
        return transport.get(
                Paths.graph(graph, "/schema")
                        .with("at", at)
                        .with("counts", Optional.of(true))
                        .toString(),
                Schema.class);
    }
}
