package dev.hedgerow.server.mcp;

import dev.hedgerow.api.Memory;
import dev.hedgerow.api.MemoryEndpoints;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.server.mcp.ToolAnswer.Content;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tools of {@code /mcp/memory/GRAPH}. Their answers are lines, and leave out what is empty,
 * because a model pays for each word.
 */
final class MemoryTools {
    private static final int DATE_CHARS = 10;

    private static final int ERASED_MAX = 30;

    private MemoryTools() {}

    /**
     * The memory of a request.
     *
     * @param proposes whether a write opens a review; false if the client proposes when its
     *     conversation ends
     * @param scope the project of its facts
     */
    record Target(String graph, boolean proposes, Optional<String> scope) {}

    static Map<String, ToolFunction> functions() {
        return Map.of(
                "remember",
                MemoryTools::remember,
                "recall",
                MemoryTools::recall,
                "forget",
                MemoryTools::forget,
                "propose",
                MemoryTools::propose);
    }

    /** The tools that the caller can use on its memory. */
    static List<ToolDescription> usable(List<ToolDescription> all, ToolCall call) {
        Map<String, Object> memory;
        try {
            memory = call.send(MemoryEndpoints.SHOW_MEMORY, new OfGraph(call.graph()));
        } catch (HedgerowException _) {
            // A model sees no error of a list, and each call reports this one.
            return all;
        }
        return all.stream()
                .filter(tool ->
                        tool.name().equals("propose")
                                ? Boolean.TRUE.equals(memory.get("reviewed"))
                                : tool.effect() == ToolDescription.Effect.READ
                                        || memory.containsKey("branch"))
                .toList();
    }

    /** What to do after a failure, where the advice for the general tools does not fit. */
    static Optional<String> nextStep(Failure failure) {
        return Optional.ofNullable(
                switch (failure) {
                    case GRAPH_NOT_FOUND -> "Ask the user to create the graph for this memory.";

                    case FORBIDDEN -> "Tell the user, unless the message says what to leave out.";
                    case WRONG_STATE -> "Do as the message says.";
                    case OUTCOME_UNKNOWN ->
                            "Recall to check whether it took effect. Remembering a fact twice is harmless.";
                    default -> null;
                });
    }

    private static ToolAnswer remember(ToolCall call) {
        var facts = new ArrayList<Memory.NewFact>();
        for (Map<String, @Nullable Object> fact : call.objects("facts")) {
            facts.add(
                    new Memory.NewFact(
                            String.valueOf(fact.get("text")),
                            texts(fact, "about"),
                            texts(fact, "replaces"),
                            Optional.ofNullable(fact.get("when")).map(String::valueOf),
                            Optional.ofNullable((Boolean) fact.get("pinned")),
                            Optional.ofNullable((Boolean) fact.get("everywhere"))));
        }
        var body =
                new Memory.Remember(
                        Optional.of(facts),
                        links(call),
                        texts(call.arguments(), "same"),
                        scope(call),
                        proposes(call));
        Map<String, Object> written =
                call.send(
                        MemoryEndpoints.REMEMBER,
                        new MemoryEndpoints.RememberRequest(
                                call.graph(), call.caller().queryId(), body));
        Map<String, Object> content = ReadTools.fields(written, "ids");
        if (facts.isEmpty()) {
            content.put("note", "Stored.");
        }
        putUnlessEmpty(content, "known", ReadTools.list(written, "known"));
        putUnlessEmpty(
                content,
                "similar",
                objects(written, "similar").stream().map(MemoryTools::line).toList());
        if (content.containsKey("similar")) {
            content.put(
                    "note",
                    "If a new fact contradicts or repeats a similar one, remember it again with both ids in `replaces`, the older first.");
        }
        if (facts.stream().anyMatch(fact -> !fact.replaces().orElseThrow().isEmpty())) {
            content.put(
                    "reminder", "Links were not replaced: forget those that are no longer true.");
        }
        return answer(call, written, content);
    }

    private static ToolAnswer forget(ToolCall call) {
        var body =
                new Memory.Forget(
                        texts(call.arguments(), "facts"),
                        texts(call.arguments(), "entities"),
                        links(call),
                        scope(call),
                        proposes(call));
        Map<String, Object> written =
                call.send(
                        MemoryEndpoints.FORGET,
                        new MemoryEndpoints.ForgetRequest(
                                call.graph(), call.caller().queryId(), body));
        List<?> deleted = ReadTools.list(written, "deleted");
        Map<String, Object> content = ReadTools.fields(written, "deletedFacts");
        putUnlessEmpty(content, "entities", ReadTools.list(written, "entities"));
        putUnlessEmpty(
                content, "similar_entities_that_stay", ReadTools.list(written, "similarEntities"));
        content.put(
                "note",
                "Forgotten. The history keeps it"
                        + (deleted.isEmpty()
                                ? "."
                                : deleted.size() > ERASED_MAX
                                        ? ". To erase this much, the user should read: hedgerow help memory-tools"
                                        : ", and what was forgotten before. The user can erase what this call has deleted, permanently, with: "
                                                + erase(call, deleted)));
        return answer(call, written, content);
    }

    /** An erasure takes one node. */
    private static String erase(ToolCall call, List<?> nodes) {
        Function<Object, String> command =
                id -> call.command("erase", call.graph(), "Node", id, "--yes");
        return nodes.size() == 1
                ? command.apply(nodes.getFirst())
                : "%s; do %s; done"
                        .formatted(
                                ShellWords.of("for id in", nodes),
                                command.apply("ID").replace(" Node ID ", " Node $id "));
    }

    private static ToolAnswer recall(ToolCall call) {
        var body =
                new Memory.Recall(
                        call.optional("query"),
                        texts(call.arguments(), "about"),
                        call.optional("when"),
                        scope(call),
                        call.optional("limit").map(_ -> call.number("limit", 0)),
                        call.optional("at"),
                        Optional.of(call.flag("words_only")));
        Map<String, Object> found =
                call.send(
                        MemoryEndpoints.RECALL,
                        new MemoryEndpoints.RecallRequest(call.graph(), body));
        List<Map<?, ?>> facts = objects(found, "facts");
        List<Object> shown = AnswerSize.fitting(facts.stream().map(MemoryTools::line).toList());
        var content = new LinkedHashMap<String, Object>();
        content.put("facts", shown);
        putUnlessEmpty(
                content,
                "formerly",
                AnswerSize.fitting(
                        facts.stream()
                                .limit(shown.size())
                                .flatMap(fact ->
                                        ReadTools.list(fact, "earlier").stream()
                                                .map(text ->
                                                        fact.get("id")
                                                                + " no longer true: "
                                                                + text))
                                .toList()));
        if (!ReadTools.list(found, "about").equals(body.about().orElseThrow())) {
            putUnlessEmpty(content, "included", ReadTools.list(found, "about"));
        }
        putUnlessEmpty(content, "entities", ReadTools.list(found, "entities"));
        putUnlessEmpty(
                content,
                "links",
                objects(found, "links").stream()
                        .map(link ->
                                "%s -%s-> %s"
                                        .formatted(
                                                link.get("from"), link.get("type"), link.get("to")))
                        .toList());
        more(
                        call,
                        count(found, "moreFacts") + facts.size() - shown.size(),
                        count(found, "moreLinks"))
                .ifPresent(text -> content.put("more", text));
        return answer(call, found, content);
    }

    private static Optional<String> more(ToolCall call, long facts, long links) {
        var more = new ArrayList<String>();
        if (facts > 0) {
            more.add(
                    "%s%d more facts"
                            .formatted(
                                    call.optional("query").isPresent() ? "at least " : "", facts));
        }
        if (links > 0) {
            more.add("at least %d more links".formatted(links));
        }
        String advice =
                call.optional("query").isPresent()
                        ? "if none of these answers, try other words or `about`, or raise `limit`"
                        : "narrow the request, or raise `limit`";
        return Optional.of(String.join(" and ", more) + ": " + advice).filter(_ -> !more.isEmpty());
    }

    private static long count(Map<String, Object> response, String name) {
        return response.get(name) instanceof Number number ? number.longValue() : 0;
    }

    /** The text is last, so that it cannot pretend to have another date or author. */
    private static String line(Map<?, ?> fact) {
        return fact.get("id")
                + (fact.get("at") instanceof String time ? " " + time.substring(0, DATE_CHARS) : "")
                + (fact.get("when") instanceof String when ? " (when " + when + ")" : "")
                + (Boolean.TRUE.equals(fact.get("pinned")) ? " pinned" : "")
                + (fact.get("author") instanceof String author ? " by " + author : "")
                + ": "
                + fact.get("text");
    }

    private static ToolAnswer propose(ToolCall call) {
        Map<String, Object> proposal =
                call.send(
                        MemoryEndpoints.PROPOSE,
                        new MemoryEndpoints.ProposeRequest(
                                call.graph(),
                                new Memory.Propose(call.optional("message"), scope(call))));
        var content = new LinkedHashMap<String, Object>();
        describe(call, proposal, content);
        return answer(call, proposal, content);
    }

    private static void describe(ToolCall call, Map<?, ?> proposal, Map<String, Object> content) {
        if (!(proposal.get("review") instanceof String review)) {
            content.put("next_step", "There is nothing new to review.");
            return;
        }
        content.put("review", review);
        if ("merged".equals(proposal.get("state"))) {
            content.put("next_step", "It was merged immediately, so other agents recall it too.");
            return;
        }
        if ("changes_requested".equals(proposal.get("state"))) {
            content.put(
                    "next_step",
                    "A reviewer requested changes. New facts are held until you answer that request in the project that it concerns.");
            return;
        }
        content.put("link", call.link(call.graph(), review));
        content.put(
                "next_step",
                call.caller().directory().isPresent()
                        ? "Tell the user that a review is waiting. This command signs in and opens `link`, which works while it runs: "
                                + call.command("console")
                        : "Tell the user that a review is waiting at `link`, or with: "
                                + call.command("review show", call.graph(), review));
    }

    /** Adds what every response can have. */
    private static ToolAnswer answer(
            ToolCall call, Map<String, Object> response, Map<String, Object> content) {
        if (response.get("proposal") instanceof Map<?, ?> proposal
                && proposal.containsKey("review")) {
            describe(call, proposal, content);
        }
        putUnlessEmpty(content, "notices", notices(response));
        putUnlessEmpty(
                content,
                "warnings",
                Stream.of(content, response)
                        .flatMap(each -> ReadTools.list(each, "warnings").stream())
                        .toList());
        return new Content(content);
    }

    private static List<String> notices(Map<String, Object> response) {
        return objects(response, "notices").stream()
                .map(notice ->
                        ReviewTool.feedback(notice)
                                + switch (String.valueOf(notice.get("kind"))) {
                                    case "rejected", "left-out" ->
                                            "\nThese changes are undone in your memory.";
                                    default ->
                                            "\nCorrect your memory if needed, and answer with propose, unless you just have.";
                                })
                .toList();
    }

    private static void putUnlessEmpty(Map<String, Object> content, String name, List<?> values) {
        if (!values.isEmpty()) {
            content.put(name, values);
        }
    }

    private static Optional<String> scope(ToolCall call) {
        return call.caller().memory().flatMap(Target::scope);
    }

    private static Optional<Boolean> proposes(ToolCall call) {
        return call.caller().memory().map(Target::proposes);
    }

    private static Optional<List<Memory.Link>> links(ToolCall call) {
        return Optional.of(
                objects(call.arguments(), "links").stream()
                        .map(link ->
                                new Memory.Link(
                                        String.valueOf(link.get("from")),
                                        String.valueOf(link.get("type")),
                                        String.valueOf(link.get("to"))))
                        .toList());
    }

    private static Optional<List<String>> texts(Map<?, ?> of, String name) {
        return Optional.of(ReadTools.list(of, name).stream().map(String::valueOf).toList());
    }

    private static List<Map<?, ?>> objects(Map<?, ?> of, String name) {
        return ReadTools.list(of, name).stream().<Map<?, ?>>map(each -> (Map<?, ?>) each).toList();
    }
}
