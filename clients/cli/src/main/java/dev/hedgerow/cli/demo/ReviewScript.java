package dev.hedgerow.cli.demo;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.Token;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.client.McpMessages;
import dev.hedgerow.kernel.Failure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * The steps of {@code hedgerow demo}: a scripted agent fills gaps in real data, a person accepts a
 * part of that, and the next release of the files keeps it.
 */
record ReviewScript(DemoOutput out, SingleServer server, Flights flights) {
    private static final String GRAPH = Flights.GRAPH;
    private static final String BRANCH = "agent/cities";
    private static final String WRONG_STATE = "Michigan";
    private static final String FILL =
            "UNWIND $places AS p MATCH (a:Airport {iata: p[0]}) SET a.city = p[1], a.state = p[2]";

    void run() {

        out.step("Import two CSV files: Hedgerow finds the types and keys", this::importFirst);
        String robin = token("robin", "write", Optional.of("agent/"));
        out.step("Query them: some airports have no city", this::query);
        out.step("Protect main, and say what must stay true", this::protect);
        out.step(
                "The agent Robin fills gaps over MCP; its token writes only to agent/*",
                () -> propose(robin));
        out.step("Ada reads the review: the check has caught a wrong value", this::review);
        out.step(
                "A nightly job imports the next release: it has a new name, and still no cities",
                this::importNext);
        out.step(
                "Blame names the author of each value",
                () -> server.shell().run("blame", GRAPH, "Airport", "CLD"));
        out.step(
                "Robin proposes more",
                () ->
                        fill(
                                server.client(robin).mcp(),
                                "agent/more-cities",
                                List.of(
                                        List.of("MQT", "Marquette", "MI"),
                                        List.of("HHH", "Hilton Head Island", "SC"))));
        out.step(
                "Kill the server with -9: the data and the waiting review are still there",
                this::crash);
    }

    private String token(String name, String right, Optional<String> branches) {
        var request =
                new Token.CreateToken(
                        name,
                        Optional.of(right),
                        Optional.of(List.of(GRAPH)),
                        branches,
                        Optional.empty(),
                        Optional.empty());
        return server.client().call(AccessEndpoints.CREATE_TOKEN, request).token().orElseThrow();
    }

    private void importFirst() {
        List.of(Flights.AIRPORTS, Flights.ROUTES)
                .forEach(file -> server.shell().write(file, flights.text(file)));
        server.shell()
                .runBriefly(
                        3,
                        "import",
                        GRAPH,
                        Flights.AIRPORTS,
                        "--relationship",
                        "Route=" + Flights.ROUTES + Flights.ROUTE_COLUMNS,
                        "--null",
                        "NA",
                        "--yes");
    }

    private void query() {
        var _ =
                server.shell()
                        .run(
                                "query",
                                GRAPH,
                                "MATCH (a:Airport)-[r:Route]->() WHERE a.city IS NULL RETURN a.iata, a.name, sum(r.flights) AS flights ORDER BY flights DESC");
    }

    private void protect() {
        var _ = server.shell().run("branch", "protect", GRAPH, "main");
        var _ =
                server.shell()
                        .run(
                                "check",
                                "add",
                                GRAPH,
                                "state-codes",
                                "MATCH (a:Airport) WHERE size(a.state) <> 2 RETURN a.iata, a.state");
    }

    private void propose(String token) {
        McpMessages tools = server.client(token).mcp();
        List<List<String>> places =
                List.of(
                        List.of("CLD", "Carlsbad", "CA"),
                        List.of("MQT", "Marquette", WRONG_STATE),
                        List.of("SCE", "State College", "PA"));
        JsonNode refusal = write(tools, "main", places);
        DemoOutput.require(
                refusal.path("code").asString("").equals(Failure.FORBIDDEN.code()),
                "the agent must not write to main");
        out.line("write to main → " + refusal.path("message").asString());
        fill(tools, BRANCH, places);
    }

    private static JsonNode write(McpMessages tools, String branch, List<List<String>> places) {
        return tools.call(
                "write",
                Map.of(
                        "graph",
                        GRAPH,
                        "branch",
                        branch,
                        "cypher",
                        FILL,
                        "parameters",
                        Map.of("places", places),
                        "message",
                        "Fill in cities"));
    }

    private void fill(McpMessages tools, String branch, List<List<String>> places) {
        var _ = tools.call("start_branch", Map.of("graph", GRAPH, "name", branch));
        DemoOutput.require(
                write(tools, branch, places).has("commit"), "the agent must write to its branch");
        out.line(
                "write to %s → %s"
                        .formatted(
                                branch,
                                places.stream()
                                        .map(each -> String.join(" ", each))
                                        .collect(Collectors.joining("; "))));
        JsonNode merge =
                tools.call(
                        "merge",
                        Map.of("graph", GRAPH, "from", branch, "message", "Fill in cities"));
        DemoOutput.require(merge.has("review"), "the agent's merge must open a review");
        out.line("merge → review %s waits for a person".formatted(merge.path("review").asString()));
    }

    private void review() {
        DemoShell ada = server.shell().as(token("ada", "write", Optional.empty()));
        var _ = ada.run("review", "changes", GRAPH, "1");
        ada.refused("check", "run", GRAPH + "@" + BRANCH);
        ada.refused("review", "merge", GRAPH, "1");
        var request =
                new ReviewEndpoints.ListReviewGroupsRequest(
                        GRAPH,
                        "1",
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        PageRequest.FIRST);
        String wrong =
                server.client().call(ReviewEndpoints.LIST_REVIEW_GROUPS, request).groups().stream()
                        .filter(group -> group.text().contains(WRONG_STATE))
                        .findFirst()
                        .orElseThrow()
                        .id();
        out.line("--if-version binds her decision to exactly the changes that she has read:");
        ada.runBriefly(
                1,
                "review",
                "leave-out",
                GRAPH,
                "1",
                wrong,
                "--reason",
                "Use the state code",
                "--if-version",
                version());
        var _ = ada.run("review", "merge", GRAPH, "1", "--if-version", version());
    }

    private String version() {
        return server.client().graph(GRAPH).review("1").effect().orElseThrow().version();
    }

    private void importNext() {
        server.shell()
                .write(
                        Flights.AIRPORTS,
                        flights.text(Flights.AIRPORTS)
                                .replace("MC Clellan-Palomar", "McClellan-Palomar"));
        var _ =
                server.shell()
                        .as(token("nightly", "administer", Optional.empty()))
                        .run("import", GRAPH, Flights.AIRPORTS, "--yes");
        Query query = Query.of("MATCH (a:Airport {iata: 'CLD'}) RETURN a.name, a.city");
        DemoOutput.require(
                server.client()
                        .graph(GRAPH)
                        .query(query)
                        .rows()
                        .equals(List.of(List.of("McClellan-Palomar Airport", "Carlsbad"))),
                "the import must keep the correction");
    }

    private void crash() {
        Graph before = server.client().graph(GRAPH).show();
        server.kill();
        server.restart();
        Graph after = server.client().graph(GRAPH).show();
        DemoOutput.require(
                before.commit().equals(after.commit()) && before.counts().equals(after.counts()),
                "the graph must survive the crash");
        out.line(
                "main is at %s as before, with %s"
                        .formatted(after.commit(), CellFormat.totals(after.counts())));
        var _ = server.shell().run("review", "list", GRAPH);
    }
}
