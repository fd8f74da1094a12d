package dev.hedgerow.columns.read;

import dev.hedgerow.columns.chunk.Hashes;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.KeyIndex;
import dev.hedgerow.columns.table.NodeTable;
import dev.hedgerow.graph.EntityKey;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * The values of {@code id()} in a typed graph: hashes of 52 bits, which are the same in all
 * versions. The lower 32 bits of a node's are its hash in the key index, so that index finds it. Of
 * nodes with one hash, all but the first use their number instead. Relationships have no such
 * index: a seek scans them, and two can have the same hash.
 */
public final class NumericIds {
    private static final long HASHES = 1L << 52;

    private NumericIds() {}

    /** The hash of an element id. */
    public static long of(String elementId) {
        long hash = 0;
        for (int i = 0; i < elementId.length(); i++) {
            hash = Hashes.wide(hash + elementId.charAt(i));
        }
        return hash & (HASHES - 1);
    }

    /** The id of the node with a key and a number. */
    public static long of(GraphTables tables, EntityKey.NodeKey key, long node) {
        long hash = hash(tables, key);
        String own = ElementIds.of(key);
        boolean yields =
                nodes(tables, hash)
                        .filter(other -> other != node)
                        .mapToObj(other ->
                                tables.nodes()
                                        .get(TablesGraph.typeOrdinal(other))
                                        .identity(TablesGraph.row(other)))
                        .anyMatch(other ->
                                hash(tables, other) == hash
                                        && ElementIds.of(other).compareTo(own) < 0);
        return yields ? HASHES | node : hash;
    }

    private static long hash(GraphTables tables, EntityKey.NodeKey key) {
        int indexed = Hashes.key(key.key()) ^ salt(tables.nodes().get(tables.nodeType(key.type())));
        return (of(ElementIds.of(key)) >>> 32 << 32) | Integer.toUnsignedLong(indexed);
    }

    /** Different types often have the same keys. */
    private static int salt(NodeTable table) {
        return Hashes.number(table.type().number());
    }

    /** The existing node with an id, and perhaps others. */
    public static LongStream nodes(GraphTables tables, long id) {
        return IntStream.range(0, tables.nodes().size())
                .boxed()
                .flatMapToLong(place -> {
                    NodeTable table = tables.nodes().get(place);
                    int hash = (int) id ^ salt(table);
                    IntStream rows =
                            id < HASHES
                                    ? Arrays.stream(table.index().candidates(hash))
                                            .mapToInt(entry -> KeyIndex.row(entry, hash))
                                    : IntStream.of(TablesGraph.row(id));
                    return rows.filter(row ->
                                    row >= 0
                                            && row < table.rows().size()
                                            && table.rows().exists(row))
                            .mapToLong(row -> TablesGraph.base(place) | row);
                });
    }
}
