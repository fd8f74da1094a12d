package dev.hedgerow.sources;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.MappedTables;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.connectors.TableRows;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.WriteRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.sources.SourceStore.Checkpoint;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One graph of a feed, while the log continues its checkpoint. One thread at a time uses it. */
final class Subscriber {
    /** A larger batch is a load, which chooses between a transaction and bulk ingestion. */
    private static final int MUTATION_ROWS_MAX = 2_000;

    /**
     * What the graph needs of the log of a table.
     *
     * @param filter of the rows that it gets; empty for all
     * @param watchesAllRows whether a query depends on the other rows too
     */
    record Interest(List<String> key, Optional<Database.Filter> filter, boolean watchesAllRows) {}

    private final SourceContext context;
    private final String id;
    private final Graph graph;
    private final SourceStore.Settings settings;
    private final Map<String, ChangeLog.Layout> layouts;
    private final Map<String, TableRows> tables = new LinkedHashMap<>();
    private final List<ChangeLog.Change> batch = new ArrayList<>();
    private final MappedTables mapping;
    private final Map<String, Interest> interests = new LinkedHashMap<>();

    /** The queries that the batch makes stale, from {@link #batchStart} on. */
    private final Set<String> stale = new TreeSet<>();

    private long batchStart = Long.MAX_VALUE;
    private Optional<String> invalid = Optional.empty();
    private final long until;
    private Checkpoint checkpoint;
    private boolean isProven;
    private boolean hasDiverged;

    /** The head of the log when it joined, at which its backlog ends. */
    private long head = Long.MAX_VALUE;

    Subscriber(SourceContext context, Reader reader, String id) {
        this.context = context;
        this.id = id;
        this.graph = context.core().graphs().open(new GraphId(id));
        this.settings = SourceStore.require(SourceStore.SETTINGS, reader, id);
        this.checkpoint = SourceStore.require(SourceStore.CHECKPOINT, reader, id);
        this.until = SourceStore.followsUntil(reader, id, checkpoint);
        SourceStore.Definition definition = SourceStore.require(SourceStore.DEFINITION, reader, id);
        this.layouts = definition.layouts();
        Set<String> skipped = SourceStore.skipped(reader, id);
        this.mapping = new MappedTables(definition.tables());
        mapping.tables()
                .forEach(each ->
                        tables.put(
                                each.table(), new TableRows(each, skipped, context.expressions())));
        mapping.watched().forEach(each -> interests.put(each, interest(each)));
    }

    private Interest interest(String table) {
        boolean watchesAllRows =
                mapping.queries().stream()
                        .anyMatch(each -> each.reads().contains(new TableMap.Read(table, true)));
        TableRows followed = tables.get(table);
        return followed == null
                ? new Interest(
                        List.of(),
                        settings.tenant()
                                .filter(_ -> !watchesAllRows)
                                .map(each -> new Database.Filter(List.of(), each)),
                        false)
                : new Interest(
                        followed.table().key(),
                        settings.tenant().flatMap(each -> mapping.filter(followed.table(), each)),
                        watchesAllRows);
    }

    String id() {
        return id;
    }

    Checkpoint checkpoint() {
        return checkpoint;
    }

    long position() {
        return checkpoint.position();
    }

    void join(long head) {
        this.head = head;
    }

    boolean isProven() {
        return isProven;
    }

    /** Takes the verdict of {@link Continuity}. */
    void setContinuity(boolean continues) {
        isProven = continues;
        hasDiverged = !continues;
    }

    boolean hasDiverged() {
        return hasDiverged;
    }

    /** By table. */
    Map<String, Interest> interests() {
        return interests;
    }

    private TableRows rows(String table) {
        return Objects.requireNonNull(tables.get(table));
    }

    boolean hasWork() {
        return !batch.isEmpty() || !stale.isEmpty() || isInvalid();
    }

    boolean isInvalid() {
        return invalid.isPresent() || hasDiverged;
    }

    /** Whether it must store a checkpoint at a position, even if no row has changed. */
    boolean needsCheckpoint(long position, ChangeLog.Identity server) {
        return isProven
                && (position >= until
                        || (position >= head && checkpoint.backlog().isPresent())
                        || !checkpoint.witness().orElseThrow().server().equals(server));
    }

    void add(long commit, ChangeLog.Change change) {
        if (!tables.containsKey(change.table())) {
            markQueriesStale(commit, change.table(), true);
            return;
        }
        if (!needsCommit(commit)) {
            return;
        }
        batchStart = Math.min(batchStart, commit);
        if (!change.after().stream().allMatch(rows(change.table())::knows)) {
            invalidate(commit, change.table() + " has a new column");
        }
        batch.add(change);
    }

    private boolean needsCommit(long commit) {
        return commit >= checkpoint.position() && commit < until;
    }

    /**
     * Marks the queries that depend on a changed row.
     *
     * @param canBeOwn whether it can be a row of the graph's tenant
     */
    void markQueriesStale(long commit, String table, boolean canBeOwn) {
        if (needsCommit(commit)) {
            for (TableMap query : mapping.queries()) {
                if (query.reads().stream()
                        .anyMatch(each ->
                                each.table().equals(table) && (canBeOwn || each.allRows()))) {
                    batchStart = Math.min(batchStart, commit);
                    stale.add(query.table());
                }
            }
        }
    }

    /** Handles a transaction for which the log does not say how it has changed a table. */
    void onUnknownChanges(long commit, String table, String reason) {
        if (tables.containsKey(table)) {
            invalidate(commit, table + " " + reason);
        } else {
            markQueriesStale(commit, table, true);
        }
    }

    /**
     * A row has come from another tenant, or has gone to one. The log does not repeat its children.
     */
    void onRowMoved(long commit, String table) {
        if (mapping.isParent(table)) {
            invalidate(commit, NetChanges.movedRowReason(table));
        }
    }

    /** Compares what the log says about a table with the snapshot. */
    void compare(long commit, String table, String columns) {
        ChangeLog.Layout layout = layouts.get(table);
        if (layout == null || !layout.columns().equals(columns)) {
            invalidate(commit, table + " was altered");
        }
    }

    /** The same with a catalog that is newer than the snapshot. */
    void compare(Map<String, ChangeLog.Layout> catalog) {
        interests.keySet().stream()
                .filter(table ->
                        !catalog.containsKey(table)
                                || !catalog.get(table).equals(layouts.get(table)))
                .forEach(table -> invalidate(Long.MAX_VALUE, table + " was altered"));
    }

    void invalidate(long commit, String reason) {
        if (commit >= checkpoint.position() && invalid.isEmpty()) {
            invalid = Optional.of(reason);
        }
    }

    /** Commits its batch, or asks for a snapshot. Returns whether it still follows. */
    boolean commit(
            long reached,
            Continuity continuity,
            BiFunction<ValueType, Object, @Nullable Object> values) {
        List<Row> rows = isInvalid() || batch.isEmpty() ? List.of() : net(values);
        batch.clear();
        if (isInvalid()) {
            leave();
            return false;
        }
        long position = Math.min(reached, until);
        if (!rows.isEmpty()) {
            commit(rows, position, continuity);
        } else if (!stale.isEmpty()) {
            idle(position, continuity);
        }
        stale.clear();
        batchStart = Long.MAX_VALUE;
        return true;
    }

    private void commit(List<Row> rows, long position, Continuity continuity) {
        var next = new AtomicReference<>(checkpoint);
        Consumer<Transaction> advance =
                tx -> {
                    context.checkMayCommit(tx, graph, settings.allowProtected());
                    next.set(advance(tx, position, continuity, tx.stamp()));
                };
        String message = "follow to " + settings.position(position);
        WriteOutcome.Committed written =
                write(CommitPolicy.ofSource(advance), rows, message).orThrow();
        if (written.counts().total() > 0) {
            checkpoint = Objects.requireNonNull(next.get());
            context.commits().increment();
        } else {
            idle(position, continuity);
        }
    }

    /** Asks for a snapshot, because it {@link #isInvalid}. */
    void leave() {
        context.write(tx -> {
            fence(tx);
            if (hasDiverged) {
                SourceStore.recordDivergence(tx, id, context.now());
            } else {
                SourceStore.loseLog(tx, id, invalid.orElseThrow(), context.now());
            }
        });
    }

    private List<Row> net(BiFunction<ValueType, Object, @Nullable Object> values) {
        try (GraphView view = graph.view(ViewAddress.MAIN)) {
            var net = new NetChanges(view, mapping, tables, settings.tenant().isPresent());
            for (ChangeLog.Change change : batch) {
                TableRows table = rows(change.table());
                net.add(
                        table,
                        change.before().map(cells -> table.values(cells, values)),
                        change.after().map(cells -> table.values(cells, values)),
                        change.isInsert());
            }
            net.obstacle().ifPresent(reason -> invalidate(Long.MAX_VALUE, reason));
            if (isInvalid()) {
                return List.of();
            }
            if (!mapping.queries().isEmpty()) {
                net.changedTables().forEach(table -> markQueriesStale(batchStart, table, true));
            }
            return net.rows();
        }
    }

    private WriteOutcome write(CommitPolicy policy, List<Row> rows, String message) {
        try {
            if (rows.size() <= MUTATION_ROWS_MAX) {
                return graph.write(
                        policy,
                        WriteRequest.of(Branch.MAIN, rows, SourceContext.ACTOR).message(message));
            }
        } catch (HedgerowException e) {
            // long values, or deleted nodes with many relationships
            if (e.failure() != Failure.LIMIT_EXCEEDED) {
                throw e;
            }
        }
        return graph.load(
                policy,
                new LoadRequest(
                        Branch.MAIN,
                        List.of(RowSource.of("log", rows)),
                        message,
                        SourceContext.ACTOR,
                        Optional.empty(),
                        (_, _) -> {}));
    }

    /** Stores that the log has no further change of the graph before a position. */
    void idle(long reached, Continuity continuity) {
        long position = Math.min(reached, until);
        if (isProven
                && position >= checkpoint.position()
                && (position > checkpoint.position()
                        || needsCheckpoint(position, continuity.server()))) {
            checkpoint =
                    context.core()
                            .store()
                            .transact(
                                    tx -> advance(tx, position, continuity, checkpoint.changed()));
        }
    }

    boolean canGrant() {
        return isProven && until == Long.MAX_VALUE;
    }

    /** Stores the checkpoint for which a reader waits. */
    void storeAwaitedCheckpoint(long reached, Continuity continuity) {
        checkpoint =
                context.core()
                        .store()
                        .transact(tx -> {
                            SourceStore.WISHES.delete(tx, id);
                            return reached > checkpoint.position()
                                    ? advance(tx, reached, continuity, checkpoint.changed())
                                    : checkpoint;
                        });
    }

    private Checkpoint advance(
            Transaction tx, long position, Continuity continuity, CommitTimestamp changed) {
        assert isProven : "a commit of an unproven history";
        fence(tx);
        StaleQueries.mark(tx, id, stale, batchStart, context.now(), settings.quiet());
        return SourceStore.CHECKPOINT.put(
                tx,
                id,
                new Checkpoint(
                        checkpoint.demand(),
                        position,
                        changed,
                        checkpoint.witness().map(each -> continuity.advance(each, position)),
                        checkpoint.backlog().filter(_ -> position < head)));
    }

    boolean isCurrent(Reader reader) {
        return SourceStore.CHECKPOINT.find(reader, id).equals(Optional.of(checkpoint))
                && SourceStore.followsUntil(reader, id, checkpoint) == until;
    }

    private void fence(Transaction tx) {
        if (!isCurrent(tx)) {
            throw SourceContext.superseded();
        }
    }
}
