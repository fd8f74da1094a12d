package dev.hedgerow.database;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.database.host.CheckedTransaction;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.HybridSearch;
import dev.hedgerow.database.host.Program;
import dev.hedgerow.database.host.RowSearch;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.schema.HiddenProperties;
import dev.hedgerow.schema.Schemas;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A graph at one address: the head of a branch, or a commit, tag or time, which can only be read. A
 * session holds no resources, and needs no closing. Thread-safe.
 *
 * <p>A parameter can be any value listed at {@link Row} except a node, relationship or path. Other
 * boxed numbers, {@code UUID} (as a string), {@code Instant}, {@code OffsetDateTime}, {@code
 * Duration}, {@code Period}, {@code byte[]}, and other arrays and collections (as lists) are
 * converted. A typed graph stores times with microsecond precision.
 *
 * <p>A <i>version</i> is what follows {@code @} in an {@linkplain Database#session address}: a
 * branch, tag, commit id or time, or an ancestor such as {@code main~2}. Loads, merges, reverts and
 * migrations fail with BRANCH_NOT_FOUND unless the session is on a branch.
 */
public final class Session {
    private static final int PAGE = 1_000;

    private final Program program;
    private final Engine engine;
    private final Graph graph;
    private final ViewAddress at;
    private final Optional<String> message;

    Session(Program program, Graph graph, ViewAddress at) {
        this(program, graph, at, Optional.empty());
    }

    private Session(Program program, Graph graph, ViewAddress at, Optional<String> message) {
        this.message = message;
        this.program = program;
        this.engine = program.engine();
        this.graph = graph;
        this.at = at;
    }

    /**
     * Returns a session on the same address whose commits of rows have this message. The default
     * message is empty.
     *
     * @param text at most 4,096 characters
     */
    public Session withMessage(String text) {
        return new Session(program, graph, at, Optional.of(text));
    }

    /** Runs a statement without parameters; see {@link #run(String, Map)}. */
    public Result run(String cypher) {
        return run(cypher, Map.of());
    }

    /**
     * Runs a statement as a transaction of its own, and returns all its rows. The statement sees
     * all earlier commits. A statement that writes is retried if another commit has changed what it
     * read. Commands such as {@code CREATE CONSTRAINT} return when their rule holds.
     *
     * @throws DatabaseException CYPHER_INVALID; ROWS_INVALID if a constraint would be violated;
     *     DEADLINE_EXCEEDED; LIMIT_EXCEEDED if the rows exceed the working memory, which {@link
     *     #stream} avoids
     */
    public Result run(String cypher, Map<String, ? extends @Nullable Object> parameters) {
        try (var transaction = begin(true, false)) {
            return transaction.run(cypher, parameters);
        }
    }

    /**
     * Runs a statement like {@link #run(String, Map)}, but passes the rows to a consumer while it
     * runs, on the calling thread. A result of any size needs little memory. An exception from the
     * consumer ends the statement, but a statement that writes has committed before its first row.
     *
     * @return the columns, counters and commit, without rows
     */
    public Result stream(
            String cypher, Map<String, ? extends @Nullable Object> parameters, Consumer<Row> rows) {
        try (var transaction = begin(true, false)) {
            return transaction.stream(cypher, parameters, rows);
        }
    }

    /**
     * Begins a transaction at read committed, as in Neo4j: each statement sees the commits before
     * it, and a write locks what it changes until the end.
     */
    public Transaction begin() {
        return begin(false, false);
    }

    /**
     * Begins a transaction that reads one snapshot. If it writes, it fails with
     * TRANSACTION_CONFLICT when another commit has changed what it has read. The caller should then
     * retry it.
     */
    public Transaction beginSerializable() {
        return begin(false, true);
    }

    private Transaction begin(boolean isAutoCommit, boolean isSerializable) {
        var settings =
                new CheckedTransaction.Settings(
                        isAutoCommit,
                        false,
                        isSerializable,
                        message,
                        Optional.empty(),
                        new Cancellation());
        return call(() ->
                new Transaction(
                        program,
                        new CheckedTransaction(TRUSTED, engine, program, graph, at, settings)));
    }

    /** Runs a call after checking that the graph still exists. */
    private <T> T call(Supplier<T> work) {
        return ApiErrors.call(
                program,
                () -> {
                    var _ = engine.graphs().entry(graph.id());
                    return work.get();
                });
    }

    /**
     * Runs a hybrid search: it searches all full-text indexes and all vectors that have a model,
     * and fuses the rankings.
     *
     * @throws DatabaseException INVALID_REQUEST if the graph has no such index, and is too large
     *     for a scan
     */
    public SearchResult search(Search search) {
        return call(() -> {
            RowSearch.RankedHits found =
                    HybridSearch.run(
                            engine.queries(),
                            graph,
                            at,
                            search.request(program.timeout()),
                            program.account(),
                            () -> HiddenProperties.NONE);
            return new SearchResult(
                    found.hits().stream().map(Session::hit).toList(),
                    found.missingVectors(),
                    List.copyOf(found.warnings()));
        });
    }

    private static SearchResult.Hit hit(RowSearch.Hit hit) {
        return new SearchResult.Hit(
                (Entity) new ResultValues().of(hit.entity()),
                hit.score(),
                hit.passage().map(RowSearch.Passage::text));
    }

    /**
     * Loads files of any size as one commit. During a large load, other writers of the branch fail
     * with LOCKED.
     *
     * @throws DatabaseException ROWS_INVALID with the {@linkplain DatabaseException#violations
     *     violations}, also in a dry run; INPUT_OUTPUT; LOCKED; TOKEN_REUSED
     */
    public WriteResult load(Load load) {
        return call(() -> writes().load(load));
    }

    /** Returns the schema at this address, in the schema language. */
    public String schema() {
        return call(() -> {
            try (GraphView view = graph.view(at)) {
                return Schemas.print(view.schema());
            }
        });
    }

    /**
     * Returns the steps that {@link #applySchema} would take, each with the rows that prevent it.
     * The call writes nothing.
     *
     * @throws DatabaseException SCHEMA_INVALID if the schema cannot be parsed
     */
    public List<SchemaStep> planSchema(String schema) {
        return call(() -> writes().planSchema(schema));
    }

    /**
     * Migrates the branch to a schema, as one commit, and returns when its indexes are filled.
     * Readers and writers continue meanwhile. The history keeps what the schema drops.
     *
     * @param schema the complete text, in the schema language. <b>Whatever the text omits is
     *     dropped:</b> start from {@link #schema}, and look at {@link #planSchema}.
     * @throws DatabaseException SCHEMA_INVALID, with the rows that prevent the migration
     */
    public void applySchema(String schema) {
        var _ =
                call(() -> {
                    writes().applySchema(schema);
                    return schema;
                });
    }

    /**
     * Creates a branch that starts at this address, without copying rows, and returns a session on
     * it.
     *
     * @throws DatabaseException ALREADY_EXISTS
     */
    public Session createBranch(String name) {
        var _ = call(() -> graph.createBranch(CreateBranch.of(name, actor()).from(at)));
        return new Session(program, graph, new ViewAddress.Head(name));
    }

    /**
     * Gives the state at this address a permanent name: {@code db.session("shop@" + name)} reads
     * it.
     *
     * @return the id of the tagged commit
     * @throws DatabaseException ALREADY_EXISTS
     */
    public String createTag(String name) {
        return call(() -> {
            program.createTag(graph, name, at, message.orElse(""));
            return graph.tag(name).commit().toString();
        });
    }

    /** Returns the id of the newest commit at this address. */
    public String head() {
        return call(() -> graph.commit(at).toString());
    }

    /**
     * Returns the commits up to this address, newest first, including those inherited from parent
     * branches.
     *
     * @param limit the maximum number of commits, at least 1
     */
    public List<Commit> log(int limit) {
        if (limit < 1) {
            throw new DatabaseException(
                    ErrorCode.INVALID_REQUEST, "The log limit must be at least 1, got " + limit);
        }
        return call(() ->
                graph.log(at, Optional.empty(), limit).stream()
                        .map(each ->
                                VersionControlMapper.commit(
                                        each, graph.schema(each.schemaVersion())))
                        .toList());
    }

    /**
     * Returns the changes that lead from another version to this session's, in no particular order.
     * The cost depends on the number of changes, not on the size of the graph.
     *
     * @throws DatabaseException BRANCH_NOT_FOUND; COMMIT_NOT_FOUND; HISTORY_GONE; LIMIT_EXCEEDED if
     *     the changes exceed the working memory
     */
    public List<Change> diff(String from) {
        return run(VersionControlMapper.DIFF, Map.of("from", from)).rows().stream()
                .map(VersionControlMapper::change)
                .toList();
    }

    /**
     * Like {@link #diff(String)}, but passes the changes to a consumer on the calling thread
     * instead of collecting them.
     */
    public void diff(String from, Consumer<Change> changes) {
        var _ =
                stream(
                        VersionControlMapper.DIFF,
                        Map.of("from", from),
                        row -> changes.accept(VersionControlMapper.change(row)));
    }

    /** Returns the names of all branches of the graph, sorted. */
    public List<String> branches() {
        return call(() ->
                Stream.iterate(
                                graph.branches(Optional.empty(), PAGE),
                                page -> !page.isEmpty(),
                                page -> graph.branches(Optional.of(page.getLast().name()), PAGE))
                        .flatMap(List::stream)
                        .map(Branch::name)
                        .toList());
    }

    /**
     * Deletes a branch of the graph. Its open transactions fail. Its forks keep their rows and
     * history, and get its parent as theirs.
     *
     * @throws DatabaseException BRANCH_NOT_FOUND; WRONG_STATE for main
     */
    public void deleteBranch(String name) {
        var _ =
                call(() -> {
                    program.deleteBranch(graph, name);
                    return name;
                });
    }

    /**
     * Merges another branch into this one, as one commit. The merge is three-way, property by
     * property. With conflicts or violated constraints, nothing is written and the outcome lists
     * them.
     *
     * @param from the source branch or tag
     * @throws DatabaseException BRANCH_NOT_FOUND; HISTORY_GONE if the merge base is no longer
     *     retained; WRONG_STATE if the schemas cannot be merged; LOCKED during a large load or
     *     merge; CHECK_FAILED on main or a protected branch, without a {@linkplain
     *     MergeOptions#reason reason}
     */
    public MergeOutcome merge(String from) {
        return merge(from, MergeOptions.DEFAULT);
    }

    /**
     * Merges like {@link #merge(String)}, with resolutions or conditions, or as a dry run.
     *
     * @throws DatabaseException also INVALID_REQUEST for a resolution of a duplicate, or of a
     *     conflict that no longer exists; TOKEN_REUSED
     */
    public MergeOutcome merge(String from, MergeOptions options) {
        return call(() -> writes().merge(MergeRequest.Source.BRANCH, from, options));
    }

    /**
     * Undoes one commit with a new commit, like {@code git revert}. Later changes of the same
     * values are conflicts.
     *
     * @throws DatabaseException COMMIT_NOT_FOUND; otherwise as {@link #merge(String, MergeOptions)}
     */
    public MergeOutcome revert(String commit, MergeOptions options) {
        return call(() -> writes().merge(MergeRequest.Source.REVERT, commit, options));
    }

    /**
     * Applies one commit of another branch to this one, like {@code git cherry-pick}.
     *
     * @throws DatabaseException as {@link #revert}
     */
    public MergeOutcome cherryPick(String commit, MergeOptions options) {
        return call(() -> writes().merge(MergeRequest.Source.CHERRY_PICK, commit, options));
    }

    /**
     * Restores an earlier version of this branch with a new commit. The earlier schema returns too,
     * unless the schema has only grown since. The branch keeps the checks that it has now.
     *
     * @throws DatabaseException COMMIT_NOT_FOUND; HISTORY_GONE; INVALID_REQUEST if the version is
     *     not in the branch's history; ROWS_INVALID; CHECK_FAILED; LOCKED
     */
    public WriteResult revertTo(String version) {
        return revertTo(version, "");
    }

    /**
     * Like {@link #revertTo(String)}, although a check fails. The commit's message gets the reason.
     */
    public WriteResult revertTo(String version, String reason) {
        return call(() -> writes().revertTo(version, false, reason));
    }

    /**
     * Like {@link #revertTo}, but also deletes or changes back the checks that are newer than the
     * version.
     */
    public WriteResult revertWithChecksTo(String version) {
        return revertWithChecksTo(version, "");
    }

    /** Like {@link #revertWithChecksTo(String)}, although a check that the branch has now fails. */
    public WriteResult revertWithChecksTo(String version, String reason) {
        return call(() -> writes().revertTo(version, true, reason));
    }

    /**
     * Resolves DUPLICATE conflicts in an open graph, where this branch and the branch {@code into}
     * have each created a node with the same unique value. This branch's node takes the id of the
     * other node and keeps its relationships, so that a merge can follow.
     */
    public WriteResult unify(String into) {
        return call(() -> writes().unify(into));
    }

    Graph graph() {
        return graph;
    }

    private String actor() {
        return program.origin().actor();
    }

    private BranchWrites writes() {
        if (at instanceof ViewAddress.Head(String branch) && graph.findBranch(branch).isPresent()) {
            return new BranchWrites(program, graph, branch, message.orElse(""));
        }
        throw new DatabaseException(
                ErrorCode.BRANCH_NOT_FOUND,
                "'%s' is not a branch, so it cannot be changed".formatted(this));
    }

    /** The address, as {@link Database#session} takes it. */
    @Override
    public String toString() {
        return graph.entry().name() + "@" + at;
    }
}
