package dev.hedgerow.cli.demo;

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
 * The steps of {@code hedgerow demo --agent}: a scripted agent corrects a graph on its own branch,
 * and a person merges the branch.
 */
final class AgentScript {
    private static final String GRAPH = "flights";
    private static final String BRANCH = "agent/cities";
    private static final String NODE = "Airport";
    private static final String KEY = "ABE";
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
        McpMessages agent = agent();
        demoOutput.step("The agent looks at the graph", () -> look(agent));
        demoOutput.step("It changes a city on its own branch", () -> change(agent));
        demoOutput.step("It may not change main, and asks for the merge", () -> ask(agent));
        demoOutput.step("A person reads the request and merges it", this::answer);
        demoOutput.end();
    }

    private McpMessages agent() {
        String token =
                person.tokens()
                        .create(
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
        var _ = call(agent, "describe_schema", Map.of("graph", GRAPH, "types", List.of(NODE)));
        var _ =
                call(
                        agent,
                        "query",
                        Map.of(
                                "graph",
                                GRAPH,
                                "cypher",
                                "MATCH (a:Airport {iata: $iata}) RETURN a.name, a.city",
                                "parameters",
                                Map.of("iata", KEY)));
    }

    private void change(McpMessages agent) {
        var _ = call(agent, "start_branch", Map.of("graph", GRAPH, "name", BRANCH));
        var _ = call(agent, "write", correction(BRANCH));
    }

    private static Map<String, Object> correction(String branch) {
        return Map.of(
                "graph",
                GRAPH,
                "branch",
                branch,
                "cypher",
                "MATCH (a:Airport {iata: 'ABE'}) SET a.city = 'Allentown-Bethlehem'",
                "message",
                "the airport serves both cities");
    }

    private void ask(McpMessages agent) {
        JsonNode refused = call(agent, "write", correction("main"));
        if (!refused.path("code").asString("").equals(Failure.FORBIDDEN.code())) {
            throw HedgerowException.of(Failure.INTERNAL, "The agent could write to main");
        }
        var _ =
                call(
                        agent,
                        "merge",
                        Map.of("graph", GRAPH, "from", BRANCH, "message", "ABE serves two cities"));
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
                table.row(change.op(), String.valueOf(change.key()), CellFormat.change(change));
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
