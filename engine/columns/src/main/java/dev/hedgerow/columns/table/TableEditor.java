package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.Hashes;
import dev.hedgerow.columns.chunk.Paged;
import dev.hedgerow.columns.vector.ComputedVectors;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.Node;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Derives the tables of a later commit. Every entity has at most one change, its last one.
 * Deletions come first, so that new relationships never meet deleted nodes. Rows of the system are
 * left out, because queries do not see them.
 */
final class TableEditor {
    /** Changes between two checks. */
    private static final int STEP = 1_000;

    private final Runnable check;
    private int steps;

    private TableEditor(Runnable check) {
        this.check = check;
    }

    /** See {@link Tables#with}. */
    static GraphTables apply(GraphTables tables, List<Change> changes, Runnable check) {
        return new TableEditor(check).changed(tables, changes);
    }

    private void step() {
        if (++steps % STEP == 0) {
            check.run();
        }
    }

    private GraphTables changed(GraphTables tables, List<Change> changes) {
        Map<String, List<Change.OfNode>> nodes = new LinkedHashMap<>();
        Map<String, List<Change.OfEdge>> edges = new LinkedHashMap<>();
        for (Change change : changes) {
            step();
            if (Schema.isSystem(change.key().type())) {
                continue;
            }
            switch (change) {
                case Change.OfNode node ->
                        nodes.computeIfAbsent(node.key().type(), _ -> new ArrayList<>()).add(node);
                case Change.OfEdge edge ->
                        edges.computeIfAbsent(edge.key().type(), _ -> new ArrayList<>()).add(edge);
            }
        }
        var changedNodes = new ArrayList<>(tables.nodes());
        nodes.forEach((type, list) -> {
            int place = tables.nodeType(type);
            changedNodes.set(place, nodes(tables.nodes().get(place), list));
        });
        var changedEdges = new ArrayList<>(tables.edges());
        edges.forEach((type, list) -> {
            int place = tables.edgeType(type);
            EdgeTable old = tables.edges().get(place);
            int from = tables.nodeType(old.type().from().name());
            int to = tables.nodeType(old.type().to().name());
            var ends =
                    new Ends(
                            tables.nodes().get(from),
                            tables.nodes().get(to),
                            changedNodes.get(from),
                            changedNodes.get(to));
            changedEdges.set(place, edges(old, list, ends));
        });
        return new GraphTables(tables.schema(), changedNodes, changedEdges);
    }

    /** The tables of both ends, before and after the changes of nodes. */
    private record Ends(
            NodeTable oldSource, NodeTable oldTarget, NodeTable source, NodeTable target) {}

    private NodeTable nodes(NodeTable old, List<Change.OfNode> changes) {
        var columns = new ColumnChanges(old.type().shape(), old.columns(), old.ids(), check);
        KeyIndex.Editor index = old.index().edit();
        Rows rows = old.rows();
        for (Change.OfNode change : changes) {
            step();
            if (change.after().isEmpty()) {
                int row = old.find(change.key().key());
                if (row >= 0) {
                    rows = rows.without(row);
                    index.remove(Hashes.key(change.key().key()), row);
                }
            }
        }
        for (Change.OfNode change : changes) {
            step();
            if (change.after().isPresent()) {
                Node node = change.after().get();
                int row = old.find(node.key());
                boolean added = row < 0;
                if (added) {
                    row = rows.size();
                    rows = rows.plus(1);
                    index.add(Hashes.key(node.key()), row);
                }
                columns.set(row, added, node.values(), node.key());
            }
        }
        return new NodeTable(old.type(), rows, columns.columns(), columns.ids(), index.build());
    }

    private EdgeTable edges(EdgeTable old, List<Change.OfEdge> changes, Ends ends) {
        var columns = new ColumnChanges(old.type().shape(), old.columns(), old.ids(), check);
        Adjacency.Editor outgoing = old.outgoing().edit();
        Adjacency.Editor incoming = old.incoming().edit();
        var finder = new EdgeFinder(old);
        var sources = new TreeMap<Integer, Integer>();
        var targets = new TreeMap<Integer, Integer>();
        Rows rows = old.rows();
        for (Change.OfEdge change : changes) {
            step();
            int oldSource = ends.oldSource().find(change.key().from());
            int oldTarget = ends.oldTarget().find(change.key().to());
            int row = finder.find(oldSource, oldTarget, change.key().key());
            int source = ends.source().find(change.key().from());
            int target = ends.target().find(change.key().to());
            // a node that was deleted and inserted again may have another row
            boolean moved = row >= 0 && (source != oldSource || target != oldTarget);
            if (row >= 0 && (change.after().isEmpty() || moved)) {
                rows = rows.without(row);
                outgoing.remove(oldSource, row);
                incoming.remove(oldTarget, row);
                row = -1;
            }
            if (change.after().isPresent()) {
                Edge edge = change.after().get();
                boolean added = row < 0;
                if (added) {
                    row = rows.size();
                    rows = rows.plus(1);
                    sources.put(row, source);
                    targets.put(row, target);
                    outgoing.add(source, target, row);
                    incoming.add(target, source, row);
                }
                columns.set(row, added, edge.values(), edge.key());
            }
        }
        return new EdgeTable(
                old.type(),
                rows,
                columns.columns(),
                columns.ids(),
                appended(old.sources(), sources),
                appended(old.targets(), targets),
                outgoing.build(check),
                incoming.build(check));
    }

    private Paged<int[]> appended(Paged<int[]> old, NavigableMap<Integer, Integer> rows) {
        Paged.Editor<int[]> chunks = old.edit();
        while (!rows.isEmpty()) {
            check.run();
            int number = rows.firstKey() >>> Chunk.SHIFT;
            Map<Integer, Integer> added = rows.headMap((number + 1) << Chunk.SHIFT, false);
            int[] before =
                    number < chunks.size()
                            ? Objects.requireNonNull(chunks.get(number))
                            : new int[0];
            int[] longer = Arrays.copyOf(before, before.length + added.size());
            added.forEach((row, node) -> longer[row & Chunk.MASK] = node);
            chunks.set(number, longer);
            added.clear();
        }
        return chunks.build();
    }

    /** The changed values of all columns of a table. */
    private static final class ColumnChanges {
        private final RowDefinition shape;
        private final List<Property> properties;
        private final List<Column> old;
        private final @Nullable Column oldIds;
        private final Runnable check;
        private final List<TreeMap<Integer, @Nullable Object>> changes = new ArrayList<>();
        private final TreeMap<Integer, @Nullable Object> ids = new TreeMap<>();

        ColumnChanges(
                RowDefinition shape, List<Column> old, @Nullable Column oldIds, Runnable check) {
            this.check = check;
            this.shape = shape;
            this.properties = shape.properties();
            this.old = old;
            this.oldIds = oldIds;
            properties.forEach(_ -> changes.add(new TreeMap<>()));
        }

        /**
         * Sets the values of a row; unchanged ones are left out, so that their chunks are shared.
         */
        void set(int row, boolean added, Map<Integer, Object> values, List<Object> key) {
            for (int i = 0; i < old.size(); i++) {
                Object typed = values.get(properties.get(i).number());
                Object stored = typed == null ? null : old.get(i).type().stored(typed);
                if (added || isChanged(i, row, stored, values)) {
                    changes.get(i).put(row, stored);
                }
            }
            if (added && oldIds != null) {
                ids.put(row, key.getFirst());
            }
        }

        /** A computed vector stays while the row has its text, and no vector of its own. */
        private boolean isChanged(
                int column, int row, @Nullable Object stored, Map<Integer, Object> values) {
            Object before = old.get(column).stored(row);
            if (!ComputedVectors.isComputed(before)) {
                return !Objects.equals(stored, before);
            }
            for (RowDefinition.ComputedVector each : shape.computedVectors()) {
                if (stored == null && each.vector().number() == properties.get(column).number()) {
                    Column texts = old.get(properties.indexOf(each.source()));
                    return !Objects.equals(texts.stored(row), values.get(each.source().number()));
                }
            }
            return true;
        }

        List<Column> columns() {
            var columns = new ArrayList<Column>();
            for (int i = 0; i < old.size(); i++) {
                columns.add(
                        changes.get(i).isEmpty()
                                ? old.get(i)
                                : old.get(i).with(changes.get(i), check));
            }
            return columns;
        }

        @Nullable Column ids() {
            return oldIds == null || ids.isEmpty() ? oldIds : oldIds.with(ids, check);
        }
    }
}
