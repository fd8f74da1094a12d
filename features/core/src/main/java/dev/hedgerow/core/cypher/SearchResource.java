package dev.hedgerow.core.cypher;

import dev.hedgerow.api.FindResult;
import dev.hedgerow.api.FindResult.FindRequest;
import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.api.RowEndpoints.FindInGraph;
import dev.hedgerow.api.RowEndpoints.SearchInGraph;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.core.row.RowResource;
import dev.hedgerow.core.row.RowViews;
import dev.hedgerow.cypher.NodeValue;
import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.HybridSearch;
import dev.hedgerow.database.host.RowSearch;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds rows without Cypher: by property values in the store, and ranked by words and meaning. */
public final class SearchResource {

    private static final int LIMIT_MAX = 1_000;
    private static final int LIMIT = 100;
    private static final int HITS = 10;
    private static final int HITS_MAX = 200;
    private static final int TEXT_MAX = 16_000;
    private static final int TYPES_MAX = 100;
    private static final int WEIGHT_MAX = 1_000;
    private static final long TIMEOUT_MS = 10_000;
    private static final long TIMEOUT_MAX_MS = 300_000;

    private final Engine engine;
    private final Authorizer authorizer;
    private final Staleness staleness;

    public SearchResource(Engine engine, Authorizer authorizer, Staleness staleness) {
        this.engine = engine;
        this.authorizer = authorizer;
        this.staleness = staleness;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(RowEndpoints.FIND, this::find).costs(Route.Cost.SCAN),
                Route.of(RowEndpoints.SEARCH, this::search).costs(Route.Cost.SCAN));
    }

    private FindResult.SearchResult search(Call call, SearchInGraph request) {
        var form = CellViews.Form.of(request.form());
        ViewAddress at = Parameters.view(request.body().at());
        RowSearch.RankRequest wanted = checked(request.body());
        Graph graph = authorizer.graph(call.principal(), Privilege.READ, "search", request.graph());
        RowSearch.RankedHits found =
                HybridSearch.run(
                        engine.queries(),
                        graph,
                        engine.past(graph, at),
                        wanted,
                        call.principal().account(),
                        () -> authorizer.hidden(call.principal(), graph));
        Staleness.Report behind =
                staleness.of(call.principal(), graph, at, found.version().commit());
        RowSearch.RankedHits ranking = found.withWarnings(behind.warnings());
        var cells =
                new CellViews(
                        ranking.version(),
                        form,
                        () -> GraphSettings.captions(engine.store(), graph.id()),
                        ranking.vectors());
        return new FindResult.SearchResult(
                ranking.graph(),
                at.toString(),
                ranking.version().commit().toString(),
                CellViews.computed(ranking.hits().size(), i -> hit(ranking.hits().get(i), cells)),
                ranking.missingVectors(),
                ranking.warnings(),
                behind.source());
    }

    private static FindResult.Hit hit(RowSearch.Hit hit, CellViews cells) {
        return new FindResult.Hit(
                hit.entity() instanceof NodeValue node
                        ? Optional.of(cells.node(node))
                        : Optional.empty(),
                hit.entity() instanceof RelationshipValue edge
                        ? Optional.of(cells.edge(edge))
                        : Optional.empty(),
                hit.score(),
                hit.textRank(),
                hit.vectorRank(),
                hit.passage()
                        .map(each ->
                                new FindResult.Passage(
                                        each.property(), each.text(), each.matches())));
    }

    private static RowSearch.RankRequest checked(FindResult.SearchRequest body) {
        String text = body.text().orElse("").strip();
        List<String> types = body.types().orElse(List.of());
        if (text.isEmpty() && body.vector().isEmpty()) {
            throw Call.invalid("A search requires 'text' or 'vector'");
        }
        if (text.length() > TEXT_MAX
                || types.size() > TYPES_MAX
                || body.vector().filter(List::isEmpty).isPresent()) {
            throw Call.invalid(
                    "A search must have at most %,d characters and %d types, and its vector must not be empty"
                            .formatted(TEXT_MAX, TYPES_MAX));
        }
        var weights =
                new RowSearch.Weights(
                        within("textWeight", body.textWeight().orElse(1.0), 0, WEIGHT_MAX),
                        within("vectorWeight", body.vectorWeight().orElse(1.0), 0, WEIGHT_MAX));
        if (weights.text() + weights.vector() == 0) {
            throw Call.invalid("'textWeight' and 'vectorWeight' cannot both be 0");
        }
        return new RowSearch.RankRequest(
                text,
                new RowSearch.VectorSource(body.vector().orElse(List.of()), body.model()),
                weights,
                types,
                within("limit", body.limit().orElse(HITS), 1, HITS_MAX),
                body.waitForVectors().orElse(false),
                Duration.ofMillis(
                        within(
                                "timeoutMs",
                                body.timeoutMs().orElse(TIMEOUT_MS),
                                1,
                                TIMEOUT_MAX_MS)));
    }

    private static <N extends Number> N within(String name, N value, long min, long max) {
        if (value.doubleValue() >= min && value.doubleValue() <= max) {
            return value;
        }
        throw Call.invalid(
                "'%s' must be between %d and %d, got %s".formatted(name, min, max, value));
    }

    private FindResult.Page find(Call call, FindInGraph request) {
        boolean safe = Parameters.safeNumbers(request.numbers());
        FindRequest body = request.body();
        int limit = within("limit", body.limit().orElse(LIMIT), 1, LIMIT_MAX);
        ViewAddress at = Parameters.view(body.at());
        var requested =
                new RowSearch.FindRequest(
                        body.type(),
                        body.where().orElse(Map.of()),
                        at,
                        body.after().map(SearchResource::position),
                        limit);
        Graph graph =
                authorizer.graph(
                        call.principal(), Privilege.READ, RowResource.READ_ROWS, request.graph());
        RowSearch.Found found;
        try (GraphView view = engine.queries().releases().view(graph, at)) {
            found = RowSearch.search(view, graph.entry().name(), requested);
        }
        return new FindResult.Page(
                found.graph(),
                at.toString(),
                found.commit().toString(),
                Stream.concat(
                                found.nodes().stream().map(node -> RowViews.node(node, safe)),
                                found.edges().stream().map(edge -> RowViews.edge(edge, safe)))
                        .toList(),
                found.next().map(SearchResource::position),
                staleness.of(call.principal(), graph, at, found.commit()).source());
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
        throw Call.invalid(
                "'after' must be the 'next' value of an earlier page, but it has neither 'type' nor 'edge'");
    }

    private static List<Object> values(Map<String, @Nullable Object> next, String name) {
        return switch (next.get(name)) {
            case null ->
                    throw Call.invalid(
                            "'after' must be the 'next' value of an earlier page, but it has no '"
                                    + name
                                    + "'");
            case List<?> many -> List.copyOf(many);
            case Object one -> List.of(one);
        };
    }
}
