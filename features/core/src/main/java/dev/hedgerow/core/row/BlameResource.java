package dev.hedgerow.core.row;

import dev.hedgerow.api.History;
import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.api.RowEndpoints.BlameRequest;
import dev.hedgerow.columns.VisibleChanges;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.change.Captions;
import dev.hedgerow.core.change.ChangeViews;
import dev.hedgerow.core.change.ChangedRow;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import tools.jackson.databind.json.JsonMapper;

/** Shows who wrote each value of a node or relationship. */
record BlameResource(Engine engine, Authorizer authorizer) {
    /** The maximum number of nodes or parallel relationships that an error lists. */
    private static final int LISTED_MAX = 5;

    /** No index has captions, so their search scans a type. It refuses a larger one. */
    private static final int SCANNED_MAX = 250_000;

    Route route() {
        return Route.of(RowEndpoints.BLAME, this::blame).costs(Route.Cost.SCAN);
    }

    private History.Blame blame(Call call, BlameRequest request) {
        ViewAddress at = Parameters.view(request.at());
        Graph graph =
                authorizer.graph(
                        call.principal(),
                        Privilege.READ,
                        RowResource.READ_HISTORY,
                        request.graph());
        boolean isEdge = request.from().isPresent();
        if (isEdge != request.to().isPresent() || (!isEdge && request.key().isEmpty())) {
            throw Call.invalid(
                    "Blame needs a type and then the key or caption of a node, such as Customer Ada, or a type with both 'from' and 'to' of a relationship; got only the type '%.100s'"
                            .formatted(request.type()));
        }
        String address = graph.entry().name() + "@" + at;
        try (GraphView view = engine.queries().releases().view(graph, at)) {
            var captions = new Captions(GraphSettings.captions(engine.store(), graph.id()));
            BiFunction<String, String, Optional<Node>> byCaption =
                    (type, text) ->
                            engine.charged(
                                    call.principal().account(),
                                    () -> named(view, captions, type, text));
            Change row =
                    Change.between(
                            null,
                            isEdge
                                    ? edge(view, request, address, byCaption)
                                    : node(view, request, address, byCaption));
            return new History.Blame(
                    graph.entry().name(),
                    view.commit().toString(),
                    RowViews.blame(graph.blame(view.address(), row.key()), row));
        }
    }

    private static Node node(
            GraphView view,
            BlameRequest request,
            String address,
            BiFunction<String, String, Optional<Node>> byCaption) {
        String type = request.type();
        String text = request.key().orElseThrow();
        try {
            return RowResource.node(view, type, text, address);
        } catch (HedgerowException e) {
            // A caption need not have the type of the key.
            boolean isMissing =
                    e.failure() == Failure.ENTITY_NOT_FOUND
                            || e.failure() == Failure.INVALID_REQUEST;
            if (!isMissing || (!view.schema().isOpen() && view.schema().node(type).isEmpty())) {
                throw e;
            }
            return byCaption
                    .apply(type, text)
                    .orElseThrow(() ->
                            HedgerowException.of(
                                    Failure.ENTITY_NOT_FOUND,
                                    "There is no %s in %s: no node has this key or caption. %s"
                                            .formatted(
                                                    RowResource.nodeKey(type, text, view.schema()),
                                                    address,
                                                    view.schema().isOpen()
                                                            ? "In an open graph, give a node's name as a diff shows it, or its elementId()"
                                                            : "Find its key with a query")));
        }
    }

    /**
     * The node of a type or label that has a caption.
     *
     * @throws HedgerowException INVALID_REQUEST with {@code candidates} if several have it
     */
    private static Optional<Node> named(
            GraphView view, Captions captions, String type, String text) {
        NodeType stored =
                view.schema().node(view.schema().isOpen() ? OpenRow.NODE : type).orElseThrow();
        if (view.count(stored) > SCANNED_MAX) {
            throw HedgerowException.of(
                    Failure.ENTITY_NOT_FOUND,
                    "There is no %s with the key '%s', and captions are not searched among more than %,d nodes: find its key with a query"
                            .formatted(type, text, SCANNED_MAX));
        }

        List<Node> found =
                StreamSupport.stream(view.nodes(stored).spliterator(), false)
                        .filter(node -> {
                            ResourceAccount.current().checkpoint();
                            return RowResource.isOf(type, node)
                                    && captions.names(
                                            ChangedRow.State.of(node.type(), node.values()), text);
                        })
                        .limit(LISTED_MAX + 1)
                        .toList();
        if (found.size() < 2) {
            return found.stream().findFirst();
        }
        List<Map<String, String>> candidates =
                found.stream()
                        .limit(LISTED_MAX)
                        .map(node ->
                                Map.of(
                                        "key",
                                        node.key().size() == 1
                                                ? String.valueOf(RowViews.key(node.key()))
                                                : JsonMapper.shared()
                                                        .writeValueAsString(
                                                                RowViews.key(node.key())),
                                        "text",
                                        ChangeViews.side(null, node)))
                        .toList();
        boolean isTruncated = found.size() > LISTED_MAX;
        throw HedgerowException.refused(
                Failure.INVALID_REQUEST,
                "%s %d nodes have the caption '%s': name one by its key"
                        .formatted(isTruncated ? "More than" : "These", candidates.size(), text),
                Map.of("candidates", candidates, "truncated", isTruncated),
                candidates.stream()
                        .map(each ->
                                new Violation(
                                        type + " " + each.get("key"),
                                        String.valueOf(each.get("text")),
                                        ""))
                        .toList());
    }

    /**
     * Finds the one relationship that a request names.
     *
     * @param byCaption finds an end by its type and a text that is not its key
     */
    static Edge edge(
            GraphView view,
            BlameRequest request,
            String address,
            BiFunction<String, String, Optional<Node>> byCaption) {
        boolean isOpen = view.schema().isOpen();
        List<EdgeType> types =
                view.schema().edges().stream()
                        .filter(type ->
                                isOpen
                                        || List.of(type.declaredName(), type.qualifiedName())
                                                .contains(request.type()))
                        .toList();
        Map<String, Node> sources =
                ends(
                        view,
                        types.stream().map(EdgeType::from).toList(),
                        request.from().orElseThrow(),
                        byCaption);
        Map<String, Node> targets =
                ends(
                        view,
                        types.stream().map(EdgeType::to).toList(),
                        request.to().orElseThrow(),
                        byCaption);
        List<Edge> edges =
                types.stream()
                        .flatMap(type ->
                                edges(
                                        view,
                                        type,
                                        request,
                                        Optional.ofNullable(sources.get(type.from().name())),
                                        Optional.ofNullable(targets.get(type.to().name()))))
                        .limit(LISTED_MAX)
                        .toList();
        if (edges.size() == 1) {
            return edges.getFirst();
        }
        String wanted =
                "%s from %s to %s%s in %s"
                        .formatted(
                                request.type(),
                                request.from().orElseThrow(),
                                request.to().orElseThrow(),
                                request.key().map(key -> " with the key " + key).orElse(""),
                                address);
        if (edges.isEmpty()) {
            throw HedgerowException.of(
                    Failure.ENTITY_NOT_FOUND, "There is no relationship " + wanted);
        }
        throw Call.invalid(
                "There are several relationships %s: name one by its type and key, such as %s"
                        .formatted(
                                wanted,
                                edges.stream()
                                        .map(edge -> typeAndKey(edge, isOpen))
                                        .collect(Collectors.joining(" or "))));
    }

    private static String typeAndKey(Edge edge, boolean isOpen) {
        return isOpen
                ? edge.key().getFirst() + " " + edge.key().getLast()
                : edge.type().qualifiedName()
                        + (edge.key().isEmpty() ? "" : " " + RowViews.key(edge.key()));
    }

    private static Stream<Edge> edges(
            GraphView view,
            EdgeType type,
            BlameRequest request,
            Optional<Node> from,
            Optional<Node> to) {
        if (from.isEmpty() || to.isEmpty()) {
            return Stream.empty();
        }
        boolean isOpen = view.schema().isOpen();
        if (request.key()
                        .flatMap(id -> VisibleChanges.key(view.schema(), id, Optional.empty()))
                        .orElse(null)
                instanceof EntityKey.EdgeKey byId) {
            return RowViews.find(view, byId).stream()
                    .filter(edge ->
                            byId.type().equals(type.name())
                                    && edge.from().equals(from.get().key())
                                    && edge.to().equals(to.get().key()));
        }
        if (request.key().isPresent() || (type.key().isEmpty() && !type.isMulti())) {
            List<Object> key =
                    request.key()
                            .map(own ->
                                    isOpen
                                            ? List.<Object>of(request.type(), own)
                                            : List.<Object>of(own))
                            .orElse(List.of());
            return RowViews.find(
                    view, new EntityKey.EdgeKey(type.name(), from.get().key(), to.get().key(), key))
                    .stream();
        }
        return StreamSupport.stream(view.outgoing(from.get().entity(), type).spliterator(), false)
                .filter(edge -> {
                    ResourceAccount.current().checkpoint();
                    return edge.to().equals(to.get().key())
                            && (!isOpen || edge.key().getFirst().equals(request.type()));
                });
    }

    /** By type, the node with a key. Only if no type has one, the text is a caption. */
    private static Map<String, Node> ends(
            GraphView view,
            List<NodeType> types,
            String text,
            BiFunction<String, String, Optional<Node>> byCaption) {
        List<String> names = types.stream().map(NodeType::name).distinct().toList();
        var ends = new HashMap<String, Node>();
        names.forEach(type ->
                RowViews.find(view, RowResource.nodeKey(type, text, view.schema()))
                        .ifPresent(node -> ends.put(type, node)));
        if (ends.isEmpty()) {
            names.forEach(
                    type -> byCaption.apply(type, text).ifPresent(node -> ends.put(type, node)));
        }
        return ends;
    }
}
