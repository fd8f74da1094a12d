package dev.hedgerow.api;

import dev.hedgerow.api.schema.Constraint;
import java.util.List;
import java.util.Optional;

/** Writes and reads of nodes and relationships. */
public interface RowEndpoints {

    /**
     * Inserts, updates and deletes rows in one commit. If one row is invalid, nothing is written.
     */
    Endpoint<MutateRequest, WriteResult> MUTATE =
            Endpoint.post("/v1/graphs/{graph}/mutate", MutateRequest.class, WriteResult.class);

    /**
     * A write that can be cancelled.
     *
     * @param id lists it among the running queries, where it can be cancelled until its commit
     *     begins
     */
    record MutateRequest(
            String graph, @Constraint(min = 1, max = 64) Optional<String> id, Row.Mutate body) {
        public MutateRequest(String graph, Row.Mutate body) {
            this(graph, Optional.empty(), body);
        }
    }

    /**
     * Loads files in one commit. If one row is invalid, nothing is written. In a form, the fields
     * {@code node}, {@code edge} and {@code rows} describe the files, and the parts {@code file}
     * contain them. The file names connect both:
     *
     * <pre>{@code
     * curl -F node=Airport=airports.csv -F edge=Route=flights.csv:from=origin,to=destination,flights=count \
     *      -F file=@airports.csv -F file=@flights.csv http://127.0.0.1:7420/v1/graphs/flights/load
     * }</pre>
     *
     * <p>In an open graph, the type of a table is a label, or {@code Source:TYPE:Target}, and the
     * counts are by label.
     *
     * <p>With NDJSON, the body contains the rows, and the fields are query parameters.
     *
     * <p>{@code mode} applies to rows without an {@code op}. With {@code merge}, the default,
     * missing properties keep their values. {@code replace} writes whole rows. {@code insert}
     * rejects rows that exist. {@code sync} merges, and deletes the rows that the load does not
     * contain, for each type in the load. Two rows for one node or relationship are rejected. With
     * {@code dryRun=true} nothing is written, and {@code diff} lists the first 1,000 changes.
     */
    Endpoint<LoadInGraph, WriteResult> LOAD =
            Endpoint.post("/v1/graphs/{graph}/load", LoadInGraph.class, WriteResult.class)
                    .reading("multipart/form-data", LoadForm.class)
                    .reading(Endpoint.LINES, Row.class)
                    .withProgress();

    /**
     * The request of {@link #LOAD}.
     *
     * @param on a branch. Default: {@code main}.
     * @param timeZone the time zone of the times without an offset, such as {@code Europe/Berlin}
     *     or {@code UTC}. Default: such times are rejected.
     */
    record LoadInGraph(
            String graph,
            Optional<String> on,
            @Constraint(max = 4096) Optional<String> message,
            @Constraint(
                            oneOf = {"merge", "replace", "insert", "sync"},
                            byDefault = "merge")
                    Optional<String> mode,
            boolean dryRun,
            Optional<String> timeZone) {}

    /** Reads a node by its key. */
    Endpoint<ShowNodeRequest, FindResult.NodeAt> SHOW_NODE =
            Endpoint.get(
                    "/v1/graphs/{graph}/nodes/{type}/{key}",
                    ShowNodeRequest.class,
                    FindResult.NodeAt.class);

    /**
     * The request of {@link #SHOW_NODE}.
     *
     * @param key the key as a string. A composite key is a JSON array. Nodes of a type without a
     *     key have generated ids.
     * @param at a view: a branch, a commit or a time. Default: {@code main}.
     * @param numbers {@code safe} writes integers above 2^53 as strings
     */
    record ShowNodeRequest(
            String graph,
            String type,
            String key,
            Optional<String> at,
            @Constraint(oneOf = {"plain", "safe"}) Optional<String> numbers) {}

    /**
     * Lists the commits that changed a node, newest first, each with the node before and after it.
     */
    Endpoint<NodeHistoryRequest, History.NodeHistory> NODE_HISTORY =
            Endpoint.get(
                    "/v1/graphs/{graph}/nodes/{type}/{key}/history",
                    NodeHistoryRequest.class,
                    History.NodeHistory.class);

    /**
     * The request of {@link #NODE_HISTORY}.
     *
     * @param key the node's key as a string. A composite key is a JSON array.
     * @param on a branch, tag, commit or time, at which the history ends. Default: {@code main}.
     */
    record NodeHistoryRequest(
            String graph, String type, String key, Optional<String> on, PageRequest page) {}

    /** Lists the commits that changed a relationship, newest first. */
    Endpoint<RelationshipHistoryRequest, History.NodeHistory> RELATIONSHIP_HISTORY =
            Endpoint.get(
                    "/v1/graphs/{graph}/relationships/{type}/history",
                    RelationshipHistoryRequest.class,
                    History.NodeHistory.class);

    /**
     * The request of {@link #RELATIONSHIP_HISTORY}. Keys are written as for {@link #BLAME}.
     *
     * @param from the key of its source
     * @param to the key of its target
     * @param key the key or element id of one of several relationships between the same nodes
     * @param on a branch, tag, commit or time that has the relationship. Default: {@code main}.
     */
    record RelationshipHistoryRequest(
            String graph,
            String type,
            String from,
            String to,
            Optional<String> key,
            Optional<String> on,
            PageRequest page) {}

    /** Shows the author, commit and review of each value of a node or relationship. */
    Endpoint<BlameRequest, History.Blame> BLAME =
            Endpoint.get("/v1/graphs/{graph}/blame", BlameRequest.class, History.Blame.class);

    /**
     * The request of {@link #BLAME}. A composite key is a JSON array, and in an open graph, keys
     * are element ids. A text that is no node's key is taken as a caption. If several nodes have
     * it, the error's context has up to five {@code candidates}, each with its {@code key}.
     *
     * @param type a node type, label or relationship type
     * @param key the key of a node, or the key or element id of one of several relationships
     *     between the same nodes
     * @param from for a relationship, the key of its source
     * @param to for a relationship, the key of its target
     * @param at a branch, tag, commit or time. Default: {@code main}.
     */
    record BlameRequest(
            String graph,
            String type,
            Optional<String> key,
            Optional<String> from,
            Optional<String> to,
            Optional<String> at) {}

    /**
     * Finds nodes or relationships of a type, or nodes of all types of an interface, by the values
     * of properties. The rows are ordered by key. The search reads the store, at any view. An index
     * over some of the properties makes it fast.
     */
    Endpoint<FindInGraph, FindResult.Page> FIND =
            Endpoint.post("/v1/graphs/{graph}/find", FindInGraph.class, FindResult.Page.class)
                    .readOnly();

    /**
     * The request of {@link #FIND}.
     *
     * @param numbers {@code safe} writes integers above 2^53 as strings
     */
    record FindInGraph(
            String graph,
            @Constraint(oneOf = {"plain", "safe"}) Optional<String> numbers,
            FindResult.FindRequest body) {}

    /**
     * Searches nodes and relationships by words and by meaning, at any view. All full-text indexes
     * give one ranking, the vector indexes another, and reciprocal rank fusion combines them. A
     * graph without such an index is an invalid request.
     */
    Endpoint<SearchInGraph, FindResult.SearchResult> SEARCH =
            Endpoint.post(
                            "/v1/graphs/{graph}/search",
                            SearchInGraph.class,
                            FindResult.SearchResult.class)
                    .readOnly();

    record SearchInGraph(
            String graph, QueryEndpoints.ValueForm form, FindResult.SearchRequest body) {}

    /** Lists the rows that differ between two views. */
    Endpoint<DiffRequest, History.Diff> DIFF =
            Endpoint.get("/v1/graphs/{graph}/diff", DiffRequest.class, History.Diff.class);

    /**
     * The request of {@link #DIFF}.
     *
     * @param from the first version: a branch, tag, commit or time
     * @param to the second version; default: {@code main}
     * @param mergeBase whether the first version is the merge base of the branches {@code from} and
     *     {@code to}, so that only the changes of {@code to} are listed
     */
    record DiffRequest(
            String graph,
            String from,
            Optional<String> to,
            boolean mergeBase,
            Selection selection) {
        public DiffRequest(String graph, String from, Optional<String> to, Selection selection) {
            this(graph, from, to, false, selection);
        }
    }

    /**
     * Lists the commits of a branch after a position, oldest first, with their schema changes and
     * changed rows. {@code after} is a commit or the {@code next} of a page; without it, the feed
     * starts at the first commit. A page ends after {@code limit} commits, {@code maxRows} rows or
     * about 4 MiB (at most 0.5% of the server's heap). A commit that does not fit continues on the
     * next page.
     *
     * <p>A position that the branch does not contain fails with {@code commit_not_found}, and one
     * whose next rows are no longer kept with {@code history_gone}. Take a new snapshot then.
     */
    Endpoint<FeedRequest, History.Feed> FEED =
            Endpoint.get("/v1/graphs/{graph}/feed", FeedRequest.class, History.Feed.class);

    /**
     * The request of {@link #FEED}.
     *
     * @param on a branch. Default: {@code main}.
     * @param waitMs the maximum time to wait for a first commit
     * @param maxRows the maximum number of changed rows on the page
     */
    record FeedRequest(
            String graph,
            Optional<String> on,
            @Constraint(min = 0, max = 30_000, byDefault = "0") int waitMs,
            @Constraint(min = 1, max = FeedRequest.ROWS_MAX, byDefault = "10000") int maxRows,
            PageRequest page) {
        public static final int ROWS_MAX = 10_000;
    }

    /**
     * Selects a page of changes. The counts of the response have all changes.
     *
     * @param type lists only rows of this node or relationship type
     * @param op lists only changes of this kind
     * @param limit the maximum number of listed changes
     * @param after {@code next} of the previous page
     */
    record Selection(
            Optional<String> type,
            @Constraint(oneOf = {"insert", "update", "delete"}) Optional<String> op,
            @Constraint(min = 0, max = 10_000, byDefault = "100") int limit,
            Optional<String> after) {

        /** The first changes of all types and kinds. */
        public static Selection first(int limit) {
            return new Selection(Optional.empty(), Optional.empty(), limit, Optional.empty());
        }
    }

    /**
     * The fields of a form for {@link #LOAD}.
     *
     * @param dryRun report the changes without writing anything
     * @param nulls words for null in CSV files, separated by commas. An empty field is always null.
     * @param timeZone the time zone of the times without an offset, such as {@code Europe/Berlin}
     *     or {@code UTC}. Default: such times are rejected.
     * @param node a node type and its file, such as {@code Airport=airports.csv}. A name that ends
     *     with {@code .parquet} is a Parquet file.
     * @param edge a relationship type and its file, such as {@code
     *     Route=flights.csv:from=origin,to=destination,flights=count}
     * @param rows the names of JSONL files
     * @param export the directories of exports, whose files have names such as {@code
     *     DIRECTORY/manifest.json}
     * @param columns the names of files whose lines are batches of up to 4,096 rows: {@code
     *     {"type": "Item", "rows": 2, "columns": {"name": ["a", null]}}}. A column is a list, or
     *     packed as in the result of a query. Lists of numbers are packed as {@code {"type":
     *     "float32", "lengths": "…", "data": "…"}}, also {@code float64} or {@code int64}, with a
     *     32-bit length for each row, which is -1 for a null. Relationships have {@code edge} in
     *     place of {@code type}, and in {@code from} and {@code to} a list with a column for each
     *     part of the key.
     * @param by in an open graph, such as {@code Customer=mail}: the property that identifies the
     *     nodes of a label, or parallel relationships of a type. A label that is no word needs
     *     backticks.
     */
    record LoadForm(
            Optional<String> on,
            Optional<String> message,
            @Constraint(
                            oneOf = {"merge", "replace", "insert", "sync"},
                            byDefault = "merge")
                    Optional<String> mode,
            Optional<Boolean> dryRun,
            Optional<String> nulls,
            Optional<String> timeZone,
            Optional<List<String>> node,
            Optional<List<String>> edge,
            Optional<List<String>> rows,
            Optional<List<String>> export,
            Optional<List<String>> columns,
            Optional<List<String>> by,
            List<byte[]> file) {}
}
