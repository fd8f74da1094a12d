package dev.hedgerow.graph.load.rows;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.files.ColumnSink;
import dev.hedgerow.graph.FirstLoad;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.commit.SortKeys;
import dev.hedgerow.graph.commit.TargetType;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.RowField;
import dev.hedgerow.schema.RowProjector;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The records of a first load in the order of the store, in memory. Keys of nodes are unique, and
 * each relationship has both ends among them.
 *
 * <p>Only the nodes are sorted by their keys, which gives each its <i>rank</i>. A hash table finds
 * the ranks of the ends. Counting sorts (Knuth, TAOCP volume 3, section 5.2) then order the
 * relationships by source and by target, in linear time.
 */
public final class RankedRows implements FirstLoad.Rows {
    private static final int[] NONE = {};
    private static final int CHECKPOINT_ROWS = 4096;

    /** The arrays of integers that sorting the relationships of a type needs. */
    private static final int ARRAYS = 6;

    private final RecordPages pages;
    private final LoadMemory memory;
    private final Map<Integer, int[]> byKey = new HashMap<>();
    private final Map<Integer, int[]> byTarget = new HashMap<>();
    private final Map<Integer, Ranks> ranks = new HashMap<>();
    private final List<Unsorted> types;

    /**
     * The records of a type.
     *
     * @param areWhole whether each is stored as it is, without defaults for other properties
     */
    record Unsorted(EntityType type, int[] addresses, int count, boolean areWhole) {}

    /** The nodes of a type by key. */
    private record Ranks(RecordPages pages, int[] addresses, int prefix, KeyTable table) {
        int of(byte[] key, int from, int to) {
            int rank = table.get(KeyTable.fingerprint(key, from, to));
            if (rank == KeyTable.ABSENT || to - from <= KeyTable.EXACT_BYTES) {
                return rank;
            }
            int node = addresses[rank];
            return Arrays.equals(
                            key,
                            from,
                            to,
                            pages.page(node),
                            RecordPages.keyFrom(node) + prefix,
                            pages.keyTo(node))
                    ? rank
                    : KeyTable.ABSENT;
        }
    }

    private RankedRows(RecordPages pages, List<Unsorted> types, LoadMemory memory) {
        this.pages = pages;
        this.types = types;
        this.memory = memory;
    }

    /** See {@link LoadSorter#ranked}. */
    static Optional<RankedRows> of(
            RecordPages pages, List<Unsorted> types, LoadMemory memory, LoadRequest.Limits limits) {
        var rows = new RankedRows(pages, types, memory);
        boolean isValid =
                types.stream()
                                .allMatch(each ->
                                        !(each.type() instanceof NodeType)
                                                || rows.sortNodes(each, limits))
                        && types.stream()
                                .allMatch(each ->
                                        !(each.type() instanceof EdgeType edge)
                                                || rows.sortRelationships(edge, each));
        return isValid ? Optional.of(rows) : Optional.empty();
    }

    private boolean sortNodes(Unsorted nodes, LoadRequest.Limits limits) {
        if (!memory.take((long) Integer.BYTES * nodes.count())) {
            return false;
        }
        int[] addresses = Arrays.copyOf(nodes.addresses(), nodes.count());
        byKey.put(nodes.type().number(), addresses);
        if (ascends(addresses, 0, addresses.length)) {
            return true;
        }
        try (var sorter = new ExternalSorter(limits.folder(), limits.partBytes())) {
            for (int address : addresses) {
                sorter.add(
                        Arrays.copyOfRange(
                                pages.page(address),
                                RecordPages.keyFrom(address),
                                pages.keyTo(address)),
                        ByteBuffer.allocate(Integer.BYTES).putInt(address).array());
            }
            Iterator<KeyedBytes> sorted = sorter.sorted();
            for (int rank = 0; rank < addresses.length; rank++) {
                checkpoint(rank);
                addresses[rank] = ByteBuffer.wrap(sorted.next().value()).getInt();
            }
        }
        return ascends(addresses, 0, addresses.length);
    }

    /** Whether each key is greater than the one before it. */
    private boolean ascends(int[] addresses, int from, int to) {
        for (int i = from + 1; i < to; i++) {
            checkpoint(i);
            if (pages.compare(addresses[i - 1], addresses[i]) >= 0) {
                return false;
            }
        }
        return true;
    }

    private static void checkpoint(int row) {
        if (row % CHECKPOINT_ROWS == 0) {
            ResourceAccount.current().checkpoint();
        }
    }

    private Optional<Ranks> ranks(NodeType type) {
        int[] nodes = byKey.getOrDefault(type.number(), NONE);
        if (!ranks.containsKey(type.number()) && memory.take(KeyTable.bytes(nodes.length))) {
            var table = new KeyTable(nodes.length);
            int prefix = SortKeys.prefix(type).length;
            for (int rank = 0; rank < nodes.length; rank++) {
                checkpoint(rank);
                int node = nodes[rank];
                if (!table.add(
                        KeyTable.fingerprint(
                                pages.page(node),
                                RecordPages.keyFrom(node) + prefix,
                                pages.keyTo(node)),
                        rank)) {
                    return Optional.empty();
                }
            }
            ranks.put(type.number(), new Ranks(pages, nodes, prefix, table));
        }
        return Optional.ofNullable(ranks.get(type.number()));
    }

    private boolean sortRelationships(EdgeType type, Unsorted edges) {
        Ranks from = ranks(type.from()).orElse(null);
        Ranks to = ranks(type.to()).orElse(null);
        if (from == null
                || to == null
                || !memory.take((long) ARRAYS * Integer.BYTES * edges.count())) {
            return false;
        }
        var sources = new int[edges.count()];
        var targets = new int[edges.count()];
        int prefix = SortKeys.prefix(type).length;
        for (int i = 0; i < sources.length; i++) {
            checkpoint(i);
            byte[] page = pages.page(edges.addresses()[i]);
            int source = RecordPages.keyFrom(edges.addresses()[i]) + prefix;
            int target = Tuple.end(page, source);
            sources[i] = from.of(page, source + 1, target - 1);
            targets[i] = to.of(page, target + 1, Tuple.end(page, target) - 1);
            if (sources[i] == KeyTable.ABSENT || targets[i] == KeyTable.ABSENT) {
                return false;
            }
        }
        int[] order = IntStream.range(0, sources.length).toArray();
        order =
                sorted(
                        sorted(order, targets, to.addresses().length),
                        sources,
                        from.addresses().length);
        int[] addresses = gathered(edges.addresses(), order);
        targets = gathered(targets, order);
        if (!sortParallel(addresses, gathered(sources, order), targets)) {
            return false;
        }
        Arrays.setAll(order, i -> i);
        byKey.put(type.number(), addresses);
        byTarget.put(
                type.number(), gathered(addresses, sorted(order, targets, to.addresses().length)));
        return true;
    }

    /** A stable counting sort of positions by their ranks, which are less than the limit. */
    private static int[] sorted(int[] positions, int[] ranks, int limit) {
        ResourceAccount.current().checkpoint();
        var next = new int[limit + 1];
        for (int rank : ranks) {
            next[rank + 1]++;
        }
        for (int rank = 1; rank < limit; rank++) {
            next[rank] += next[rank - 1];
        }
        var sorted = new int[positions.length];
        for (int position : positions) {
            sorted[next[ranks[position]]++] = position;
        }
        return sorted;
    }

    private static int[] gathered(int[] values, int[] positions) {
        ResourceAccount.current().checkpoint();
        var gathered = new int[positions.length];
        for (int i = 0; i < gathered.length; i++) {
            gathered[i] = values[positions[i]];
        }
        return gathered;
    }

    /** Sorts the relationships with the same ends by their own keys; false if one is repeated. */
    private boolean sortParallel(int[] addresses, int[] sources, int[] targets) {
        int first = 0;
        for (int i = 1; i <= addresses.length; i++) {
            checkpoint(i);
            if (i < addresses.length
                    && sources[i] == sources[first]
                    && targets[i] == targets[first]) {
                continue;
            }
            if (i - first > 1 && !ascends(addresses, first, i)) {
                int[] run =
                        Arrays.stream(addresses, first, i)
                                .boxed()
                                .sorted(pages::compare)
                                .mapToInt(Integer::intValue)
                                .toArray();
                System.arraycopy(run, 0, addresses, first, run.length);
                if (!ascends(addresses, first, i)) {
                    return false;
                }
            }
            first = i;
        }
        return true;
    }

    /** Passes the rows of a type in the order of their keys. */
    void rows(TargetType type, Consumer<LoadedRow> out) {
        pages.copy(
                byKey.getOrDefault(type.type().number(), NONE),
                record -> out.accept(LoadedRow.read(type, record)));
    }

    /** See {@link CheckOptions.TargetOrder}. */
    public void eachByTarget(TargetType type, BiConsumer<byte[], Supplier<byte[]>> out) {
        pages.each(
                byTarget.getOrDefault(type.type().number(), NONE),
                (page, key, value, _) ->
                        out.accept(
                                type.byTarget(page, key, value),
                                () -> LoadedRow.encodedLocation(page, value)));
    }

    @Override
    public boolean each(EntityType type, List<RowField> fields, ColumnSink sink) {
        if (types.stream()
                .noneMatch(each -> each.type().number() == type.number() && each.areWhole())) {
            return false;
        }
        var projector = new RowProjector(type, fields, sink);
        int prefix = SortKeys.prefix(type).length;
        pages.each(
                byKey.getOrDefault(type.number(), NONE),
                (page, key, value, end) ->
                        projector.emit(
                                page, key + prefix, value, LoadedRow.rowOffset(page, value), end));
        return true;
    }
}
