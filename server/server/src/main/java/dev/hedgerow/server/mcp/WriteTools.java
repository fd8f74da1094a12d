package dev.hedgerow.server.mcp;

import dev.hedgerow.api.BranchEndpoints;
import dev.hedgerow.api.BranchEndpoints.CreateBranchRequest;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.GraphEndpoints;
import dev.hedgerow.api.History;
import dev.hedgerow.api.MergeEndpoints;
import dev.hedgerow.api.MergeEndpoints.DryRunPickRequest;
import dev.hedgerow.api.MergeEndpoints.MergeInGraph;
import dev.hedgerow.api.MergeEndpoints.PickRequest;
import dev.hedgerow.api.MergeEndpoints.UnifyDuplicatesRequest;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.Review;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.ReviewEndpoints.OpenReviewRequest;
import dev.hedgerow.api.Row;
import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.api.RowEndpoints.MutateRequest;
import dev.hedgerow.api.Rules;
import dev.hedgerow.api.Schema;
import dev.hedgerow.api.SchemaEndpoints;
import dev.hedgerow.api.SchemaEndpoints.SchemaRequest;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.server.mcp.ToolAnswer.Conflicts;
import dev.hedgerow.server.mcp.ToolAnswer.Content;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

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
                "comment",
                ReviewTool::comment,
                "unify_duplicates",
                WriteTools::unify);
    }

    private static ToolAnswer createGraph(ToolCall call) {
        Map<String, Object> graph =
                call.send(
                        GraphEndpoints.CREATE_GRAPH,
                        new Graph.CreateGraph(
                                call.text("name"),
                                call.optional("schema"),
                                Optional.empty(),
                                Optional.empty()));
        return new Content(ReadTools.fields(graph, "name", "commit"));
    }

    private static ToolAnswer changeSchema(ToolCall call) {
        var body =
                new Schema.ChangeSchema(
                        call.text("schema"),
                        call.optional("branch"),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        Map<String, Object> plan =
                call.send(
                        call.flag("dry_run")
                                ? SchemaEndpoints.PLAN_SCHEMA
                                : SchemaEndpoints.APPLY_SCHEMA,
                        new SchemaRequest(call.graph(), body));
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
                    "Call operation with `action: wait`. The schema applies once it has succeeded.");
        }
        return new Content(content);
    }

    private static ToolAnswer revert(ToolCall call) {
        if (!call.flag("dry_run")) {
            var pick =
                    new History.Pick(
                            call.text("commit"),
                            call.optional("branch"),
                            Optional.empty(),
                            call.optional("take"),
                            Optional.empty(),
                            call.optional("message"),
                            call.optional("reason"));
            return new Content(
                    ReadTools.fields(
                            call.send(MergeEndpoints.REVERT, new PickRequest(call.graph(), pick)),
                            "graph",
                            "commit",
                            "counts"));
        }
        if (call.optional("take")
                .or(() -> call.optional("message"))
                .or(() -> call.optional("reason"))
                .isPresent()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "A dry run does not resolve conflicts or commit: remove the arguments 'take', 'message' and 'reason'");
        }
        var body =
                new History.DryRunPick(
                        call.text("commit"),
                        call.optional("branch"),
                        Optional.empty(),
                        Optional.empty());
        Map<String, Object> preview =
                call.send(MergeEndpoints.DRY_RUN_REVERT, new DryRunPickRequest(call.graph(), body));
        var content =
                ReadTools.changes(
                        preview, ReadTools.fields(preview, "graph", "counts", "violations"));
        content.put(CONFLICTS, AnswerSize.conflicts(preview));
        ReadTools.list(preview, "warnings").forEach(each -> content.put("next_step", each));
        return new Content(content);
    }

    private static ToolAnswer startBranch(ToolCall call) {
        Optional<Rules.Lifetime> lifetime =
                Optional.of(
                                new Rules.Lifetime(
                                        call.optional("ttl_seconds")
                                                .map(_ -> call.number("ttl_seconds", 0)),
                                        call.optional("delete_on_merge").map(Boolean::valueOf)))
                        .filter(_ ->
                                call.optional("ttl_seconds")
                                        .or(() -> call.optional("delete_on_merge"))
                                        .isPresent());
        var body =
                new History.CreateBranch(
                        Optional.of(call.text("name")), call.optional("from"), lifetime);
        Map<String, Object> branch =
                call.send(
                        BranchEndpoints.CREATE_BRANCH, new CreateBranchRequest(call.graph(), body));
        var content = ReadTools.fields(branch, "graph", "name", "commit");
        ReviewTool.addFeedback(call, content);
        return new Content(content);
    }

    private static ToolAnswer write(ToolCall call) {
        Optional<String> cypher = call.optional("cypher");
        List<?> rows = call.list("rows");
        if (cypher.isPresent() != rows.isEmpty()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST, "Specify exactly one of 'cypher' and 'rows'");
        }
        return cypher.isPresent() ? writeCypher(call) : writeRows(call);
    }

    private static ToolAnswer writeCypher(ToolCall call) {
        // The client asks its user before the tools that change branches.
        Query.Builder query =
                Query.builder(call.text("cypher")).stayOnBranch(true).maxRows(ReadTools.ROWS);
        call.optional("branch").ifPresent(query::at);
        call.optional("message").ifPresent(query::message);
        Map<String, Object> result = ReadTools.run(call, query);
        var content =
                ReadTools.list(result, "columns").isEmpty()
                        ? ReadTools.fields(result, "graph", "commit", "warnings", "source")
                        : ReadTools.rows(
                                result,
                                _ ->
                                        "All rows were written, but not all are shown. Do not repeat the write: read them with query.");
        content.put("branch", call.text("branch"));
        Object written = result.get("written");
        content.put(
                "counts",
                written instanceof Map<?, ?> map && map.get("counts") instanceof Map<?, ?> counts
                        ? counts
                        : Map.of());
        return new Content(content);
    }

    private static ToolAnswer writeRows(ToolCall call) {
        var body =
                new Row.Mutate(
                        call.optional("branch"),
                        call.objects("rows"),
                        Optional.empty(),
                        call.optional("message"),
                        Optional.empty());
        Map<String, Object> result =
                call.send(
                        RowEndpoints.MUTATE,
                        new MutateRequest(call.graph(), call.caller().queryId(), body));
        return new Content(ReadTools.fields(result, "graph", "branch", "commit", "counts"));
    }

    private static ToolAnswer unify(ToolCall call) {
        var body = new History.Unify(call.text("from"), call.optional("into"), Optional.empty());
        Map<String, Object> result =
                call.send(
                        MergeEndpoints.UNIFY_DUPLICATES,
                        new UnifyDuplicatesRequest(call.graph(), body));
        return new Content(ReadTools.fields(result, "graph", "commit", "counts"));
    }

    private static ToolAnswer merge(ToolCall call) {
        var body =
                new History.Merge(
                        call.text("from"),
                        call.optional("into"),
                        Optional.of(resolutions(call)).filter(each -> !each.isEmpty()),
                        call.optional("take"),
                        Optional.empty(),
                        Optional.empty(),
                        call.optional("message"),
                        call.optional("reason"));
        try {
            Map<String, Object> result =
                    call.send(MergeEndpoints.MERGE, new MergeInGraph(call.graph(), body));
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
    private static List<History.Resolution> resolutions(ToolCall call) {
        var resolutions = new ArrayList<History.Resolution>();
        for (Map<String, @Nullable Object> each : call.objects("resolutions")) {
            resolutions.add(
                    resolution(
                            String.valueOf(each.get("entity")),
                            Optional.ofNullable(each.get("property")).map(String::valueOf),
                            String.valueOf(each.get("take"))));
        }
        call.decisions()
                .forEach((conflict, side) -> {
                    // an entity ends with a bracket, and a property follows after a dot
                    int end = conflict.lastIndexOf("].");
                    resolutions.add(
                            end < 0
                                    ? resolution(conflict, Optional.empty(), side)
                                    : resolution(
                                            conflict.substring(0, end + 1),
                                            Optional.of(conflict.substring(end + 2)),
                                            side));
                });
        return resolutions;
    }

    private static History.Resolution resolution(
            String entity, Optional<String> property, String side) {
        return new History.Resolution(entity, property, Optional.of(side), Optional.empty());
    }

    private static List<Map<String, Object>> conflicts(ToolCall call, HedgerowException e) {
        var conflicts = new ArrayList<Map<String, Object>>();
        for (Object each : ReadTools.list(call.requests().problem(e), CONFLICTS)) {
            conflicts.add(
                    ReadTools.fields(
                            AnswerValues.object((Map<?, ?>) each),
                            "entity",
                            "caption",
                            "property",
                            "base",
                            "ours",
                            "theirs",
                            "problem",
                            "choices"));
        }
        return conflicts;
    }

    /** Leaves the merge to a person who may. */
    private static ToolAnswer askForMerge(ToolCall call) {
        Map<String, Object> preview;
        try {
            preview = ReadTools.dryRunMerge(call);
        } catch (HedgerowException e) {
            if (e.has(Reason.MASKED)) {
                return openReview(call, Map.of());
            }
            return ReviewTool.mergedBefore(call)
                    .filter(_ -> e.failure() == Failure.BRANCH_NOT_FOUND)
                    .orElseThrow(() -> e);
        }
        boolean isEmpty =
                preview.get("counts") instanceof Map<?, ?> counts
                        && counts.isEmpty()
                        && ReadTools.recreated(preview) == 0
                        && ReadTools.list(preview, "schema").isEmpty()
                        && ReadTools.list(preview, CONFLICTS).isEmpty();
        if (isEmpty) {
            var nothing = ReadTools.fields(preview, "graph");
            nothing.put("merged", false);
            nothing.put("next_step", "There is nothing to merge.");
            return ReviewTool.mergedBefore(call).orElse(new Content(nothing));
        }
        return openReview(call, preview);
    }

    private static ToolAnswer openReview(ToolCall call, Map<String, Object> preview) {
        var body =
                new Review.OpenReview(
                        call.text("from"),
                        call.optional("into"),
                        Optional.empty(),
                        call.optional("message"));
        // The request counts as the answer, also to feedback that came while the agent was working.
        var content = new LinkedHashMap<String, Object>();
        ReviewTool.addFeedback(call, content);
        content.remove("next_step");
        Map<String, Object> review =
                call.send(ReviewEndpoints.OPEN_REVIEW, new OpenReviewRequest(call.graph(), body));
        content.putAll(ReadTools.fields(review, "graph"));
        content.put("merged", "merged".equals(review.get("state")));
        content.put("review", String.valueOf(review.get("id")));
        content.putAll(ReadTools.fields(review, "notAutomatic"));
        if (review.get("merged") instanceof String commit) {
            content.put("commit", commit);
            return new Content(content);
        }
        return waiting(call, review, preview, content);
    }

    private static ToolAnswer waiting(
            ToolCall call,
            Map<String, Object> review,
            Map<String, Object> preview,
            Map<String, Object> content) {
        String graph = String.valueOf(review.get("graph"));
        String id = String.valueOf(review.get("id"));
        content.put("link", call.link(graph, id));
        content.put(
                "next_step",
                "Your token may not write to this branch. Tell the user that a review is waiting at `link`"
                        + call.caller()
                                .directory()
                                .map(_ ->
                                        ", which they open with `%s`"
                                                .formatted(call.command("console")))
                                .orElse("")
                        + ", or with: "
                        + call.command("review show", graph, id)
                        + (ReadTools.list(preview, CONFLICTS).isEmpty()
                                ? ""
                                : ". Only a reviewer can resolve its conflicts, so `take` and `resolutions` were not used: to resolve them yourself, merge `into` into your branch, and call merge again."));
        if (review.get("effect") instanceof Map<?, ?> effect) {
            ReviewTool.addChecks(effect, content);
            if (!ReadTools.list(effect, "violations").isEmpty()) {
                content.put("violations", AnswerSize.fitting(ReadTools.list(effect, "violations")));
            }
        }
        if (review.get("earlier") instanceof Map<?, ?> earlier) {
            content.put("earlier", ReviewTool.feedback(earlier));
        }
        return new Content(content);
    }
}
