package dev.hedgerow.sources;

import dev.hedgerow.connectors.FlatIterator;
import dev.hedgerow.connectors.TableMap;
import dev.hedgerow.files.Row;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.schema.EdgeType;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Attaches the rows of queries to the nodes that a graph has from its tables. The two need not be
 * of one moment, so what refers to a missing node is left out, as by an inner join. The change that
 * brings the node marks the query as stale.
 */
final class AttachedRows {
    private final Set<String> types = new HashSet<>();

    /**
     * @param queries those that have types of their own, and are loaded together
     */
    AttachedRows(List<TableMap> queries) {
        for (TableMap query : queries) {
            types.add(query.type());
            query.references().forEach(each -> types.add(each.edge()));
        }
    }

    Set<String> types() {
        return types;
    }

    Iterator<Row> attach(Iterator<Row> rows, GraphView view) {
        return new FlatIterator<>(
                rows,
                row ->
                        isAttached(row, view)
                                ? List.of(row).iterator()
                                : Collections.emptyIterator());
    }

    private boolean isAttached(Row row, GraphView view) {
        return switch (row) {
            case Row.NodeRow node ->
                    types.contains(node.type())
                            || exists(
                                    view,
                                    node.type(),
                                    view.schema().node(node.type()).orElseThrow().key().stream()
                                            .flatMap(each ->
                                                    Optional.ofNullable(
                                                            node.values().get(each.name()))
                                                            .stream())
                                            .toList());
            case Row.EdgeRow edge -> {
                EdgeType type = view.schema().edge(edge.type()).orElseThrow();
                yield exists(view, type.from().name(), edge.from())
                        && exists(view, type.to().name(), edge.to());
            }
            case Row.BadRow _ -> true;
        };
    }

    private boolean exists(GraphView view, String type, List<Object> key) {
        return types.contains(type)
                || NetChanges.valid(() -> view.node(new EntityKey.NodeKey(type, key))).isPresent();
    }
}
