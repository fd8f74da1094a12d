package dev.hedgerow.cli.demo;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.GraphEndpoints;
import dev.hedgerow.api.GraphQuery;
import dev.hedgerow.api.History;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.Review;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.Rules;
import dev.hedgerow.api.Token;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.McpMessages;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The steps of {@code hedgerow demo --agent}: three scripted agents keep the memory of a support
 * desk over MCP. A rule merges one change, a check stops another, and a person accepts a part of
 * the third.
 */
final class AgentScript {
    /** What the node embeds with, unless its environment names another model. */
    static final String MODEL = "Xenova/all-MiniLM-L6-v2";

    private static final String GRAPH = "memory";
    private static final String CHECK =
            "MATCH (f:Fact) WHERE f.text =~ '.*([0-9]{4} ?){4}.*' RETURN f.title";
    private static final String REMEMBER =
            """
            UNWIND $facts AS f CALL hedgerow.embed(f[2]) YIELD vector
            MERGE (c:Customer {name: f[0]}) MERGE (n:Fact {title: f[1]})
            ON CREATE SET n.uuid = randomUUID(), n.created_at = datetime()
            SET n.text = f[2], n.embedding = vector MERGE (n)-[:ABOUT]->(c)\
            """;
    private static final String RECALL =
            """
            CALL hedgerow.embed($question) YIELD vector MATCH (f:Fact)
            RETURN f.text AS fact ORDER BY vector.similarity.cosine(f.embedding, vector) DESC LIMIT 1\
            """;
    private static final List<List<String>> KNOWN =
            List.of(
                    List.of(
                            "Ada Byron",
                            "Ada's invoices",
                            "Ada wants her invoices on paper, at the end of the month."),
                    List.of(
                            "Grace Hopper",
                            "Grace's allergy",
                            "Grace is allergic to walnuts, so her gift boxes must not contain any."),
                    List.of(
                            "Alan Turing",
                            "Alan's bicycle",
                            "Alan has ordered a second chain for his bicycle."));
    private static final List<List<String>> DELIVERIES =
            List.of(
                    List.of(
                            "Ada Byron",
                            "Ada's deliveries",
                            "Her parcels go to the workshop in Marylebone, not to the office."));
    private static final List<List<String>> CARD =
            List.of(
                    List.of(
                            "Alan Turing",
                            "Alan's payment",
                            "Alan pays with the card 4111 1111 1111 1111, which expires in March."));
    private static final List<List<String>> CALLS =
            List.of(
                    List.of(
                            "Ada Byron",
                            "Ada's invoices",
                            "Ada wants her invoices as PDF by e-mail, at the end of the month."),
                    List.of(
                            "Katherine Johnson",
                            "Katherine's refund",
                            "Katherine was refunded for a delivery that came three days late."));

    private final DemoOutput demoOutput;
    private final Environment environment;
    private final HedgerowClient person;
    private final GraphClient graph;

    AgentScript(DemoOutput demoOutput, Environment environment, HedgerowClient person) {
        this.demoOutput = demoOutput;
        this.environment = environment;
        this.person = person;
        this.graph = person.graph(GRAPH);
    }

    void run() {
        demoOutput.step("Create a memory; the first embedding downloads the model", this::create);
        demoOutput.step("Protect main, with a check and a rule for small changes", this::protect);
        demoOutput.step(
                "Robin adds a harmless fact, which merges itself",
                () ->
                        require(
                                propose("robin", DELIVERIES, "Where Ada's parcels go")
                                        .state()
                                        .equals("merged")));
        demoOutput.step(
                "Wren stores a card number, which fails the check",
                () -> require(propose("wren", CARD, "How Alan pays").notAutomatic().isPresent()));
        demoOutput.step(
                "Finch also deletes a fact, so a person accepts only a part", this::acceptInPart);
        demoOutput.step(
                "Every agent finds by meaning what was merged",
                () -> {
                    recall("Where should a package be shipped?");
                    recall("Which food is dangerous for a customer?");
                });
        demoOutput.end();
    }

    private static void require(boolean holds) {
        if (!holds) {
            throw HedgerowException.of(
                    Failure.INTERNAL, "The demo has not gone as its script says");
        }
    }

    private void create() {
        var _ =
                person.call(
                        GraphEndpoints.CREATE_GRAPH,
                        new dev.hedgerow.api.Graph.CreateGraph(
                                GRAPH, Optional.empty(), Optional.empty(), Optional.empty()));
        var _ =
                graph.query(
                        Query.builder(REMEMBER)
                                .parameters(Map.of("facts", KNOWN))
                                .message("What we knew on Monday")
                                .timeout(Duration.ofMinutes(5))
                                .build());
        KNOWN.forEach(fact -> demoOutput.line(fact.getLast()));
    }

    private void protect() {
        var _ =
                graph.stored()
                        .save(
                                "main",
                                "No card numbers",
                                new GraphQuery.SaveGraphQuery(
                                        CHECK,
                                        Optional.empty(),
                                        Optional.empty(),
                                        Optional.of("check"),
                                        Optional.empty()));
        var _ = graph.protectBranch("main", new History.ChangeBranch(true, Optional.empty()));
        var rule =
                new Rules.MergeRule(
                        10,
                        Optional.of(0),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(List.of("Customer", "Fact", "ABOUT")));
        var lifetime =
                new Rules.Lifetime(
                        Optional.of((int) Duration.ofDays(7).toSeconds()), Optional.of(true));
        var _ =
                person.call(
                        ReviewEndpoints.CHANGE_RULES,
                        new ReviewEndpoints.ChangeRulesRequest(
                                GRAPH,
                                new Rules.ChangeRules(
                                        Optional.of(Map.of("main", rule)),
                                        Optional.of(Map.of("agent/", lifetime)),
                                        Optional.empty())));
        demoOutput.line(
                "No fact may have a card number. Up to 10 rows without a deletion merge themselves.");
        demoOutput.line(
                "A branch below agent/ ends with its merge, or after a week without a commit.");
    }

    private McpMessages agent(String name) {
        var request =
                new Token.CreateToken(
                        name,
                        Optional.of("write"),
                        Optional.of(List.of(GRAPH)),
                        Optional.of("agent/"),
                        Optional.empty(),
                        Optional.empty());
        return HedgerowClient.connect(
                        person.address()
                                .withToken(
                                        person.call(AccessEndpoints.CREATE_TOKEN, request).token()),
                        environment,
                        Duration.ofSeconds(30))
                .mcp();
    }

    private Review propose(String name, List<List<String>> facts, String message) {
        return propose(
                agent(name),
                "agent/" + name,
                List.of(Map.of("cypher", REMEMBER, "parameters", Map.of("facts", facts))),
                message);
    }

    private Review propose(
            McpMessages agent, String branch, List<Map<String, Object>> writes, String message) {
        var _ = agent.call("start_branch", Map.of("graph", GRAPH, "name", branch));
        for (Map<String, Object> write : writes) {
            var arguments = new HashMap<>(write);
            arguments.putAll(Map.of("graph", GRAPH, "branch", branch, "message", message));
            require(agent.call("write", arguments).has("commit"));
        }
        JsonNode answer =
                agent.call("merge", Map.of("graph", GRAPH, "from", branch, "message", message));
        Review review = graph.review(answer.path("review").asString());
        if (review.merged().isEmpty()) {
            groups(review).forEach(group -> group.text().lines().forEach(demoOutput::line));
        }
        demoOutput.line(
                review.merged()
                        .map(commit ->
                                "→ merged as %s by the %s"
                                        .formatted(commit, review.endedBy().orElseThrow()))
                        .orElseGet(() ->
                                "→ waits for a person. " + review.notAutomatic().orElseThrow()));
        return review;
    }

    private List<ChangeView.Group> groups(Review review) {
        return person.call(
                        ReviewEndpoints.LIST_REVIEW_GROUPS,
                        new ReviewEndpoints.ListReviewGroupsRequest(
                                GRAPH,
                                review.id(),
                                Optional.empty(),
                                Optional.empty(),
                                PageRequest.FIRST))
                .groups();
    }

    private void acceptInPart() {
        McpMessages agent = agent("finch");
        Review review =
                propose(
                        agent,
                        "agent/finch",
                        List.of(
                                Map.of("cypher", REMEMBER, "parameters", Map.of("facts", CALLS)),
                                Map.of(
                                        "cypher",
                                        "MATCH (f:Fact) WHERE f.text CONTAINS 'allergic' DETACH DELETE f")),
                        "The calls of Tuesday");
        var leaveOut =
                new Review.LeaveOut(
                        List.of(groups(review).getFirst().id()),
                        review.commit(),
                        review.effect().map(Review.Effect::decisions),
                        Optional.of("An allergy is never out of date"),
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
                "The person leaves the deletion out, and merges the rest as "
                        + graph.mergeReview(review.id(), merge, _ -> {}).commit());
        JsonNode left =
                agent.call("reviews", Map.of("graph", GRAPH, "review", review.id()))
                        .at("/reviews/0/leftOut/0");
        demoOutput.line(
                "Finch reads: %s rows were left out: %s"
                        .formatted(left.path("rows"), left.path("reason").asString()));
    }

    private void recall(String question) {
        String fact =
                String.valueOf(
                        graph.query(
                                        Query.builder(RECALL)
                                                .parameters(Map.of("question", question))
                                                .build())
                                .rows()
                                .getFirst()
                                .getFirst());
        demoOutput.line("%s → %s".formatted(question, fact));
    }
}
