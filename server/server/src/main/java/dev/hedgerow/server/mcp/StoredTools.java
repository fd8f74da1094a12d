package dev.hedgerow.server.mcp;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.NoParameters;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.QueryEndpoints.ValueForm;
import dev.hedgerow.api.StoredQuery;
import dev.hedgerow.api.StoredQueryEndpoints;
import dev.hedgerow.api.StoredQueryEndpoints.ListStoredQueriesRequest;
import dev.hedgerow.api.StoredQueryEndpoints.RunStoredQueryRequest;
import dev.hedgerow.kernel.ControlCharacters;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.server.mcp.ToolAnswer.Content;
import dev.hedgerow.server.mcp.ToolDescription.Effect;
import dev.hedgerow.server.mcp.ToolSet.Tool;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Stored queries as tools. {@code list_stored_queries} and {@code run_stored_query} reach all of
 * them. A token that names its graphs also gets a tool {@code GRAPH__QUERY} for each saved query
 * and mutation of their main branches, and one that is limited to queries gets nothing else.
 */
final class StoredTools {
    private static final String SEPARATOR = "__";
    private static final int LISTED_MAX = 500;
    private static final int PAGE = 100;

    /** The longest name that the APIs of the common models accept. */
    private static final int NAME_MAX = 64;

    private static final int PREFIX_MAX = 24;
    private static final int HASH_DIGITS = 12;

    private final ToolDescription generic;
    private final ToolCall caller;
    private final Map<String, Object> self;

    /**
     * @param generic the description of {@code run_stored_query}
     * @param caller a call without arguments
     */
    StoredTools(ToolDescription generic, ToolCall caller) {
        this.generic = generic;
        this.caller = caller;
        this.self = caller.send(AccessEndpoints.SHOW_OWN_TOKEN, NoParameters.NONE);
    }

    static Map<String, ToolFunction> functions() {
        return Map.of(
                "list_stored_queries",
                StoredTools::page,
                "run_stored_query",
                call -> run(call, Optional.empty()));
    }

    private static ToolAnswer page(ToolCall call) {
        Map<String, Object> page =
                call.send(
                        StoredQueryEndpoints.LIST_STORED_QUERIES,
                        new ListStoredQueriesRequest(
                                call.graph(),
                                call.optional("at"),
                                new PageRequest(PAGE, call.optional("after"))));
        var queries = new ArrayList<Map<String, Object>>();
        for (Object each : ReadTools.list(page, "queries")) {
            var query = ReadTools.fields((Map<?, ?>) each, "name", "kind", "description", "types");
            Map<?, ?> defaults = defaults((Map<?, ?>) each);
            if (!defaults.isEmpty()) {
                query.put("defaults", defaults);
            }
            queries.add(query);
        }
        List<Object> shown = AnswerSize.fitting(queries);
        var content = ReadTools.fields(page, "graph", "next");
        content.put("queries", shown);
        if (shown.size() < queries.size()) {
            // a query that is too large for any answer is skipped
            content.put(
                    "next", String.valueOf(queries.get(Math.max(0, shown.size() - 1)).get("name")));
        }
        return new Content(content);
    }

    private static Map<?, ?> object(Map<?, ?> of, String name) {
        return of.get(name) instanceof Map<?, ?> map ? map : Map.of();
    }

    private static Map<?, ?> defaults(Map<?, ?> query) {
        var defaults = new LinkedHashMap<>(object(query, "parameters"));
        defaults.keySet().retainAll(object(query, "types").keySet());
        return defaults;
    }

    private static ToolAnswer run(ToolCall call, Optional<String> definedAt) {
        var body =
                new StoredQuery.RunStoredQuery(
                        call.parameters(),
                        call.optional("at"),
                        definedAt,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(call.number("max_rows", ReadTools.ROWS)),
                        call.optional("message"),
                        call.caller().queryId(),
                        Optional.empty(),
                        Optional.empty());
        Map<String, Object> result =
                call.send(
                        StoredQueryEndpoints.RUN_STORED_QUERY,
                        new RunStoredQueryRequest(
                                call.graph(), call.text("name"), ValueForm.PLAIN, body));
        Map<String, Object> content =
                ReadTools.rows(
                        result,
                        _ ->
                                "There are more rows. Use narrower parameters, or raise the maximum number of rows.");
        content.putAll(ReadTools.fields(object(result, "written"), "counts"));
        return new Content(content);
    }

    /** Whether the caller can only run stored queries. */
    boolean isLimited() {
        return self.containsKey("queries");
    }

    /** Whether a name has the form of such a tool. */
    static boolean isName(String name) {
        return name.contains(SEPARATOR);
    }

    /** The first tools of the caller, by graph and name. A graph that cannot answer has none. */
    List<Tool> list() {
        return tools(this::availableQueries, _ -> true, LISTED_MAX);
    }

    Optional<Tool> find(String name) {
        return tools(
                        graph -> name.startsWith(prefix(graph)) ? queries(graph) : List.of(),
                        name::equals,
                        1)
                .stream()
                .findFirst();
    }

    private List<Tool> tools(
            Function<String, List<Map<?, ?>>> queries, Predicate<String> names, int limit) {
        var tools = new ArrayList<Tool>();
        for (Object each : ReadTools.list(self, "graphs")) {
            String graph = String.valueOf(each);
            if (tools.size() < limit) {
                queries.apply(graph).stream()
                        .filter(query -> isOffered(String.valueOf(query.get("kind"))))
                        .filter(query -> names.test(name(graph, String.valueOf(query.get("name")))))
                        .limit(limit - tools.size())
                        .map(query -> tool(graph, query))
                        .forEach(tools::add);
            }
        }
        return tools;
    }

    private boolean isOffered(String kind) {
        return kind.equals("mutation")
                ? !"read".equals(self.get("right"))
                : kind.equals("saved") || isLimited();
    }

    private List<Map<?, ?>> availableQueries(String graph) {
        try {
            return queries(graph);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.UNAVAILABLE && e.failure() != Failure.CORRUPT) {
                throw e;
            }
            return List.of();
        }
    }

    private List<Map<?, ?>> queries(String graph) {
        var all = new ArrayList<Map<?, ?>>();
        Optional<String> after = Optional.empty();
        try {
            do {
                Map<String, Object> page =
                        caller.send(
                                StoredQueryEndpoints.LIST_STORED_QUERIES,
                                new ListStoredQueriesRequest(
                                        graph,
                                        Optional.empty(),
                                        new PageRequest(PageRequest.LIMIT_MAX, after)));
                ReadTools.list(page, "queries").forEach(each -> all.add((Map<?, ?>) each));
                after = Optional.ofNullable(page.get("next")).map(String::valueOf);
            } while (after.isPresent());
        } catch (HedgerowException e) {
            // a graph that was deleted meanwhile has no tools
            if (e.failure() != Failure.GRAPH_NOT_FOUND) {
                throw e;
            }
        }
        return all;
    }

    private static String plain(String text, int max) {
        String plain = text.replaceAll("[^A-Za-z0-9_-]", "_");
        return plain.substring(0, Math.min(max, plain.length()));
    }

    private static String prefix(String graph) {
        return plain(graph, PREFIX_MAX) + SEPARATOR;
    }

    /**
     * A name that had to be changed, or could be split in two ways, ends with a hash of the real
     * ones.
     */
    static String name(String graph, String query) {
        String name = plain(prefix(graph) + query, NAME_MAX);
        if (name.equals(graph + SEPARATOR + query) && name.indexOf(SEPARATOR) == graph.length()) {
            return name;
        }
        String hash =
                UUID.nameUUIDFromBytes((graph + "@" + query).getBytes(StandardCharsets.UTF_8))
                        .toString();
        return plain(name, NAME_MAX - HASH_DIGITS - 1)
                + "-"
                + hash.substring(hash.length() - HASH_DIGITS);
    }

    /**
     * The options of {@code run_stored_query} begin with an underscore here, so that the parameters
     * have their own names.
     */
    private Tool tool(String graph, Map<?, ?> query) {
        String name = String.valueOf(query.get("name"));
        boolean writes = "mutation".equals(query.get("kind"));
        Map<?, ?> types = object(query, "types");
        Map<?, ?> defaults = defaults(query);
        var properties = new LinkedHashMap<String, Object>();
        var required = new ArrayList<String>();
        types.forEach((parameter, type) -> {
            Map<String, Object> schema = TypeSchemas.of(String.valueOf(type));
            Optional.ofNullable(defaults.get(parameter))
                    .filter(value -> !(value instanceof Map))
                    .ifPresent(value -> schema.put("default", value));
            properties.put(String.valueOf(parameter), schema);
            if (!String.valueOf(type).strip().endsWith("?") && !defaults.containsKey(parameter)) {
                required.add(String.valueOf(parameter));
            }
        });
        for (String option :
                writes
                        ? List.of("at", "max_rows", "message", "idempotency_key")
                        : List.of("at", "max_rows")) {
            properties.putIfAbsent(
                    "_" + option, object(object(generic.input(), "properties"), option));
        }
        var description =
                new ToolDescription(
                        name(graph, name),
                        name,
                        query.get("description") instanceof String text
                                ? ControlCharacters.escapedLines(text)
                                : "Runs the stored query '%s' of the graph %s."
                                        .formatted(name, graph),
                        writes ? Effect.DESTROY : Effect.READ,
                        Map.of(
                                "type",
                                "object",
                                "properties",
                                properties,
                                "required",
                                required,
                                "additionalProperties",
                                false),
                        generic.output());
        // the text of main is the one that the description is about
        return new Tool(
                description,
                call ->
                        run(
                                generic(
                                        call,
                                        graph,
                                        name,
                                        types.keySet()::contains,
                                        properties.keySet()::contains),
                                Optional.of("main")));
    }

    /**
     * The same call with the arguments of {@code run_stored_query}. The route rejects what is
     * neither a parameter nor an option.
     */
    private static ToolCall generic(
            ToolCall call,
            String graph,
            String name,
            Predicate<String> isParameter,
            Predicate<String> isKnown) {
        var parameters = new LinkedHashMap<String, Object>();
        var arguments =
                new LinkedHashMap<String, Object>(
                        Map.of("graph", graph, "name", name, "parameters", parameters));
        call.arguments()
                .forEach((key, value) -> {
                    if (isKnown.test(key) && !isParameter.test(key)) {
                        arguments.put(key.substring(1), value);
                    } else {
                        parameters.put(key, value);
                    }
                });
        return new ToolCall(arguments, Map.of(), call.caller(), call.requests());
    }
}
