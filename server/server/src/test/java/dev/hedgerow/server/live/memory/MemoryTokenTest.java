package dev.hedgerow.server.live.memory;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Endpoints;
import dev.hedgerow.api.MemoryEndpoints;
import dev.hedgerow.api.QueryEndpoints;
import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.BoltDrivers;
import dev.hedgerow.server.live.LiveFleet;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.memory.LiveMemory.Agent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tokens that are limited to one memory, which is in another cell than the one that is asked. */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SystemTier
final class MemoryTokenTest {
    private static final Set<Endpoint<?, ?>> ALLOWED =
            Set.of(
                    AccessEndpoints.SHOW_OWN_TOKEN,
                    MemoryEndpoints.SHOW_MEMORY,
                    MemoryEndpoints.REMEMBER,
                    MemoryEndpoints.RECALL,
                    MemoryEndpoints.FORGET,
                    MemoryEndpoints.PROPOSE,
                    MemoryEndpoints.BRIEF,
                    MemoryEndpoints.LIST_FACTS,
                    QueryEndpoints.LIST_RUNNING_QUERIES,
                    QueryEndpoints.CANCEL_RUNNING_QUERY);

    private LiveFleet fleet;
    private LiveServer control;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        fleet = new LiveFleet(folder, "east");
        control = fleet.control();
    }

    @AfterAll
    void stop() {
        fleet.close();
    }

    /** It has no indexes yet. */
    private LiveMemory memory(String name, boolean isProtected) {
        ok(control.post("/v1/graphs", Map.of("name", name, "placement", Map.of("cell", "east"))));
        var memory = new LiveMemory(() -> control, name);
        ok(memory.person("PUT", "/branches/main", Map.of("protected", isProtected)));
        return memory;
    }

    private static Agent agent(LiveMemory memory, String name) {
        return new Agent(
                memory, memory.token(Map.of("name", name, "memory", memory.name())), false);
    }

    @ParameterizedTest
    @ValueSource(strings = {"read", "write", "bound"})
    void everyOtherEndpointRefusesIt(String right) {
        LiveMemory memory = memory("all-" + right, true);
        String token =
                right.equals("bound")
                        ? memory.bound("ann").token()
                        : memory.token(
                                Map.of("name", "robin", "memory", memory.name(), "right", right));

        for (LiveServer server : List.of(control, fleet.cell("east"))) {
            for (Endpoint<?, ?> endpoint :
                    Endpoints.all().stream().filter(Endpoint::needsToken).toList()) {
                String path =
                        endpoint.path()
                                .replace("{graph}", memory.name())
                                .replaceAll("\\{[^}]+}", "x");
                Answer answer = server.ask(token, endpoint.method(), path, null);
                assertThat(
                                answer.status() == 403
                                        && answer.body().contains("limited to one memory"))
                        .as("%s: %s", endpoint, answer.body())
                        .isEqualTo(!ALLOWED.contains(endpoint));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void boltTheGeneralToolsAndTheConsoleRefuseIt(boolean isBound) {
        LiveMemory memory = memory("ports-" + isBound, true);
        String token = (isBound ? memory.bound("ann") : agent(memory, "robin")).token();

        assertThat(control.tool(token, "list_graphs", Map.of()).code()).isEqualTo("forbidden");
        assertThat(control.post("/v1/session", Map.of("token", token)).code())
                .isEqualTo("forbidden");
        try (var drivers = new BoltDrivers()) {
            var driver =
                    drivers.connect(control.openBolt(BoltLimits.DEFAULT), memory.name(), token);
            assertThatThrownBy(() -> BoltDrivers.rows(driver, "RETURN 1"))
                    .hasMessageContaining("limited to one memory");
        }
    }

    @Test
    void otherMemoriesDoNotExistForIt() {
        String token = agent(memory("own", true), "robin").token();
        LiveMemory other = memory("other", false);
        agent(other, "wren").remember("Anna keeps bees.");

        assertThat(control.ask(token, "GET", "/v1/graphs/other/memory/brief", null).code())
                .isEqualTo("graph_not_found");
        assertThat(new Agent(other, token, false).failure("recall", Map.of()))
                .contains("no graph")
                .doesNotContain("bees");
    }

    @Test
    void agentsShareOnlyWhatAReviewHasMerged() {
        LiveMemory memory = memory("shared", true);
        Agent robin = agent(memory, "robin");
        Agent wren = agent(memory, "wren");
        robin.remember("Anna keeps bees.", "Anna");
        String id = wren.remember("Ben keeps goats.", "Ben");
        Map<String, ?> question = Map.of("query", "Who keeps what?");

        assertThat(wren.recall(question)).containsExactly("Ben keeps goats.");
        assertThat(memory.main()).isEmpty();

        ok(memory.read(robin.propose()).merge());
        assertThat(wren.recall(question))
                .containsExactlyInAnyOrder("Anna keeps bees.", "Ben keeps goats.");
        wren.call("forget", Map.of("facts", List.of(id)));
        assertThat(wren.recall(question)).containsExactly("Anna keeps bees.");
    }

    @Test
    void briefNeedsNoIndexesAndARuleMergesItsProposal() {
        LiveMemory memory = memory("ruled", true);
        Agent robin = agent(memory, "robin");
        ok(control.ask(robin.token(), "GET", "/v1/graphs/ruled/memory/brief", null));
        ok(memory.person("PUT", "/memory", Map.of()));
        ok(memory.person("POST", "/rules", Map.of("merges", Map.of("main", Map.of("rows", 20)))));

        robin.remember("Anna keeps bees.", "Anna");
        robin.propose();

        assertThat(memory.main()).containsExactly("Anna keeps bees.");
    }

    @Test
    void unprotectedMainIsWrittenUnlessTheTokenHasBranchesOrOnlyReads() {
        LiveMemory memory = memory("plain", false);
        agent(memory, "robin").remember("Anna keeps bees.");
        new Agent(
                        memory,
                        memory.token(
                                Map.of("name", "wren", "memory", "plain", "branches", "agent/")),
                        false)
                .remember("Ben keeps goats.");
        var reader =
                new Agent(
                        memory,
                        memory.token(Map.of("name", "owl", "memory", "plain", "right", "read")),
                        false);

        assertThat(reader.failure("remember", Map.of("facts", List.of(Map.of("text", "No.")))))
                .contains("forbidden");
        assertThat(reader.recall(Map.of())).containsExactly("Anna keeps bees.");
    }

    @Test
    void limitIsShownAndExcludesOtherLimits() {
        String token = agent(memory("shown", true), "lark").token();

        assertThat(control.ask(token, "GET", "/v1/tokens/self", null).body())
                .contains("\"right\":\"write\"", "\"graphs\":[\"shown\"]", "\"memoryOnly\":true")
                .doesNotContain("queries");
        assertThat(
                        List.of(
                                Map.entry("right", "administer"),
                                Map.entry("graphs", List.of("shown")),
                                Map.entry("queries", List.of("q"))))
                .allSatisfy(other ->
                        assertThat(
                                        control.post(
                                                        "/v1/tokens",
                                                        Map.ofEntries(
                                                                Map.entry("name", "x"),
                                                                Map.entry("memory", "shown"),
                                                                other))
                                                .text("detail"))
                                .contains("limited to a memory"));
    }

    @Test
    void bindingHoldsInTheCellThatCachesTheToken() {
        LiveMemory memory = memory("cached", false);
        agent(memory, "robin").in("bob").remember("Bob is rich.");
        var ann =
                new Agent(
                        new LiveMemory(() -> fleet.cell("east"), "cached"),
                        memory.bound("ann").token(),
                        false);
        ann.remember("Ann is ill.");

        assertThat(ann.recall(Map.of())).containsExactly("Ann is ill.");
        assertThat(ann.in("bob").failure("recall", Map.of())).contains("forbidden");
        assertThat(memory.main()).containsExactly("Bob is rich.");
    }

    @Test
    void cancelledWritesCommitNothing() {
        LiveMemory memory = memory("cancelled", false);
        Agent ann = memory.bound("ann");
        ann.remember("Ann is ill.");
        IntFunction<Map<String, ?>> facts =
                round ->
                        Map.of(
                                "facts",
                                IntStream.range(0, 40)
                                        .mapToObj(i ->
                                                Map.of("text", "Fact %d of %d".formatted(i, round)))
                                        .toList());
        String tools = "/mcp/memory/cancelled";

        cancel(memory, ann.token(), tools, "remember", facts);
        cancel(
                memory,
                ann.token(),
                tools,
                "forget",
                round -> Map.of("facts", ann.call("remember", facts.apply(round)).get("ids")));
        control.towns("towns");
        cancel(
                new LiveMemory(() -> control, "towns"),
                control.token(),
                "/mcp",
                "write",
                round ->
                        Map.of(
                                "graph",
                                "towns",
                                "branch",
                                "main",
                                "rows",
                                IntStream.range(0, 1_000)
                                        .mapToObj(i ->
                                                Map.of(
                                                        "type",
                                                        "Town",
                                                        "data",
                                                        Map.of("code", round + "-" + i)))
                                        .toList()));
    }

    /** A cancellation races with the commit, so this repeats a call until a cancellation wins. */
    private void cancel(
            LiveMemory memory,
            String token,
            String path,
            String tool,
            IntFunction<Map<String, ?>> arguments) {
        var session = Map.of("Mcp-Session-Id", "s");
        var notice =
                Map.of(
                        "jsonrpc",
                        "2.0",
                        "method",
                        "notifications/cancelled",
                        "params",
                        Map.of("requestId", 1));
        Supplier<List<String>> heads = () -> memory.get("/branches").findValuesAsString("commit");
        boolean isCancelled = false;
        for (int round = 0; round < 20 && !isCancelled; round++) {
            var call =
                    Map.of(
                            "jsonrpc",
                            "2.0",
                            "id",
                            1,
                            "method",
                            "tools/call",
                            "params",
                            Map.of("name", tool, "arguments", arguments.apply(round)));
            List<String> before = heads.get();
            var write =
                    CompletableFuture.supplyAsync(
                            () -> control.ask(token, "POST", path, call, session),
                            work -> control.environment().threads().start("write", work));
            while (!write.isDone()) {
                ok(control.ask(token, "POST", path, notice, session));
            }
            isCancelled = write.join().body().contains("\"code\":\"cancelled\"");
            assertThat(before).isNotEmpty();
            assertThat(heads.get().equals(before)).as(write.join().body()).isEqualTo(isCancelled);
        }
        assertThat(isCancelled).as(tool).isTrue();
    }
}
