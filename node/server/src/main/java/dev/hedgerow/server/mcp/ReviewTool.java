package dev.hedgerow.server.mcp;

import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.server.mcp.ToolAnswer.Content;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The tool {@code reviews}. It leaves out what is empty, because a model pays for each word. */
final class ReviewTool {
    private static final int PAGE = 25;

    private ReviewTool() {}

    static ToolAnswer answer(ToolCall call) {
        Optional<String> id = call.optional("review");
        var page = new PageRequest(PAGE, call.optional("after"));
        Map<String, Object> response =
                id.isPresent()
                        ? call.send(
                                ReviewEndpoints.SHOW_REVIEW,
                                new ReviewEndpoints.OfReview(call.graph(), id.get()))
                        : call.send(
                                ReviewEndpoints.LIST_REVIEWS,
                                new ReviewEndpoints.ListReviewsRequest(
                                        call.graph(), call.optional("state"), page));
        List<?> found = id.isPresent() ? List.of(response) : ReadTools.list(response, "reviews");
        var content = ReadTools.fields(response, "graph", "next");
        content.put("reviews", found.stream().map(each -> review((Map<?, ?>) each)).toList());
        if (id.isPresent()
                && response.get("effect") instanceof Map<?, ?> effect
                && ReadTools.list(effect, "violations").isEmpty()) {
            Map<String, Object> groups =
                    call.send(
                            ReviewEndpoints.LIST_REVIEW_GROUPS,
                            new ReviewEndpoints.ListReviewGroupsRequest(
                                    call.graph(),
                                    id.get(),
                                    Optional.empty(),
                                    Optional.empty(),
                                    page));
            List<?> all = ReadTools.list(groups, "groups");
            List<Object> shown =
                    AnswerSize.fitting(
                            all.stream().map(each -> ((Map<?, ?>) each).get("text")).toList());
            content.put(
                    "changes",
                    shown.stream().map(String::valueOf).collect(Collectors.joining("\n")));
            if (shown.size() < all.size() || groups.containsKey("next")) {
                content.put(
                        "next", String.valueOf(((Map<?, ?>) all.get(shown.size() - 1)).get("id")));
            }
        }
        if (found.stream().anyMatch(each -> "returned".equals(((Map<?, ?>) each).get("state")))) {
            content.put(
                    "next_step",
                    "A reviewer returned a request: `returned` says what to change. Change the branch `from`, and call merge again.");
        }
        return new Content(content);
    }

    private static Map<String, Object> review(Map<?, ?> review) {
        var shown =
                ReadTools.fields(
                        review,
                        "id",
                        "state",
                        "from",
                        "into",
                        "title",
                        "returned",
                        "reason",
                        "notAutomatic");
        if (review.get("leftOut") instanceof List<?> left) {
            shown.put(
                    "leftOut",
                    AnswerSize.fitting(
                            left.reversed().stream()
                                    .map(each ->
                                            ReadTools.fields(
                                                    (Map<?, ?>) each,
                                                    "actor",
                                                    "reason",
                                                    "rows",
                                                    "changes"))
                                    .toList()));
        }
        if (review.get("effect") instanceof Map<?, ?> effect) {
            var told =
                    ReadTools.fields(
                            effect,
                            "openConflicts",
                            "violations",
                            "failedChecks",
                            "checksNotRun",
                            "changedChecks",
                            "schema",
                            "brokenQueries");
            told.values().removeIf(List.of(0, List.of(), Map.of())::contains);
            shown.put("effect", told);
        }
        return shown;
    }
}
