package dev.hedgerow.database.host;

import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.database.host.SavedQuery.Kind;
import dev.hedgerow.database.host.SavedQuery.Parameters;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.files.SourceLocation;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.query.Queries;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Values;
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

    private static final int NAME_MAX = 100;

    private GraphQueries() {}

    /** Fails with INVALID_REQUEST unless a query can have the name. */
    public static void checkName(String name) {
        if (name.isBlank() || name.length() > NAME_MAX) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    name.isBlank()
                            ? "A query name must not be empty"
                            : "A query name must be at most %d characters long"
                                    .formatted(NAME_MAX));
        }
    }

    /**
     * The queries that a change of the schema breaks, each with its name as the place.
     *
     * @param account of a caller that was admitted
     */
    public static List<Violation> broken(
            Queries queries,
            List<SavedQuery> all,
            Schema before,
            Schema after,
            ResourceAccount account) {
        var broken = new ArrayList<Violation>();
        for (SavedQuery query : all) {
            queries.breakage(query.unbound(), before, after, account)
                    .ifPresent(reason ->
                            broken.add(
                                    new Violation(query.name(), reason.replaceFirst("\\.$", ""))));
        }
        return broken;
    }

    /** The row that adds or replaces a query. */
    public static Row upsert(SavedQuery query) {
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("name", query.name());
        values.put("kind", query.kind().name().toLowerCase(Locale.ROOT));
        values.put("language", query.language().name().toLowerCase(Locale.ROOT));
        values.put("text", query.text());
        values.put(
                "parameters",
                query.parameters().values().isEmpty() ? null : query.parameters().values());
        values.put(
                "types", query.parameters().types().isEmpty() ? null : query.parameters().types());
        values.put("description", query.description().orElse(null));
        return row(RowOperation.UPSERT, values);
    }

    public static Row deletion(String name) {
        return row(RowOperation.DELETE, Map.of("name", name));
    }

    private static Row row(RowOperation operation, Map<String, @Nullable Object> values) {
        return new Row.NodeRow(
                new SourceLocation("query", 1),
                operation,
                Schema.QUERIES,
                Optional.empty(),
                Optional.empty(),
                values);
    }

    /** All queries at a commit, ordered by name. Merges can add more than {@link #MAX}. */
    public static List<SavedQuery> all(Graph graph, CommitTimestamp commit) {
        try (GraphView view = graph.view(new ViewAddress.AtCommit(commit))) {
            return all(view);
        }
    }

    public static List<SavedQuery> all(GraphView view) {
        var all = new ArrayList<SavedQuery>();
        view.nodes(type(view)).forEach(node -> all.add(decode(node)));
        return all;
    }

    /** Whether one of the queries is a check. This is cheaper than to list them. */
    static boolean hasChecks(GraphView view) {
        for (Node node : view.nodes(type(view))) {
            if ("check".equals(node.properties().get("kind"))) {
                return true;
            }
        }
        return false;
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
        var types = new LinkedHashMap<String, String>();
        parameters(Values.toJson(values.get("types"), false))
                .forEach((name, type) -> types.put(name, String.valueOf(type)));
        return new SavedQuery(
                String.valueOf(values.get("name")),
                Kind.valueOf(String.valueOf(values.get("kind")).toUpperCase(Locale.ROOT)),
                Cypher.Language.valueOf(
                        String.valueOf(values.get("language")).toUpperCase(Locale.ROOT)),
                String.valueOf(values.get("text")),
                new Parameters(types, parameters(Values.toJson(values.get("parameters"), false))),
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
