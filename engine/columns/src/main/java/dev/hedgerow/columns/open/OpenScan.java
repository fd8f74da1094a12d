package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.chunk.Footprint;
import dev.hedgerow.columns.chunk.Paged;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.LongConsumer;

/** Reads a view of an open graph into tables. */
public final class OpenScan {
    /** Of a row in a key index, which always stays in memory. */
    private static final int INDEX_BYTES = 11;

    private final GraphView view;
    private final ChunkTarget target;
    private final LongConsumer resident;

    /** The nodes, the retired ids and the relationships, as far as they are read. */
    private final List<OpenTable> finished = new ArrayList<>();

    private long finishedBytes;

    /** What was left in memory when the chunks last moved to the file. */
    private long unmovedBytes;

    private OpenScan(GraphView view, ChunkTarget target, LongConsumer resident) {
        this.view = view;
        this.target = target;
        this.resident = resident;
    }

    /**
     * Reads tables whose chunks are where the target puts them.
     *
     * @param resident is told the bytes that stay in memory, at first and whenever the chunks have
     *     moved to the file; it can end the work with an exception
     */
    public static OpenTables read(GraphView view, ChunkTarget target, LongConsumer resident) {
        return new OpenScan(view, target, resident).read();
    }

    /** The bytes of the key indexes. */
    public static long minimum(GraphView view) {
        return INDEX_BYTES * view.count();
    }

    private OpenTables read() {
        Schema schema = view.schema();
        resident.accept(minimum(view));
        OpenTables empty = OpenTables.empty(schema, view.hashKey());
        add(schema.node(OpenRow.NODE).orElseThrow(), empty.nodes());
        add(schema.node(OpenRow.RETIRED).orElseThrow(), empty.retired());
        add(schema.edges().getFirst(), empty.relationships());
        OpenTable nodes = finished.getFirst();
        OpenTable relationships = finished.getLast();
        var links = new LinkedHashMap<String, Links>();
        for (Map.Entry<String, int[]> cluster : relationships.layout().chunks().entrySet()) {
            links.put(
                    cluster.getKey(),
                    Links.of(
                            only(relationships.fixed().sources(), cluster.getValue()),
                            only(relationships.fixed().targets(), cluster.getValue()),
                            nodes,
                            target));
        }
        return new OpenTables(schema, nodes, relationships, finished.get(1), links);
    }

    private void add(EntityType type, OpenTable empty) {
        var sink = new OpenSink(type, empty, this::node, this::fit);
        view.each(type, sink.fields(), sink);
        OpenTable table = fit(sink.build());
        finished.add(table);
        finishedBytes += bytes(table);
    }

    /** The row of the node at an end of a relationship. */
    private int node(UUID id) {
        OpenTable nodes = finished.getFirst();
        int only = nodes.index().onlyRow((int) nodes.hash(id));
        int row = only >= 0 ? only : nodes.find(id);
        if (row < 0) {
            throw HedgerowException.corrupt(
                    "A stored relationship refers to the node %s, which does not exist. The graph's data is inconsistent: please report this internal error"
                            .formatted(id));
        }
        return row;
    }

    /** Takes memory for a table that has grown. If there is none, all tables move to the file. */
    private OpenTable fit(OpenTable table) {
        if (!target.overflows(Math.max(0, finishedBytes + bytes(table) - unmovedBytes))) {
            return table;
        }
        finished.replaceAll(each -> each.in(target.file()));
        finishedBytes = finished.stream().mapToLong(OpenScan::bytes).sum();
        OpenTable stored = table.in(target.file());
        unmovedBytes = finishedBytes + bytes(stored);
        resident.accept(unmovedBytes);
        return stored;
    }

    private static long bytes(OpenTable table) {
        var sum = new Footprint.Sum();
        table.measure(sum);
        return sum.bytes();
    }

    private static Paged<int[]> only(RowIntegers ends, int[] chunks) {
        Paged.Editor<int[]> own = ends.chunks().edit();
        for (int chunk = 0; chunk < own.size(); chunk++) {
            if (Arrays.binarySearch(chunks, chunk) < 0) {
                own.set(chunk, new int[0]);
            }
        }
        return own.build();
    }
}
