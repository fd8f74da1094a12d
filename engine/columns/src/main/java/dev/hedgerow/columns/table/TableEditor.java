package dev.hedgerow.columns.table;

import dev.hedgerow.graph.Change;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Derives the tables of a later commit. Every entity has at most one change, its last one. Nodes
 * come first, because relationships name their rows. Rows of the system are left out, because
 * queries do not see them.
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
        return new GraphTables(tables.schema(), tables.hashKey(), changedNodes, changedEdges);
    }

    /** The tables of both ends, before and after the changes of nodes. */
    private record Ends(
            NodeTable oldSource, NodeTable oldTarget, NodeTable source, NodeTable target) {}

    private NodeTable nodes(NodeTable old, List<Change.OfNode> changes) {
        var patch = new TablePatch(old);
        for (Change.OfNode change : changes) {
            step();
            apply(patch, old.find(change.key().key()), change, -1, -1);
        }
        return patch.nodes(check);
    }

    private EdgeTable edges(EdgeTable old, List<Change.OfEdge> changes, Ends ends) {
        var patch = new TablePatch(old);
        var finder = new EdgeFinder(old);
        for (Change.OfEdge change : changes) {
            step();
            int oldSource = ends.oldSource().find(change.key().from());
            int oldTarget = ends.oldTarget().find(change.key().to());
            int row = finder.find(oldSource, oldTarget, change.key().key());
            int source = ends.source().find(change.key().from());
            int target = ends.target().find(change.key().to());
            // a node that was deleted and inserted again may have another row
            if (row >= 0 && (source != oldSource || target != oldTarget)) {
                patch.delete(row);
                row = -1;
            }
            apply(patch, row, change, source, target);
        }
        return patch.edges(check);
    }

    /**
     * @param row -1 if the table lacks the entity
     */
    private static void apply(TablePatch patch, int row, Change change, int source, int target) {
        Optional<Map<Integer, Object>> values = change.newValues();
        if (values.isPresent()) {
            patch.replace(
                    row < 0 ? patch.add(new TablePatch.Added(change.key(), source, target)) : row,
                    values.get());
        } else if (row >= 0) {
            patch.delete(row);
        }
    }
}
