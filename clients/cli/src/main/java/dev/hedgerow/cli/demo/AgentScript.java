package dev.hedgerow.cli.demo;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.History;
import dev.hedgerow.api.Review;
import dev.hedgerow.api.Token;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.McpMessages;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The steps of {@code hedgerow demo --agent}: a scripted agent builds a memory on its own branch,
 * searches it, and asks a person to merge it.
 */
final class AgentScript {
    private static final String GRAPH = "memory";
    private static final String BRANCH = "agent/monday";
    private static final String SCHEMA =
            """
            node Customer { name: String @key }
            node Fact {
                id: I64 @key
                text: String @index(text, analyzer: english)
            }
            edge About: Fact -> Customer
            """;
    private static final String REMEMBER =
            "UNWIND $facts AS f MERGE (c:Customer {name: f[1]}) CREATE (:Fact {id: f[0], text: f[2]})-[:About]->(c)";
    private static final List<List<Object>> FACTS =
            List.of(
                    List.of(1, "Ada", "Ada wants her invoices as PDF, on the first of the month."),
                    List.of(2, "Ada", "Her deliveries go to the workshop, not to the office."),
                    List.of(3, "Grace", "Grace was refunded for a delivery that came late."));
    private static final String QUESTION = "Which deliveries go to a workshop?";
    private static final int SHOWN = 160;

    private final DemoOutput demoOutput;
    private final Environment environment;
    private final HedgerowClient person;

    AgentScript(DemoOutput demoOutput, Environment environment, HedgerowClient person) {
        this.demoOutput = demoOutput;
        this.environment = environment;
        this.person = person;
    }

    void run() {
        demoOutput.step("Create an empty graph with a full-text index", this::create);
        McpMessages agent = agent();
        demoOutput.step("The agent looks at the graph", () -> look(agent));
        demoOutput.step("It writes what it has learned to its own branch", () -> remember(agent));
        demoOutput.step(
                "It searches its memory, which main does not have yet", () -> recall(agent));
        demoOutput.step("It may not change main, and asks for the merge", () -> ask(agent));
        demoOutput.step("A person reads the request and merges it", this::answer);
        demoOutput.step("Now every agent finds it on main", () -> search(agent, "main", true));
        demoOutput.end();
    }

    private void create() {
        var _ = person.graphs().create(GRAPH, SCHEMA);
        SCHEMA.lines().forEach(demoOutput::line);
    }

    private McpMessages agent() {
        String token =
                person.call(
                                AccessEndpoints.CREATE_TOKEN,
                                new Token.CreateToken(
                                        "agent",
                                        Optional.of("write"),
                                        Optional.of(List.of(GRAPH)),
                                        Optional.of("agent/"),
                                        Optional.empty(),
                                        Optional.empty()))
                        .token()
                        .orElseThrow();
        demoOutput.line("The agent's token writes to branches that begin with agent/ only.");
        return HedgerowClient.connect(
                        person.address().withToken(Optional.of(token)),
                        environment,
                        Duration.ofSeconds(30))
                .mcp();
    }

    /** Calls a tool, and prints the call and the beginning of its result. */
    private JsonNode call(McpMessages agent, String tool, Map<String, Object> arguments) {
        demoOutput.line("%s %s".formatted(tool, shown(arguments)));
        JsonNode result = agent.call(tool, arguments);
        demoOutput.line("  → " + shown(result));
        return result;
    }

    private static String shown(Object value) {
        String text = value.toString().replaceAll("\\s+", " ");
        return text.length() <= SHOWN ? text : text.substring(0, SHOWN) + "…";
    }

    private void look(McpMessages agent) {
        var _ = call(agent, "list_graphs", Map.of());
        var _ = call(agent, "describe_schema", Map.of("graph", GRAPH));
    }

    private void remember(McpMessages agent) {
        var _ = call(agent, "start_branch", Map.of("graph", GRAPH, "name", BRANCH));
        var _ = call(agent, "write", facts(BRANCH));
    }

    private static Map<String, Object> facts(String branch) {
        return Map.of(
                "graph",
                GRAPH,
                "branch",
                branch,
                "cypher",
                REMEMBER,
                "parameters",
                Map.of("facts", FACTS),
                "message",
                "the calls of Monday");
    }

    private void recall(McpMessages agent) {
        search(agent, BRANCH, true);
        search(agent, "main", false);
    }

    private void search(McpMessages agent, String branch, boolean hasFacts) {
        demoOutput.line("search %s@%s: %s".formatted(GRAPH, branch, QUESTION));
        JsonNode hits =
                agent.call("search", Map.of("graph", GRAPH, "at", branch, "text", QUESTION))
                        .path("hits");
        hits.forEach(hit -> demoOutput.line("  → " + hit.path("passage").asString("")));
        if (hits.isEmpty() == hasFacts) {
            throw HedgerowException.of(
                    Failure.INTERNAL, "The search of %s gave %s".formatted(branch, hits));
        }
        if (!hasFacts) {
            demoOutput.line("  → nothing");
        }
    }

    private void ask(McpMessages agent) {
        JsonNode refused = call(agent, "write", facts("main"));
        if (!refused.path("code").asString("").equals(Failure.FORBIDDEN.code())) {
            throw HedgerowException.of(Failure.INTERNAL, "The agent could write to main");
        }
        var _ =
                call(
                        agent,
                        "merge",
                        Map.of(
                                "graph",
                                GRAPH,
                                "from",
                                BRANCH,
                                "message",
                                "What I learned on Monday"));
    }

    private void answer() {
        GraphClient graph = person.graph(GRAPH);
        for (Review review : graph.reviews()) {
            demoOutput.line(
                    "%s asks for the merge of %s: %s"
                            .formatted(review.author(), review.from(), review.message()));
            Table table = Table.of("CHANGE", "ROW", "PROPERTIES");
            for (History.Change change :
                    graph.previewMerge(review.from(), review.into()).changes()) {
                Object row =
                        change.edge().isEmpty()
                                ? change.key()
                                : change.from() + " → " + change.to();
                table.row(change.op(), String.valueOf(row), CellFormat.change(change));
            }
            demoOutput.table(table);
            WriteResult merged =
                    graph.merge(
                            new History.Merge(
                                    review.from(),
                                    review.into(),
                                    List.of(),
                                    Optional.empty(),
                                    Optional.of(review.message())));
            demoOutput.line("merged as %s".formatted(merged.commit()));
        }
    }
}
