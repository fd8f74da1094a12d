package dev.hedgerow.columns.build;

import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.table.EdgeTable;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.NodeTable;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.kernel.HashKey;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reads a view of a graph into tables. */
public final class TableBuilder {
    private TableBuilder() {}

    /** All nodes first, because relationships name their rows. */
    public static GraphTables build(GraphView view) {
        return build(view, ChunkTarget.memory());
    }

    /** Reads a view into tables whose chunks are where the target puts them. */
    public static GraphTables build(GraphView view, ChunkTarget chunks) {
        Schema schema = view.schema();
        HashKey graphKey = view.hashKey();
        Map<String, NodeTable> nodes = new LinkedHashMap<>();
        for (NodeType type : schema.nodes()) {
            var sink = new NodeSink(type, graphKey, chunks);
            view.each(type, sink.fields(), sink);
            nodes.put(type.name(), sink.build());
        }
        List<EdgeTable> edges = new ArrayList<>();
        for (EdgeType type : schema.edges()) {
            var sink =
                    new EdgeSink(
                            type,
                            Objects.requireNonNull(nodes.get(type.from().name())),
                            Objects.requireNonNull(nodes.get(type.to().name())),
                            chunks);
            view.each(type, sink.fields(), sink);
            edges.add(sink.build());
        }
        return new GraphTables(schema, graphKey, List.copyOf(nodes.values()), edges);
    }

    /**
     * About how many bytes always stay in memory and are needed to build the tables. The key index
     * has 10 bytes for each node. It must stay below half of the budget, or each commit would write
     * it to the file again, and its builder needs as much once more.
     */
    public static long minimum(GraphView view) {
        long nodes = 0;
        long edges = 0;
        for (NodeType type : view.schema().nodes()) {
            nodes += view.count(type);
        }
        for (EdgeType type : view.schema().edges()) {
            edges += view.count(type);
        }
        return 24 * nodes + edges / 2;
    }

    /** About how many bytes the tables of a view need, from its counters. */
    public static long estimate(GraphView view) {
        long bytes = 0;
        for (NodeType type : view.schema().nodes()) {
            bytes += view.count(type) * (16 + 12L * type.properties().size());
        }
        for (EdgeType type : view.schema().edges()) {
            bytes += view.count(type) * (24 + 8L * type.properties().size());
        }
        return bytes;
    }
}
