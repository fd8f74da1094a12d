package dev.hedgerow.api;

import dev.hedgerow.api.Endpoint.Site;
import dev.hedgerow.api.schema.Preview;
import java.util.Optional;

/** Databases and directories that graphs are synchronized with. */
public interface SourceEndpoints {

    /** The sources of the graphs that the token sees. */
    Endpoint<ListSourcesRequest, Source.Page> LIST_SOURCES =
            Endpoint.get("/v1/sources", ListSourcesRequest.class, Source.Page.class)
                    .at(Site.ALL_CELLS);

    /**
     * The request of {@link #LIST_SOURCES}.
     *
     * @param graph list only the source of this graph
     * @param match a pattern of graph names, in which {@code *} stands for any characters
     */
    record ListSourcesRequest(Optional<String> graph, Optional<String> match, PageRequest page) {
        public ListSourcesRequest(Optional<String> graph, PageRequest page) {
            this(graph, Optional.empty(), page);
        }
    }

    /**
     * Reads the catalog or the files, and proposes a mapping and a schema. Requires the right to
     * administer all graphs.
     */
    Endpoint<Source.Upstream, Source.Plan> PLAN_SOURCE =
            Endpoint.post("/v1/sources/plan", Source.Upstream.class, Source.Plan.class)
                    .readOnly()
                    .at(Site.SERVER);

    /**
     * Changes the password of all sources with an address, and nothing else. Fails if the database
     * rejects it. Requires the right to administer all graphs.
     */
    Endpoint<Source.ChangePassword, Source.Connection> CHANGE_SOURCE_PASSWORD =
            Endpoint.post(
                            "/v1/sources/password",
                            Source.ChangePassword.class,
                            Source.Connection.class)
                    .withoutKey()
                    .at(Site.ALL_CELLS);

    /** The source with its freshness, last failure and mapping. */
    Endpoint<OfGraph, Source> SHOW_SOURCE =
            Endpoint.get("/v1/graphs/{graph}/source", OfGraph.class, Source.class);

    /**
     * Gives a typed graph a source, which is {@code stale} until its first load is merged. Requires
     * the right to administer all graphs.
     */
    Endpoint<AddSourceRequest, Source> ADD_SOURCE =
            Endpoint.put("/v1/graphs/{graph}/source", AddSourceRequest.class, Source.class);

    record AddSourceRequest(String graph, Source.AddSource body) {}

    /**
     * {@code touch} needs the right to write to main, and the other actions the right to
     * administer. A snapshot follows in the background.
     */
    Endpoint<ChangeSourceRequest, Source> CHANGE_SOURCE =
            Endpoint.post("/v1/graphs/{graph}/source", ChangeSourceRequest.class, Source.class);

    record ChangeSourceRequest(String graph, Source.ChangeSource body) {}

    /**
     * Removes the source, also a lost one. The graph keeps its rows, and other writers can change
     * them.
     */
    Endpoint<OfGraph, Source.Removed> REMOVE_SOURCE =
            Endpoint.delete("/v1/graphs/{graph}/source", OfGraph.class, Source.Removed.class);

    /**
     * Creates a graph in this server's cell whose main follows that of another graph. It appears
     * complete or not at all. Requires the right to administer all graphs.
     */
    @Preview
    Endpoint<Source.CloneGraph, Source.Pulled> CLONE_GRAPH =
            Endpoint.post("/v1/clones", Source.CloneGraph.class, Source.Pulled.class)
                    .withProgress()
                    .at(Site.SERVER);

    /**
     * Brings the main of a clone up to date, and changes no other branch. Requires the right to
     * write to main, and for {@code reset} and {@code address} the right to administer all graphs.
     * Fails with {@code wrong_state} if the origin was restored or replaced.
     */
    @Preview
    Endpoint<PullRequest, Source.Pulled> PULL_GRAPH =
            Endpoint.post("/v1/graphs/{graph}/pull", PullRequest.class, Source.Pulled.class)
                    .withProgress()
                    .withoutKey();

    record PullRequest(String graph, Source.PullGraph body) {}

    /**
     * Proposes a branch of a clone to its origin, as a branch and a review there. A later push adds
     * a round to that review, and a repetition finishes an interrupted one. Requires the right to
     * write to the branch on both servers. Fails with {@code wrong_state} once the review has
     * ended.
     */
    @Preview
    Endpoint<PushRequest, Source.Pushed> PUSH_BRANCH =
            Endpoint.post("/v1/graphs/{graph}/push", PushRequest.class, Source.Pushed.class)
                    .withProgress()
                    .withoutKey();

    record PushRequest(String graph, Source.PushBranch body) {}

    /**
     * What the server of a clone sends to the origin for a push. Creates a branch, commits the
     * patches as the caller and opens a review, or adds them to the review of an earlier push. It
     * needs the rights for these steps, and leaves no branch behind if it fails. An id that the
     * caller cannot choose is replaced with a hash, the same one in each push.
     */
    @Preview
    Endpoint<ReceivePushRequest, Source.Received> RECEIVE_PUSH =
            Endpoint.post(
                            "/v1/graphs/{graph}/pushes",
                            ReceivePushRequest.class,
                            Source.Received.class)
                    .reading(Endpoint.LINES, History.Patch.class);

    /**
     * The request of {@link #RECEIVE_PUSH}.
     *
     * @param base the commit to which the patches apply: for a further push to a review, the {@code
     *     commit} of the previous response
     * @param review the review of the earlier pushes
     * @param replace whether to close that review, delete its branch, and start over
     */
    record ReceivePushRequest(
            String graph, String branch, String base, Optional<String> review, boolean replace) {}
}
