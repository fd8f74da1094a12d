package dev.hedgerow.graph;

import dev.hedgerow.graph.Graph.CatalogEntry;
import dev.hedgerow.graph.branch.RangeCleaner;
import dev.hedgerow.graph.index.IndexBackfill;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchName;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.SchemaVersions;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Transaction.RowCounter;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Creates, finds, renames and deletes graphs. A name is unique in its tenant, and an id is never
 * used again. Methods with a {@link Transaction} take part in it.
 */
public final class Graphs {
    private final Store store;
    private final Environment environment;
    private final Ids ids;
    private final LoadRequest.Limits loads;
    private final SchemaVersions schemas = new SchemaVersions();

    /** A catalog that sorts large loads in the system's temporary folder. */
    public Graphs(Store store, Environment environment) {
        this(store, environment, LoadRequest.Limits.temporary());
    }

    public Graphs(Store store, Environment environment, LoadRequest.Limits loads) {
        this.loads = loads;
        this.store = store;
        this.environment = environment.withTime(store::time);
        this.ids = new Ids(this.environment);
    }

    /**
     * Creates a graph with the branch main, whose first commit is the creation.
     *
     * @throws HedgerowException SCHEMA_INVALID with every error of the schema; ALREADY_EXISTS
     */
    public Graph create(CreateGraph request) {
        Schema schema = schema(request);
        return open(store.transact(tx -> create(tx, request, schema)));
    }

    /** {@link #create(CreateGraph)} in the caller's transaction. */
    public GraphId create(Transaction tx, CreateGraph request) {
        return create(tx, request, schema(request));
    }

    private static Schema schema(CreateGraph request) {
        BranchName.checked("graph", request.name());
        BranchName.checked("tenant", request.tenant());
        return Schemas.parse(request.source(), request.schema());
    }

    private GraphId create(Transaction tx, CreateGraph request, Schema schema) {
        var nameKey = GraphKeys.name(request.tenant(), request.name());
        if (tx.get(nameKey).isPresent()) {
            throw HedgerowException.of(
                    Failure.ALREADY_EXISTS,
                    "The tenant %s has a graph '%s' already: choose another name"
                            .formatted(request.tenant(), request.name()));
        }
        count(tx, request.tenant(), request.actor(), 1);
        GraphId id = ids.graph();
        Store.Scope.create(tx, GraphKeys.all(id));
        tx.put(nameKey, Tuple.of(id.value()));
        tx.putVersionstamped(
                GraphKeys.GRAPH,
                GraphKeys.graph(id),
                Tuple.of(
                        request.tenant(),
                        request.name(),
                        request.actor(),
                        Tuple.COMMIT_STAMP,
                        null));
        SchemaVersions.write(tx, id, schema);
        var main =
                new BranchRecord(
                        Branch.MAIN,
                        BranchRecord.MAIN,
                        schema.version(),
                        request.actor(),
                        CommitTimestamp.ZERO,
                        List.of(),
                        Branch.Rules.NONE);
        tx.putVersionstamped(
                GraphKeys.GRAPH, GraphKeys.branchTuple(id, Branch.MAIN), main.value(true));
        var head =
                new CommitCodec.Head(
                        request.actor(), "create graph", Optional.empty(), schema.version());
        var space = new BranchKeys(id, BranchRecord.MAIN);
        new RowMapper(schema).all().forEach(type -> IndexBackfill.begin(tx, space, type));
        CommitCodec.write(tx, space, head, Counts.NONE, List.of());
        return id;
    }

    /**
     * The graph with the id.
     *
     * @throws HedgerowException GRAPH_NOT_FOUND if it does not exist or was deleted
     */
    public Graph open(GraphId id) {
        return open(id, entry(id));
    }

    private Graph open(GraphId id, CatalogEntry entry) {
        return new Graph(new GraphContext(id, store, environment, schemas, loads), entry);
    }

    /** The catalog entry of the graph; fails like {@link #open}. */
    public CatalogEntry entry(GraphId id) {
        try (var now = store.snapshot()) {
            return entry(now, id);
        }
    }

    /** The graph whose {@linkplain Graph#keys keys} begin where the range begins, if it exists. */
    public Optional<CatalogEntry> startingAt(KeyRange range) {
        return ownerOf(range).flatMap(this::find);
    }

    /** {@link #entry(GraphId)}, or empty if the graph does not exist. */
    public Optional<CatalogEntry> find(GraphId id) {
        try (var now = store.snapshot()) {
            return now.get(graphKey(id))
                    .map(Entry::tuple)
                    .filter(row -> row.isNull(4))
                    .map(row -> decode(id, row));
        }
    }

    /** {@link #entry(GraphId)} at the reader's timestamp. */
    public CatalogEntry entry(Reader reader, GraphId id) {
        return reader.get(graphKey(id))
                .map(Entry::tuple)
                .filter(row -> row.isNull(4))
                .map(row -> decode(id, row))
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.GRAPH_NOT_FOUND,
                                "There is no graph %s, or it was deleted".formatted(id)));
    }

    /** The entry of a graph that exists or has existed. */
    public CatalogEntry lastEntry(GraphId id) {
        try (var now = store.snapshot()) {
            return now.get(graphKey(id))
                    .map(row -> decode(id, row.tuple()))
                    .orElseGet(() -> entry(now, id));
        }
    }

    /** The graph with this name. */
    public Optional<Graph> find(String tenant, String name) {
        try (var now = store.snapshot()) {
            return find(now, tenant, name).map(id -> open(id, entry(now, id)));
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

    /** The number of the tenant's graphs. */
    public RowCounter counter(String tenant) {
        return new RowCounter(
                GraphKeys.graphCount(tenant), reader -> entries(reader, tenant).count());
    }

    /** The number of the tenant's graphs that the actor has created. */
    public RowCounter counter(String tenant, String actor) {
        return new RowCounter(
                GraphKeys.graphCount(tenant, actor),
                reader ->
                        entries(reader, tenant)
                                .map(name -> entry(reader, new GraphId(name.tuple().string(0))))
                                .filter(graph -> graph.actor().equals(actor))
                                .count());
    }

    private static Stream<Entry> entries(Reader reader, String tenant) {
        return StreamSupport.stream(reader.stream(GraphKeys.names(tenant)).spliterator(), false);
    }

    private void count(Transaction tx, String tenant, String actor, long delta) {
        counter(tenant).add(tx, delta);
        counter(tenant, actor).add(tx, delta);
    }

    /** {@link #list(String, Optional, int)} at the reader's timestamp. */
    public List<CatalogEntry> list(
            Reader reader, String tenant, Optional<String> after, int limit) {
        KeyRange all = GraphKeys.names(tenant);
        KeyRange rest = after.map(name -> all.after(GraphKeys.name(tenant, name))).orElse(all);
        return reader.scan(rest, limit, Direction.ASCENDING).stream()
                .map(entry -> entry(reader, new GraphId(entry.tuple().string(0))))
                .toList();
    }

    /** Renames the graph. Its id and all references to it stay. */
    public CatalogEntry rename(GraphId id, String name) {
        return store.transact(tx -> rename(tx, id, name));
    }

    /**
     * {@link #rename(GraphId, String)} in the caller's transaction.
     *
     * @throws HedgerowException ALREADY_EXISTS if another graph of the tenant has the name
     */
    public CatalogEntry rename(Transaction tx, GraphId id, String name) {
        BranchName.checked("graph", name);
        CatalogEntry entry = entry(tx, id);
        if (entry.name().equals(name)) {
            return entry;
        }
        tx.delete(GraphKeys.name(entry.tenant(), entry.name()));
        return takeName(tx, entry, name);
    }

    private static CatalogEntry takeName(Transaction tx, CatalogEntry entry, String name) {
        if (tx.get(GraphKeys.name(entry.tenant(), name)).isPresent()) {
            throw HedgerowException.of(
                    Failure.ALREADY_EXISTS,
                    "The tenant %s has a graph '%s' already: choose another name"
                            .formatted(entry.tenant(), name));
        }
        tx.put(GraphKeys.name(entry.tenant(), name), Tuple.of(entry.id().value()));
        var named =
                new CatalogEntry(entry.id(), entry.tenant(), name, entry.created(), entry.actor());
        tx.put(graphKey(entry.id()), encode(named, Optional.empty()));
        return named;
    }

    /**
     * Deletes the graph. Its name is free at once, and its id is never used again. It keeps its
     * rows and protections until {@link #abandon}.
     */
    public void delete(Transaction tx, GraphId id) {
        CatalogEntry entry = entry(tx, id);
        count(tx, entry.tenant(), entry.actor(), -1);
        tx.delete(GraphKeys.name(entry.tenant(), entry.name()));
        tx.put(graphKey(id), encode(entry, Optional.of(tx.stamp())));
        tx.put(GraphKeys.deleted(entry.tenant(), id), Tuple.of(store.time().toEpochMilli()));
        // every write reads the row of its branch, so no write can follow the deletion
        move(tx, GraphKeys.branches(id), name -> GraphKeys.hiddenBranch(id, name));
    }

    private static void move(Transaction tx, KeyRange branches, Function<String, Key> to) {
        for (Entry branch : tx.stream(branches)) {
            tx.put(to.apply(branch.key().tuple().string(2)), branch.value());
            tx.delete(branch.key());
        }
    }

    /** A deleted graph that can be undeleted. */
    public record DeletedGraph(CatalogEntry entry, Instant deleted) {}

    /** The deleted graphs of a tenant, or of all, oldest graph first. */
    public Stream<DeletedGraph> deleted(Reader reader, Optional<String> tenant) {
        return StreamSupport.stream(reader.stream(GraphKeys.deleted(tenant)).spliterator(), false)
                .map(mark -> deleted(reader, mark));
    }

    /** The number of deleted graphs of all tenants. */
    public long deletedCount() {
        try (var now = store.snapshot()) {
            return deleted(now, Optional.empty()).count();
        }
    }

    /** Empty unless the graph can be undeleted. */
    public Optional<DeletedGraph> deleted(Reader reader, CatalogEntry graph) {
        return reader.get(GraphKeys.deleted(graph.tenant(), graph.id()))
                .map(mark -> deleted(reader, mark));
    }

    private static DeletedGraph deleted(Reader reader, Entry mark) {
        var id = new GraphId(mark.key().tuple().string(2));
        return new DeletedGraph(
                decode(id, reader.get(graphKey(id)).orElseThrow().tuple()),
                Instant.ofEpochMilli(mark.tuple().number(0)));
    }

    /**
     * Brings a deleted graph back, with its id, branches and history.
     *
     * @throws HedgerowException ALREADY_EXISTS if another graph has the name; GRAPH_NOT_FOUND
     */
    public void undelete(Transaction tx, CatalogEntry deleted, String name) {
        GraphId id = deleted.id();
        BranchName.checked("graph", name);
        unmark(tx, deleted);
        takeName(tx, deleted, name);
        count(tx, deleted.tenant(), deleted.actor(), 1);
        move(tx, GraphKeys.hiddenBranches(id), branch -> GraphKeys.branch(id, branch));
    }

    private static void unmark(Transaction tx, CatalogEntry deleted) {
        Key mark = GraphKeys.deleted(deleted.tenant(), deleted.id());
        if (tx.get(mark).isEmpty()) {
            throw HedgerowException.of(
                    Failure.GRAPH_NOT_FOUND,
                    "There is no deleted graph %s".formatted(deleted.id()));
        }
        tx.delete(mark);
    }

    /** Gives a deleted graph up permanently. The caller then calls {@link #removeRows}. */
    public void abandon(Transaction tx, CatalogEntry deleted) {
        unmark(tx, deleted);
        tx.unprotect(GraphKeys.all(deleted.id()));
    }

    /** Deletes a graph permanently, in several transactions. Its files stay. */
    public void delete(GraphId id) {
        store.transact(tx -> {
            CatalogEntry entry = entry(tx, id);
            delete(tx, id);
            abandon(tx, entry);
            return id;
        });
        removeRows(id, _ -> {});
    }

    /**
     * Deletes the rows of an abandoned graph. Can be repeated.
     *
     * @param unreadable called with the keys of the graph when none of their versions is readable
     */
    public void removeRows(GraphId id, Consumer<KeyRange> unreadable) {
        KeyRange keys = GraphKeys.all(id);
        try (var now = store.snapshot()) {
            if (now.get(graphKey(id))
                    .map(Entry::tuple)
                    .filter(row ->
                            !row.isNull(4)
                                    && now.get(GraphKeys.deleted(row.string(0), id)).isEmpty())
                    .isEmpty()) {
                throw HedgerowException.of(
                        Failure.WRONG_STATE,
                        "The graph %s is not deleted permanently".formatted(id));
            }
        }
        RangeCleaner.all(store, keys);
        changeScope(keys, Store.Scope::dropHistory);
        unreadable.accept(keys);
        changeScope(keys, Store.Scope::remove);
    }

    private void changeScope(KeyRange keys, BiConsumer<Store.Scope, Transaction> change) {
        store.transact(tx -> {
            Store.Scope.find(tx, keys).ifPresent(scope -> change.accept(scope, tx));
            return keys;
        });
    }

    /** The keys of a graph, also of a deleted one. */
    public static KeyRange keys(GraphId id) {
        return GraphKeys.all(id);
    }

    /** The graph whose {@link #keys} these are. */
    public static Optional<GraphId> ownerOf(KeyRange keys) {
        return keys.startAfter().isPresent() ? Optional.empty() : GraphKeys.startingAt(keys.from());
    }

    /**
     * An erasure in a graph.
     *
     * @param id unique in the graph, and chosen by the caller
     */
    public Erasure erasure(GraphId graph, String id) {
        return new Erasure(new GraphContext(graph, store, environment, schemas, loads), id);
    }

    private static Key graphKey(GraphId id) {
        return Key.of(GraphKeys.GRAPH, GraphKeys.graph(id));
    }

    private static Tuple encode(CatalogEntry entry, Optional<CommitTimestamp> deleted) {
        return Tuple.of(
                entry.tenant(), entry.name(), entry.actor(), entry.created(), deleted.orElse(null));
    }

    private static CatalogEntry decode(GraphId id, Tuple row) {
        return new CatalogEntry(id, row.string(0), row.string(1), row.stamp(3), row.string(2));
    }

    /**
     * A request to create a graph.
     *
     * @param schema the text in the schema language
     * @param source the name of the schema's file, for messages
     */
    public record CreateGraph(
            String tenant, String name, String schema, String source, String actor) {}
}
