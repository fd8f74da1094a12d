package dev.hedgerow.graph.load.tables;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.EntityIndex;
import dev.hedgerow.graph.commit.PeekingCursor;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.SortedLookup;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Tuple;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Reads some nodes or relationships of an open graph, in the order of a scan. Their keys are sorted
 * externally first, like the row ids in PostgreSQL's bitmap heap scan. An index only proposes keys
 * and the store has the last word, so keys can repeat or have no row. Not thread-safe.
 */
public final class SelectedRows implements AutoCloseable {
    /** From this share of all rows on, a scan costs less than their selection. */
    static final int SCANNED_SHARE = 2;

    private static final byte[] NOTHING = {};

    private final BranchOverlay branch;
    private final EntityType type;
    private final ExternalSorter keys;

    public SelectedRows(GraphContext context, BranchOverlay branch, EntityType type) {
        this.branch = branch;
        this.type = type;
        keys = new ExternalSorter(context.loads().folder(), context.loads().partBytes());
    }

    /**
     * The index of a branch's head. Empty if it has none, or so few rows of a type that none pays.
     */
    static Optional<EntityIndex> index(
            GraphContext context, BranchOverlay branch, EntityType type) {
        return branch.count(type) < context.loads().bulkRows()
                ? Optional.empty()
                : context.indexes().open(context.id(), branch.lineage().name(), branch.head());
    }

    /**
     * Adds all entities with some labels or types.
     *
     * @return false if a scan must find them
     */
    public boolean addAll(GraphContext context, Set<String> names) {
        Optional<EntityIndex> found = index(context, branch, type);
        if (found.isEmpty()) {
            return false;
        }
        try (EntityIndex index = found.get()) {
            boolean ofNodes = type instanceof NodeType;
            if (SCANNED_SHARE * index.count(ofNodes, names) >= branch.count(type)) {
                return false;
            }
            if (ofNodes) {
                index.nodes(names, this::addNode);
            } else {
                index.relationships(
                        names,
                        each ->
                                add(
                                        SortKeys.of(
                                                new Ref.EdgeRef(
                                                        type.number(),
                                                        Tuple.of(each.source()),
                                                        Tuple.of(each.target()),
                                                        Tuple.of(each.type(), each.id())))));
            }
            return true;
        }
    }

    /**
     * @param key see {@link SortKeys#of}
     */
    public void add(byte[] key) {
        keys.add(key, NOTHING);
    }

    void addNode(UUID id) {
        add(SortKeys.of(new Ref.NodeRef(type.number(), Tuple.of(id))));
    }

    /** The stored rows, each once and with its key as it was added. It can be called once. */
    public Stream<KeyedBytes> read() {
        return stored(
                keys,
                SortKeys.prefix(type).length,
                new SortedLookup(branch, space -> space.rowPrefix(type)));
    }

    /**
     * The values of those distinct keys of a sorter that exist.
     *
     * @param from the bytes at the start of each key that the lookup does not get
     */
    static Stream<KeyedBytes> stored(ExternalSorter keys, int from, SortedLookup lookup) {
        var sorted = new PeekingCursor(keys.sorted());
        return Stream.generate(() -> Optional.ofNullable(sorted.takeLast()))
                .takeWhile(Optional::isPresent)
                .mapMulti((next, out) -> {
                    ResourceAccount.current().checkpoint();
                    byte[] key = next.orElseThrow().key();
                    lookup.get(key, from, key.length)
                            .ifPresent(entry -> out.accept(new KeyedBytes(key, entry.value())));
                });
    }

    @Override
    public void close() {
        keys.close();
    }
}
