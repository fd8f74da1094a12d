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
                "start_branch", WriteTools::startBranch,
                "write", WriteTools::write,
                "merge", WriteTools::merge);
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
                case MERGE_CONFLICT -> new Conflicts(conflicts(call, e), e);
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
                            (Map<?, ?>) each, "entity", "property", "base", "ours", "theirs"));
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
                "next_step",
                "Your token may not write to this branch. Tell the user that the request waits: hedgerow review show %s %s"
                        .formatted(review.get("graph"), review.get("id")));
        return new Content(content);
    }
}
