package dev.hedgerow.server.mcp;

import dev.hedgerow.api.BranchEndpoints;
import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.FindResult;
import dev.hedgerow.api.GraphEndpoints;
import dev.hedgerow.api.GraphEndpoints.ListGraphsRequest;
import dev.hedgerow.api.History;
import dev.hedgerow.api.MergeEndpoints;
import dev.hedgerow.api.MergeEndpoints.DryRunMergeRequest;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.QueryEndpoints;
import dev.hedgerow.api.QueryEndpoints.QueryInGraph;
import dev.hedgerow.api.QueryEndpoints.ValueForm;
import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.api.RowEndpoints.DiffRequest;
import dev.hedgerow.api.RowEndpoints.NodeHistoryRequest;
import dev.hedgerow.api.RowEndpoints.SearchInGraph;
import dev.hedgerow.api.RowEndpoints.Selection;
import dev.hedgerow.api.SchemaEndpoints;
import dev.hedgerow.api.SchemaEndpoints.ShowSchemaRequest;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.server.mcp.ToolAnswer.Content;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The tools that read graphs and their history. */
final class ReadTools {
    private static final int GRAPHS = 25;
    private static final int BRANCHES = 50;
    static final int ROWS = 50;
    private static final int CHANGES = 50;
    private static final int COMMITS = 20;
    private static final int HITS = 10;
    private static final int VALUE_CHARS = 500;

    private ReadTools() {}

    static Map<String, ToolFunction> functions() {
        return Map.of(
                "list_graphs",
                ReadTools::graphs,
                "list_branches",
                ReadTools::branches,
                "describe_schema",
                ReadTools::schema,
                "query",
                ReadTools::query,
                "search",
                ReadTools::search,
                "diff",
                ReadTools::diff,
                "dry_run_merge",
                ReadTools::preview,
                "reviews",
                ReviewTool::answer,
                "history",
                ReadTools::history);
    }

    private static ToolAnswer graphs(ToolCall call) {
        Map<String, Object> page =
                call.send(
                        GraphEndpoints.LIST_GRAPHS,
                        new ListGraphsRequest(
                                Optional.empty(),
                                Optional.empty(),
                                new PageRequest(
                                        call.number("limit", GRAPHS), call.optional("after"))));
        var graphs = new ArrayList<Map<String, Object>>();
        for (Object each : list(page, "graphs")) {
            graphs.add(fields((Map<?, ?>) each, "name", "commit", "counts"));
        }
        var content = fields(page, "next", "offline");
        content.put("graphs", graphs);
        return new Content(content);
    }

    private static ToolAnswer branches(ToolCall call) {
        var request =
                new BranchEndpoints.PageOfGraph(
                        call.graph(), new PageRequest(BRANCHES, call.optional("after")));
        Map<String, Object> page = call.send(BranchEndpoints.LIST_BRANCHES, request);
        var branches = new ArrayList<Map<String, Object>>();
        for (Object each : list(page, "branches")) {
            var branch = fields((Map<?, ?>) each, "name", "owner", "ahead", "behind", "expiresAt");
            branch.put("writable", list((Map<?, ?>) each, "may").contains("write"));
            branches.add(branch);
        }
        var content = fields(page, "graph", "next");
        content.put("branches", branches);
        ReviewTool.addFeedback(call, content);
        return new Content(content);
    }

    private static ToolAnswer schema(ToolCall call) {
        Map<String, Object> schema =
                call.send(
                        SchemaEndpoints.SHOW_SCHEMA,
                        new ShowSchemaRequest(
                                call.graph(), call.optional("at"), !call.flag("as_text")));
        List<?> wanted = call.list("types");
        if (call.flag("as_text")) {
            if (!wanted.isEmpty()) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "'as_text' cannot be combined with 'types': it always returns the whole schema");
            }
            var whole = fields(schema, "graph", "commit", "text");
            whole.put("types", List.of());
            return new Content(whole);
        }
        var types = new ArrayList<Object>();
        types.addAll(list(schema, "nodes"));
        types.addAll(list(schema, "edges"));
        types.removeIf(type ->
                !wanted.isEmpty() && wanted.stream().noneMatch(name -> hasName(type, name)));
        List<Object> shown = AnswerSize.fitting(types);
        var content = fields(schema, "graph", "commit");
        content.put("types", shown);
        if (Boolean.TRUE.equals(schema.get("open"))
                && schema.get("counts") instanceof Map<?, ?> counts) {
            content.put("open", true);
            content.put("rules", String.valueOf(schema.get("text")));
            content.put(
                    "counts",
                    fields(
                            counts,
                            shown.stream()
                                    .map(type -> String.valueOf(((Map<?, ?>) type).get("name")))
                                    .toArray(String[]::new)));
        }
        if (shown.size() < types.size()) {
            content.put(
                    "omitted",
                    types.subList(shown.size(), types.size()).stream()
                            .map(type -> ((Map<?, ?>) type).get("name"))
                            .toList());
            content.put("next_step", "Call describe_schema with `types` for the omitted types.");
        } else if (!wanted.stream()
                .allMatch(name -> types.stream().anyMatch(type -> hasName(type, name)))) {
            content.put("next_step", "Some types do not exist; omit `types` to see all.");
        }
        ReviewTool.addFeedback(call, content);
        return new Content(content);
    }

    private static boolean hasName(Object type, Object name) {
        var fields = (Map<?, ?>) type;
        return name.equals(fields.get("name")) || name.equals(fields.get("relationshipType"));
    }

    private static ToolAnswer query(ToolCall call) {
        Query.Builder query =
                Query.builder(call.text("cypher"))
                        .readOnly(true)
                        .maxRows(call.number("max_rows", ROWS));
        call.optional("at").ifPresent(query::at);
        call.optional("after_merge_of").ifPresent(query::merge);
        Map<String, Object> result = run(call, query);
        return new Content(
                rows(
                        result,
                        shown ->
                                "There are more rows. Aggregate or filter, or continue with ORDER BY … SKIP %d at this commit."
                                        .formatted(shown)));
    }

    /** Runs a query with the parameters of the call. */
    static Map<String, Object> run(ToolCall call, Query.Builder query) {
        call.parameters().ifPresent(query::parameters);
        call.caller().queryId().ifPresent(query::id);
        return call.send(
                QueryEndpoints.QUERY,
                new QueryInGraph(call.graph(), ValueForm.PLAIN, query.build()));
    }

    /** The preview of the merge of {@code from} and {@code into}. */
    static Map<String, Object> dryRunMerge(ToolCall call) {
        var body =
                new History.DryRunMerge(
                        call.text("from"),
                        call.optional("into"),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        return call.send(MergeEndpoints.DRY_RUN_MERGE, new DryRunMergeRequest(call.graph(), body));
    }

    /**
     * The rows of a result that fit.
     *
     * @param rest says how to get more than this number of rows
     */
    static Map<String, Object> rows(Map<String, Object> result, IntFunction<String> rest) {
        List<?> rows =
                list(result, "rows").stream().map(row -> AnswerValues.row((List<?>) row)).toList();
        List<Object> shown = AnswerSize.fitting(rows);
        boolean truncated =
                Boolean.TRUE.equals(result.get("truncated")) || shown.size() < rows.size();
        var content = fields(result, "graph", "commit", "warnings", "source");
        content.put(
                "columns",
                list(result, "columns").stream()
                        .map(each -> ((Map<?, ?>) each).get("name"))
                        .toList());
        content.put("rows", shown);
        content.put("truncated", truncated);
        if (truncated) {
            content.put("next_step", rest.apply(shown.size()));
        }
        return content;
    }

    private static ToolAnswer search(ToolCall call) {
        var body =
                new FindResult.SearchRequest(
                        call.optional("text"),
                        call.optional("at"),
                        Optional.of(call.list("types").stream().map(String::valueOf).toList()),
                        Optional.of(call.number("limit", HITS)),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(call.flag("wait_for_vectors")),
                        Optional.empty());
        Map<String, Object> result =
                call.send(
                        RowEndpoints.SEARCH,
                        new SearchInGraph(call.graph(), ValueForm.PLAIN, body));
        List<?> hits = list(result, "hits").stream().map(each -> hit((Map<?, ?>) each)).toList();
        List<Object> shown = AnswerSize.fitting(hits);
        var content = fields(result, "graph", "commit", "warnings", "source");
        content.put("hits", shown);
        content.put("missing_vectors", result.getOrDefault("missingVectors", 0));
        if (shown.size() < hits.size()) {
            content.put(
                    "next_step",
                    "There are more hits than fit into one answer: select some `types`.");
        }
        return new Content(content);
    }

    private static Map<String, Object> hit(Map<?, ?> hit) {
        Map<String, Object> shown = fields(hit, "node", "edge");
        shown.replaceAll((_, entity) -> {
            var copy = new LinkedHashMap<Object, Object>(AnswerValues.object((Map<?, ?>) entity));
            copy.computeIfPresent(
                    "properties", (_, properties) -> shortened((Map<?, ?>) properties));
            return copy;
        });
        if (hit.get("passage") instanceof Map<?, ?> passage) {
            shown.put("passage", String.valueOf(passage.get("text")));
        }
        return shown;
    }

    private static Map<?, ?> shortened(Map<?, ?> properties) {
        var shown = new LinkedHashMap<Object, Object>(properties);
        shown.replaceAll((_, value) ->
                value instanceof String text && text.length() > VALUE_CHARS
                        ? text.substring(0, text.offsetByCodePoints(VALUE_CHARS, -1)) + "…"
                        : value);
        return shown;
    }

    private static ToolAnswer diff(ToolCall call) {
        Map<String, Object> diff =
                call.send(
                        RowEndpoints.DIFF,
                        new DiffRequest(
                                call.graph(),
                                call.text("from"),
                                call.optional("to"),
                                Selection.first(call.number("limit", CHANGES))));
        return new Content(changes(diff, fields(diff, "graph", "counts")));
    }

    private static ToolAnswer preview(ToolCall call) {
        Map<String, Object> preview = dryRunMerge(call);
        var content =
                changes(preview, fields(preview, "graph", "from", "into", "counts", "violations"));
        content.put("conflicts", AnswerSize.conflicts(preview));
        if (!list(preview, "conflicts").isEmpty()) {
            content.put(
                    "next_step",
                    "Call merge with a resolution for each conflict, or with `take`. `ours` is the branch `into`."
                            + (list(preview, "conflicts").stream()
                                            .anyMatch(ReadTools::needsUnifying)
                                    ? " Call unify_duplicates first."
                                    : ""));
        } else if (list(preview, "violations").isEmpty()) {
            ReviewTool.addChecks(
                    call.send(
                            MergeEndpoints.CHECK_MERGE,
                            new MergeEndpoints.CheckMergeRequest(
                                    call.graph(), call.text("from"), call.optional("into"))),
                    content);
        }
        return new Content(content);
    }

    static boolean needsUnifying(Object conflict) {
        return List.of("duplicate", "id-collision")
                .contains(String.valueOf(((Map<?, ?>) conflict).get("kind")));
    }

    /** The rows that the preview of a merge counts apart. */
    static long recreated(Map<String, Object> preview) {
        return preview.get("recreated") instanceof Number rows ? rows.longValue() : 0;
    }

    /** Adds the changes that fit. */
    static Map<String, Object> changes(Map<String, Object> response, Map<String, Object> content) {
        List<?> changes = brief(response);
        List<Object> shown = AnswerSize.fitting(changes);
        boolean truncated =
                Boolean.TRUE.equals(response.get("truncated")) || shown.size() < changes.size();
        if (recreated(response) > 0) {
            content.put("recreated", ChangeView.recreated(recreated(response)));
        }
        content.put("changes", shown);
        content.put("truncated", truncated);
        if (truncated) {
            content.put(
                    "next_step",
                    "`counts` covers all changes, but the list is truncated. Query both versions for the rest.");
        }
        return content;
    }

    /** The changes with their keys, and their values as text. */
    static List<Map<String, Object>> brief(Map<?, ?> response) {
        return list(response, "changes").stream()
                .map(each -> {
                    Map<?, ?> change = (Map<?, ?>) each;
                    var shown = fields(change, "op", "type", "edge", "key", "from", "to");
                    shown.putAll(
                            fields(
                                    (Map<?, ?>) Objects.requireNonNull(change.get("view")),
                                    "subject",
                                    "details"));
                    return shown;
                })
                .toList();
    }

    private static Map<String, Object> commit(Object commit) {
        Map<?, ?> all = (Map<?, ?>) commit;
        var shown = fields(all, "commit", "branch", "at", "actor", "author", "review", "message");
        shown.put("changes", brief(all));
        shown.put("merged", list(all, "merged").stream().map(ReadTools::commit).toList());
        return shown;
    }

    private static ToolAnswer history(ToolCall call) {
        String key =
                call.list("key").isEmpty()
                        ? call.text("key")
                        : call.list("key").stream()
                                .map(String::valueOf)
                                .collect(Collectors.joining(","));
        Map<String, Object> history =
                call.send(
                        RowEndpoints.NODE_HISTORY,
                        new NodeHistoryRequest(
                                call.graph(),
                                call.text("type"),
                                key,
                                call.optional("branch"),
                                PageRequest.first(call.number("limit", COMMITS))));
        var content = fields(history, "graph", "complete");
        List<?> commits = list(history, "commits").stream().map(ReadTools::commit).toList();
        List<Object> shown = AnswerSize.fitting(commits);
        content.put("commits", shown);
        if (shown.size() < commits.size()) {
            content.put("next_step", "There are more changes than fit into one answer.");
        } else if (history.containsKey("next")) {
            content.put("next_step", "There may be older changes: raise `limit`.");
        }
        return new Content(content);
    }

    static List<?> list(Map<?, ?> of, String name) {
        return of.get(name) instanceof List<?> list ? list : List.of();
    }

    /** Some fields of an object, without those that it lacks. */
    static Map<String, Object> fields(Map<?, ?> of, String... names) {
        var fields = new LinkedHashMap<String, Object>();
        for (String name : names) {
            @Nullable Object value = of.get(name);
            if (value != null) {
                fields.put(name, value);
            }
        }
        return fields;
    }
}
