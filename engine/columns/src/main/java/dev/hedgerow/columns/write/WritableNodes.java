package dev.hedgerow.columns.write;

import dev.hedgerow.columns.read.ElementIds;
import dev.hedgerow.columns.read.KeyValues;
import dev.hedgerow.columns.read.NumericIds;
import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.columns.table.Column;
import dev.hedgerow.columns.table.Cursors;
import dev.hedgerow.cypher.EntitySet.Cursor;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.cypher.GraphData.NodeSet;
import dev.hedgerow.cypher.ValueRange;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Nodes of a writable graph. A seek combines the tables with the pending changes instead of
 * applying them, which costs more. It puts only its key or one of its ranges into the read set,
 * with the nodes in it.
 */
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
        return isSelected(TablesGraph.typeOrdinal(node));
    }

    @Override
    public long size() {
        return graph.data().nodes(labels).size();
    }

    @Override
    public Cursor scan() {
        for (int i = 0; i < graph.tables().nodes().size(); i++) {
            if (isSelected(i)) {
                graph.reads().addNodes(i);
            }
        }
        return graph.apply().nodes(labels).scan();
    }

    @Override
    public @Nullable Cursor ordered(
            String property, ValueRange range, boolean descending, ResourceAccount account) {
        for (int i = 0; i < graph.tables().nodes().size(); i++) {
            if (isSelected(i)) {
                graph.reads().addSearch(i, type(i).property(property).orElseThrow(), range);
            }
        }
        Cursor ordered = graph.apply().nodes(labels).ordered(property, range, descending, account);
        return ordered == null ? null : recorded(ordered, _ -> true);
    }

    private NodeType type(int place) {
        return graph.tables().nodes().get(place).type();
    }

    @Override
    public Cursor seek(Map<String, ValueRange> ranges, ResourceAccount account) {
        if (ranges.isEmpty() || ranges.containsValue(ValueRange.ALL)) {
            return scan();
        }
        var cursors = new ArrayDeque<Cursor>();
        for (int i = 0; i < graph.tables().nodes().size(); i++) {
            if (!isSelected(i)) {
                continue;
            }
            NodeType type = type(i);
            if (KeyValues.isComplete(type.key(), ranges)) {
                cursors.add(byKey(type, KeyValues.of(type.key(), ranges)));
            } else if (ranges.keySet().stream().allMatch(name -> type.property(name).isPresent())) {
                byValue(i, ranges, account, cursors);
            }
        }
        return Cursors.concatenated(cursors.toArray(Cursor[]::new));
    }

    private Cursor byKey(NodeType type, List<Object> key) {
        if (key.isEmpty()) {
            return Cursor.EMPTY;
        }
        long number = graph.read(new EntityKey.NodeKey(type.name(), key));
        return number == GraphData.NONE ? Cursor.EMPTY : Cursor.of(number);
    }

    @Override
    public Cursor identified(String elementId) {
        for (int i = 0; i < graph.tables().nodes().size(); i++) {
            EntityKey.NodeKey key = isSelected(i) ? ElementIds.node(type(i), elementId) : null;
            if (key != null) {
                return byKey(type(i), key.key());
            }
        }
        return Cursor.EMPTY;
    }

    @Override
    public Cursor numbered(long id) {
        long[] found =
                NumericIds.nodes(graph.tables(), id)
                        .filter(node ->
                                contains(node)
                                        && graph.exists(true, node)
                                        && graph.numericNodeId(node) == id)
                        .toArray();
        // only a scan sees new nodes, and records that none of a later commit has the id
        return found.length == 0 ? scan() : recorded(Cursor.of(found), _ -> true);
    }

    /**
     * Seeks by one property only. A node that another range excludes would be missing in the read
     * set, although a change of that property alone can make it match.
     */
    private void byValue(
            int place,
            Map<String, ValueRange> ranges,
            ResourceAccount account,
            Deque<Cursor> into) {
        NodeType type = type(place);
        Set<String> own = graph.data().labels(TablesGraph.base(place));
        NodeSet stored = graph.data().nodes(own::equals);
        Property property =
                type.properties().stream()
                        .filter(each -> ranges.containsKey(each.name()))
                        .max(
                                Comparator.comparingInt(
                                        each -> selectivity(type, stored, each, ranges)))
                        .orElseThrow();
        ValueRange range = Objects.requireNonNull(ranges.get(property.name()));
        graph.reads().addSearch(place, property, range);

        PendingChanges pending = graph.pending();
        Column column =
                Objects.requireNonNull(graph.tables().nodes().get(place).column(property.name()));
        long[] changed = pending.find(place, property.name(), range);
        Cursor unchanged = stored.seek(Map.of(property.name(), range), account);
        into.add(
                recorded(
                        unchanged,
                        node ->
                                pending.isStored(node, property.name())
                                        && range.contains(column.get(TablesGraph.row(node)))));
        into.add(recorded(Cursor.of(changed), _ -> true));
    }

    /** A rank: an index before none, then one value before a range, then a unique property. */
    private static int selectivity(
            NodeType type, NodeSet nodes, Property property, Map<String, ValueRange> ranges) {
        boolean point = ranges.getOrDefault(property.name(), ValueRange.ALL).point() != null;
        boolean unique =
                type.shape().uniques().stream()
                        .anyMatch(each -> each.properties().equals(List.of(property.number())));
        return (nodes.isIndexed(property.name()) ? 4 : 0) + (point ? 2 : 0) + (unique ? 1 : 0);
    }

    /** The nodes that meet a condition; they join the read set. */
    private Cursor recorded(Cursor candidates, LongPredicate condition) {
        return Cursors.filtered(
                candidates,
                node -> {
                    boolean holds = condition.test(node);
                    if (holds) {
                        graph.reads().addNode(node);
                    }
                    return holds;
                },
                graph::check);
    }
}
