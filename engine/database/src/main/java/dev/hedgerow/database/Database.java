package dev.hedgerow.database;

import dev.hedgerow.database.host.Access;
import dev.hedgerow.database.host.CompactGraph;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.GraphPattern;
import dev.hedgerow.database.host.Program;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.RowSelection;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A graph database in a directory, in this process. It owns the store, the queries and the
 * background work. A commit is durable when its call returns. Thread-safe.
 *
 * {@snippet :
 * try (Database db = Database.open(Path.of("data"))) {
 *     Session shop = db.createGraph("shop");
 *     shop.run("CREATE (:Customer {id: $id})", Map.of("id", 7));
 *     long id = shop.run("MATCH (c:Customer) RETURN c.id AS id").single().integer("id");
 * }
 * }
 *
 * <p>After {@link #close}, calls fail with SHUTTING_DOWN.
 */
public final class Database implements AutoCloseable {
    private static final int PAGE = 1_000;

    private final Engine engine;
    private final Program program;

    Database(Program program) {
        this.program = program;
        this.engine = program.engine();
    }

    /** Opens a database with the default options; see {@link #open(Path, DatabaseOptions)}. */
    public static Database open(Path directory) {
        return open(directory, DatabaseOptions.DEFAULT);
    }

    /**
     * Opens a database, and creates it if the directory is new or empty. After a crash the database
     * has all acknowledged commits, and needs no repair. {@code hedgerow up --data} can serve the
     * directory while no program has it open.
     *
     * @throws DatabaseException LOCKED if it is open, in this process or another; WRONG_STATE for a
     *     directory with other files, or that of a cluster or fleet; CORRUPT; INPUT_OUTPUT
     */
    public static Database open(Path directory, DatabaseOptions options) {
        return new Database(
                ApiErrors.translate(() -> Program.open(directory, options, Environment.system())));
    }

    private <T> T call(Supplier<T> work) {
        return ApiErrors.call(program, work);
    }

    Program program() {
        return program;
    }

    /**
     * Creates an open graph, which takes any labels and properties, and returns a session on its
     * branch main.
     *
     * @throws DatabaseException ALREADY_EXISTS; INVALID_REQUEST for a name that is not allowed
     */
    public Session createGraph(String name) {
        return createGraph(name, Schemas.OPEN);
    }

    /**
     * Creates a typed graph, and returns a session on its branch main.
     *
     * @param schema in the schema language: {@code node Town { code: String @key }}
     * @throws DatabaseException ALREADY_EXISTS; SCHEMA_INVALID
     */
    public Session createGraph(String name, String schema) {
        return call(() ->
                new Session(
                        program,
                        engine.graphs().open(program.createGraph(name, schema)),
                        ViewAddress.MAIN));
    }

    /**
     * Returns a session on a branch, or on an earlier state.
     *
     * @param address {@code shop} for main, {@code shop@trial} for a branch or tag, {@code
     *     shop@co_…} for a commit, or {@code shop@2026-01-31T12:00:00Z} for main at a time
     * @throws DatabaseException GRAPH_NOT_FOUND; BRANCH_NOT_FOUND; HISTORY_GONE
     */
    public Session session(String address) {
        return call(() -> {
            var parsed = ViewAddress.OfGraph.parse(address);
            Graph graph = program.graph(parsed.graph());
            ViewAddress at = engine.past(graph, parsed.view());
            try (var _ = graph.view(at)) {
                return new Session(program, graph, at);
            }
        });
    }

    /** Returns the names of the graphs, sorted. */
    public List<String> graphs() {
        return call(() ->
                new GraphPattern("*")
                        .scan(engine.graphs(), Access.OPERATOR, Optional.empty(), PAGE)
                        .map(CatalogEntry::name)
                        .toList());
    }

    /**
     * Deletes a graph. Its name is free at once, and it can be {@linkplain #undeleteGraph
     * undeleted} for seven days.
     *
     * @throws DatabaseException GRAPH_NOT_FOUND; WRONG_STATE once a server has run on the directory
     */
    public void deleteGraph(String name) {
        var _ = call(() -> program.await(program.deleteGraph(program.graph(name).entry())));
    }

    /**
     * Brings a deleted graph back with its branches and history, and returns a session on main.
     *
     * @param nameOrId the id is needed if several deleted graphs had the name
     * @throws DatabaseException GRAPH_NOT_FOUND; ALREADY_EXISTS if another graph has its name
     */
    public Session undeleteGraph(String nameOrId) {
        return session(
                call(() ->
                        program.changeCatalog((tx, change) -> {
                            CatalogEntry graph = deleted(tx.snapshot(), nameOrId);
                            engine.deletion().undelete(tx, change, graph, graph.name());
                            return graph.id().value();
                        })));
    }

    private CatalogEntry deleted(Reader reader, String nameOrId) {
        return engine.deletion()
                .find(reader, Access.OPERATOR, _ -> true, nameOrId)
                .orElseThrow(() -> Program.missing(nameOrId));
    }

    /**
     * Removes the versions of a graph that no branch, tag or retention keeps, and rewrites its
     * files.
     *
     * @throws DatabaseException GRAPH_NOT_FOUND
     */
    public void compactGraph(String name) {
        var _ =
                call(() ->
                        program.await(
                                engine.operations()
                                        .enqueue(
                                                engine.compaction(),
                                                new CompactGraph.Request(
                                                        program.graph(name).id().value()),
                                                program.origin())));
    }

    /**
     * Erases a graph from all files, permanently. An erasure that a crash or {@link #close}
     * interrupts continues at the next start.
     *
     * @param nameOrId a name means a deleted graph only if no graph has it now
     * @throws DatabaseException GRAPH_NOT_FOUND; WRONG_STATE once a server has run on the directory
     */
    public ErasureReport eraseGraph(String nameOrId) {
        return call(() -> {
            Optional<CatalogEntry> live = program.find(nameOrId).map(Graph::entry);
            return report(
                    program.changeCatalog((tx, change) ->
                            engine.deletion()
                                    .purge(
                                            tx,
                                            change,
                                            live.orElseGet(() -> deleted(tx.snapshot(), nameOrId)),
                                            program.origin())));
        });
    }

    /**
     * Erases a node with its relationships from every commit of every branch, and from all files.
     * The erasure reads the whole history and rewrites the files of the graph.
     *
     * @param type the node type; {@code "Node"} in an open graph
     * @param key the values of the type's key; the element id in an open graph
     * @throws DatabaseException as {@link #eraseGraph}; ENTITY_NOT_FOUND
     */
    public ErasureReport eraseNode(String graph, String type, Object... key) {
        var node = RowSelection.of(EntityKey.NodeKey.of(type, key));
        return call(() -> {
            CatalogEntry entry = program.graph(graph).entry();
            String id = new Ids(engine.environment()).body();
            ErasureReport report =
                    report(
                            engine.store()
                                    .transact(tx ->
                                            engine.erase()
                                                    .start(tx, entry, node, id, program.origin())));
            if (report.removed().getOrDefault("row versions", 0L) == 0) {
                throw new DatabaseException(
                        ErrorCode.ENTITY_NOT_FOUND,
                        ("Nothing was erased: no commit of '%s' contains this node."
                                        + " In an open graph, use the node's elementId() as its key.")
                                .formatted(graph));
            }
            return report;
        });
    }

    private ErasureReport report(OperationId erasure) {
        return Operations.output(program.await(erasure), ErasureReport.class).orElseThrow();
    }

    /**
     * Cancels running statements, rolls open transactions back, and releases the directory, also on
     * an interrupted thread. Background work continues at the next start. The call can be repeated.
     *
     * @throws DatabaseException WRONG_STATE if a call is still reading after 30 seconds. The
     *     directory is released when that read ends.
     */
    @Override
    public void close() {
        ApiErrors.run(program::close);
    }
}
