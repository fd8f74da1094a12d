package dev.hedgerow.uploads;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.core.access.Principal;
import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.database.DatabaseOptions;
import dev.hedgerow.database.host.Access;
import dev.hedgerow.database.host.CheckedTransaction;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.Program;
import dev.hedgerow.database.host.VersionControl;
import dev.hedgerow.files.JsonLines;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.RowWriter;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.imports.GraphFormat;
import dev.hedgerow.imports.GraphRows;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.DiskBudget;
import dev.hedgerow.kernel.DiskClaim;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs Cypher scripts in an embedded database of their own, and exports the graph that they leave.
 * So a script reaches no other graph, file or host, and its graph is loaded like that of any other
 * format: in one commit, after a proposal. An instance is the rights of the statements.
 */
final class ScriptSandbox implements Access {
    private static final Duration TIME_MAX = Duration.ofHours(1);
    private static final long STORED_BYTES_MAX = 8L << 30;

    /** For the recent rows of its store, and for its graph, which has files for the rest. */
    private static final long CACHE_BYTES = 16 << 20;

    private static final int NAMES_MAX = 10_000;

    private final Engine engine;
    private final Graph graph;
    private final BooleanSupplier isCancelled;
    private final Deadline deadline;
    private final Cancellation cancellation = new Cancellation();

    private ScriptSandbox(Engine engine, Graph graph, BooleanSupplier isCancelled) {
        this.engine = engine;
        this.graph = graph;
        this.isCancelled = isCancelled;
        this.deadline = engine.environment().clock().deadline(TIME_MAX);
    }

    /**
     * @param host the server's engine. The sandbox takes three quarters of a token's working memory
     *     from the current account, so only a few run at a time.
     * @param folder for the database and the rows
     * @throws HedgerowException ROWS_INVALID with the file and line of the first statement that
     *     fails
     */
    static GraphRows run(
            Engine host,
            Principal caller,
            List<Path> scripts,
            Path folder,
            InputFile.Progress progress,
            BooleanSupplier isCancelled) {
        long bytes = host.queries().load().share() / 4 * 3;
        ResourceAccount account = ResourceAccount.current();
        account.reserve(bytes);
        var options =
                DatabaseOptions.DEFAULT
                        .withGraphBytes(CACHE_BYTES)
                        .withWorkingBytes(Math.max(CACHE_BYTES, bytes - 2 * CACHE_BYTES))
                        .withThreads(1)
                        .withTimeout(TIME_MAX)
                        .withActor("import");
        Path data = folder.resolve("database");
        return account.offCpu(() ->
                ResourceAccount.UNLIMITED.bind(() -> {
                    try (var database = Program.open(data, options, host.environment())) {
                        DiskBudget.of(data).chargeToBoundClaim();
                        var sandbox =
                                new ScriptSandbox(
                                        database.engine(),
                                        database.graph(
                                                database.createGraph("script", Schemas.OPEN)
                                                        .value()),
                                        isCancelled);
                        return host.queries()
                                .running()
                                .during(
                                        caller.tenant(),
                                        caller.actor(),
                                        caller.account(),
                                        sandbox.graph.id(),
                                        "// the import of " + scripts.getFirst().getFileName(),
                                        sandbox.cancellation,
                                        () ->
                                                sandbox.run(
                                                        scripts,
                                                        progress,
                                                        folder.resolve("export.jsonl")));
                    } finally {
                        DurableFiles.delete(data);
                    }
                }));
    }

    private GraphRows run(List<Path> scripts, InputFile.Progress progress, Path rows) {
        var notes = new ArrayList<String>();
        scripts.forEach(script ->
                GraphFormat.statements(
                        script, progress, text -> execute(text, _ -> {}), notes::add));
        GraphRows read = export(rows, notes);
        if (read.labels().containsKey("UNIQUE IMPORT LABEL")) {
            throw HedgerowException.of(
                    Failure.ROWS_INVALID,
                    "%s is truncated: it ends before the apoc.export statement that removes `UNIQUE IMPORT LABEL`"
                            .formatted(scripts.getLast().getFileName()));
        }
        return read;
    }

    private void execute(String cypher, Consumer<List<@Nullable Object>> rows) {
        var settings =
                new CheckedTransaction.Settings(
                        true, false, false, Optional.empty(), Optional.empty(), cancellation);
        try (var transaction =
                new CheckedTransaction(TRUSTED, engine, this, graph, ViewAddress.MAIN, settings)) {
            check();
            var _ =
                    transaction.read(
                            transaction.run(cypher, Map.of(), TIME_MAX),
                            page -> page.forEach(rows));
        }
    }

    private GraphRows export(Path file, List<String> notes) {
        try (GraphView view = graph.view(ViewAddress.MAIN);
                var writer =
                        new RowWriter(
                                new BufferedOutputStream(DiskClaim.create(file)),
                                "the rows of the script")) {
            var _ = view.export(writer);
            Map<String, Long> all =
                    counts(
                            "UNWIND [['nodes', COUNT { () }], ['relationships', COUNT { ()-->() }]] AS each RETURN each[0], each[1]");
            return new GraphRows(
                    GraphFormat.CYPHER.title(),
                    all.getOrDefault("nodes", 0L),
                    all.getOrDefault("relationships", 0L),
                    counts("MATCH (n) UNWIND labels(n) AS name RETURN name, count(*)"),
                    counts("MATCH ()-[r]->() RETURN type(r), count(*)"),
                    notes,
                    Optional.empty(),
                    view.schema(),
                    () ->
                            List.of(
                                    JsonLines.of(
                                            RowSource.bytes(file),
                                            "the graph of the script",
                                            OptionalLong.of(file.toFile().length()))));
        } catch (IOException e) {
            throw HedgerowException.ofFile(
                    e, "Cannot write the imported script's rows to a temporary file on the server");
        }
    }

    private Map<String, Long> counts(String cypher) {
        var counts = new TreeMap<String, Long>();
        execute(
                cypher + " LIMIT " + (NAMES_MAX + 1),
                row ->
                        counts.put(
                                String.valueOf(row.getFirst()),
                                (Long) Objects.requireNonNull(row.getLast())));
        if (counts.size() > NAMES_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The import exceeds the limit of %,d labels or relationship types"
                            .formatted(NAMES_MAX));
        }
        return counts;
    }

    /** The watchdog of transactions calls it too, which ends a long statement. */
    private void check() {
        if (isCancelled.getAsBoolean() || cancellation.isRequested()) {
            throw HedgerowException.of(Failure.WRONG_STATE, "The import was cancelled");
        }
        if (deadline.passed(engine.environment().clock())
                || engine.store().bytes() > STORED_BYTES_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The imported script exceeded its limit of one hour or 8 GiB: create a graph, and run"
                            + " the script with 'hedgerow shell'");
        }
    }

    @Override
    public Origin origin() {
        return Origin.of("import", OPERATOR);
    }

    @Override
    public String account() {
        return "import";
    }

    @Override
    public Optional<String> commitKey() {
        return Optional.empty();
    }

    @Override
    public void checkRead(Reader reader, Graph read) {
        check();
    }

    @Override
    public void checkCommit(GraphId id, String branch) {
        check();
    }

    @Override
    public void confirmCommit(Transaction tx, Graph committed, String branch) {
        // the database is its own
    }

    @Override
    public void checkSchemaChange(GraphId id, String branch, boolean addsRule) {
        check();
    }

    @Override
    public Dbms.Catalog catalog() {
        throw Dbms.refused();
    }

    @Override
    public VersionControl versionControl(Graph of) {
        throw HedgerowException.of(
                Failure.FORBIDDEN,
                "An imported script cannot use branches or history. Remove those statements, or run the script with 'hedgerow shell'.");
    }
}
