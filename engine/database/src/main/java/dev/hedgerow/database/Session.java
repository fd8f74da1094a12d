package dev.hedgerow.database;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.database.host.ApplySchema;
import dev.hedgerow.database.host.CheckedTransaction;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.HybridSearch;
import dev.hedgerow.database.host.Program;
import dev.hedgerow.database.host.RowSearch;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A graph at one address: the head of a branch, or a commit, tag or time, which can only be read. A
 * session holds no resources, and needs no closing. Thread-safe.
 *
 * <p>Parameters are null, booleans, numbers, strings, {@code UUID}s (as strings), values of {@code
 * java.time}, and arrays, collections and maps of those. {@link Row} has the types of results. A
 * {@code byte[]} is a {@code Blob}. In a typed graph, a time has at most microseconds.
 */
public final class Session {
    private static final int PAGE = 1_000;

    /** The number of rows that a plan searches for obstacles. The migration checks all rows. */
    private static final long SAMPLED_ROWS = 10_000;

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
     * message is the first statement that writes, without its values.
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
     * @throws HedgerowException CYPHER_INVALID; ROWS_INVALID if a constraint would be violated;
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
    public SessionTransaction begin() {
        return begin(false, false);
    }

    /**
     * Begins a transaction that reads one snapshot. If it writes, it fails with
     * TRANSACTION_CONFLICT when another commit has changed what it has read. The caller should then
     * retry it.
     */
    public SessionTransaction beginSerializable() {
        return begin(false, true);
    }

    private SessionTransaction begin(boolean isAutoCommit, boolean isSerializable) {
        var settings =
                new CheckedTransaction.Settings(
                        isAutoCommit,
                        false,
                        isSerializable,
                        message,
                        Optional.empty(),
                        new Cancellation());
        return call(() ->
                new SessionTransaction(
                        program, new CheckedTransaction(engine, program, graph, at, settings)));
    }

    /** Runs a call after checking that the graph still exists. */
    private <T> T call(Supplier<T> work) {
        return program.call(() -> {
            var _ = engine.graphs().entry(graph.id());
            return work.get();
        });
    }

    /**
     * Runs a hybrid search: it searches all full-text indexes and all vectors that have a model,
     * and fuses the rankings.
     *
     * @param limit the maximum number of hits, at least 1
     * @throws HedgerowException INVALID_REQUEST if the graph has no such index, and is too large
     *     for a scan
     */
    public RowSearch.RankedHits search(String text, int limit) {
        return search(text, new float[0], limit);
    }

    /**
     * Searches like {@link #search(String, int)}, with a vector that the program has computed.
     *
     * @param text empty to search only by the vector
     */
    public RowSearch.RankedHits search(String text, float[] vector, int limit) {
        if (text.isBlank() && vector.length == 0) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST, "A search requires text or a vector");
        }
        List<Double> coordinates =
                IntStream.range(0, vector.length).mapToObj(i -> (double) vector[i]).toList();
        return search(
                new RowSearch.RankRequest(
                        text,
                        new RowSearch.VectorSource(coordinates, Optional.empty()),
                        new RowSearch.Weights(1, 1),
                        List.of(),
                        limit,
                        true,
                        program.timeout()));
    }

    /** Searches like {@link #search(String, int)}, with weights, a model or selected types. */
    public RowSearch.RankedHits search(RowSearch.RankRequest request) {
        return call(
                () -> HybridSearch.run(engine.queries(), graph, at, request, program.account()));
    }

    /** The schema at this address, in the schema language. */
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
     */
    public List<SchemaMigrationResult.Assessment> planSchema(String schema) {
        return call(() ->
                graph.planSchema(branch(), Schemas.parse("schema", schema), SAMPLED_ROWS).steps());
    }

    /**
     * Migrates the branch to a schema, as one commit, and returns when its indexes are filled.
     * Readers and writers continue meanwhile. The history keeps what the schema drops.
     *
     * @param schema the complete text, in the schema language. <b>Whatever the text omits is
     *     dropped:</b> start from {@link #schema}, and look at {@link #planSchema}.
     * @throws HedgerowException SCHEMA_INVALID, with the rows that prevent the migration
     */
    public void applySchema(String schema) {
        var _ =
                call(() -> {
                    String branch = branch();
                    Schema requested = Schemas.parse("schema", schema);
                    return program.await(
                            engine.store()
                                    .transact(tx -> {
                                        var plan =
                                                graph.planSchema(branch, requested, SAMPLED_ROWS);
                                        ApplySchema.requirePossible(
                                                graph.entry().name(), plan.steps());
                                        var request =
                                                new ApplySchema.Request(
                                                        graph.id().value(),
                                                        branch,
                                                        schema,
                                                        0,
                                                        ApplySchema.notAdditive(plan.steps()),
                                                        false);
                                        return engine.applySchema()
                                                .start(
                                                        tx,
                                                        graph,
                                                        request,
                                                        requested,
                                                        plan,
                                                        program.origin());
                                    }));
                });
    }

    /**
     * Creates a branch that starts at this address, without copying rows, and returns a session on
     * it.
     *
     * @throws HedgerowException ALREADY_EXISTS
     */
    public Session createBranch(String name) {
        var _ = call(() -> graph.createBranch(CreateBranch.of(name, actor()).from(at)));
        return new Session(program, graph, new ViewAddress.Head(name));
    }

    /**
     * Gives the state at this address a permanent name: {@code db.session("shop@" + name)} reads
     * it.
     *
     * @throws HedgerowException ALREADY_EXISTS
     */
    public Branch.Tag createTag(String name) {
        return call(() -> {
            program.createTag(graph, name, at, message.orElse(""));
            return graph.tag(name);
        });
    }

    /** Returns the latest commits up to the session's branch, tag, commit or time, newest first. */
    public List<Commit> log(int limit) {
        return call(() -> graph.log(at, Optional.empty(), limit));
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
     * @throws HedgerowException BRANCH_NOT_FOUND; WRONG_STATE for main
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
     * @throws HedgerowException BRANCH_NOT_FOUND
     */
    public MergeOutcome merge(String from) {
        return merge(from, UnaryOperator.identity());
    }

    /**
     * Merges like {@link #merge(String)}, with resolutions, a message or a condition.
     *
     * @param options such as {@code request -> request.message("Add the prices")}
     */
    public MergeOutcome merge(String from, UnaryOperator<MergeRequest> options) {
        return call(() ->
                engine.merge(
                        program.origin(),
                        program.account(),
                        graph,
                        options.apply(
                                MergeRequest.of(from, branch(), actor())
                                        .message(message.orElse(""))),
                        _ -> program.requireOpen()));
    }

    /**
     * Returns the graph, for work that needs no Cypher: diffs, the history of a node, reverts and
     * bulk loads. Close its views before you close the database.
     */
    public Graph graph() {
        return call(() -> graph);
    }

    /**
     * Resolves DUPLICATE conflicts in an open graph, where this branch and the branch {@code into}
     * have each created a node with the same unique value. This branch's node takes the id of the
     * other node and keeps its relationships, so that a merge can follow.
     */
    public WriteOutcome.Committed unify(String into) {
        return call(() ->
                engine.unify(
                        program.account(),
                        graph,
                        into,
                        new WriteRequest(
                                branch(),
                                List.of(),
                                Optional.empty(),
                                message.orElse("Unify duplicates with " + into),
                                actor(),
                                Optional.empty())));
    }

    private String actor() {
        return program.origin().actor();
    }

    private String branch() {
        if (at instanceof ViewAddress.Head(String branch) && graph.findBranch(branch).isPresent()) {
            return branch;
        }
        throw HedgerowException.of(
                Failure.BRANCH_NOT_FOUND,
                "'%s' is not a branch, so it cannot be changed".formatted(this));
    }

    /** The address, as {@link Database#session} takes it. */
    @Override
    public String toString() {
        return graph.entry().name() + "@" + at;
    }
}
