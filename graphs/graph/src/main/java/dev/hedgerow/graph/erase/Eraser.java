package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.ErasurePreview;
import dev.hedgerow.graph.RowSelection;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.commit.CheckOptions;
import dev.hedgerow.graph.commit.CheckedChanges;
import dev.hedgerow.graph.commit.TargetBranch;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitWriter;
import dev.hedgerow.graph.storage.ErasedNodes;
import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.graph.write.ChangeSet;
import dev.hedgerow.graph.write.ChangeSetReader;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** One erasure of a graph, from its plan to its record in the log. */
public final class Eraser {
    /** A writer that keeps writing the erased data again would cause passes without end. */
    private static final int PASSES_MAX = 10;

    /** The number of relationships that one commit deletes. */
    private static final int EDGES_MAX = 5_000;

    /** The number of nodes that one commit deletes. */
    private static final int NODES_MAX = 500;

    private final GraphContext graph;
    private final String id;

    /**
     * @param id unique in the graph
     */
    public Eraser(GraphContext graph, String id) {
        this.graph = graph;
        this.id = id;
    }

    /** Stores that rows are to be erased. Returns a description without their keys. */
    public String plan(Transaction tx, RowSelection rows) {
        return plan(tx, new SelectedRows(graph, tx.snapshot()).subject(rows));
    }

    /** See {@code Erasure.preview}. */
    public ErasurePreview preview(RowSelection rows, Consumer<Consumer<String>> otherTexts) {
        Subject subject =
                graph.store().transact(tx -> new SelectedRows(graph, tx.snapshot()).subject(rows));
        var stored =
                new StoredRows(
                        graph,
                        graph.store()
                                .versions()
                                .settle(_ -> ResourceAccount.current().checkpoint()));
        TypeHistory schemas = schemas();
        Subject whole = new NodeIdentity(graph, schemas).complete(subject, stored);
        var _ = deletable(whole);
        return new ErasureDryRun(graph, schemas, stored, whole).find(otherTexts);
    }

    /** See {@code Erasure.search}. */
    public boolean search(Subject planned, LongConsumer progress, Consumer<String> waiting) {
        if (!planned.erasesSingleRows()) {
            return true;
        }
        var stored = new StoredRows(graph, graph.store().versions().settle(waiting));
        Subject subject = withAllKeys(planned, stored, progress);
        Traces traces = traces(subject);
        return hasBegun(subject)
                || Stream.<Ref>concat(subject.nodes().stream(), subject.edges().stream())
                        .anyMatch(row -> stored.of(row).findAny().isPresent())
                || !new EarlierValues(graph, schemas(), stored, subject.earlier()).isEmpty()
                || (traces.erasesSingleRows()
                        && stored.spaces().stream()
                                .anyMatch(space -> LogScrubber.lists(space, stored, traces)));
    }

    /**
     * Whether this erasure has removed versions, or an earlier one has erased one of its nodes. It
     * must then run even without rows, to complete what is left, such as a locked archive.
     */
    private boolean hasBegun(Subject subject) {
        try (var now = graph.store().snapshot()) {
            return now.stream(ErasureKeys.removed(graph.id(), id)).iterator().hasNext()
                    || (!subject.mayReturn()
                            && subject.nodes().stream()
                                    .anyMatch(new ErasedNodes(now, graph.id())::has));
        }
    }

    /** See {@code Erasure.abandon}. */
    public long abandon(Transaction tx, CommitTimestamp upTo) {
        var erased = new ErasedNodes(tx, graph.id());
        List<NodeRef> returning =
                subject(tx).filter(Subject::mayReturn).stream()
                        .flatMap(each -> each.nodes().stream())
                        .filter(erased::has)
                        .toList();
        returning.forEach(node -> tx.delete(erased.key(node)));
        List<Key> values =
                subject(tx).filter(Subject::mayReturn).stream()
                        .flatMap(each -> each.earlier().stream())
                        .flatMap(each -> erased.values(each.row()).stream())
                        .toList();
        values.forEach(tx::delete);
        tx.erase(ErasureKeys.subject(graph.id(), id), upTo);
        return (long) returning.size() + values.size();
    }

    /** See {@code Erasure.plan}. */
    public Optional<String> plan(Transaction tx, String branch, List<SchemaStep> steps) {
        refuse(
                obstacles(tx, branch, steps),
                "The values cannot be erased, and nothing was changed");
        return new DroppedParts(graph, schemas()).of(steps).map(subject -> plan(tx, subject));
    }

    /** See {@code Erasure.obstacles}. */
    public List<Violation> obstacles(Reader reader, String branch, List<SchemaStep> steps) {
        var dropped = new DroppedParts(graph, schemas());
        return dropped.of(steps)
                .map(subject -> dropped.obstacles(reader, subject, Optional.of(branch)))
                .orElse(List.of());
    }

    /** See {@code Erasure.check}. */
    public void check(Reader reader) {
        subject(reader)
                .ifPresent(subject ->
                        refuse(
                                new DroppedParts(graph, schemas())
                                        .obstacles(reader, subject, Optional.empty()),
                                "Nothing was erased"));
    }

    private static void refuse(List<Violation> obstacles, String outcome) {
        if (!obstacles.isEmpty()) {
            throw HedgerowException.refused(
                    Failure.SCHEMA_INVALID,
                    "%s. %s".formatted(outcome, obstacles.getFirst()),
                    obstacles);
        }
    }

    /** Stores a subject, and returns its description. */
    public String plan(Transaction tx, Subject subject) {
        tx.put(ErasureKeys.subject(graph.id(), id), subject.encode());
        return subject.description();
    }

    /** Empty after {@link #finish}. */
    public Optional<Subject> subject() {
        try (var now = graph.store().snapshot()) {
            return subject(now);
        }
    }

    private Optional<Subject> subject(Reader reader) {
        return reader.get(ErasureKeys.subject(graph.id(), id))
                .map(entry -> Subject.decode(entry.tuple()));
    }

    public Traces traces(Subject subject) {
        return new Traces(subject, schemas());
    }

    private TypeHistory schemas() {
        try (var now = graph.store().snapshot()) {
            return new TypeHistory(now, graph);
        }
    }

    /**
     * Removes the subject from all branches and commits. Can be repeated.
     *
     * @param progress receives the number of versions that the current pass has read
     * @throws HedgerowException ROWS_INVALID if the schema of a branch does not allow the deletion
     *     of the node; LOCKED while a bulk load writes to the graph
     */
    public void run(
            Subject planned, String actor, LongConsumer progress, Consumer<String> waiting) {
        for (Optional<Subject> next = Optional.of(planned); next.isPresent(); ) {
            var stored = new StoredRows(graph, graph.store().versions().settle(waiting));
            Subject subject = withAllKeys(next.get(), stored, progress);
            // Keys and names are stored first, because the rows that have them will be gone.
            var _ = graph.store().transact(tx -> plan(tx, subject));
            updateImportBans(subject, stored);
            new EarlierValues(graph, schemas(), stored, subject.earlier())
                    .updateImportBans(subject.mayReturn());
            scrub(subject, actor, progress, waiting);
            next = subject.next();
        }
    }

    /**
     * Bans imports and pushes from creating the nodes again, or lifts that ban. It must run before
     * the rows are erased, because it derives ids from their values.
     */
    private void updateImportBans(Subject subject, StoredRows stored) {
        TypeHistory schemas = schemas();
        RowMapper rows = graph.rows(schemas.versions().getLast().version());
        Stream<NodeRef> nodes = subject.nodes().stream();
        if (rows.schema().isOpen()) {
            var unified = new UnifiedNodes(rows, schemas, stored);
            nodes =
                    nodes.filter(node -> rows.of(node).isOpen())
                            .flatMap(node ->
                                    Stream.concat(Stream.of(node), unified.derivedIds(node)));
        }
        nodes.distinct()
                .gather(Gatherers.windowFixed(NODES_MAX))
                .forEach(some ->
                        graph.store()
                                .transact(tx -> {
                                    var erased = new ErasedNodes(tx.snapshot(), graph.id());
                                    for (NodeRef node : some) {
                                        if (subject.mayReturn()) {
                                            tx.delete(erased.key(node));
                                        } else {
                                            tx.put(erased.key(node), Tuple.of());
                                        }
                                    }
                                    return some;
                                }));
    }

    private void scrub(
            Subject subject, String actor, LongConsumer progress, Consumer<String> waiting) {
        var _ =
                graph.store()
                        .transact(tx -> {
                            subject.properties()
                                    .forEach(each ->
                                            ErasedRows.markProperty(
                                                    tx, graph.id(), each.type(), each.number()));
                            return true;
                        });
        for (int pass = 0; pass < PASSES_MAX; pass++) {
            boolean wasAtAHead = deleteAtHeads(subject, actor);
            graph.store().transact(this::abortWriters);
            var edits = new Edits(graph, id, subject.erasesSingleRows());
            CommitTimestamp upTo = graph.store().versions().settle(waiting);
            var earlier =
                    new EarlierValues(
                            graph, schemas(), new StoredRows(graph, upTo), subject.earlier());
            if (!new ScrubPass(graph, traces(subject), earlier, edits, upTo, progress)
                            .run(message(subject))
                    && !wasAtAHead) {
                return;
            }
            if (subject.nodes().size() > NODES_MAX) {
                // Each read near an erased key would skip the RocksDB tombstones of all following
                // ones, so the next pass would take quadratic time.
                var _ = graph.store().versions().compact(GraphKeys.all(graph.id()), waiting);
            }
        }
        throw HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "Cannot erase %s: a concurrent writer keeps recreating it. Stop that writer and try again"
                        .formatted(subject.description()));
    }

    private Subject withAllKeys(Subject planned, StoredRows stored, LongConsumer progress) {
        if (!planned.erasesSingleRows()) {
            return planned;
        }
        var identity = new NodeIdentity(graph, schemas());
        return planned.batch().isPresent()
                ? identity.select(planned, stored, progress)
                : identity.complete(planned, stored);
    }

    private static String message(Subject subject) {
        return "erase " + subject.description();
    }

    private List<String> branchNames(Reader reader) {
        var names = new ArrayList<String>();
        reader.stream(GraphKeys.branches(graph.id()))
                .forEach(entry -> names.add(entry.key().tuple().string(2)));
        return names;
    }

    /**
     * Makes running writers begin again, because they can have read what the last pass has removed.
     * It fails with LOCKED while a bulk load runs.
     */
    private boolean abortWriters(Transaction tx) {
        for (String name : branchNames(tx)) {
            tx.addWriteConflict(GraphKeys.branch(graph.id(), name));
            var space =
                    new BranchKeys(graph.id(), BranchRecord.read(tx, graph.id(), name).number());
            tx.erase(space.chunk(CommitTimestamp.ZERO, 0), CommitTimestamp.ZERO);
        }
        return true;
    }

    /**
     * Groups the rows into one list for each deleting commit, and checks that every branch allows
     * the deletions.
     */
    private List<List<Ref>> deletable(Subject subject) {
        List<Ref> all =
                Stream.<Ref>concat(subject.nodes().stream(), subject.edges().stream()).toList();
        // rows can depend on each other, so those of a query go together
        List<List<Ref>> groups =
                all.stream()
                        .gather(
                                Gatherers.windowFixed(
                                        subject.batch().isPresent()
                                                ? NODES_MAX
                                                : Math.max(1, all.size())))
                        .toList();
        // a branch that forbids the deletion is found before another one has lost the node
        for (List<Ref> nodes : groups) {
            for (String name : graph.store().transact(this::branchNames)) {
                var _ = graph.store().transact(tx -> deletion(tx, name, nodes).isPresent());
            }
        }
        return groups;
    }

    private boolean deleteAtHeads(Subject subject, String actor) {
        boolean hasDeleted = false;
        for (List<Ref> nodes : deletable(subject)) {
            for (String name : graph.store().transact(this::branchNames)) {
                while (graph.store()
                        .transact(tx -> delete(tx, name, nodes, message(subject), actor))) {
                    hasDeleted = true;
                }
            }
        }
        return hasDeleted;
    }

    /**
     * Commits the deletion of the nodes, or of a part of their relationships. False if none exists.
     */
    private boolean delete(
            Transaction tx, String name, List<Ref> nodes, String message, String actor) {
        Optional<CheckedChanges> deletion = deletion(tx, name, nodes);
        if (deletion.isPresent()) {
            int version = BranchRecord.read(tx, graph.id(), name).schemaVersion();
            deletion.orElseThrow()
                    .publish(tx, new CommitCodec.Head(actor, message, Optional.empty(), version));
        }
        return deletion.isPresent();
    }

    /** Checked against the schema of the branch, and not yet written. */
    private Optional<CheckedChanges> deletion(Transaction tx, String name, List<Ref> nodes) {
        BranchRecord branch = BranchRecord.find(tx, graph.id(), name).orElse(null);
        if (branch == null) {
            return Optional.empty();
        }
        RowMapper rows = graph.rows(branch);
        BranchOverlay layers = BranchOverlay.of(graph, branch, tx);
        var changes = new ChangeSet(rows.schema());
        var reader = new ChangeSetReader(layers, changes, rows);
        var present = new ArrayList<NodeRef>();
        var edges = new LinkedHashSet<EdgeRef>();
        for (Ref row : nodes) {
            if (rows.schema().find(row.type()).isPresent()
                    && layers.get(space -> space.row(row)).isPresent()) {
                switch (row) {
                    case NodeRef node -> present.add(node);
                    case EdgeRef edge -> edges.add(edge);
                }
            }
        }
        if (present.isEmpty() && edges.isEmpty()) {
            return Optional.empty();
        }
        for (int i = 0; i < present.size() && edges.size() <= EDGES_MAX; i++) {
            edges.addAll(reader.edgesOf(present.get(i)));
        }
        edges.stream().limit(EDGES_MAX).forEach(edge -> changes.set(reader.take(edge, name), null));
        if (edges.size() <= EDGES_MAX) {
            present.forEach(node -> changes.set(reader.take(node, name), null));
        }

        var violations = new Violations(WriteOutcome.VIOLATIONS_MAX);
        CheckedChanges checked =
                changes.check(
                        graph,
                        TargetBranch.byKey(tx, branch, layers, rows),
                        violations,
                        CheckOptions.derived(CheckOptions.NewRules.NONE));
        if (!violations.isEmpty()) {
            throw HedgerowException.refused(
                    Failure.ROWS_INVALID,
                    "The branch '%s' does not allow the deletion of these rows: %s. Delete them first, in the database if a source owns them, or erase only their earlier values"
                            .formatted(name, violations.first().getFirst()),
                    violations.first());
        }
        return Optional.of(checked);
    }

    /**
     * Records the erasure in the log of main, and erases the subject itself, also where a failed
     * erasure of the same node has left it.
     *
     * @param upTo from {@link Store.Versions#settle}
     * @return the numbers of removed versions by kind
     */
    public Map<String, Long> finish(Transaction tx, String actor, CommitTimestamp upTo) {
        var removed = new TreeMap<String, Long>();
        Subject subject = subject(tx).orElse(null);
        if (subject == null) {
            return removed;
        }
        for (Reader.Entry entry : tx.stream(ErasureKeys.removed(graph.id(), id))) {
            removed.put(entry.key().tuple().string(3), Transaction.counter(entry));
            tx.delete(entry.key());
        }
        for (Reader.Entry entry : tx.snapshot().stream(ErasureKeys.subjects(graph.id()))) {
            if (entry.key().equals(ErasureKeys.subject(graph.id(), id))
                    || !Collections.disjoint(
                            Subject.decode(entry.tuple()).nodes(), subject.nodes())) {
                tx.erase(entry.key(), upTo);
            }
        }
        BranchRecord main = BranchRecord.read(tx, graph.id(), Branch.MAIN);
        var head =
                new CommitCodec.Head(
                        actor,
                        "erased " + subject.description() + " from all history",
                        Optional.empty(),
                        main.schemaVersion());
        new CommitWriter(graph, tx, new BranchKeys(graph.id(), main.number()))
                .write(head, Counts.NONE, List.of());
        ErasedRows.nextEpoch(tx, graph.id());
        return removed;
    }
}
