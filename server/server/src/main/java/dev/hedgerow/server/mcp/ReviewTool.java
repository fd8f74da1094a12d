package dev.hedgerow.server.mcp;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Review;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.RowEndpoints;
import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.server.mcp.ToolAnswer.Content;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** The tool {@code reviews}. It leaves out what is empty, because a model pays for each word. */
final class ReviewTool {
    private static final int PAGE = 25;
    private static final int CHANGES_MAX = 10;

    private ReviewTool() {}

    static ToolAnswer answer(ToolCall call) {
        if (call.optional("group").isPresent()) {
            return rows(call, call.text("group"));
        }
        Optional<String> id = number(call);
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
        Map<?, ?> effect = response.get("effect") instanceof Map<?, ?> known ? known : Map.of();
        if (id.isPresent() && (response.containsKey("endedAt") || isComparable(effect))) {
            Map<String, Object> groups =
                    call.send(
                            ReviewEndpoints.LIST_REVIEW_GROUPS,
                            new ReviewEndpoints.ListReviewGroupsRequest(
                                    call.graph(),
                                    id.get(),
                                    Optional.empty(),
                                    Optional.ofNullable(effect.get("intoCommit"))
                                            .map(String::valueOf),
                                    Optional.empty(),
                                    page));
            List<?> all = ReadTools.list(groups, "groups");
            List<Object> shown = AnswerSize.fitting(all.stream().map(ReviewTool::text).toList());
            content.put(
                    "changes",
                    shown.stream().map(String::valueOf).collect(Collectors.joining("\n")));
            if (shown.size() < all.size() || groups.containsKey("next")) {
                content.put(
                        "next", String.valueOf(((Map<?, ?>) all.get(shown.size() - 1)).get("id")));
            }
        }
        addFeedback(call, content);
        return new Content(content);
    }

    private static boolean isComparable(Map<?, ?> effect) {
        return !effect.isEmpty()
                && ReadTools.list(effect, "violations").stream()
                        .noneMatch(each ->
                                Review.Effect.WHOLE_MERGE.contains(
                                        String.valueOf(((Map<?, ?>) each).get("place"))));
    }

    /**
     * The answer to a repeated request for a merge, which a rule or a person has made meanwhile.
     */
    static Optional<Content> mergedBefore(ToolCall call) {
        var request =
                new ReviewEndpoints.ListReviewsRequest(
                        call.graph(),
                        Optional.of("merged"),
                        PageRequest.first(PageRequest.LIMIT_MAX));
        return ReadTools.list(call.send(ReviewEndpoints.LIST_REVIEWS, request), "reviews").stream()
                .map(each -> ReadTools.fields((Map<?, ?>) each, "id", "graph", "from", "into"))
                .filter(each ->
                        call.text("from").equals(each.get("from"))
                                && call.optional("into").orElse("main").equals(each.get("into")))
                .findFirst()
                .map(each ->
                        new Content(
                                Map.of(
                                        "graph",
                                        String.valueOf(each.get("graph")),
                                        "merged",
                                        true,
                                        "review",
                                        String.valueOf(each.get("id")),
                                        "next_step",
                                        "It was already merged.")));
    }

    private static Optional<String> number(ToolCall call) {
        return call.optional("review").map(text -> text.replaceFirst("^#", ""));
    }

    static ToolAnswer comment(ToolCall call) {
        var body =
                new Review.Comment(
                        call.text("message"), Optional.empty(), Optional.empty(), Optional.empty());
        return new Content(
                ReadTools.fields(
                        call.send(
                                ReviewEndpoints.COMMENT_ON_REVIEW,
                                new ReviewEndpoints.CommentRequest(
                                        call.graph(), number(call).orElseThrow(), body)),
                        "graph",
                        "state"));
    }

    /**
     * Adds the caller's unanswered feedback to the answer of a tool with which conversations begin.
     */
    static void addFeedback(ToolCall call, Map<String, Object> content) {
        Map<String, Object> response =
                call.send(ReviewEndpoints.SHOW_FEEDBACK, new OfGraph(call.graph()));
        List<Object> shown =
                AnswerSize.fitting(
                        ReadTools.list(response, "events").stream()
                                .map(each -> feedback((Map<?, ?>) each))
                                .toList());
        if (!shown.isEmpty()) {
            content.put("feedback", shown);
            content.merge(
                    "next_step",
                    "Reviewers are waiting for your answer: `feedback` has %d of %s messages. Change the review's branch and call merge again, or answer with comment."
                            .formatted(shown.size(), response.get("total")),
                    "%s %s"::formatted);
        }
    }

    static String feedback(Map<?, ?> event) {
        return "Review %s: %s".formatted(event.get("review"), event(event));
    }

    /**
     * Anybody can be an author, so only the words of those who decide reach a model, as a
     * quotation.
     */
    private static String event(Map<?, ?> fields) {
        Review.Event event = JsonMapper.shared().convertValue(fields, Review.Event.class);
        return event.headline()
                + event.text()
                        .filter(_ -> event.byReviewer())
                        .map(text -> ": " + ValueTexts.quoted(ValueTexts.escaped(text)))
                        .orElse("")
                + event.redactedBy().map(_ -> " (redacted)").orElse("")
                + event.changes().stream()
                        .limit(CHANGES_MAX)
                        .map("\n"::concat)
                        .collect(Collectors.joining())
                + (event.changes().size() > CHANGES_MAX
                        ? "\n… %d changes in all".formatted(event.count())
                        : "");
    }

    /** Adds the checks that fail, from the effect of a review or from a run of their own. */
    static void addChecks(Map<?, ?> result, Map<String, Object> content) {
        if (!ReadTools.list(result, "failedChecks").isEmpty()) {
            Map<String, Object> checks = ReadTools.fields(result, "failedChecks", "checksNotRun");
            checks.values().remove(Map.of());
            content.putAll(checks);
            content.merge(
                    "next_step",
                    "`failedChecks` block the merge of a review: see their rows with run_stored_query at your branch, correct them, and call merge.",
                    (old, first) -> first + " " + old);
        }
    }

    /** A group that is shown in part begins with its id. */
    private static String text(Object group) {
        Map<?, ?> all = (Map<?, ?>) group;
        return (Boolean.TRUE.equals(all.get("many")) ? "group %s: ".formatted(all.get("id")) : "")
                + all.get("text");
    }

    private static ToolAnswer rows(ToolCall call, String group) {
        var selection =
                new RowEndpoints.Selection(
                        Optional.empty(), Optional.empty(), PAGE, call.optional("after"));
        Map<String, Object> page =
                call.send(
                        ReviewEndpoints.LIST_REVIEW_CHANGES,
                        new ReviewEndpoints.ListReviewChangesRequest(
                                call.graph(),
                                number(call)
                                        .orElseThrow(() ->
                                                Call.invalid(
                                                        "The argument 'group' requires 'review'")),
                                Optional.of(group),
                                Optional.empty(),
                                Optional.empty(),
                                selection));
        var content = ReadTools.fields(page, "graph", "next");
        content.put("reviews", List.of());
        content.put(
                "changes",
                ReadTools.brief(page).stream()
                        .map(row ->
                                "%s %s  %s"
                                        .formatted(
                                                ChangeView.sign(String.valueOf(row.get("op"))),
                                                row.get("subject"),
                                                row.get("details")))
                        .collect(Collectors.joining("\n")));
        return new Content(content);
    }

    private static List<Object> stale(Review.StaleChanges stale) {
        var lines =
                new ArrayList<Object>(
                        AnswerSize.fitting(
                                stale.changes().stream()
                                        .limit(CHANGES_MAX)
                                        .map(Review.StaleChange::text)
                                        .toList()));
        if (lines.size() < stale.total()) {
            lines.add("… %d more".formatted(stale.total() - lines.size()));
        }
        lines.addFirst(stale.summary());
        return lines;
    }

    private static Map<String, Object> review(Map<?, ?> review) {
        var shown =
                ReadTools.fields(review, "id", "state", "from", "into", "title", "notAutomatic");
        if (review.get("timeline") instanceof List<?> timeline) {
            List<String> events =
                    timeline.reversed().stream().map(each -> event((Map<?, ?>) each)).toList();
            var newest = new ArrayList<>(AnswerSize.fitting(events).reversed());
            if (newest.size() < events.size()) {
                newest.addFirst("… %d earlier events".formatted(events.size() - newest.size()));
            }
            shown.put("timeline", newest);
        }
        if (review.get("earlier") instanceof Map<?, ?> earlier) {
            shown.put("earlier", feedback(earlier));
        }
        if (review.get("effect") instanceof Map<?, ?> effect) {
            var told =
                    ReadTools.fields(
                            effect,
                            "masked",
                            "openConflicts",
                            "violations",
                            "failedChecks",
                            "checksNotRun",
                            "changedChecks",
                            "brokenQueries",
                            "otherBranches",
                            "otherBranchCount",
                            "foreignCommits");
            told.values().removeIf(List.of(0, List.of(), Map.of())::contains);
            if (effect.get("stale") instanceof Map<?, ?> stale) {
                told.put(
                        "stale",
                        stale(JsonMapper.shared().convertValue(stale, Review.StaleChanges.class)));
            }
            shown.put("effect", told);
        }
        return shown;
    }
}
