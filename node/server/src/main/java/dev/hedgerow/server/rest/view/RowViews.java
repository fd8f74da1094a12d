package dev.hedgerow.server.rest.view;

import dev.hedgerow.api.FindResult;
import dev.hedgerow.api.History;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Node;
import dev.hedgerow.schema.Values;
import dev.hedgerow.service.RowUseCases;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Converts rows, writes and changes to records of the API. */
public final class RowViews {
    private RowViews() {}

    public static WriteResult written(RowUseCases.NamedResult namedResult) {
        return WriteResult.committed(
                namedResult.graph(),
                namedResult.branch(),
                namedResult.outcome().commit().toString(),
                GraphViews.counts(namedResult.outcome().counts()),
                namedResult.outcome().replayed());
    }

    public static WriteResult previewed(RowUseCases.NamedPreview namedPreview) {
        return new WriteResult(
                namedPreview.graph(),
                namedPreview.branch(),
                namedPreview.preview().head().toString(),
                GraphViews.counts(namedPreview.preview().counts()),
                false,
                Optional.of(true),
                Optional.of(changes(namedPreview.preview().changes())),
                Optional.empty(),
                Optional.of(namedPreview.preview().schema().stream().map(Object::toString).toList())
                        .filter(steps -> !steps.isEmpty()));
    }

    public static FindResult.NodeAt node(RowUseCases.NodeAt at, String view, boolean safe) {
        return new FindResult.NodeAt(
                at.graph(), view, at.commit().toString(), node(at.node(), safe));
    }

    public static FindResult.Row node(Node node, boolean safe) {
        return new FindResult.Row(
                Optional.of(node.type().name()),
                Optional.empty(),
                null,
                null,
                key(node.key()),
                Optional.of(String.valueOf(key(node.key()))),
                node.version().toString(),
                values(node.properties(), safe));
    }

    public static FindResult.Row edge(Edge edge, boolean safe) {
        return new FindResult.Row(
                Optional.empty(),
                Optional.of(edge.type().name()),
                key(edge.from()),
                key(edge.to()),
                edge.key().isEmpty() ? null : key(edge.key()),
                Optional.empty(),
                edge.version().toString(),
                values(edge.properties(), safe));
    }

    public static List<History.Change> changes(List<Change> changes) {
        return changes.stream().map(RowViews::change).toList();
    }

    private static History.Change change(Change change) {
        String op =
                switch (change.kind()) {
                    case INSERTED -> "insert";
                    case UPDATED -> "update";
                    case DELETED -> "delete";
                };
        return switch (change) {
            case Change.OfNode(_, EntityKey.NodeKey key, var before, var after) ->
                    new History.Change(
                            op,
                            key.type(),
                            "",
                            key(key.key()),
                            null,
                            null,
                            before.map(node -> values(node.properties(), false)),
                            after.map(node -> values(node.properties(), false)));
            case Change.OfEdge(_, EntityKey.EdgeKey key, var before, var after) ->
                    new History.Change(
                            op,
                            "",
                            key.type(),
                            null,
                            key(key.from()),
                            key(key.to()),
                            before.map(edge -> values(edge.properties(), false)),
                            after.map(edge -> values(edge.properties(), false)));
        };
    }

    /** A single value as itself, a composite key as a list. */
    public static @Nullable Object key(List<Object> key) {
        if (key.size() == 1) {
            return Values.toJson(key.getFirst(), false);
        }
        var values = new ArrayList<@Nullable Object>();
        key.forEach(value -> values.add(Values.toJson(value, false)));
        return values;
    }

    public static Map<String, @Nullable Object> values(
            Map<String, @Nullable Object> properties, boolean safe) {
        var view = new LinkedHashMap<String, @Nullable Object>();
        properties.forEach((name, value) -> view.put(name, Values.toJson(value, safe)));
        return view;
    }
}
