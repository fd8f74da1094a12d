package dev.hedgerow.core;

import dev.hedgerow.api.FindResult;
import dev.hedgerow.api.History;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Values;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Converts rows, writes and changes to records of the API. */
public final class RowViews {
    private RowViews() {}

    static WriteResult written(Graph graph, String branch, WriteOutcome.Committed outcome) {
        return WriteResult.committed(
                graph.entry().name(),
                branch,
                outcome.commit().toString(),
                GraphViews.counts(outcome.counts()),
                outcome.replayed());
    }

    static WriteResult previewed(Graph graph, String branch, LoadRequest.Preview preview) {
        return new WriteResult(
                graph.entry().name(),
                branch,
                preview.head().toString(),
                GraphViews.counts(preview.counts()),
                false,
                Optional.of(true),
                Optional.of(changes(preview.changes())),
                Optional.empty(),
                Optional.of(preview.schema().stream().map(Object::toString).toList())
                        .filter(steps -> !steps.isEmpty()));
    }

    public static FindResult.Row node(Node node, boolean safe) {
        return new FindResult.Row(
                Optional.of(open(node).map(OpenRow::type).orElse(node.type().name())),
                Optional.empty(),
                null,
                null,
                key(node.key()),
                Optional.of(String.valueOf(key(node.key()))),
                node.version().toString(),
                values(node, safe),
                open(node).map(OpenRow::labels),
                open(node).map(OpenRow::caption));
    }

    public static FindResult.Row edge(Edge edge, boolean safe) {
        return new FindResult.Row(
                Optional.empty(),
                Optional.of(open(edge).map(OpenRow::type).orElse(edge.type().name())),
                key(edge.from()),
                key(edge.to()),
                edge.key().isEmpty()
                        ? null
                        : key(open(edge).map(row -> List.<Object>of(row.id())).orElse(edge.key())),
                Optional.empty(),
                edge.version().toString(),
                values(edge, safe),
                Optional.empty(),
                Optional.empty());
    }

    /**
     * The changes. In an open graph, the ends of relationships have captions if they are among
     * them.
     */
    public static List<History.Change> changes(List<Change> changes) {
        return changes(changes, Map.of());
    }

    /**
     * @param ends the captions of further nodes of an open graph, by id
     */
    public static List<History.Change> changes(List<Change> changes, Map<Object, String> ends) {
        var captions = new HashMap<>(ends);
        for (Change each : changes) {
            if (each instanceof Change.OfNode change) {
                change.after()
                        .or(change::before)
                        .flatMap(RowViews::open)
                        .ifPresent(row -> captions.put(row.id(), row.caption()));
            }
        }
        return changes.stream()
                .filter(change -> !change.key().type().equals(OpenRow.RETIRED))
                .map(change ->
                        switch (change) {
                            case Change.OfNode node -> change(node);
                            case Change.OfEdge edge -> change(edge, captions);
                        })
                .toList();
    }

    static History.NodeChange nodeChange(Commit.NodeChange change) {
        return new History.NodeChange(
                change.commit().id().toString(),
                change.commit().branch(),
                ResponseFormats.time(change.commit().time()),
                change.commit().actor(),
                change.commit().message(),
                changes(List.of(change.change())),
                change.merged().stream().map(RowViews::nodeChange).toList());
    }

    private static History.Change change(Change.OfNode change) {
        Optional<OpenRow> row = change.after().or(change::before).flatMap(RowViews::open);
        return new History.Change(
                op(change),
                row.map(OpenRow::type).orElse(change.key().type()),
                "",
                key(change.key().key()),
                null,
                null,
                change.before().map(node -> values(node, false)),
                change.after().map(node -> values(node, false)),
                row.map(found ->
                        new History.ChangedEntity(
                                found.caption(),
                                change.before().flatMap(RowViews::open).map(OpenRow::labels),
                                change.after().flatMap(RowViews::open).map(OpenRow::labels))));
    }

    private static History.Change change(Change.OfEdge change, Map<Object, String> captions) {
        EntityKey.EdgeKey key = change.key();
        Optional<OpenRow> row = change.after().or(change::before).flatMap(RowViews::open);
        Function<List<Object>, String> end =
                id -> captions.getOrDefault(id.getFirst(), id.getFirst().toString());
        return new History.Change(
                op(change),
                "",
                row.map(OpenRow::type).orElse(key.type()),
                row.map(found -> found.id().toString()).orElse(null),
                key(key.from()),
                key(key.to()),
                change.before().map(edge -> values(edge, false)),
                change.after().map(edge -> values(edge, false)),
                row.map(found ->
                        new History.ChangedEntity(
                                "%s -[%s]-> %s"
                                        .formatted(
                                                end.apply(key.from()),
                                                found.type(),
                                                end.apply(key.to())),
                                Optional.empty(),
                                Optional.empty())));
    }

    private static String op(Change change) {
        return switch (change.kind()) {
            case INSERTED -> "insert";
            case UPDATED -> "update";
            case DELETED -> "delete";
        };
    }

    static Optional<OpenRow> open(Node node) {
        return OpenRow.isOpen(node.type())
                ? Optional.of(OpenRow.of(node.values()))
                : Optional.empty();
    }

    static Optional<OpenRow> open(Edge edge) {
        return OpenRow.isOpen(edge.type())
                ? Optional.of(OpenRow.of(edge.values()))
                : Optional.empty();
    }

    public static Map<String, @Nullable Object> values(Node node, boolean safe) {
        return open(node).map(row -> values(row)).orElseGet(() -> values(node.properties(), safe));
    }

    public static Map<String, @Nullable Object> values(Edge edge, boolean safe) {
        return open(edge).map(row -> values(row)).orElseGet(() -> values(edge.properties(), safe));
    }

    /** Large integers are always tagged, like all other values that a JSON parser could change. */
    private static Map<String, @Nullable Object> values(OpenRow row) {
        var view = new LinkedHashMap<String, @Nullable Object>();
        ((Map<?, ?>) Objects.requireNonNull(Values.toJson(row.properties(), true)))
                .forEach((name, value) -> view.put(name.toString(), value));
        return view;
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

    private static Map<String, @Nullable Object> values(
            Map<String, @Nullable Object> properties, boolean safe) {
        var view = new LinkedHashMap<String, @Nullable Object>();
        properties.forEach((name, value) -> view.put(name, Values.toJson(value, safe)));
        return view;
    }
}
