package dev.hedgerow.core.row;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.Excerpts;
import dev.hedgerow.api.FindResult;
import dev.hedgerow.api.History;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.core.catalog.GraphViews;
import dev.hedgerow.core.change.Captions;
import dev.hedgerow.core.change.ChangeViews;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Commit.ValueOrigin;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.Values;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Converts rows, writes and changes to records of the API. */
public final class RowViews {
    private static final int SUBJECT_MAX = 72;

    private RowViews() {}

    public static WriteResult written(Graph graph, String branch, WriteOutcome.Committed outcome) {
        return WriteResult.committed(
                graph.entry().name(),
                branch,
                outcome.commit().toString(),
                GraphViews.counts(outcome.counts()),
                outcome.replayed());
    }

    public static WriteResult previewed(Graph graph, String branch, LoadRequest.Preview preview) {
        List<History.Change> changes;
        // The branch has the ends that do not change.
        try (GraphView head = graph.view(new ViewAddress.Head(branch))) {
            changes = changes(preview.changes(), new Captions(Map.of()), List.of(head));
        }
        return new WriteResult(
                        graph.entry().name(),
                        branch,
                        preview.head().toString(),
                        GraphViews.counts(preview.counts()),
                        false,
                        Optional.of(true),
                        Optional.of(changes),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty())
                .with(texts(preview.schema()));
    }

    /** What a commit has changed in the schema of its branch. */
    public static List<String> schemaSteps(Graph graph, String branch, CommitTimestamp commit) {
        List<Commit> last = withPrevious(graph, branch, commit);
        return last.size() < 2 || last.getFirst().schemaVersion() == last.getLast().schemaVersion()
                ? List.of()
                : texts(
                        Schemas.compare(
                                graph.schema(last.getLast().schemaVersion()),
                                graph.schema(last.getFirst().schemaVersion())));
    }

    static List<String> schemaSteps(Graph graph, ViewAddress from, ViewAddress to) {
        try (GraphView before = graph.view(from);
                GraphView after = graph.view(to)) {
            return before.schema().version() == after.schema().version()
                    ? List.of()
                    : texts(Schemas.compare(before.schema(), after.schema()));
        }
    }

    /** A commit and the one before it; fewer if it is the first, or its branch is deleted. */
    public static List<Commit> withPrevious(Graph graph, String branch, CommitTimestamp commit) {
        return graph.findBranch(branch).isEmpty()
                ? List.of()
                : graph.log(branch, Optional.of(commit.next()), 2);
    }

    private static List<String> texts(List<SchemaStep> steps) {
        return steps.stream().map(step -> ValueTexts.visible(step.toString())).toList();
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
     * Renders changes at the expense of the current account.
     *
     * @param views have the other ends
     */
    static List<History.Change> changes(
            List<Change> changes, Captions captions, List<GraphView> views) {
        List<ChangedRow> rows =
                changes.stream().filter(RowViews::isShown).map(ChangedRow::of).toList();
        rows.forEach(captions::add);
        var _ = captions.complete(views);
        return rows.stream().map(row -> charged(change(row, captions))).toList();
    }

    /** Charges a rendered row, which the response will hold, to the current account. */
    public static History.Change charged(History.Change change) {
        ResourceAccount account = ResourceAccount.current();
        account.reserve(heapBytes(change));
        account.checkpoint();
        return change;
    }

    /** The heap of a row's presentation, which escapes can make much larger than its values. */
    public static long heapBytes(History.Change change) {
        ChangeView view = change.view();
        long bytes = 2 * HeapSize.of(view.details()) + HeapSize.of(view.subject());
        for (ChangeView.Field field : view.fields()) {
            bytes +=
                    HeapSize.of(field.name())
                            + HeapSize.of(field.before().orElse(null))
                            + HeapSize.of(field.after().orElse(null));
            for (ChangeView.Span span : field.words().orElse(List.of())) {
                bytes += HeapSize.of(span.text());
            }
        }
        return bytes;
    }

    /** Retired ids are the bookkeeping of an open graph. */
    public static boolean isShown(Change change) {
        return !change.key().type().equals(OpenRow.RETIRED);
    }

    public static History.Change change(ChangedRow row, Captions captions) {
        ChangeView view = ChangeViews.of(row, captions);
        return switch (row.change()) {
            case Change.OfNode node -> change(node, view);
            case Change.OfEdge edge -> change(edge, view);
        };
    }

    /** Also empty if the view lacks the type, or has another key for it. */
    public static Optional<Node> find(GraphView view, EntityKey.NodeKey key) {
        return orEmpty(() -> view.node(key));
    }

    public static Optional<Edge> find(GraphView view, EntityKey.EdgeKey key) {
        return orEmpty(() -> view.edge(key));
    }

    private static <T> Optional<T> orEmpty(Supplier<Optional<T>> read) {
        try {
            return read.get();
        } catch (HedgerowException e) {
            if (e.failure() != Failure.INVALID_REQUEST) {
                throw e;
            }
            return Optional.empty();
        }
    }

    static History.NodeChange nodeChange(Commit.Revision change) {
        return new History.NodeChange(
                change.commit().id().toString(),
                change.commit().branch(),
                ResponseFormats.time(change.commit().time()),
                change.commit().actor(),
                change.commit().message(),
                changes(List.of(change.change()), new Captions(Map.of()), List.of()),
                change.merged().stream().map(RowViews::nodeChange).toList(),
                change.mergedTruncated(),
                change.author(),
                blame(change.blame(), change.change()),
                change.commit().provenance().review());
    }

    /** Renders the origins of the values that a row has after a change. */
    static List<History.ValueOrigin> blame(
            Map<ValueOrigin.Field, ValueOrigin> origins, Change change) {
        Map<String, Object> values =
                ChangedRow.of(change).after().map(ChangedRow.State::properties).orElse(Map.of());
        var shown = new ArrayList<History.ValueOrigin>();
        origins.forEach((field, origin) -> {
            Optional<Commit> commit = origin.commit();
            Optional<String> text =
                    field.kind() == ValueOrigin.Kind.PROPERTY
                            ? Optional.of(ChangeViews.side(null, values.get(field.name())))
                            : Optional.empty();
            Optional<String> message =
                    commit.map(each ->
                            Excerpts.cut(
                                    each.message().lines().findFirst().orElse(""), SUBJECT_MAX));
            ResourceAccount.current()
                    .reserve(
                            400
                                    + HeapSize.of(text.orElse(null))
                                    + HeapSize.of(message.orElse(null)));
            shown.add(
                    new History.ValueOrigin(
                            ResponseFormats.word(field.kind()),
                            field.name(),
                            text,
                            origin.author(),
                            commit.map(each -> each.id().toString()),
                            commit.map(each -> ResponseFormats.time(each.time())),
                            message,
                            origin.merge().map(CommitTimestamp::toString),
                            origin.review()));
        });
        return shown;
    }

    private static History.Change change(Change.OfNode change, ChangeView view) {
        Optional<OpenRow> row = change.after().or(change::before).flatMap(RowViews::open);
        return new History.Change(
                op(change.kind()),
                row.map(OpenRow::type).orElse(change.key().type()),
                "",
                key(change.key().key()),
                null,
                null,
                change.before().map(node -> values(node, false)),
                change.after().map(node -> values(node, false)),
                row.map(found ->
                        new History.ChangedEntity(
                                change.before().flatMap(RowViews::open).map(OpenRow::labels),
                                change.after().flatMap(RowViews::open).map(OpenRow::labels))),
                view);
    }

    private static History.Change change(Change.OfEdge change, ChangeView view) {
        EntityKey.EdgeKey key = change.key();
        Optional<OpenRow> row = change.after().or(change::before).flatMap(RowViews::open);

        return new History.Change(
                op(change.kind()),
                "",
                row.map(OpenRow::type).orElse(key.type()),
                row.map(found -> found.id().toString()).orElse(null),
                key(key.from()),
                key(key.to()),
                change.before().map(edge -> values(edge, false)),
                change.after().map(edge -> values(edge, false)),
                Optional.empty(),
                view);
    }

    public static String op(Change.Kind kind) {
        return switch (kind) {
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
