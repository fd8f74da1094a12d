package dev.hedgerow.cli.demo;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.History;
import dev.hedgerow.api.MemoryEndpoints;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Review;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.Token;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.McpMessages;
import dev.hedgerow.kernel.Environment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The steps of {@code hedgerow demo --agent}: two scripted agents of a support desk have two
 * conversations each, with the tools of a memory. Between them, a person accepts a part of what one
 * has learnt.
 */
final class AgentScript {
    private static final String GRAPH = "memory";
    private static final String CARD = "Ada pays with the card 4111 1111 1111 1111.";
    private static final String ALLERGY = "Is Grace allergic to anything?";

    private final DemoOutput demoOutput;
    private final Environment environment;
    private final HedgerowClient person;
    private final GraphClient graph;

    /** The id of the newest review. */
    private String proposed = "";

    AgentScript(DemoOutput demoOutput, Environment environment, HedgerowClient person) {
        this.demoOutput = demoOutput;
        this.environment = environment;
        this.person = person;
        this.graph = person.graph(GRAPH);
    }

    void run() {
        demoOutput.step("Create a memory whose main branch only reviews change", this::create);
        demoOutput.step("Robin's first conversation: it remembers three facts", this::learn);
        demoOutput.step(
                "Wren's first conversation: nobody has accepted them yet",
                () -> require(new Conversation("wren").recall(ALLERGY).isEmpty()));
        demoOutput.step("A person leaves one fact out, and merges the rest", this::acceptInPart);
        demoOutput.step(
                "Wren's second conversation: it recalls what Robin has learnt",
                () -> require(!new Conversation("wren").recall(ALLERGY).isEmpty()));
        demoOutput.step(
                "Robin's second conversation: it hears why, and corrects a fact", this::correct);
    }

    private static void require(boolean holds) {
        DemoOutput.require(holds, "the last tool must return the expected result");
    }

    private void create() {
        var _ = person.graphs().create(GRAPH);
        var _ = person.call(MemoryEndpoints.PREPARE_MEMORY, new OfGraph(GRAPH));
        var _ = graph.protectBranch("main", new History.ChangeBranch(true, Optional.empty()));
        demoOutput.line("Without a server: hedgerow mcp --memory --open ~/memory --as NAME");
    }

    private void learn() {
        var robin = new Conversation("robin");
        robin.remember("Ada wants her invoices on paper.", "Ada", List.of());
        robin.remember(CARD, "Ada", List.of());
        robin.remember("Grace is allergic to walnuts.", "Grace", List.of());
        robin.propose("The calls of Monday");
    }

    private void acceptInPart() {
        Review review = graph.review(proposed);
        List<ChangeView.Group> groups =
                person.call(
                                ReviewEndpoints.LIST_REVIEW_GROUPS,
                                new ReviewEndpoints.ListReviewGroupsRequest(
                                        GRAPH,
                                        review.id(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.empty(),
                                        PageRequest.FIRST))
                        .groups();
        groups.forEach(group -> group.text().lines().forEach(demoOutput::line));
        var leaveOut =
                new Review.LeaveOut(
                        groups.stream()
                                .filter(group ->
                                        group.text()
                                                .lines()
                                                .limit(1)
                                                .anyMatch(line -> line.contains(CARD)))
                                .map(ChangeView.Group::id)
                                .toList(),
                        review.commit(),
                        review.effect().map(Review.Effect::resolutions),
                        Optional.of("Never store card numbers"),
                        Optional.of(true),
                        Optional.empty(),
                        Optional.empty());
        Optional<String> rest =
                person.call(
                                ReviewEndpoints.LEAVE_OUT,
                                new ReviewEndpoints.LeaveOutRequest(GRAPH, review.id(), leaveOut))
                        .commit();
        var merge =
                new Review.MergeReview(
                        rest,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
        demoOutput.line(
                "→ merged without the card number as "
                        + graph.mergeReview(review.id(), merge, _ -> {}).commit());
    }

    private void correct() {
        var robin = new Conversation("robin");
        List<String> facts = robin.recall("How does Ada pay her invoices?");
        require(facts.size() == 1);
        String id = facts.getFirst().split(" ", 2)[0];
        robin.remember("Ada wants her invoices as PDF by e-mail.", "Ada", List.of(id));
        robin.propose("The calls of Tuesday");
    }

    /** Prints the calls of an agent. It has a new token, and nothing else of earlier ones. */
    private final class Conversation {
        private final McpMessages tools;

        Conversation(String agent) {
            var request =
                    Token.CreateToken.ofAgent(
                            agent, Optional.of("agent/"), Optional.of(GRAPH), Optional.empty());
            Optional<String> token = person.call(AccessEndpoints.CREATE_TOKEN, request).token();
            this.tools =
                    HedgerowClient.connect(
                                    person.address().withToken(token),
                                    environment,
                                    Duration.ofSeconds(30))
                            .memoryTools(GRAPH, Optional.empty());
        }

        void remember(String text, String about, List<String> replaces) {
            var fact = Map.of("text", text, "about", List.of(about), "replaces", replaces);
            require(tools.call("remember", Map.of("facts", List.of(fact))).has("ids"));
            demoOutput.line(
                    "remember  "
                            + text
                            + (replaces.isEmpty()
                                    ? ""
                                    : " (replaces %s)".formatted(replaces.getFirst())));
        }

        /** Returns the lines of the facts. */
        List<String> recall(String question) {
            JsonNode answer = tools.call("recall", Map.of("query", question));
            require(answer.has("facts"));
            List<String> facts = answer.get("facts").valueStream().map(JsonNode::asString).toList();
            demoOutput.line("recall    " + question);
            (facts.isEmpty() ? List.of("nothing") : facts)
                    .forEach(line -> demoOutput.line("        → " + line));
            answer.path("notices")
                    .valueStream()
                    .flatMap(notice -> notice.asString().lines())
                    .forEach(line -> demoOutput.line("        ! " + line));
            return facts;
        }

        void propose(String message) {
            proposed =
                    tools.call("propose", Map.of("message", message)).path("review").asString("");
            require(!proposed.isEmpty());
            demoOutput.line("propose   " + message);
            demoOutput.line("        → review %s waits for a person".formatted(proposed));
        }
    }
}
