package dev.hedgerow.core.row;

import dev.hedgerow.api.History;
import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.api.RowEndpoints.BlameRequest;
import dev.hedgerow.columns.VisibleChanges;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Privilege;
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
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Shows who wrote each value of a node or relationship. */
record BlameResource(Engine engine, Authorizer authorizer) {
    /** The maximum number of parallel relationships that an error lists. */
    private static final int LISTED_MAX = 5;

    Route route() {
        return Route.of(RowEndpoints.BLAME, this::blame);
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
                    "Blame needs the 'key' of a node, or both 'from' and 'to' of a relationship");
        }
        String address = graph.entry().name() + "@" + at;
        try (GraphView view = engine.queries().releases().view(graph, at)) {
            Change row =
                    Change.between(
                            null,
                            isEdge
                                    ? edge(view, request, address)
                                    : RowResource.node(
                                            view,
                                            request.type(),
                                            request.key().orElseThrow(),
                                            address));
            return new History.Blame(
                    graph.entry().name(),
                    view.commit().toString(),
                    RowViews.blame(graph.blame(view.address(), row.key()), row));
        }
    }

    /** Finds the one relationship that a request names. */
    static Edge edge(GraphView view, BlameRequest request, String address) {
        boolean isOpen = view.schema().isOpen();
        List<Edge> edges =
                view.schema().edges().stream()
                        .filter(type ->
                                isOpen
                                        || List.of(type.declaredName(), type.qualifiedName())
                                                .contains(request.type()))
                        .flatMap(type -> edges(view, type, request))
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
                                        .map(edge ->
                                                isOpen
                                                        ? request.type()
                                                                + " "
                                                                + edge.key().getLast()
                                                        : edge.type().qualifiedName()
                                                                + (edge.key().isEmpty()
                                                                        ? ""
                                                                        : " "
                                                                                + RowViews.key(
                                                                                        edge
                                                                                                .key())))
                                        .collect(Collectors.joining(" or "))));
    }

    private static Stream<Edge> edges(GraphView view, EdgeType type, BlameRequest request) {
        Optional<Node> from = end(view, type.from(), request.from());
        Optional<Node> to = end(view, type.to(), request.to());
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

    private static Optional<Node> end(GraphView view, NodeType type, Optional<String> key) {
        return key.flatMap(
                text -> RowViews.find(view, RowResource.nodeKey(type.name(), text, view.schema())));
    }
}
