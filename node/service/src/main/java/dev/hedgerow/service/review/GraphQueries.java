package dev.hedgerow.service.review;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Values;
import dev.hedgerow.service.GraphQueryUseCases.Kind;
import dev.hedgerow.service.GraphQueryUseCases.SavedQuery;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the queries that belong to a graph, which are nodes of a type of the system. */
public final class GraphQueries {
    /** The maximum number of queries that can be saved on a branch. */
    public static final int MAX = 1_000;

    private GraphQueries() {}

    /**
     * All queries at a commit, ordered by name. Merges can add more than {@link #MAX}.
     *
     * @param address shows the commit, unless it has moved on
     */
    public static List<SavedQuery> all(Graph graph, ViewAddress address, CommitTimestamp commit) {
        var all = new ArrayList<SavedQuery>();
        try (GraphView view = graph.view(address, commit)) {
            view.nodes(type(view)).forEach(node -> all.add(decode(node)));
        }
        return all;
    }

    /** The name of the check that a change adds, alters or removes; empty for any other change. */
    public static Optional<String> changedCheck(Change change) {
        return change instanceof Change.OfNode node && node.key().type().equals(Schema.QUERIES)
                ? Stream.concat(node.before().stream(), node.after().stream())
                        .map(GraphQueries::decode)
                        .filter(query -> query.kind() == Kind.CHECK)
                        .map(SavedQuery::name)
                        .findFirst()
                : Optional.empty();
    }

    /** The queries after the given one, ordered by name. */
    public static List<SavedQuery> list(GraphView view, Optional<String> after, int limit) {
        Optional<EntityKey.NodeKey> last = after.map(GraphQueries::key);
        return view.nodes(type(view), last, limit).stream().map(GraphQueries::decode).toList();
    }

    public static Optional<SavedQuery> find(GraphView view, String name) {
        return view.node(key(name)).map(GraphQueries::decode);
    }

    public static long count(GraphView view) {
        return view.count(type(view));
    }

    private static NodeType type(GraphView view) {
        return view.schema().node(Schema.QUERIES).orElseThrow();
    }

    private static EntityKey.NodeKey key(String name) {
        return EntityKey.NodeKey.of(Schema.QUERIES, name);
    }

    private static SavedQuery decode(Node node) {
        Map<String, @Nullable Object> values = node.properties();
        return new SavedQuery(
                String.valueOf(values.get("name")),
                Kind.valueOf(String.valueOf(values.get("kind")).toUpperCase(Locale.ROOT)),
                String.valueOf(values.get("cypher")),
                parameters(Values.toJson(values.get("parameters"), false)),
                Optional.ofNullable(values.get("description")).map(String::valueOf),
                node.version());
    }

    private static Map<String, @Nullable Object> parameters(@Nullable Object json) {
        var parameters = new LinkedHashMap<String, @Nullable Object>();
        if (json instanceof Map<?, ?> map) {
            map.forEach((name, value) -> parameters.put(String.valueOf(name), value));
        }
        return parameters;
    }
}
