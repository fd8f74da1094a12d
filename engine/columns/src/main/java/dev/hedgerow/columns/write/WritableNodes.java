package dev.hedgerow.columns.write;

import dev.hedgerow.columns.read.KeyValues;
import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.columns.table.NodeTable;
import dev.hedgerow.cypher.EntitySet.Cursor;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.graph.EntityKey;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Nodes of a writable graph. Searches by key do not apply pending changes, which costs more. */
final class WritableNodes implements NodeSet {
    private final WritableGraph graph;
    private final Predicate<Set<String>> labels;

    WritableNodes(WritableGraph graph, Predicate<Set<String>> labels) {
        this.graph = graph;
        this.labels = labels;
    }

    private boolean isSelected(int type) {
        return labels.test(graph.data().labels(TablesGraph.base(type)));
    }

    @Override
    public boolean contains(long node) {
        return isSelected(TablesGraph.place(node));
    }

    @Override
    public long size() {
        return graph.data().nodes(labels).size();
    }

    @Override
    public Cursor scan() {
        return readAll().scan();
    }

    /** The nodes with all pending changes; their types join the read set. */
    private NodeSet readAll() {
        for (int i = 0; i < graph.tables().nodes().size(); i++) {
            if (isSelected(i)) {
                graph.reads().addNodes(i);
            }
        }
        return graph.apply().nodes(labels);
    }

    @Override
    public Cursor ordered(
            String property, ValueRange range, boolean descending, Runnable checkpoint) {
        return readAll().ordered(property, range, descending, checkpoint);
    }

    @Override
    public Cursor seek(Map<String, ValueRange> ranges, Runnable checkpoint) {
        List<NodeTable> tables = graph.tables().nodes();
        var found = new long[tables.size()];
        int count = 0;
        for (int i = 0; i < found.length; i++) {
            if (!isSelected(i)) {
                continue;
            }
            if (!KeyValues.isComplete(tables.get(i).type().key(), ranges)) {
                return readAll().seek(ranges, checkpoint);
            }
            List<Object> key = KeyValues.of(tables.get(i).type().key(), ranges);
            if (!key.isEmpty()) {
                var identity = new EntityKey.NodeKey(tables.get(i).type().name(), key);
                long number = graph.find(identity);
                if (number == GraphData.NONE) {
                    graph.reads().addAbsent(identity);
                } else {
                    graph.reads().addNode(number);
                    found[count++] = number;
                }
            }
        }
        return Cursor.of(Arrays.copyOf(found, count));
    }
}
