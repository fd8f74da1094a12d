package dev.hedgerow.columns.write;

import dev.hedgerow.columns.read.KeyValues;
import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.columns.table.NodeTable;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NodeCursor;
import dev.hedgerow.cypher.GraphData.NodeLookup;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.graph.EntityKey;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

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
    public NodeCursor scan() {
        for (int i = 0; i < graph.tables().nodes().size(); i++) {
            if (isSelected(i)) {
                graph.reads().addNodes(i);
            }
        }
        return graph.apply().nodes(labels).scan();
    }

    @Override
    public @Nullable NodeLookup lookup(Set<String> properties) {
        NodeLookup lookup = graph.data().nodes(labels).lookup(properties);
        return lookup == null ? null : new KeySearch(lookup);
    }

    private final class KeySearch implements NodeLookup {
        private final NodeLookup lookup;

        KeySearch(NodeLookup lookup) {
            this.lookup = lookup;
        }

        @Override
        public Set<String> properties() {
            return lookup.properties();
        }

        @Override
        public double expected() {
            return lookup.expected();
        }

        @Override
        public long[] find(Map<String, Object> values) {
            List<NodeTable> tables = graph.tables().nodes();
            var found = new long[tables.size()];
            int count = 0;
            for (int i = 0; i < found.length; i++) {
                List<Object> key =
                        isSelected(i)
                                ? KeyValues.of(tables.get(i).type().key(), values)
                                : List.of();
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
            return Arrays.copyOf(found, count);
        }
    }
}
