package dev.hedgerow.graph;

import dev.hedgerow.graph.storage.BranchName;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.RangeCleaner;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Removes graphs from the catalog when they are deleted or moved, restores them, and deletes their
 * rows.
 */
public final class DeletedGraphs {
    private final Store store;
    private final Graphs graphs;

    public DeletedGraphs(Store store, Graphs graphs) {
        this.store = store;
        this.graphs = graphs;
    }

    /**
     * Deletes the graph. Its name is free at once, and its id is never reused. The graph keeps its
     * rows and protections until {@link #abandon}.
     */
    public void delete(Transaction tx, GraphId id) {
        CatalogEntry entry = graphs.entry(tx, id);

        tx.delete(GraphKeys.name(entry.tenant(), entry.name()));
        Graphs.encode(entry).with(Graphs.REMOVED, tx.stamp()).update(tx, Graphs.graphKey(id));
        date(tx, entry, store.time());
        // Every write reads the row of its branch, so no write can follow the deletion.
        move(tx, GraphKeys.branches(id), name -> GraphKeys.hiddenBranch(id, name));
    }

    /** Sets the time from which a deleted graph expires. */
    public void date(Transaction tx, CatalogEntry deleted, Instant time) {
        tx.put(GraphKeys.deleted(deleted.tenant(), deleted.id()), Tuple.of(time.toEpochMilli()));
    }

    private void move(Transaction tx, KeyRange branches, Function<String, Key> to) {
        // A hibernated graph accepts no writes anyway.
        if (store.transfers().isHidden(branches)) {
            return;
        }
        for (Entry branch : tx.stream(branches)) {
            tx.put(to.apply(branch.key().tuple().string(2)), branch.value());
            tx.delete(branch.key());
        }
    }

    /** A deleted graph that can be undeleted. */
    public record DeletedGraph(CatalogEntry entry, Instant deleted) {}

    /** Lists the deleted graphs of one tenant or of all, ordered by tenant and id. */
    public Stream<DeletedGraph> list(Reader reader, Optional<String> tenant) {
        return StreamSupport.stream(reader.stream(GraphKeys.deleted(tenant)).spliterator(), false)
                .map(mark -> deleted(reader, mark));
    }

    /** The number of deleted graphs of all tenants. */
    public long count() {
        try (var now = store.snapshot()) {
            return list(now, Optional.empty()).count();
        }
    }

    /** Returns the graph if it is deleted and can still be undeleted. */
    public Optional<DeletedGraph> find(Reader reader, CatalogEntry graph) {
        return reader.get(GraphKeys.deleted(graph.tenant(), graph.id()))
                .map(mark -> deleted(reader, mark));
    }

    private static DeletedGraph deleted(Reader reader, Entry mark) {
        var id = new GraphId(mark.key().tuple().string(2));
        return new DeletedGraph(
                Graphs.decode(id, reader.get(Graphs.graphKey(id)).orElseThrow().fields()),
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
        graphs.takeName(tx, deleted, name);

        move(tx, GraphKeys.hiddenBranches(id), branch -> GraphKeys.branch(id, branch));
    }

    private static void unmark(Transaction tx, CatalogEntry deleted) {
        Key mark = GraphKeys.deleted(deleted.tenant(), deleted.id());
        if (tx.get(mark).isEmpty()) {
            throw HedgerowException.of(
                    Failure.GRAPH_NOT_FOUND,
                    "Unknown deleted graph %s: 'hedgerow graph list --deleted' lists the graphs that can still be restored"
                            .formatted(deleted.id()));
        }
        tx.delete(mark);
    }

    /** Makes a deletion permanent. The caller then calls {@link #removeRows}. */
    public void abandon(Transaction tx, CatalogEntry deleted) {
        unmark(tx, deleted);
        tx.unprotect(GraphKeys.all(deleted.id()));
    }

    /**
     * Abandons a graph that was never in the catalog. The caller then calls {@link #removeRows}.
     */
    public void abandonUnlisted(Transaction tx, CatalogEntry graph) {
        GraphId id = graph.id();
        tx.delete(GraphKeys.unlisted(id));
        Graphs.encode(graph).with(Graphs.REMOVED, tx.stamp()).update(tx, Graphs.graphKey(id));
        move(tx, GraphKeys.branches(id), name -> GraphKeys.hiddenBranch(id, name));
        tx.unprotect(GraphKeys.all(id));
    }

    /** Deletes a graph permanently, in several transactions. Its files stay. */
    public void delete(GraphId id) {
        store.transact(tx -> {
            CatalogEntry entry = graphs.entry(tx, id);
            delete(tx, id);
            abandon(tx, entry);
            return id;
        });
        removeRows(id, _ -> {});
    }

    /**
     * Deletes the rows of an abandoned graph. The call is idempotent.
     *
     * @param unreadable called with the keys of the graph once none of their versions is readable
     */
    public void removeRows(GraphId id, Consumer<KeyRange> unreadable) {
        KeyRange keys = GraphKeys.all(id);
        try (var now = store.snapshot()) {
            if (now.get(Graphs.graphKey(id))
                    .map(Entry::fields)
                    .filter(row ->
                            row.has(Graphs.REMOVED)
                                    && now.get(GraphKeys.deleted(row.string("tenant"), id))
                                            .isEmpty())
                    .isEmpty()) {
                throw HedgerowException.of(
                        Failure.WRONG_STATE,
                        "The graph %s must be permanently deleted first".formatted(id));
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

    /** A graph whose rows this store has. */
    public record Stored(CatalogEntry entry, boolean isDeleted) {}

    /**
     * Lists the graphs of all tenants that exist or can be undeleted, by id, after the given id.
     */
    public Stream<Stored> stored(Reader reader, String after) {
        KeyRange rest =
                KeyRange.below(GraphKeys.GRAPH, Tuple.of("graph"))
                        .after(GraphKeys.GRAPH.key("graph", after));
        return StreamSupport.stream(reader.stream(rest).spliterator(), false)
                .map(row ->
                        new Stored(
                                Graphs.decode(
                                        new GraphId(row.key().tuple().string(1)), row.fields()),
                                row.fields().has(Graphs.REMOVED)))
                .filter(each -> !each.isDeleted() || find(reader, each.entry()).isPresent());
    }

    /**
     * The {@linkplain Transaction#stamp snapshot} of the transaction that deleted a graph here,
     * which identifies that deletion. Empty if the graph exists, has moved away or is unknown.
     */
    public Optional<CommitTimestamp> deletion(Reader reader, GraphId id) {
        return reader.get(Graphs.graphKey(id))
                .map(Entry::fields)
                .filter(row -> !row.has(Graphs.CELL) && row.has(Graphs.REMOVED))
                .map(row -> row.stamp(Graphs.REMOVED));
    }

    /** Whether the graph exists or was deleted here, and has not moved away. */
    public boolean isOwned(Reader reader, GraphId id) {
        return reader.get(Graphs.graphKey(id))
                .filter(row -> !row.fields().has(Graphs.CELL))
                .isPresent();
    }

    /** Gives a graph to another cell. Its name is free here, and its id fails with MOVED. */
    public void release(Transaction tx, GraphId id, int cell) {
        CatalogEntry entry = graphs.entry(tx, id);
        tx.delete(GraphKeys.name(entry.tenant(), entry.name()));
        tx.put(GraphKeys.released(entry.tenant(), entry.name()), Tuple.of(id.value()));
        retain(tx, id, export(tx, id), cell);
    }

    /** Returns the catalog row of an existing graph, including unknown fields, for a move. */
    public NamedFields export(Reader reader, GraphId id) {
        return reader.get(Graphs.graphKey(id)).orElseThrow().fields();
    }

    /** Records a graph of another cell whose rows this one has, as {@link #release} leaves it. */
    public void retain(Transaction tx, GraphId id, NamedFields exported, int cell) {
        tx.put(
                Graphs.graphKey(id),
                exported.with(Graphs.REMOVED, tx.stamp()).with(Graphs.CELL, cell).tuple());
    }

    /** Adds a graph whose rows have come from another cell. */
    public void adopt(Transaction tx, GraphId id, NamedFields exported) {
        CatalogEntry entry = Graphs.decode(id, exported);
        tx.put(Graphs.graphKey(id), exported.tuple());
        graphs.takeName(tx, entry, entry.name());
    }

    /** The time at which a graph's row in the catalog last changed. */
    public Instant changed(GraphId id) {
        return store.transact(tx -> tx.get(Graphs.graphKey(id))).orElseThrow().stamp().instant();
    }
}
