package dev.hedgerow.server.live.access;

import static dev.hedgerow.server.live.BoltDrivers.code;
import static dev.hedgerow.server.live.BoltDrivers.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.AuditLog;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.BoltDrivers;
import dev.hedgerow.server.live.ForgedProvider;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.neo4j.driver.Driver;
import tools.jackson.databind.JsonNode;

/** Grants, approvals, and their entries in the audit log. */
@Timeout(240)
@SystemTier
final class PolicyTest {
    private static final List<String> ACTIONS =
            List.of("read", "write", "schema", "release", "approve", "create", "administer");

    @TempDir Path folder;
    private final BoltDrivers drivers = new BoltDrivers();
    private ForgedProvider provider;
    private LiveServer server;

    @BeforeEach
    void start() throws IOException {
        provider = new ForgedProvider();
        server = provider.server(folder.resolve("control"));
    }

    @AfterEach
    void stop() {
        drivers.close();
        server.close();
        provider.close();
    }

    private String user(String name, String... groups) {
        String jwt = provider.jwt(name, groups);
        assertThat(server.ask(jwt, "GET", "/v1/tokens/self", null).status()).isEqualTo(200);
        return jwt;
    }

    private Answer grant(String graph) {
        var rule = Map.of("user", "mia", "actions", List.of("read"), "graphs", List.of(graph));
        return server.post("/v1/policy", Map.of("addRule", rule));
    }

    @Test
    void concurrentGrantsAreAllKeptAndARepeatedOneChangesNothing() {
        var _ = user("mia");
        server.policy("# ours\nrules: []");
        List<String> graphs = IntStream.range(0, 8).mapToObj(n -> "g" + n).toList();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var answers =
                    graphs.stream()
                            .map(graph ->
                                    CompletableFuture.supplyAsync(() -> grant(graph), threads))
                            .toList();
            assertThat(answers)
                    .allSatisfy(answer -> assertThat(answer.join().status()).isEqualTo(200));
        }
        assertThat(grant("g0").json().get("changes")).isEmpty();
        Answer policy = server.get("/v1/policy");
        assertThat(policy.text("text")).startsWith("# ours\n").contains(graphs);
        assertThat(policy.json().get("version").asInt()).isEqualTo(9);
        assertThat(server.post("/v1/policy", Map.of()).body())
                .contains("either 'text' or 'addRule'");
    }

    private Answer post(String bearer, String path, Object... fields) {
        return server.ask(
                bearer,
                "POST",
                "/v1/graphs" + path,
                IntStream.range(0, fields.length / 2)
                        .boxed()
                        .collect(Collectors.toMap(i -> fields[2 * i], i -> fields[2 * i + 1])));
    }

    private void protect(String graph, int approvals) {
        assertThat(
                        server.ask(
                                        server.token(),
                                        "PUT",
                                        "/v1/graphs/%s/branches/main".formatted(graph),
                                        Map.of("protected", true, "approvals", approvals))
                                .status())
                .isEqualTo(200);
    }

    /** The path of a review of a new branch with one statement. */
    private String propose(String bearer, String graph, String branch, String into, String cypher) {
        post(bearer, "/%s/branches".formatted(graph), "name", branch, "from", into);
        assertThat(server.cypher(bearer, graph, branch, cypher).status()).isEqualTo(200);
        return "/%s/reviews/%s"
                .formatted(
                        graph,
                        post(bearer, "/%s/reviews".formatted(graph), "from", branch, "into", into)
                                .text("id"));
    }

    private static String pick(SplittableRandom random, String... words) {
        return words[random.nextInt(words.length)];
    }

    @Test
    void routesToolsAndBoltAgreeWithTheExplanationAlsoThroughAnotherCell() {
        long seed = Seeds.next();
        System.out.println("seed " + seed);
        var random = new SplittableRandom(seed);
        var _ = server.addCell("east").openBolt(BoltLimits.DEFAULT);
        String mia = user("mia", "staff");
        createGraphsWithBranches();
        protect("b", 0);
        int port = server.openBolt(BoltLimits.DEFAULT);
        Driver bolt = drivers.connect(port, "", mia);
        var outcomes = new HashSet<Boolean>();
        for (int round = 0; round < Scale.of(600, 90); round++) {
            if (round % 9 == 0) {
                server.policy(
                        IntStream.range(0, 6)
                                .mapToObj(i ->
                                        "- {id: r%d, %s, graphs: ['%s'], actions: [%s}"
                                                .formatted(
                                                        i,
                                                        pick(
                                                                random,
                                                                "user: mia",
                                                                "group: 'oidc:staff'",
                                                                "group: 'oidc:others'"),
                                                        pick(
                                                                random, "*", "a*", "a1", "a2", "b",
                                                                "new*"),
                                                        i == 0
                                                                ? pick(random, "read]", "create]")
                                                                : pick(
                                                                                random,
                                                                                "write",
                                                                                "schema",
                                                                                "release",
                                                                                "approve",
                                                                                "administer")
                                                                        + pick(
                                                                                random,
                                                                                "]",
                                                                                "], branches: [main]",
                                                                                "], branches: ['{user}/*']",
                                                                                "], branches: ['agent/*']")))
                                .collect(Collectors.joining("\n", "rules:\n", "")));
            }
            String action = ACTIONS.get(random.nextInt(ACTIONS.size()));
            String graph =
                    action.equals("create")
                            ? pick(random, "new", "a-new") + round
                            : pick(random, "a1", "a2", "b");
            String branch = pick(random, "main", "mia/x", "agent/mia/x");
            JsonNode explained =
                    server.get(
                                    "/v1/policy/explanation?user=mia&action=%s&graph=%s&branch=%s"
                                            .formatted(action, graph, branch))
                            .json();
            boolean allowed = explained.get("allowed").asBoolean();
            outcomes.add(allowed);
            assertThat(attempts(mia, bolt, action, graph, branch, round))
                    .as("seed %d, round %d: %s", seed, round, explained)
                    .containsOnly(allowed);
        }
        assertThat(outcomes).hasSize(2);
    }

    private void createGraphsWithBranches() {
        String agent = provider.ofAgent("mia", "graphs:propose", "staff");
        server.policy("rules:\n- {id: all, user: mia, graphs: ['*'], actions: [write]}");
        for (String graph : List.of("a1", "a2", "b")) {
            post(
                    server.token(),
                    "",
                    "name",
                    graph,
                    "placement",
                    graph.equals("a2") ? Map.of("cell", "east") : Map.of());
            post(server.token(), "/%s/branches".formatted(graph), "name", "mia/x");
            // Whatever the policy says, an agent writes only to branches of its own.
            assertThat(
                            server.tool(
                                            agent,
                                            "start_branch",
                                            Map.of("graph", graph, "name", "agent/mia/x"))
                                    .body())
                    .doesNotContain("\"code\"");
        }
    }

    /** Whether each way to do something has passed the check of rights. */
    private List<Boolean> attempts(
            String mia, Driver bolt, String action, String graph, String branch, int round) {
        Predicate<Answer> passes =
                answer ->
                        !answer.body().matches("(?s).*\"code\":\"(forbidden|graph_not_found)\".*");
        Predicate<String> overBolt =
                cypher -> {
                    Throwable failure =
                            catchThrowable(() ->
                                    rows(bolt, "USE `%s@%s` %s".formatted(graph, branch, cypher)));
                    assertThat(
                                    failure == null
                                            || code(
                                                            () -> {
                                                                throw failure;
                                                            })
                                                    .matches(".*(Forbidden|DatabaseNotFound)"))
                            .as("%s", failure)
                            .isTrue();
                    return failure == null;
                };
        String agent = provider.ofAgent("mia", "graphs:propose", "staff");
        String index = "CREATE INDEX FOR (a:A) ON a.p" + round;
        return switch (action) {
            case "read" ->
                    List.of(
                            passes.test(server.cypher(mia, graph, branch, "RETURN 1")),
                            overBolt.test("RETURN 1"),
                            passes.test(
                                    server.tool(
                                            agent,
                                            "query",
                                            Map.of("graph", graph, "cypher", "RETURN 1"))),
                            server.ask(mia, "GET", "/v1/graphs", null)
                                    .body()
                                    .contains("\"name\":\"%s\"".formatted(graph)));
            case "write" ->
                    List.of(
                            passes.test(server.cypher(mia, graph, branch, "CREATE ()")),
                            overBolt.test("CREATE ()"),
                            passes.test(
                                    branch.startsWith("agent/")
                                            ? server.tool(
                                                    agent,
                                                    "write",
                                                    Map.of(
                                                            "graph",
                                                            graph,
                                                            "branch",
                                                            branch,
                                                            "cypher",
                                                            "CREATE ()"))
                                            : post(
                                                    mia,
                                                    "/%s/merge".formatted(graph),
                                                    "from",
                                                    "none",
                                                    "into",
                                                    branch)));
            case "schema" ->
                    List.of(
                            passes.test(server.cypher(mia, graph, branch, index)),
                            overBolt.test(index + "b"));
            default -> List.of(passes.test(attempt(mia, action, graph, branch, round)));
        };
    }

    private Answer attempt(String mia, String action, String graph, String branch, int round) {
        return switch (action) {
            case "release" ->
                    post(mia, "/%s/release".formatted(graph), "action", "follow", "branch", branch);
            case "approve" ->
                    post(
                            mia,
                            propose(server.token(), graph, "r" + round, branch, "CREATE ()")
                                    + "/"
                                    + (round % 2 == 0 ? "approve" : "merge"));
            case "create" -> post(mia, "", "name", graph);
            default ->
                    server.ask(
                            mia,
                            "PUT",
                            "/v1/graphs/%s/branches/%s"
                                    .formatted(graph, branch.replace("/", "%2F")),
                            Map.of("protected", graph.equals("b") && branch.equals("main")));
        };
    }

    @Test
    void everyEndpointRefusesAUserWithoutAGrant() {
        post(server.token(), "", "name", "g");
        String nobody = user("nobody");
        List<String> admitted =
                server.runtime().routes().stream()
                        .filter(route -> route.endpoint().needsToken())
                        .map(route -> route.endpoint())
                        .filter(each ->
                                server.ask(
                                                        nobody,
                                                        each.method(),
                                                        each.path().replaceAll("\\{\\w+}", "g"),
                                                        null)
                                                .status()
                                        != 403)
                        .map(Object::toString)
                        .toList();
        assertThat(admitted)
                .containsExactlyInAnyOrder(
                        "GET /v1/tokens",
                        "POST /v1/tokens",
                        "GET /v1/tokens/self",
                        "DELETE /v1/tokens/{token}",
                        "POST /v1/password",
                        "GET /v1/policy/explanation",
                        "POST /v1/graphs/{graph}/stored-queries/{name}/run");
    }

    @Test
    void oneGrantMustAllowTheWholeRequest() {
        List.of("a", "b", "c").forEach(graph -> post(server.token(), "", "name", graph));
        String mia = user("mia");
        server.policy(
"""
rules:
- {id: a, user: mia, graphs: [a], actions: [administer]}
- {id: b, user: mia, graphs: [b], branches: [x], actions: [administer]}
- {id: c, user: mia, graphs: [c], actions: [read]}
""");
        assertThat(server.cypher(mia, "a", "main", "CREATE ()").status()).isEqualTo(200);
        assertThat(
                        List.of(
                                server.cypher(mia, "b", "main", "CREATE ()"),
                                server.cypher(mia, "c", "main", "CREATE ()"),
                                server.ask(mia, "DELETE", "/v1/graphs/b", null),
                                server.ask(mia, "DELETE", "/v1/graphs/c?purge=true", null),
                                server.ask(mia, "GET", "/v1/graphs/c/dump", null),
                                post(mia, "/a/rename", "name", "d"),
                                post(mia, "/c/compact"),
                                server.ask(mia, "GET", "/v1/policy", null),
                                server.ask(mia, "GET", "/v1/audit", null),
                                server.ask(
                                        mia,
                                        "POST",
                                        "/v1/tokens",
                                        Map.of("name", "t", "ownerless", true))))
                .extracting(Answer::code)
                .containsOnly("forbidden");
        assertThat(server.audit("&user=mia&graph=c")).contains("mia|write with Cypher|c|refused");
    }

    @Test
    void ruleForAllGraphsIsNoneForTheFleetAndATokenRenamesNothing() {
        post(server.token(), "", "name", "g");
        String mia = user("mia");
        server.policy("rules: [{id: a, user: mia, graphs: ['*'], actions: [write]}]");
        assertThat(server.ask(mia, "GET", "/v1/cells", null).code()).isEqualTo("forbidden");
        server.policy("rules: [{id: a, user: mia, graphs: ['*'], actions: [administer]}]");
        String robin =
                server.ask(
                                mia,
                                "POST",
                                "/v1/tokens",
                                Map.of("name", "robin", "right", "write", "validSeconds", 600))
                        .text("token");
        assertThat(post(robin, "/g/rename", "name", "h").code()).isEqualTo("forbidden");
        assertThat(post(mia, "/g/rename", "name", "h").status()).isEqualTo(200);
    }

    @Test
    void neitherAMigrationOfManyGraphsNorAnOwnValueGetsPastApprovals() {
        server.towns("g");
        String mia = user("mia");
        server.policy("rules: [{id: a, user: mia, graphs: [g], actions: [approve]}]");
        server.cypher(server.token(), "g", "main", "MATCH (t:Town {code: 'A'}) SET t.people = 1");
        String review =
                propose(
                        server.token(),
                        "g",
                        "x",
                        "main",
                        "MATCH (t:Town {code: 'A'}) SET t.people = 2");
        server.cypher(server.token(), "g", "main", "MATCH (t:Town {code: 'A'}) SET t.people = 3");
        protect("g", 1);
        JsonNode conflict =
                server.get("/v1/graphs" + review + "/conflicts").json().at("/conflicts/0");
        Answer decided =
                server.ask(
                        mia,
                        "PUT",
                        "/v1/graphs" + review + "/resolutions",
                        Map.of(
                                "resolutions",
                                List.of(
                                        Map.of(
                                                "conflict",
                                                conflict.at("/conflict/id").asString(),
                                                "digest",
                                                conflict.at("/conflict/digest").asString(),
                                                "value",
                                                999))));
        assertThat(decided.status()).as(decided.body()).isEqualTo(200);
        assertThat(post(mia, review + "/approve").text("detail")).contains("is an author");
        server.ended(
                server.post(
                                "/v1/schema/apply",
                                Map.of(
                                        "graphs",
                                        "g",
                                        "schema",
                                        LiveServer.TOWNS + "node More { code: String @key }"))
                        .text("id"));
        assertThat(server.get("/v1/graphs/g/schema").body())
                .contains("Town")
                .doesNotContain("More");
    }

    @Test
    void grantToRunHoldsOnlyForTheTextOnMain() {
        post(server.token(), "", "name", "g");
        String mia = user("mia");
        server.ask(
                server.token(),
                "PUT",
                "/v1/graphs/g/stored-queries/add",
                Map.of("cypher", "CREATE (:A)", "kind", "mutation"));
        String run =
                "rules:\n- {id: run, user: mia, graphs: [g], actions: [run, write], queries: [add]}\n";
        server.policy(run + "- {id: other, user: mia, graphs: [h], actions: [write]}");
        assertThat(post(mia, "/g/stored-queries/add/run").status()).isEqualTo(200);
        assertThat(server.cypher(mia, "g", "main", "MATCH (n) RETURN n").code())
                .isEqualTo("forbidden");
        server.policy(
                run + "- {id: own, user: mia, graphs: [g], branches: [own], actions: [write]}");
        post(mia, "/g/branches", "name", "own");
        assertThat(
                        server.ask(
                                        mia,
                                        "PUT",
                                        "/v1/graphs/g/stored-queries/add?on=own",
                                        Map.of("cypher", "MATCH (n) DELETE n", "kind", "mutation"))
                                .status())
                .isLessThan(300);
        assertThat(post(mia, "/g/stored-queries/add/run", "definedAt", "own").code())
                .isEqualTo("forbidden");
    }

    @Test
    void mergeChangesTheSchemaOnlyWithThatGrant() {
        post(server.token(), "", "name", "g");
        String mia = user("mia");
        String rule = "rules: [{id: a, user: mia, graphs: [g], actions: [write, approve]}]";
        server.policy(rule);
        String review = propose(server.token(), "g", "x", "main", "CREATE INDEX FOR (a:A) ON a.p");
        assertThat(List.of(post(mia, review + "/merge"), post(mia, "/g/merge", "from", "x")))
                .extracting(Answer::code)
                .containsOnly("forbidden");
        server.policy(rule.replace("write", "schema"));
        assertThat(post(mia, review + "/merge").status()).isEqualTo(200);
    }

    @Test
    void wrongPolicyIsRefusedWithItsLineAndTheOldOneStays() {
        var _ = user("mia");
        String good =
                "groups: {a: [mia]}\nrules:\n- {id: a, group: a, graphs: [g], actions: [read]}\n";
        server.policy(good);
        Map.of(
                        "- {id: b, user: noor, graphs: [g], actions: [read]}",
                        "no user 'noor'",
                        "- {id: b, group: c, graphs: [g], actions: [read]}",
                        "no group 'c'",
                        "- {id: a, group: a, graphs: [g], actions: [read]}",
                        "a rule id must be unique",
                        "- {id: b, group: a, graphs: [g], actions: [reed]}",
                        "unknown action",
                        "- {id: b, group: a, graphs: [g], branch: [x], actions: [write]}",
                        "unknown field 'branch'",
                        "- {id: b, group: a, graphs: [g], branches: [x], actions: [read]}",
                        "only actions that change a branch",
                        "- {id: b, group: a, graphs: ['{name}'], actions: [read]}",
                        "a pattern",
                        "- {id: b, group: a, graphs: [g], graphs: [h], actions: [read]}",
                        "twice",
                        "- {id: [}",
                        "expected")
                .forEach((rule, problem) ->
                        assertThat(
                                        server.ask(
                                                        server.token(),
                                                        "POST",
                                                        "/v1/policy",
                                                        Map.of("text", good + rule))
                                                .text("detail"))
                                .contains("line 4", problem));
        assertThat(
                        server.ask(
                                        server.token(),
                                        "POST",
                                        "/v1/policy",
                                        Map.of("text", "rules: []", "ifVersion", 0))
                                .code())
                .isEqualTo("precondition_failed");
        assertThat(
                        server.ask(
                                        server.token(),
                                        "POST",
                                        "/v1/policy",
                                        Map.of("text", "rules: []", "dryRun", true))
                                .body())
                .contains("removes the rule a");
        assertThat(server.get("/v1/policy").text("text")).isEqualTo(good);
        assertThat(server.audit("")).containsOnlyOnce("admin|apply a policy||done");
    }

    @Test
    void onlyOtherPeopleApproveAndOnlyWhatTheySaw() {
        post(server.token(), "", "name", "g");
        protect("g", 2);
        String mia = user("mia", "staff");
        String noor = user("noor", "staff");
        String olaf = user("olaf", "staff");
        server.policy(
                "rules: [{id: a, group: 'oidc:staff', graphs: [g], actions: [write, approve]}]");
        UnaryOperator<String> tokenOf =
                owner ->
                        server.ask(
                                        owner,
                                        "POST",
                                        "/v1/tokens",
                                        Map.of(
                                                "name",
                                                "robin",
                                                "right",
                                                "write",
                                                "validSeconds",
                                                600))
                                .text("token");
        String robin = tokenOf.apply(mia);
        String review = propose(robin, "g", "x", "main", "CREATE ()");
        assertThat(
                        Stream.of(mia, robin, tokenOf.apply(noor), server.token())
                                .map(bearer -> post(bearer, review + "/approve").code()))
                .containsOnly("forbidden");
        post(noor, review + "/approve");
        post(provider.jwt("noor", "staff"), review + "/approve");
        assertThat(post(noor, review + "/merge").text("detail")).contains("has 1 of the 2");
        assertThat(post(noor, review + "/merge", "reason", "urgent").code()).isEqualTo("forbidden");
        assertThat(
                        List.of(
                                post(server.token(), review + "/merge"),
                                post(server.token(), "/g/merge", "from", "x"),
                                server.cypher(server.token(), "g", "main", "CREATE ()")))
                .extracting(Answer::code)
                .containsOnly("forbidden");
        assertThat(post(olaf, review + "/approve").json().at("/approvals/users")).hasSize(2);

        server.cypher(robin, "g", "x", "CREATE (:Unseen)");
        String head = server.get("/v1/graphs" + review).json().at("/effect/fromCommit").asString();
        assertThat(post(noor, review + "/merge", "ifFrom", head).text("detail"))
                .contains("has 0 of the 2");
        assertThat(post(noor, review + "/approve").code()).isEqualTo("precondition_failed");
        List.of(noor, olaf).forEach(bearer -> post(bearer, review + "/approve", "ifFrom", head));
        var _ = user("olaf");
        assertThat(post(noor, review + "/merge", "ifFrom", head).text("detail"))
                .contains("has 1 of the 2");
        var _ = user("olaf", "staff");
        assertThat(post(mia, review + "/merge", "ifFrom", head).text("detail"))
                .contains("ask someone else");
        assertThat(post(noor, review + "/merge", "ifFrom", head).status()).isEqualTo(200);

        assertThat(
                        post(
                                        server.token(),
                                        propose(mia, "g", "y", "main", "CREATE ()") + "/merge",
                                        "reason",
                                        "urgent")
                                .status())
                .isEqualTo(200);
        assertThat(server.audit("&graph=g"))
                .containsSubsequence(
                        "admin|protect a branch|g|done",
                        "mia|open a review|g|done",
                        "olaf|approve a review|g|done",
                        "noor|merge a review|g|done",
                        "admin|override approvals|g|done");
    }

    @Test
    void approvalEndsWhenAnotherMergeUncoversAChange() {
        server.towns("g");
        String mia = user("mia", "staff");
        String noor = user("noor", "staff");
        server.policy(
                "rules: [{id: a, group: 'oidc:staff', graphs: [g], actions: [write, approve]}]");
        protect("g", 1);
        String fix =
                propose(mia, "g", "fix", "main", "MATCH (t:Town {code: 'A'}) SET t.people = 1");
        String other = propose(mia, "g", "other", "main", "CREATE (:Town {code: 'C'})");
        post(mia, "/g/branches", "name", "x", "from", "fix");
        server.cypher(
                mia,
                "g",
                "x",
                "MATCH (t:Town {code: 'A'}) SET t.people = null CREATE (:Town {code: 'D'})");
        String hidden = "/g/reviews/" + post(mia, "/g/reviews", "from", "x").text("id");
        String seen = server.get("/v1/graphs" + hidden).json().at("/effect/resolutions").asString();
        List.of(fix, other, hidden).forEach(review -> post(noor, review + "/approve"));

        assertThat(post(noor, other + "/merge").status()).isEqualTo(200);
        assertThat(server.get("/v1/graphs" + hidden).json().at("/approvals/users")).hasSize(1);
        assertThat(post(noor, fix + "/merge").status()).isEqualTo(200);
        assertThat(asShown(noor, hidden, "merge").text("detail")).contains("has 0 of the 1");
        assertThat(post(noor, hidden + "/approve", "ifResolutions", seen).code())
                .isEqualTo("precondition_failed");
        assertThat(post(noor, hidden + "/approve").code()).isEqualTo("precondition_failed");
        asShown(noor, hidden, "approve");
        assertThat(asShown(noor, hidden, "merge").status()).isEqualTo(200);
    }

    private LiveServer.Answer asShown(String token, String review, String action) {
        String shown =
                server.get("/v1/graphs" + review).json().at("/effect/resolutions").asString();
        return post(token, review + "/" + action, "ifResolutions", shown);
    }

    @Test
    void approvalEndsWhenTheTargetLosesAChangeThatItHid() {
        post(server.token(), "", "name", "g");
        server.cypher(server.token(), "g", "main", "CREATE (:A {limit: 1})");
        String mia = user("mia", "staff");
        server.policy("rules: [{id: a, group: 'oidc:staff', graphs: [g], actions: [approve]}]");
        protect("g", 1);
        String hidden =
                propose(
                        server.token(),
                        "g",
                        "x",
                        "main",
                        "MATCH (a:A) SET a.limit = 2, a.harmless = true");
        for (int limit : List.of(2, 1)) {
            assertThat(asShown(mia, hidden, "approve").status()).isEqualTo(200);
            String review =
                    propose(
                            server.token(),
                            "g",
                            "to" + limit,
                            "main",
                            "MATCH (a:A) SET a.limit = " + limit);
            assertThat(post(server.token(), review + "/merge", "reason", "urgent").status())
                    .isEqualTo(200);
        }
        assertThat(post(mia, hidden + "/merge").body()).contains("has 0 of the 1");
    }

    @Test
    void refusalsTakeLittleMemoryAndHideNobody() {
        AuditLog log = server.runtime().core().audit();
        var rita = new AuditLog.Subject(AccessTokens.TENANT, "", "rita", "", "");
        IntStream.range(0, 10_001)
                .forEach(i ->
                        log.count(
                                rita,
                                "create a graph",
                                "x".repeat(1_000) + i,
                                AuditLog.Outcome.REFUSED));
        log.flush();
        assertThat(log.read(Instant.EPOCH, "", true, 10))
                .filteredOn(entry -> entry.event().subject().equals(rita))
                .extracting(AuditLog.Entry::count)
                .containsExactly(10_001L);

        IntStream.range(0, 10_001)
                .forEach(i -> log.count(rita, "create a graph", "g" + i, AuditLog.Outcome.REFUSED));
        server.ask(user("mia"), "GET", "/v1/policy", null);
        log.flush();
        assertThat(log.read(Instant.EPOCH, "", true, 20_000))
                .filteredOn(entry -> entry.event().action().equals("others"))
                .isNotEmpty()
                .noneMatch(entry ->
                        entry.event()
                                .subject()
                                .equals(AuditLog.Subject.unknown(AccessTokens.TENANT, "")));
    }

    @Test
    void auditLogOfAllCellsOutlastsAPurgeAndNamesASilentCell() throws IOException {
        Path other = folder.resolve("east");
        var expected = new ArrayList<String>();
        try (var east =
                LiveServer.withFlags(
                        other, server.invited(other, Map.of("name", "east"), "--audit-reads"))) {
            post(server.token(), "", "name", "g", "placement", Map.of("cell", "east"));
            for (int i = 0; i < 10; i++) {
                protect("g", 0);
                awaitLaterMillisecond(server, east);
                server.post("/v1/tokens", Map.of("name", "t"), "Idempotency-Key", "k" + i);
                server.post("/v1/tokens", Map.of("name", "t"), "Idempotency-Key", "k" + i);
                awaitLaterMillisecond(east, server);
                expected.addAll(
                        List.of("admin|protect a branch|g|done", "admin|create a token||done"));
            }
            assertThat(server.get("/v1/graphs/g").status()).isEqualTo(200);
            server.ended(server.delete("/v1/graphs/g?purge=true").text("id"));
            expected.add("admin|purge a graph|g|done");
            east.runtime().core().audit().flush();
            assertThat(east.audit(""))
                    .contains("admin|read|g|done")
                    .filteredOn(expected::contains)
                    .isEqualTo(expected);
            String stranger = server.post("/v1/tenants", Map.of("name", "acme")).text("token");
            assertThat(
                            server.ask(stranger, "GET", "/v1/audit", null)
                                    .json()
                                    .findValuesAsString("action"))
                    .containsExactly("admit an administrator");
        }
        assertThat(server.get("/v1/audit").json().at("/silentCells/0").asString())
                .isEqualTo("east");
        AuditLog log = server.runtime().core().audit();
        var _ = log.trim(server.environment().clock().instant().plusSeconds(60));
        assertThat(log.read(Instant.EPOCH, "", false, 10)).isEmpty();
    }

    /** Entries of two cells in the same millisecond have no order. */
    private static void awaitLaterMillisecond(LiveServer next, LiveServer last) {
        long ended = last.runtime().core().store().time().toEpochMilli();
        while (next.runtime().core().store().time().toEpochMilli() <= ended) {
            Thread.onSpinWait();
        }
    }
}
