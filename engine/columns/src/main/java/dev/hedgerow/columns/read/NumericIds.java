package dev.hedgerow.columns.read;

import dev.hedgerow.columns.chunk.Hashes;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.KeyIndex;
import dev.hedgerow.columns.table.NodeTable;
import dev.hedgerow.graph.EntityKey;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The values of {@code id()} in a typed graph: 52 bits of a hash under the graph's secret key,
 * which are the same in all versions. A node's hash covers its type and key. The key index has its
 * lower 32 bits, and so finds it. Of nodes with one hash, all but the first use their number
 * instead. Relationships have no such index: a seek scans them, and two can have the same hash.
 */
public final class NumericIds {
    private static final long HASHES = 1L << 52;

    /** The purpose of the key for relationships. Those of nodes are the numbers of their types. */
    private static final long RELATIONSHIPS = -1;

    private NumericIds() {}

    /** The id of the relationship with an element id. */
    public static long of(GraphTables tables, String elementId) {
        return Hashes.value(tables.hashKey().derived(RELATIONSHIPS), elementId) & (HASHES - 1);
    }

    /** The id of the node with a key and a number. */
    public static long of(GraphTables tables, EntityKey.NodeKey key, long node) {
        long hash = hash(tables, key);
        boolean yields =
                others(tables, hash, node)
                        .anyMatch(other -> ElementIds.of(other).compareTo(ElementIds.of(key)) < 0);
        return yields ? HASHES | node : hash;
    }

    /** Whether another node has the same hash. */
    public static boolean isAmbiguous(GraphTables tables, EntityKey.NodeKey key, long node) {
        return others(tables, hash(tables, key), node).findAny().isPresent();
    }

    private static Stream<EntityKey.NodeKey> others(GraphTables tables, long hash, long node) {
        return nodes(tables, hash)
                .filter(other -> other != node)
                .mapToObj(other ->
                        tables.nodes()
                                .get(TablesGraph.typeOrdinal(other))
                                .identity(TablesGraph.row(other)))
                .filter(other -> hash(tables, other) == hash);
    }

    private static long hash(GraphTables tables, EntityKey.NodeKey key) {
        return tables.nodes().get(tables.nodeType(key.type())).hash(key.key()) & (HASHES - 1);
    }

    /** The existing node with an id, and perhaps others. */
    public static LongStream nodes(GraphTables tables, long id) {
        return IntStream.range(0, tables.nodes().size())
                .boxed()
                .flatMapToLong(place -> {
                    NodeTable table = tables.nodes().get(place);
                    int hash = (int) id;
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
