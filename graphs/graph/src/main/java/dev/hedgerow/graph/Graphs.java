package dev.hedgerow.graph;

import dev.hedgerow.graph.Branch.Rules;
import dev.hedgerow.graph.archive.DumpPart;
import dev.hedgerow.graph.archive.DumpWriter;
import dev.hedgerow.graph.archive.StagedDump;
import dev.hedgerow.graph.archive.StagedFork;
import dev.hedgerow.graph.archive.StagedGraph;
import dev.hedgerow.graph.archive.UnlistedGraph;
import dev.hedgerow.graph.branch.Branches;
import dev.hedgerow.graph.branch.Ownership;
import dev.hedgerow.graph.erase.VectorSweep;
import dev.hedgerow.graph.storage.Ancestry;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchName;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitWriter;
import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.HiddenMarks;
import dev.hedgerow.graph.storage.KeySummaries;
import dev.hedgerow.graph.storage.SchemaVersions;
import dev.hedgerow.graph.storage.StoredVectors;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.ReadCache;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Creates, finds and renames graphs; {@link DeletedGraphs} deletes them. A name is unique in its
 * tenant, and an id is never reused. A method with a {@link Transaction} joins that transaction.
 */
public final class Graphs {
    /** The catalog field that names the cell to which the graph has moved. */
    static final String CELL = "cell";

    /** The catalog field with the timestamp at which the graph was deleted or moved away. */
    static final String REMOVED = "removed";

    /** How long a request that was routed before a move can still arrive. */
    private static final Duration ROUTED_MAX = Duration.ofMinutes(20);

    private final Store store;
    private final Environment environment;
    private final Ids ids;
    private final LoadRequest.Limits loads;
    private final SchemaVersions schemas;
    private final Ancestry ancestry;
    private final KeySummaries summaries;
    private final ReadCache<Name, Optional<CatalogEntry>> named;
    private final DerivedValues derived = new DerivedValues();
    private final UsageCounters usage = new UsageCounters();
    private volatile BiConsumer<GraphId, String> writes = (_, _) -> {};
    private volatile Consumer<GraphId> uses = _ -> {};
    private volatile FirstLoad.Host firstLoads = FirstLoad.Host.NONE;
    private volatile Branch.Backfills backfills = (_, _, _) -> {};
    private volatile EntityIndex.Source indexes = EntityIndex.Source.NONE;

    private record Name(String tenant, String nameOrId) {}

    /** A catalog that sorts large loads in the system's temporary folder. */
    public Graphs(Store store, Environment environment) {
        this(store, environment, LoadRequest.Limits.temporary());
    }

    /** A catalog whose schema changes can cast values, but not compute them. */
    public Graphs(Store store, Environment environment, LoadRequest.Limits loads) {
        this(store, environment, loads, Schemas.Expressions.NONE);
    }

    public Graphs(
            Store store,
            Environment environment,
            LoadRequest.Limits loads,
            Schemas.Expressions expressions) {
        this.schemas = new SchemaVersions(expressions);
        this.ancestry = new Ancestry(store);
        this.named = new ReadCache<>(store);
        this.summaries = new KeySummaries(environment.clock(), HeapBudget.LAYERS.bytes());
        this.loads = loads;
        this.store = store;
        this.environment = environment.withTime(store::time);
        this.ids = new Ids(this.environment);
    }

    /** The compiler of {@code @convert}. */
    public Schemas.Expressions expressions() {
        return schemas.expressions();
    }

    /**
     * Creates a graph with the branch main, whose first commit is the creation.
     *
     * @throws HedgerowException SCHEMA_INVALID with every error of the schema; ALREADY_EXISTS
     */
    public Graph create(CreateGraph request) {
        Schema schema = schema(request);
        return open(store.<GraphId>transact(tx -> create(tx, request, schema, Rules.NONE)));
    }

    /** Creates a graph like {@link #create(CreateGraph)}, in the caller's transaction. */
    public GraphId create(Transaction tx, CreateGraph request, Rules main) {
        return create(tx, request, schema(request), main);
    }

    private static Schema schema(CreateGraph request) {
        checkedName(request.name());
        BranchName.checked("tenant", request.tenant());
        return Schemas.parse(request.source(), request.schema());
    }

    private GraphId create(Transaction tx, CreateGraph request, Schema schema, Rules main) {
        GraphId id = ids.graph();
        register(
                tx,
                new CatalogEntry(
                        id,
                        request.tenant(),
                        request.name(),
                        NamedFields.THIS_COMMIT,
                        request.actor(),
                        List.of()));
        Schema first = schema.isOpen() ? schema.seeded(ids.body() + ids.body()) : schema;
        createMain(tx, context(id).with(CommitPolicy.TRUSTED), first, request.actor(), main);
        return id;
    }

    private static void createMain(
            Transaction tx, GraphContext graph, Schema schema, String actor, Rules main) {
        Branches.createMain(tx, graph, schema, actor, main);
        var head = new CommitCodec.Head(actor, "create graph", Optional.empty(), schema.version());
        new CommitWriter(graph, tx, new BranchKeys(graph.id(), BranchRecord.MAIN))
                .write(head, Counts.NONE, List.of());
    }

    /**
     * Creates an {@linkplain UnlistedGraphs unlisted} graph. The caller writes it, fills its
     * indexes, and {@linkplain #stage stages} it.
     *
     * @param seed of an open graph's derived ids; random if empty
     */
    public Graph createUnlisted(
            CommitPolicy policy,
            String tenant,
            String name,
            String actor,
            Schema schema,
            Optional<String> seed) {
        GraphId id = ids.graph();
        Schema first = schema.seeded(seed.orElseGet(() -> ids.body() + ids.body()));
        CatalogEntry entry =
                store.transact(tx -> {
                    createMain(tx, context(id).with(policy), first, actor, Rules.NONE);
                    var mark = new CatalogEntry(id, tenant, name, tx.stamp(), actor, List.of());
                    tx.put(GraphKeys.unlisted(id), encode(mark).tuple());
                    return mark;
                });
        return new Graph(context(id).quiet(), entry);
    }

    /** Opens a graph of {@link #createUnlisted}; empty once it is listed or abandoned. */
    public Optional<Graph> findUnlisted(GraphId id) {
        try (var now = store.snapshot()) {
            return now.get(GraphKeys.unlisted(id))
                    .map(row -> new Graph(context(id).quiet(), decode(id, row.fields())));
        }
    }

    /** Prepares an unlisted graph for {@link #publish}, whose transaction the consumer joins. */
    public Staged stage(Graph unlisted, Consumer<Transaction> inPublish) {
        return new Staged(new UnlistedGraph(context(unlisted.id()), inPublish));
    }

    private void register(Transaction tx, CatalogEntry entry) {
        requireFree(tx, entry.tenant(), entry.name());
        tx.put(GraphKeys.name(entry.tenant(), entry.name()), Tuple.of(entry.id().value()));
        encode(entry).put(tx, GraphKeys.GRAPH, graphKey(entry.id()));
        flagTenantIfHiding(tx, entry);
    }

    /** See {@link GraphKeys#tenantHidingFlag}. */
    static void flagTenantIfHiding(Transaction tx, CatalogEntry graph) {
        if (!graph.hidden().isEmpty()) {
            tx.put(GraphKeys.tenantHidingFlag(graph.tenant()), Tuple.of());
        }
    }

    /** Returns the name, or fails with INVALID_REQUEST if it is not a valid graph name. */
    public static String checkedName(String name) {
        return BranchName.checked("graph", name);
    }

    /** Fails unless a new graph can have the name: INVALID_REQUEST, ALREADY_EXISTS. */
    public void requireFree(Reader reader, String tenant, String name) {
        if (reader.get(GraphKeys.name(tenant, checkedName(name))).isPresent()) {
            throw HedgerowException.of(
                    Failure.ALREADY_EXISTS,
                    "The tenant %s already has a graph '%s': choose another name"
                            .formatted(tenant, name));
        }
    }

    /**
     * Rows of another layer that belong to a graph, and to its dump.
     *
     * @param prefix the prefix of their keys, and of the names of their protections; it contains
     *     the graph's id
     * @param check throws for an invalid row
     */
    public record Attachment(String name, Function<GraphId, Key> prefix, Consumer<Entry> check) {}

    /**
     * The rows of a new graph before {@link #publish}. {@link #close} deletes the rows unless they
     * were published.
     */
    public static final class Staged implements AutoCloseable {
        final StagedGraph rows;

        private Staged(StagedGraph rows) {
            this.rows = rows;
        }

        /** The id that the graph will have. */
        public GraphId id() {
            return rows.id();
        }

        /** Adds marks of hidden properties to those that have come with the rows. */
        public Staged hiding(List<String> marks) {
            rows.hide(marks);
            return this;
        }

        @Override
        public void close() {
            rows.close();
        }
    }

    /**
     * Writes a graph with its branches, tags and retained history as lines of JSON, without their
     * line ends.
     */
    public void dump(Graph graph, List<Attachment> attachments, Consumer<byte[]> lines) {
        DumpWriter.write(
                context(graph.id()), graph.entry().name(), parts(attachments, graph.id()), lines);
    }

    /**
     * Reads a {@link #dump} as a graph with a new id and the same commit ids.
     *
     * @throws HedgerowException INVALID_REQUEST with the position, if the dump is damaged,
     *     truncated, or from the future
     */
    public Staged stageDump(InputStream dump, List<Attachment> attachments) {
        GraphId id = ids.graph();
        return new Staged(
                StagedDump.of(
                        context(id).with(CommitPolicy.TRUSTED), dump, parts(attachments, id)));
    }

    private static List<DumpPart> parts(List<Attachment> attachments, GraphId id) {
        return attachments.stream()
                .map(each -> new DumpPart(each.name(), each.prefix().apply(id), each.check()))
                .toList();
    }

    /** Copies the schema and the rows of a view as the first commit of a new graph. */
    public Staged stageFork(Graph source, ViewAddress at, MergeRequest.Progress progress) {
        return new Staged(
                StagedFork.of(
                        context(ids.graph()).with(CommitPolicy.TRUSTED),
                        context(source.id()),
                        source.entry().name(),
                        at,
                        progress));
    }

    /** Adds a staged graph to the catalog, or fails like {@link #requireFree}. */
    public GraphId publish(
            Transaction tx, Staged staged, String tenant, String name, String actor, Rules main) {
        StagedGraph graph = staged.rows;
        CommitTimestamp created = graph.publish(tx, actor, main).orElse(NamedFields.THIS_COMMIT);
        register(tx, new CatalogEntry(graph.id(), tenant, name, created, actor, graph.hidden()));
        return graph.id();
    }

    /** Forgets what this server has derived from the rows of a graph, after an erasure. */
    public void purgeDerived(GraphId id) {
        summaries.purge(id);
        derived.purge(id);
    }

    /** What requests on this server have computed from commits. */
    public DerivedValues derived() {
        return derived;
    }

    /** What graphs have used on this server. */
    public UsageCounters usage() {
        return usage;
    }

    Store store() {
        return store;
    }

    HiddenMarks hidden() {
        return schemas.hidden();
    }

    GraphContext context(GraphId id) {
        return new GraphContext(
                id,
                store,
                environment,
                schemas,
                ancestry,
                summaries,
                derived,
                loads,
                CommitPolicy.READ_ONLY,
                (on, counts) -> {
                    usage.committed(id, counts);
                    writes.accept(id, on);
                },
                backfills,
                (graph, branch, commit) -> indexes.open(graph, branch, commit),
                firstLoads);
    }

    /**
     * The graph with the id.
     *
     * @throws HedgerowException GRAPH_NOT_FOUND if it does not exist or was deleted
     */
    public Graph open(GraphId id) {
        return open(entry(id));
    }

    public Graph open(CatalogEntry entry) {
        uses.accept(entry.id());
        return peek(entry);
    }

    /** Opens a graph without recording a use. Reads of a hibernated graph fail with MOVED. */
    public Graph peek(CatalogEntry entry) {
        return new Graph(context(entry.id()), entry);
    }

    /** Sets the listener that runs before a graph is opened. The listener can block or throw. */
    public void onUse(Consumer<GraphId> listener) {
        uses = listener;
    }

    /** Sets the host of first loads, for the graphs that are opened from now on. */
    public void hostFirstLoads(FirstLoad.Host host) {
        firstLoads = host;
    }

    public void onIncompleteIndex(Branch.Backfills listener) {
        backfills = listener;
    }

    /** Lets loads and imports find the entities of open graphs without a scan. */
    public void useIndexes(EntityIndex.Source source) {
        indexes = source;
    }

    /** Returns the graph that had this name and has recently moved to another cell. */
    public Optional<GraphId> released(Reader reader, String tenant, String name) {
        return reader.get(GraphKeys.released(tenant, name))
                .filter(row -> row.stamp().instant().plus(ROUTED_MAX).isAfter(store.time()))
                .map(row -> new GraphId(row.tuple().string(0)))
                .filter(id -> reader.get(graphKey(id)).orElseThrow().fields().has(CELL));
    }

    /** The number of stored rows that this server has checked or converted for schema changes. */
    public long migratedRows() {
        return schemas.backfilled().sum();
    }

    /** Returns the catalog entry of the graph, or fails like {@link #open}. */
    public CatalogEntry entry(GraphId id) {
        try (var now = store.snapshot()) {
            return entry(now, id);
        }
    }

    /** Returns the catalog entry, or empty if the graph is deleted, moved or unknown. */
    public Optional<CatalogEntry> find(GraphId id) {
        try (var now = store.snapshot()) {
            return find(now, id);
        }
    }

    private static Optional<CatalogEntry> find(Reader reader, GraphId id) {
        return reader.get(graphKey(id))
                .map(Entry::fields)
                .filter(row -> !row.has(REMOVED))
                .map(row -> decode(id, row));
    }

    /**
     * {@link #find(GraphId)} by an id, or by a name in a tenant, from a cache. The graph of an id
     * can belong to another tenant.
     */
    public Optional<CatalogEntry> resolve(String tenant, String nameOrId) {
        return named.get(
                new Name(tenant, nameOrId),
                now ->
                        (GraphId.matches(nameOrId)
                                        ? Optional.of(new GraphId(nameOrId))
                                        : find(now, tenant, nameOrId))
                                .flatMap(id -> find(now, id)));
    }

    /** Returns the {@linkplain #entry(GraphId) entry} at the reader's timestamp. */
    public CatalogEntry entry(Reader reader, GraphId id) {
        Optional<NamedFields> found = reader.get(graphKey(id)).map(Entry::fields);
        if (found.isPresent() && found.get().has(CELL)) {
            throw HedgerowException.of(
                    Failure.MOVED,
                    "The graph %s has moved to another cell; try again".formatted(id),
                    Reason.MOVED_TO.with(found.get().integer(CELL)));
        }
        return found.filter(row -> !row.has(REMOVED))
                .map(row -> decode(id, row))
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.GRAPH_NOT_FOUND,
                                "The graph %s does not exist, or was deleted".formatted(id)));
    }

    /** The entry of a graph that exists or has existed. */
    public CatalogEntry lastEntry(GraphId id) {
        try (var now = store.snapshot()) {
            return lastEntry(now, id).orElseGet(() -> entry(now, id));
        }
    }

    /** The same at the reader's timestamp; empty if the graph was never in this store. */
    public Optional<CatalogEntry> lastEntry(Reader reader, GraphId id) {
        return reader.get(graphKey(id)).map(row -> decode(id, row.fields()));
    }

    public Optional<Graph> find(String tenant, String name) {
        try (var now = store.snapshot()) {
            return find(now, tenant, name).map(id -> open(entry(now, id)));
        }
    }

    /** The id of the graph with this name, at the reader's timestamp. */
    public Optional<GraphId> find(Reader reader, String tenant, String name) {
        return reader.get(GraphKeys.name(tenant, name))
                .map(entry -> new GraphId(entry.tuple().string(0)));
    }

    /** At most {@code limit} graphs of the tenant after the given name, ordered by name. */
    public List<CatalogEntry> list(String tenant, Optional<String> after, int limit) {
        try (var now = store.snapshot()) {
            return list(now, tenant, after, limit);
        }
    }

    public List<CatalogEntry> list(
            Reader reader, String tenant, Optional<String> after, int limit) {
        KeyRange all = GraphKeys.names(tenant);
        KeyRange rest = after.map(name -> all.after(GraphKeys.name(tenant, name))).orElse(all);
        return reader.scan(rest, limit, Direction.ASCENDING).stream()
                .map(entry -> entry(reader, new GraphId(entry.tuple().string(0))))
                .toList();
    }

    /** The ids of the graphs of all tenants. */
    public Stream<GraphId> all(Reader reader) {
        return StreamSupport.stream(reader.stream(GraphKeys.names()).spliterator(), false)
                .map(name -> new GraphId(name.tuple().string(0)));
    }

    /** The number of graphs of all tenants. */
    public long count() {
        try (var now = store.snapshot()) {
            return all(now).count();
        }
    }

    /** Renames the graph. Its id and all references to it stay. */
    public CatalogEntry rename(GraphId id, String name) {
        return store.transact(tx -> rename(tx, id, name));
    }

    /**
     * Renames the graph in the caller's transaction.
     *
     * @throws HedgerowException ALREADY_EXISTS if another graph of the tenant has the name
     */
    public CatalogEntry rename(Transaction tx, GraphId id, String name) {
        checkedName(name);
        CatalogEntry entry = entry(tx, id);
        if (entry.name().equals(name)) {
            return entry;
        }
        tx.delete(GraphKeys.name(entry.tenant(), entry.name()));
        return takeName(tx, entry, name);
    }

    CatalogEntry takeName(Transaction tx, CatalogEntry entry, String name) {
        requireFree(tx, entry.tenant(), name);
        tx.put(GraphKeys.name(entry.tenant(), name), Tuple.of(entry.id().value()));
        var named =
                new CatalogEntry(
                        entry.id(),
                        entry.tenant(),
                        name,
                        entry.created(),
                        entry.actor(),
                        entry.hidden());
        encode(named).update(tx, graphKey(entry.id()));
        flagTenantIfHiding(tx, named);
        return named;
    }

    /** The keys of a graph, also of a deleted one. */
    public static KeyRange keys(GraphId id) {
        return GraphKeys.all(id);
    }

    /** The {@linkplain Commit.Lineage#epoch epoch} of a graph at the reader's timestamp. */
    public static long epoch(Reader reader, GraphId id) {
        return ErasedRows.epoch(reader, id);
    }

    /** The commit that last changed the {@link #epoch}; empty if none has. */
    public static Optional<CommitTimestamp> epochChanged(Reader reader, GraphId id) {
        return ErasedRows.epochChanged(reader, id);
    }

    /** The directory for files that do not outlive the process. */
    public Path temporaryFolder() {
        return loads.folder();
    }

    /**
     * Reserves types of main for a source, each with the names of its properties. Other writers can
     * neither add nor delete their rows, nor change these properties, also on other branches. An
     * empty map ends the reservation.
     */
    public static void reserve(Transaction tx, GraphId graph, Map<String, Set<String>> types) {
        Ownership.write(tx, graph, types);
    }

    /** Returns the graph that owns a range from {@link #keys}. */
    public static Optional<GraphId> ownerOf(KeyRange keys) {
        return keys.startAfter().isPresent() ? Optional.empty() : GraphKeys.startingAt(keys.from());
    }

    /**
     * Returns the handle of a new or interrupted erasure in a graph.
     *
     * @param id unique in the graph, and chosen by the caller
     */
    public Erasure erasure(GraphId graph, String id) {
        return new Erasure(context(graph).with(CommitPolicy.TRUSTED), id);
    }

    /**
     * Sets the listener that gets the graph and branch after each write, load, merge, revert and
     * index backfill on this server, unless that call throws. The listener runs on the writer's
     * thread, and must not block.
     */
    public void onWrite(BiConsumer<GraphId, String> listener) {
        writes = listener;
    }

    /**
     * Stores computed vectors, without a commit. {@link GraphView#vector} finds them.
     *
     * @param epoch the epoch of the view from which the texts were read
     * @throws HedgerowException LOCKED if an erasure has run since then, because it can have
     *     removed the texts
     */
    public void storeVectors(
            GraphId graph, long epoch, String model, Map<String, VectorValue> byText) {
        store.transact(tx -> {
            StoredVectors.store(tx, graph, epoch, model, byText);
            return graph;
        });
    }

    /**
     * Erases the computed vectors of texts that no stored version of a row has. The call is
     * idempotent.
     *
     * @param progress receives the number of versions that were read
     * @param waiting as in {@link Store.Versions}
     * @return the number of erased vectors
     */
    public long sweepVectors(GraphId graph, LongConsumer progress, Consumer<String> waiting) {
        return VectorSweep.run(context(graph), progress, waiting);
    }

    static Key graphKey(GraphId id) {
        return Key.of(GraphKeys.GRAPH, GraphKeys.graph(id));
    }

    /** Encodes a graph that exists in this cell. */
    static NamedFields encode(CatalogEntry entry) {
        return NamedFields.NONE
                .with("tenant", entry.tenant())
                .with("name", entry.name())
                .with("actor", entry.actor())
                .with("created", entry.created())
                .with(HiddenMarks.FIELD, entry.hidden().isEmpty() ? null : entry.hidden())
                .with(REMOVED, null)
                .with(CELL, null);
    }

    /** Decodes a {@linkplain DeletedGraphs#export catalog row}. */
    public static CatalogEntry decode(GraphId id, NamedFields row) {
        return new CatalogEntry(
                id,
                row.string("tenant"),
                row.string("name"),
                row.stamp("created"),
                row.string("actor"),
                row.strings(HiddenMarks.FIELD));
    }

    /**
     * A request to create a graph.
     *
     * @param schema the text in the schema language
     * @param source the name of the schema's file, for messages
     */
    public record CreateGraph(
            String tenant, String name, String schema, String source, String actor) {}

    /** Whether the branch exists, and its writers obey a schema that is not complete. */
    public boolean hasPendingSchema(Reader reader, GraphId graph, String branch) {
        return BranchRecord.find(reader, graph, branch)
                .filter(found -> found.pendingVersion() != 0)
                .isPresent();
    }
}
