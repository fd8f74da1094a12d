package dev.hedgerow.server.mcp;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.server.mcp.ToolAnswer.Conflicts;
import dev.hedgerow.server.mcp.ToolAnswer.Content;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The tools that change branches. */
final class WriteTools {
    private static final String CONFLICTS = "conflicts";

    private WriteTools() {}

    static Map<String, ToolFunction> functions() {
        return Map.of(
                "create_graph",
                WriteTools::createGraph,
                "change_schema",
                WriteTools::changeSchema,
                "revert",
                WriteTools::revert,
                "start_branch",
                WriteTools::startBranch,
                "write",
                WriteTools::write,
                "merge",
                WriteTools::merge,
                "unify_duplicates",
                WriteTools::unify);
    }

    private static ToolAnswer createGraph(ToolCall call) {
        Map<String, Object> graph =
                call.post(
                        "/v1/graphs",
                        Map.of("name", call.optional("name"), "schema", call.optional("schema")));
        return new Content(ReadTools.fields(graph, "name", "commit"));
    }

    private static ToolAnswer changeSchema(ToolCall call) {
        Map<String, Object> plan =
                call.post(
                        call.ofGraph(call.flag("plan_only") ? "/schema/plan" : "/schema/apply"),
                        Map.of("schema", call.optional("schema"), "on", call.optional("branch")));
        var content = ReadTools.fields(plan, "graph", "branch");
        content.put("steps", AnswerSize.fitting(ReadTools.list(plan, "steps")));
        content.put("details", AnswerSize.fitting(ReadTools.list(plan, "details")));
        content.put("refusals", AnswerSize.fitting(ReadTools.list(plan, "refusals")));
        if (plan.get("brokenQueries") instanceof List<?> broken) {
            content.put("broken_queries", AnswerSize.fitting(broken));
        }
        if (plan.get("operation") instanceof Map<?, ?> operation) {
            content.put("operation", String.valueOf(operation.get("id")));
            content.put(
                    "next_step",
                    "Call operation with `action: wait`. The branch has the schema when it has succeeded.");
        }
        return new Content(content);
    }

    private static ToolAnswer revert(ToolCall call) {
        var body =
                new LinkedHashMap<String, Optional<?>>(
                        Map.of("commit", call.optional("commit"), "on", call.optional("branch")));
        if (!call.flag("preview")) {
            body.putAll(
                    Map.of("policy", call.optional("take"), "message", call.optional("message")));
            return new Content(
                    ReadTools.fields(
                            call.post(call.ofGraph("/revert"), body), "graph", "commit", "counts"));
        }
        if (call.optional("take").or(() -> call.optional("message")).isPresent()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "A preview shows the conflicts unresolved: leave out 'take' and 'message'");
        }
        Map<String, Object> preview = call.post(call.ofGraph("/revert/preview"), body);
        var content =
                ReadTools.changes(
                        preview, ReadTools.fields(preview, "graph", "counts", "violations"));
        content.put(CONFLICTS, AnswerSize.fitting(ReadTools.list(preview, CONFLICTS)));
        return new Content(content);
    }

    private static ToolAnswer startBranch(ToolCall call) {
        Map<String, Object> branch =
                call.post(
                        call.ofGraph("/branches"),
                        Map.of("name", call.optional("name"), "from", call.optional("from")));
        return new Content(ReadTools.fields(branch, "graph", "name", "commit"));
    }

    private static ToolAnswer write(ToolCall call) {
        Optional<String> cypher = call.optional("cypher");
        List<?> rows = call.list("rows");
        if (cypher.isPresent() != rows.isEmpty()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST, "Give either 'cypher' or 'rows', and not both");
        }
        return cypher.isPresent() ? writeCypher(call) : writeRows(call, rows);
    }

    private static ToolAnswer writeCypher(ToolCall call) {
        Map<String, Object> result =
                call.post(
                        call.ofGraph("/query"),
                        Map.of(
                                "cypher",
                                call.optional("cypher"),
                                "parameters",
                                Optional.ofNullable(call.arguments().get("parameters")),
                                "at",
                                call.optional("branch"),
                                "message",
                                call.optional("message")));
        var content = ReadTools.fields(result, "graph", "commit");
        content.put("branch", call.text("branch"));
        Object written = result.get("written");
        content.put(
                "counts",
                written instanceof Map<?, ?> map && map.get("counts") instanceof Map<?, ?> counts
                        ? counts
                        : Map.of());
        return new Content(content);
    }

    private static ToolAnswer writeRows(ToolCall call, List<?> rows) {
        Map<String, Object> result =
                call.post(
                        call.ofGraph("/mutate"),
                        Map.of(
                                "on",
                                call.optional("branch"),
                                "ops",
                                Optional.of(rows),
                                "message",
                                call.optional("message")));
        return new Content(ReadTools.fields(result, "graph", "branch", "commit", "counts"));
    }

    private static ToolAnswer unify(ToolCall call) {
        Map<String, Object> result =
                call.post(
                        call.ofGraph("/merge/unify"),
                        Map.of("from", call.optional("from"), "into", call.optional("into")));
        return new Content(ReadTools.fields(result, "graph", "commit", "counts"));
    }

    private static ToolAnswer merge(ToolCall call) {
        try {
            Map<String, Object> result =
                    call.post(
                            call.ofGraph("/merge"),
                            Map.of(
                                    "from",
                                    call.optional("from"),
                                    "into",
                                    call.optional("into"),
                                    "resolutions",
                                    Optional.of(resolutions(call)).filter(each -> !each.isEmpty()),
                                    "policy",
                                    call.optional("take"),
                                    "message",
                                    call.optional("message")));
            var content = ReadTools.fields(result, "graph", "commit", "counts");
            content.put("merged", true);
            return new Content(content);
        } catch (HedgerowException e) {
            return switch (e.failure()) {
                case MERGE_CONFLICT -> {
                    // the user cannot be asked for a side of a duplicate or a collision
                    if (ReadTools.list(call.requests().problem(e), CONFLICTS).stream()
                            .anyMatch(ReadTools::needsUnifying)) {
                        throw e;
                    }
                    yield new Conflicts(conflicts(call, e), e);
                }
                case FORBIDDEN -> askForMerge(call);
                default -> throw e;
            };
        }
    }

    /** The resolutions of the arguments and the decisions of the user. */
    private static List<Object> resolutions(ToolCall call) {
        var resolutions = new ArrayList<Object>(call.list("resolutions"));
        call.decisions()
                .forEach((conflict, side) -> {
                    // an entity ends with a bracket, and a property follows after a dot
                    int end = conflict.lastIndexOf("].");
                    var resolution = new LinkedHashMap<String, Object>();
                    resolution.put("entity", end < 0 ? conflict : conflict.substring(0, end + 1));
                    if (end >= 0) {
                        resolution.put("property", conflict.substring(end + 2));
                    }
                    resolution.put("take", side);
                    resolutions.add(resolution);
                });
        return resolutions;
    }

    private static List<Map<String, Object>> conflicts(ToolCall call, HedgerowException e) {
        var conflicts = new ArrayList<Map<String, Object>>();
        for (Object each : ReadTools.list(call.requests().problem(e), CONFLICTS)) {
            conflicts.add(
                    ReadTools.fields(
                            (Map<?, ?>) each,
                            "entity",
                            "caption",
                            "property",
                            "base",
                            "ours",
                            "theirs"));
        }
        return conflicts;
    }

    /** Leaves the merge to a person who may. */
    private static ToolAnswer askForMerge(ToolCall call) {
        Map<String, Object> preview =
                call.post(
                        call.ofGraph("/merge/preview"),
                        Map.of("from", call.optional("from"), "into", call.optional("into")));
        boolean isEmpty =
                preview.get("counts") instanceof Map<?, ?> counts
                        && counts.isEmpty()
                        && ReadTools.list(preview, "schema").isEmpty()
                        && ReadTools.list(preview, CONFLICTS).isEmpty();
        if (isEmpty) {
            var nothing = ReadTools.fields(preview, "graph");
            nothing.put("merged", false);
            nothing.put("next_step", "There is nothing to merge.");
            return new Content(nothing);
        }
        Map<String, Object> review =
                call.post(
                        call.ofGraph("/reviews"),
                        Map.of(
                                "from",
                                call.optional("from"),
                                "into",
                                call.optional("into"),
                                "message",
                                call.optional("message")));
        var content = ReadTools.fields(review, "graph");
        content.put("merged", false);
        content.put("review", String.valueOf(review.get("id")));
        content.put(
                "link",
                "%s/g/%s/reviews/%s"
                        .formatted(
                                call.caller().origin(),
                                ToolCall.encoded(String.valueOf(review.get("graph"))),
                                review.get("id")));
        content.put(
                "next_step",
                "Your token may not write to this branch. Tell the user that the request waits at `link`, or with: hedgerow review show %s %s"
                        .formatted(review.get("graph"), review.get("id")));
        return new Content(content);
    }
}
