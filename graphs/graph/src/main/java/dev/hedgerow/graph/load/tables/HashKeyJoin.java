package dev.hedgerow.graph.load.tables;

import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.graph.load.rows.KeyTable;
import dev.hedgerow.graph.load.rows.LoadMemory;
import dev.hedgerow.graph.load.rows.RecordPages;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.store.TupleWriter;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds the ends of relationships among the nodes of the same tables, in memory, for a first load
 * or import into an open graph. It is a shortcut for the {@link KeyJoin}, and takes only the plain
 * case: all keys are distinct, and each end is spelled exactly as its node's key. It reports
 * nothing. In any other case it gives up, and the caller discards its rows.
 */
public final class HashKeyJoin {
    private static final byte[] NO_VALUE = {};

    /** The id of a node as an object, a reference to it, and the address of its spelling. */
    private static final int NODE_BYTES = 32;

    private final RecordPages spellings;
    private final KeyTable bySpelling;
    private final KeyTable keys;
    private final KeyTable relationships;
    private final int[] addresses;
    private final UUID[] ids;
    private final TupleWriter spelling = new TupleWriter();
    private int nodes;

    /** Joins the rows of one table. */
    public interface Tables {
        /** Whether all rows were plain. */
        boolean join(RowBatch batch, int file, HashKeyJoin join);
    }

    private HashKeyJoin(int nodes, int edges, LoadMemory memory) {
        spellings = new RecordPages(memory);
        bySpelling = new KeyTable(nodes);
        keys = new KeyTable(nodes);
        relationships = new KeyTable(edges);
        addresses = new int[nodes];
        ids = new UUID[nodes];
    }

    /** Passes the tables of nodes and then those of relationships; false if it has given up. */
    public static boolean run(HeldBatches batches, GraphContext context, Tables tables) {
        int nodes = batches.rows(false);
        int edges = batches.rows(true);
        try (var memory = new LoadMemory(context)) {
            if (!memory.take(
                    2 * KeyTable.bytes(nodes)
                            + (long) NODE_BYTES * nodes
                            + KeyTable.bytes(edges))) {
                return false;
            }
            var join = new HashKeyJoin(nodes, edges, memory);
            for (boolean ofEdges : List.of(false, true)) {
                for (HeldBatches.Held each : batches.of(ofEdges)) {
                    ResourceAccount.current().checkpoint();
                    if (!tables.join(each.batch(), each.file(), join)) {
                        return false;
                    }
                }
            }
            return true;
        }
    }

    /** Whether the cells of a column can be keys here. */
    public static boolean isPlain(RawVector column) {
        for (int row = 0; row < column.size(); row++) {
            if (column.kind(row) != RawVector.Kind.INTEGER
                    && column.kind(row) != RawVector.Kind.TEXT) {
                return false;
            }
        }
        return true;
    }

    private byte[] spelling(int scope, List<RawVector> columns, int row) {
        spelling.clear();
        spelling.integer(scope);
        for (int i = 0; i < columns.size(); i++) {
            RawVector column = columns.get(i);
            if (column.kind(row) == RawVector.Kind.INTEGER) {
                spelling.integer(column.integer(row));
            } else {
                spelling.text(column.text(), column.textFrom(row), column.textTo(row));
            }
        }
        return spelling.bytes();
    }

    /**
     * Adds a node; false if another one may have its key.
     *
     * @param scope within which equal cells mean the same node
     * @param columns {@linkplain #isPlain plain} ones
     * @param key the one that it has in the {@link KeyJoin}
     */
    public boolean addNode(int scope, List<RawVector> columns, int row, byte[] key, UUID id) {
        byte[] own = spelling(scope, columns, row);
        int node = nodes++;
        ids[node] = id;
        addresses[node] = own.length <= KeyTable.EXACT_BYTES ? 0 : spellings.add(own, NO_VALUE);
        return addresses[node] != RecordPages.REFUSED
                && keys.add(KeyTable.fingerprint(key, 0, key.length), node)
                && bySpelling.add(KeyTable.fingerprint(own, 0, own.length), node);
    }

    /** The source and target of a relationship, within their scopes; empty if one is not found. */
    public List<UUID> ends(int from, int to, RowBatch batch, int row) {
        UUID source = node(from, batch.from(), row);
        UUID target = node(to, batch.to(), row);
        return source == null || target == null ? List.of() : List.of(source, target);
    }

    private @Nullable UUID node(int scope, List<RawVector> columns, int row) {
        byte[] own = spelling(scope, columns, row);
        int node = bySpelling.get(KeyTable.fingerprint(own, 0, own.length));
        if (node == KeyTable.ABSENT || own.length <= KeyTable.EXACT_BYTES) {
            return node == KeyTable.ABSENT ? null : ids[node];
        }
        int address = addresses[node];
        return Arrays.equals(
                        own,
                        0,
                        own.length,
                        spellings.page(address),
                        RecordPages.keyFrom(address),
                        spellings.keyTo(address))
                ? ids[node]
                : null;
    }

    /** Adds a relationship by the id that its ends and key give it; false if it may be repeated. */
    public boolean addRelationship(UUID id) {
        return relationships.add(id.getMostSignificantBits() ^ id.getLeastSignificantBits(), 0);
    }
}
