package dev.hedgerow.server.rest;

import dev.hedgerow.api.FindResult;
import dev.hedgerow.api.FindResult.FindRequest;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.rest.view.RowViews;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.RowSearch;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds rows by property values in the store, through its indexes. */
final class FindRoute {
    private static final int LIMIT_MAX = 1_000;
    private static final int LIMIT = 100;

    private final RestContext restContext;

    FindRoute(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(Route.post("/v1/graphs/{graph}/find", this::find));
    }

    private Reply find(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("numbers"));
        boolean safe = RestContext.safeNumbers(call);
        FindRequest body = call.body(FindRequest.class);
        int limit = body.limit().orElse(LIMIT);
        if (limit < 1 || limit > LIMIT_MAX) {
            throw Call.invalid("'limit' is 1 to %d, not %d".formatted(LIMIT_MAX, limit));
        }
        ViewAddress at = body.at().map(ViewAddress::parse).orElse(ViewAddress.MAIN);
        var requested =
                new RowSearch.FindRequest(
                        body.type(),
                        body.where().orElse(Map.of()),
                        at,
                        body.after().map(FindRoute::position),
                        limit);
        RowSearch.Found found =
                restContext.useCases().rows().find(principal, RestContext.graph(call), requested);
        return Reply.ok(
                new FindResult.Page(
                        found.graph(),
                        at.toString(),
                        found.commit().toString(),
                        Stream.concat(
                                        found.nodes().stream()
                                                .map(node -> RowViews.node(node, safe)),
                                        found.edges().stream()
                                                .map(edge -> RowViews.edge(edge, safe)))
                                .toList(),
                        found.next().map(FindRoute::position)));
    }

    private static Map<String, @Nullable Object> position(EntityKey last) {
        var position = new LinkedHashMap<String, @Nullable Object>();
        switch (last) {
            case EntityKey.NodeKey(String type, List<Object> key) -> {
                position.put("type", type);
                position.put("key", RowViews.key(key));
            }
            case EntityKey.EdgeKey(String type, var from, var to, var key) -> {
                position.put("edge", type);
                position.put("from", RowViews.key(from));
                position.put("to", RowViews.key(to));
                position.put("key", RowViews.key(key));
            }
        }
        return position;
    }

    private static EntityKey position(Map<String, @Nullable Object> next) {
        if (next.get("edge") instanceof String edge) {
            return new EntityKey.EdgeKey(
                    edge, values(next, "from"), values(next, "to"), values(next, "key"));
        }
        if (next.get("type") instanceof String type) {
            return new EntityKey.NodeKey(type, values(next, "key"));
        }
        throw Call.invalid("'after' is no 'next' of a page: it names neither type nor edge");
    }

    private static List<Object> values(Map<String, @Nullable Object> next, String name) {
        return switch (next.get(name)) {
            case null -> throw Call.invalid("'after' is no 'next' of a page: no " + name);
            case List<?> many -> List.copyOf(many);
            case Object one -> List.of(one);
        };
    }
}
