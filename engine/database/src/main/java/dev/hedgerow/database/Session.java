package dev.hedgerow.database;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.database.host.ApplySchema;
import dev.hedgerow.database.host.CheckedTransaction;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.HybridSearch;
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
 * A graph at one address: the head of a branch, or a commit, tag or time, which can only be read.
 * It holds no resources, and needs no closing. Thread-safe.
 *
 * <p>Parameters are null, booleans, numbers, strings, {@code UUID}s (as strings), values of {@code
 * java.time}, and arrays, collections and maps of those. {@link Row} has the types of results. A
 * {@code byte[]} is a {@code Blob}. In a typed graph, a time has at most microseconds.
 */
public final class Session {
    private static final int PAGE = 1_000;

    /** The rows that are searched for obstacles before a migration, which checks all anyway. */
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
     * The same address, with a message for the commits that change rows: who has done what, and
     * why. Without one, that is the first statement that writes, without its values.
     *
     * @param text at most 4,096 characters
     */
    public Session withMessage(String text) {
        return new Session(program, graph, at, Optional.of(text));
    }

    /** {@link #run(String, Map)} without parameters. */
    public Result run(String cypher) {
        return run(cypher, Map.of());
    }

    /**
     * Runs a statement as a transaction of its own, and returns all its rows. It sees every commit
     * before it. A statement that writes is repeated if another one has changed what it read.
     * Commands such as {@code CREATE CONSTRAINT} return when their rule holds.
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
     * Like {@link #run(String, Map)}, but passes the rows on while the statement runs, on the
     * calling thread. A result of any size needs little memory. An exception of the consumer ends
     * it, but a statement that writes has committed before its first row.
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
     * TRANSACTION_CONFLICT when another commit has changed what it has read; run it again then.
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

    /** The graph can have been deleted since the session was made. */
    private <T> T call(Supplier<T> work) {
        return program.call(() -> {
            var _ = engine.graphs().entry(graph.id());
            return work.get();
        });
    }

    /**
     * Searches all full-text indexes by words, and all vectors with a model by meaning, and fuses
     * the rankings.
     *
     * @param limit the most hits, at least 1
     * @throws HedgerowException INVALID_REQUEST if the graph has no such index
     */
    public RowSearch.RankedHits search(String text, int limit) {
        return search(text, new float[0], limit);
    }

    /**
     * {@link #search(String, int)} with a vector that the program has computed.
     *
     * @param text empty to search only by the vector
     */
    public RowSearch.RankedHits search(String text, float[] vector, int limit) {
        if (text.isBlank() && vector.length == 0) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST, "A search needs a text or a vector");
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

    /** {@link #search(String, int)} with weights, a model, or only for some types. */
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
     * The steps that {@link #applySchema} would take, each with the rows that prevent it. Writes
     * nothing.
     */
    public List<SchemaMigrationResult.Assessment> planSchema(String schema) {
        return call(() ->
                graph.planSchema(branch(), Schemas.parse("schema", schema), SAMPLED_ROWS).steps());
    }

    /**
     * Migrates the branch to a schema, as one commit, and returns when its indexes are filled.
     * Readers and writers continue meanwhile. The history keeps what the schema drops.
     *
     * @param schema the complete text, in the schema language. <b>What it lacks is dropped:</b>
     *     start from {@link #schema}, and look at {@link #planSchema}.
     * @throws HedgerowException SCHEMA_INVALID, with the rows that prevent the migration
     */
    public void applySchema(String schema) {
        var _ =
                call(() -> {
                    String branch = branch();
                    var steps = planSchema(schema);
                    ApplySchema.requirePossible(graph.entry().name(), steps);
                    var request =
                            new ApplySchema.Request(
                                    graph.id().value(),
                                    branch,
                                    schema,
                                    0,
                                    ApplySchema.notAdditive(steps),
                                    false);
                    return program.await(
                            engine.operations()
                                    .enqueue(engine.applySchema(), request, program.origin()));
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
     * Names the state at this address for ever: {@code db.session("shop@" + name)} reads it.
     *
     * @throws HedgerowException ALREADY_EXISTS
     */
    public Branch.Tag createTag(String name) {
        return call(() ->
                graph.tag(
                        engine.store()
                                .transact(tx -> {
                                    graph.createTag(
                                            tx,
                                            CreateBranch.of(name, actor()).from(at),
                                            message.orElse(""),
                                            Engine.TAGS);
                                    return name;
                                })));
    }

    /** The newest commits of the branch, the newest first. */
    public List<Commit> log(int limit) {
        return call(() -> graph.log(branch(), Optional.empty(), limit));
    }

    /** The names of all branches of the graph, in their order. */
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
     * Deletes a branch of the graph. Its open transactions fail.
     *
     * @throws HedgerowException BRANCH_NOT_FOUND; WRONG_STATE for main, and for a branch that has
     *     branches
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
     * {@link #merge(String)} with resolutions, a message or a condition.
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
     * The graph, for all that needs no Cypher: differences, the history of a node, reverts and bulk
     * loads. Close its views before the database.
     */
    public Graph graph() {
        return call(() -> graph);
    }

    /**
     * Resolves the conflicts of the kind DUPLICATE, where this branch and another one of an open
     * graph have each created a node with the same unique value. This branch's node becomes the
     * other one's, with its relationships, so that a merge can follow.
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
