package dev.hedgerow.server.live.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cli.Main;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.core.access.Quotas;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.http.Limits;
import dev.hedgerow.server.live.ForgedProvider;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Tokens, agents and providers get no more than their people, and cannot crowd out others. */
@Timeout(240)
@SystemTier
final class DelegationTest {
    private static ForgedProvider provider;
    private static LiveServer server;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        provider = new ForgedProvider();
        server = provider.server(folder.resolve("control"));
    }

    @AfterAll
    static void stop() {
        server.close();
        provider.close();
    }

    /** The body is JSON with single quotes. */
    private static Answer ask(String bearer, String route, String body) {
        String[] parts = route.split(" ", 2);
        return server.ask(
                bearer,
                parts[0],
                "/v1" + parts[1],
                body.isEmpty() ? null : body.replace('\'', '"'));
    }

    private static Answer ok(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isBetween(200, 202);
        return answer;
    }

    private static Answer admin(String route, String body) {
        return ok(ask(server.token(), route, body));
    }

    private static String user(String name) {
        String jwt = provider.jwt(name);
        ok(ask(jwt, "GET /tokens/self", ""));
        return jwt;
    }

    private static String tokenOf(String owner, String name, String more) {
        return ok(ask(
                        owner,
                        "POST /tokens",
                        "{'name': '%s', 'right': 'write', 'validSeconds': 600%s}"
                                .formatted(name, more)))
                .text("token");
    }

    /** The path of a review of a new branch with one statement. */
    private static String propose(String bearer, String graph, String branch, String cypher) {
        ok(
                ask(
                        bearer,
                        "POST /graphs/%s/branches".formatted(graph),
                        "{'name': '%s'}".formatted(branch)));
        ok(server.cypher(bearer, graph, branch, cypher));
        String reviews = "/graphs/%s/reviews".formatted(graph);
        return reviews
                + "/"
                + ok(ask(bearer, "POST " + reviews, "{'from': '%s'}".formatted(branch))).text("id");
    }

    private static void create(String graph, boolean isTyped) {
        ok(
                server.post(
                        "/v1/graphs",
                        isTyped
                                ? Map.of("name", graph, "schema", LiveServer.TOWNS)
                                : Map.of("name", graph)));
    }

    private static void allow(String user, String actions, String branches) {
        server.policy(
                "rules: [{id: a, user: %s, graphs: ['*'], actions: [%s], branches: ['%s']}]"
                        .formatted(user, actions, branches));
    }

    @Test
    void tokensOfAUserShareTheQuotaOfGraphs(@TempDir Path folder) throws IOException {
        var quotas = new Quotas(Quotas.DEFAULT.tenant(), new Quotas.Quota(1, 1, 256, 60), 0);
        try (var small = new LiveServer(folder, Limits.DEFAULT, quotas)) {
            ok(small.post("/v1/users", Map.of("name", "ida", "password", "12345678")));
            small.policy("rules: [{id: a, user: ida, graphs: ['*'], actions: [administer]}]");
            String ida =
                    ok(small.ask(
                                    "",
                                    "POST",
                                    "/v1/sign-in",
                                    Map.of("user", "ida", "password", "12345678")))
                            .text("token");
            List<String> tokens =
                    Stream.of("a", "b")
                            .map(name ->
                                    Map.of("name", name, "right", "write", "validSeconds", 600))
                            .map(body ->
                                    ok(small.ask(ida, "POST", "/v1/tokens", body)).text("token"))
                            .toList();
            ok(small.ask(tokens.getFirst(), "POST", "/v1/graphs", Map.of("name", "a")));
            assertThat(
                            small.ask(tokens.getLast(), "POST", "/v1/graphs", Map.of("name", "b"))
                                    .code())
                    .isEqualTo("limit_exceeded");
            ok(small.delete("/v1/graphs/a"));
            ok(small.ask(tokens.getLast(), "POST", "/v1/graphs", Map.of("name", "b")));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void branchOfAnAgentIsPrivateAgainstAllOtherAgents(boolean isTyped) {
        String graph = "private-" + isTyped;
        create(graph, isTyped);
        String pia = user("pia");
        allow("pia", "write", "agent/*");
        Map<String, String> agents =
                Map.of(
                        "ownerless", tokenOf(server.token(), "ownerless", ", 'branches': 'agent/'"),
                        "prefixed", tokenOf(pia, "prefixed", ", 'branches': 'agent/'"),
                        "plain", tokenOf(pia, "plain", ""),
                        "hosted", provider.ofAgent("pia", "graphs:propose"));
        agents.forEach((name, bearer) ->
                server.tool(
                        bearer,
                        "start_branch",
                        Map.of("graph", graph, "name", "agent/pia/" + name)));

        agents.forEach((writer, bearer) ->
                agents.keySet()
                        .forEach(owner -> {
                            String cypher = "CREATE (:Town {code: '%s'})".formatted(writer);
                            Answer answer =
                                    server.tool(
                                            bearer,
                                            "write",
                                            Map.of(
                                                    "graph",
                                                    graph,
                                                    "branch",
                                                    "agent/pia/" + owner,
                                                    "cypher",
                                                    cypher));
                            assertThat(answer.body())
                                    .as("%s writes to %s", writer, owner)
                                    .contains(writer.equals(owner) ? "co_" : "belongs to");
                        }));
        ok(server.cypher(pia, graph, "agent/pia/plain", "CREATE (:Town {code: 'by the person'})"));
    }

    private static String command(Path home, String input, String... words) {
        var out = new ByteArrayOutputStream();
        InputStream standard = System.in;
        System.setIn(new ByteArrayInputStream(input.getBytes(UTF_8)));
        try {
            var _ =
                    Main.run(
                            List.of(words),
                            Terminal.plain(out, new PrintStream(out, true, UTF_8)),
                            server.environment(),
                            Map.of("HOME", home.toString()));
        } finally {
            System.setIn(standard);
        }
        return out.toString(UTF_8);
    }

    private static String mcp(Path home, String tool, String arguments) {
        String call =
                "{'jsonrpc': '2.0', 'id': 1, 'method': 'tools/call', 'params': {'name': '%s', 'arguments': {'graph': 'mcp', %s}}}"
                        .formatted(tool, arguments);
        return command(home, call.replace('\'', '"'), "mcp", "--as", "robin");
    }

    @Test
    void commandAfterALoginIsAnAgentAndASessionIsNone(@TempDir Path home) {
        create("mcp", false);
        admin("POST /users", "{'name': 'lou', 'password': 'a long password'}");
        allow("lou", "administer", "*");
        assertThat(
                        command(
                                home,
                                "a long password",
                                "auth",
                                "login",
                                server.url("").toString(),
                                "--user",
                                "lou"))
                .contains("lou");

        assertThat(command(home, "", "mcp")).contains("add --as NAME");
        assertThat(mcp(home, "write", "'branch': 'main', 'cypher': 'CREATE ()'"))
                .contains("\"isError\":true");
        assertThat(mcp(home, "start_branch", "'name': 'agent/lou/1'")).contains("co_");
        assertThat(mcp(home, "write", "'branch': 'agent/lou/1', 'cypher': 'CREATE ()'"))
                .contains("co_");
        assertThat(mcp(home, "merge", "'from': 'agent/lou/1'")).contains("/reviews/");

        assertThat(admin("GET /graphs/mcp/reviews", "").body())
                .contains("\"author\":\"lou via robin\"", "\"state\":\"open\"");
        assertThat(admin("GET /tokens", "").body()).doesNotContain("lou via robin");
        String session =
                LiveServer.JSON
                        .readTree(home.resolve(".hedgerow/login.json"))
                        .get("token")
                        .asString();
        assertThat(server.tool(session, "list_graphs", Map.of()).text("detail"))
                .contains("run 'hedgerow mcp --as NAME'");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void providerEndsWithItsSessionsAndTokens(boolean isReplaced, @TempDir Path folder)
            throws IOException {
        try (var old = new ForgedProvider();
                var next = new ForgedProvider();
                var server =
                        LiveServer.withFlags(
                                folder.resolve("control"),
                                List.of("--oidc-hosts", old.host() + "," + next.host()))) {
            old.register(server);
            LiveServer east = server.addCell("east");
            // more than one transaction signs out
            var secrets =
                    new ArrayList<>(
                            IntStream.range(0, 25).mapToObj(i -> old.jwt("user" + i)).toList());
            secrets.add(
                    server.ask(
                                    secrets.getLast(),
                                    "POST",
                                    "/v1/tokens",
                                    Map.of("name", "t", "validSeconds", 600))
                            .text("token"));
            old.register(server);
            secrets.forEach(each -> ok(east.ask(each, "GET", "/v1/tokens/self", null)));
            server.policy("rules: [{id: a, user: user0, graphs: ['*'], actions: [administer]}]");
            assertThat(
                            server.ask(
                                            secrets.getFirst(),
                                            "DELETE",
                                            "/v1/tenants/default/oidc",
                                            null)
                                    .text("detail"))
                    .contains("Use the operator's token");
            var core = server.runtime().core();
            var running = core.accessTokens().caller(secrets.getFirst(), "");

            if (isReplaced) {
                next.register(server);
            } else {
                ok(server.delete("/v1/tenants/default/oidc"));
            }

            assertThat(secrets)
                    .allMatch(
                            each -> east.ask(each, "GET", "/v1/tokens/self", null).status() == 401);
            assertThatThrownBy(() -> core.once().execute(running, Optional.empty(), "", _ -> ""))
                    .hasMessageContaining("revoked");
            old.register(server);
            assertThat(secrets)
                    .allMatch(
                            each -> east.ask(each, "GET", "/v1/tokens/self", null).status() == 401);
        }
    }

    @Test
    void jwtLastsAtMostADay() {
        Instant now = server.environment().clock().instant();
        Map.of(
                        List.of(0, 24),
                        "\"name\":\"jo\"",
                        List.of(0, 25),
                        "longer than 24 hours",
                        List.of(-24, 1),
                        "longer than 24 hours",
                        List.of(100, 101),
                        "in the future")
                .forEach((hours, expected) -> {
                    List<Date> times =
                            hours.stream()
                                    .map(each -> Date.from(now.plus(Duration.ofHours(each))))
                                    .toList();
                    String jwt =
                            ForgedProvider.signed(
                                    provider.claims("jo")
                                            .issueTime(times.getFirst())
                                            .expirationTime(times.getLast()));
                    assertThat(ask(jwt, "GET /tokens/self", "").body()).contains(expected);
                });
    }

    @Test
    void nameAtTheProviderOpensNothingOfOthers() {
        String rule =
                "rules:\n- {id: a, group: 'oidc:a', graphs: ['%s'], branches: ['%s'], actions: [write]}";
        Map.of(
                        rule.formatted("{user}/*", "*"), "home/{user}/*",
                        rule.formatted("{user}", "*"), "home/{user}",
                        rule.formatted("home/{user}*", "*"), "a whole segment between slashes",
                        rule.formatted("*/{user}/*", "*"), "a whole segment between slashes",
                        rule.formatted("*", "{user}-*"), "a whole segment between slashes")
                .forEach((text, advice) ->
                        assertThat(server.post("/v1/policy", Map.of("text", text)).body())
                                .contains("line 2", advice));

        server.policy(
                rule.formatted("home/{user}/*", "{user}/*")
                        + "\n- {id: b, group: 'oidc:b', graphs: [home/team/plans], branches: ['release/*'], actions: [write]}");
        assertThat(
                        Stream.of("release", "team", "main", "tea")
                                .map(name ->
                                        ask(provider.jwt(name), "GET /tokens/self", "")
                                                .text("name")))
                .containsExactly("release-2", "team-2", "main-2", "tea");
    }

    @Test
    void otherPagesCannotTryPasswords() {
        for (String path : List.of("/v1/sign-in", "/v1/session")) {
            Map.of(
                            Map.of("Sec-Fetch-Site", "cross-site"), 403,
                            Map.of("Sec-Fetch-Site", "same-site"), 403,
                            Map.of("Origin", "http://evil.example"), 403,
                            Map.of("Origin", "null"), 403,
                            Map.of(
                                            "Sec-Fetch-Site",
                                            "same-origin",
                                            "Origin",
                                            "https://proxy.example"),
                                    400,
                            Map.of("Origin", server.url("").toString()), 400)
                    .forEach((headers, status) ->
                            assertThat(server.ask("", "POST", path, Map.of(), headers).status())
                                    .as("%s %s", path, headers)
                                    .isEqualTo(status));
        }
    }

    @Test
    @LongTier
    void parallelSignInsWithTheRightPasswordAllSucceed(@TempDir Path folder) throws IOException {
        var credentials = Map.of("user", "pool", "password", "a long password");
        var statuses = new ConcurrentLinkedQueue<Integer>();
        try (var slow = LiveServer.withSlowHashes(folder, List.of());
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            ok(slow.post("/v1/users", Map.of("name", "pool", "password", "a long password")));
            for (int i = 0; i < 8; i++) {
                threads.execute(() ->
                        statuses.add(slow.ask("", "POST", "/v1/sign-in", credentials).status()));
            }
        }
        assertThat(statuses).hasSize(8).containsOnly(201);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void underThePolicyOfTheGuideItsUsersProposeAndUndo(boolean isTyped) throws IOException {
        String mia = user("mia");
        String noor = user("noor");
        var _ = user("olaf");
        String guide = Files.readString(Repository.file("docs/how-to/access/users.md"));
        server.policy(guide.split("```yaml\n", -1)[1].split("```", -1)[0]);
        String graph =
                ok(server.post(
                                "/v1/graphs",
                                isTyped
                                        ? Map.of("name", "cust/1", "schema", LiveServer.TOWNS)
                                        : Map.of("name", "cust/2")))
                        .text("id");
        admin(
                "PUT /graphs/%s/branches/main".formatted(graph),
                "{'protected': true, 'approvals': 0}");

        String review = propose(mia, graph, "mia/x", "CREATE (:Town {code: 'A'})");
        ok(ask(noor, "POST %s/merge".formatted(review), "{}"));
        Answer undo = ok(ask(noor, "POST %s/undo".formatted(review), ""));
        assertThat(undo.text("from")).matches("noor/undo/\\d+-\\w+");
        ok(ask(mia, "POST /graphs/%s/reviews/%s/merge".formatted(graph, undo.text("id")), "{}"));

        assertThat(server.cypher(mia, graph, "main", "MATCH (n) RETURN n").json().get("rows"))
                .isEmpty();
    }

    private static String protection(String graph) {
        JsonNode main =
                admin("GET /graphs/%s/branches".formatted(graph), "").json().at("/branches/0");
        return main.path("protected").asBoolean(false) + " " + main.path("approvals").asInt(0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void newGraphIsProtectedOnceItsCreatorHasFilledIt(boolean isTyped) {
        String graph = "new-" + isTyped;
        server.policy("newGraphs: {protected: true, approvals: 1}");
        String creator = tokenOf(server.token(), "creator", "");
        Map<String, Object> schema =
                new HashMap<>(isTyped ? Map.of("schema", LiveServer.TOWNS) : Map.of());
        schema.put("name", graph);
        ok(server.ask(creator, "POST", "/v1/graphs", schema));
        assertThat(protection(graph)).isEqualTo("true 1");
        assertThat(
                        server.cypher(server.token(), graph, "main", "CREATE (:Town {code: 'A'})")
                                .code())
                .isEqualTo("forbidden");

        if (!isTyped) {
            // as an import from Neo4j does, on more than one page of the log
            IntStream.range(0, 17)
                    .forEach(i ->
                            ok(
                                    server.cypher(
                                            creator,
                                            graph,
                                            "main",
                                            "CREATE INDEX FOR (t:Town) ON t.p" + i)));
        }
        ok(server.cypher(creator, graph, "main", "CREATE (:Town {code: 'A'})"));

        assertThat(server.cypher(creator, graph, "main", "CREATE (:Town {code: 'B'})").code())
                .isEqualTo("forbidden");
        admin(
                "POST %s/merge".formatted(propose(creator, graph, "x", "MATCH (n) DELETE n")),
                "{'reason': 'empty again'}");
        assertThat(server.cypher(creator, graph, "main", "CREATE (:Town {code: 'B'})").code())
                .isEqualTo("forbidden");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyOneOfTheCreatorsConcurrentWritesFillsANewGraph(boolean isTyped) {
        server.policy("newGraphs: {protected: true, approvals: 1}");
        for (int round = 0; round < 3; round++) {
            String graph = "raced-" + isTyped + round;
            create(graph, isTyped);
            try (var writers = Executors.newVirtualThreadPerTaskExecutor()) {
                IntStream.range(0, 12)
                        .mapToObj("CREATE (:Town {code: 'T%d'})"::formatted)
                        .forEach(each ->
                                writers.execute(
                                        () -> server.cypher(server.token(), graph, "main", each)));
            }

            assertThat(
                            ok(server.cypher(server.token(), graph, "main", "MATCH (t) RETURN 1"))
                                    .json()
                                    .get("rows"))
                    .hasSize(1);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAdministratorsAndFirstRowsChooseTheIdOfARelationship(boolean isOpen) {
        String lead = user("lead");
        allow("lead", "read, write, administer", "agent/*");
        String graph = "doors-" + isOpen;
        String path = "POST /graphs/" + graph;
        String writer = tokenOf(server.token(), "writer-" + isOpen, "");
        String agent = tokenOf(server.token(), "agent-" + isOpen, ", 'branches': 'agent/'");
        String schema = isOpen ? "" : ", 'schema': 'node N { k: I64 @key } edge R: N -> N @multi'";
        admin("POST /graphs", "{'name': '%s'%s}".formatted(graph, schema));
        admin("POST /graphs", "{'name': '%s-copy'%s}".formatted(graph, schema));
        ok(server.cypher(writer, graph, "main", "CREATE (:N {k: 1})-[:R]->(:N {k: 2})"));
        ok(ask(agent, path + "/branches", "{'name': 'agent/a'}"));
        String export = admin("GET /graphs/%s/export".formatted(graph), "").body();
        String stored =
                export.lines().filter(each -> each.contains("\"edge\"")).findFirst().orElseThrow();
        ObjectNode row = (ObjectNode) LiveServer.JSON.readTree(stored);
        String forged = row.set("to", row.get("from")).toString();
        String from = row.get("from").asString();
        String id = row.findValue("id").asString();
        String form =
"""
--x
Content-Disposition: form-data; name="edge"

%s=r.csv
--x
Content-Disposition: form-data; name="file"; filename="r.csv"

from,to,id%s
%s,%s,%s%s
--x--
"""
                        .formatted(
                                row.get("edge").asString(),
                                isOpen ? ",type" : "",
                                from,
                                from,
                                id,
                                isOpen ? ",R" : "")
                        .replace("\n", "\r\n");
        var headers = Map.of("Content-Type", "multipart/form-data; boundary=x");
        String load = "/v1/graphs/%s/load?on=agent/a".formatted(graph);

        assertThat(
                        List.of(
                                ask(
                                        agent,
                                        path + "/mutate",
                                        "{'on': 'agent/a', 'ops': [%s]}".formatted(forged)),
                                ask(agent, path + "/load?on=agent/a", export + forged),
                                ask(
                                        agent,
                                        path + "/load?on=agent/a",
                                        forged.replace(
                                                "\"Relationship", "\"Node:Relationship:Node")),
                                ask(writer, path + "/load", forged),
                                ask(lead, path + "/load?on=agent/a", forged)))
                .allSatisfy(
                        answer -> assertThat(answer.body()).contains("forbidden", "choose the id"));
        // A table of an open graph has labels, and so cannot name a stored row at all.
        assertThat(server.ask(agent, "POST", load, form, headers).body())
                .contains(isOpen ? "Cannot tell which labels" : "choose the id");
        ok(ask(agent, path + "/load?on=agent/a&mode=sync", export));
        ok(ask(writer, path + "-copy/load", export));
        assertThat(admin("GET /graphs/%s-copy/export".formatted(graph), "").body())
                .contains(stored);
        assertThat(server.ask(server.token(), "POST", load, form, headers).status())
                .isEqualTo(isOpen ? 400 : 200);
    }

    @Test
    void identityCannotGiveRelationshipsOfTwoTypesOneId() {
        server.policy("rules: []");
        String writer = tokenOf(server.token(), "identifier", "");
        create("types", false);
        String node =
                ok(server.cypher(
                                writer,
                                "types",
                                "main",
                                "MERGE (n:N) MERGE (n)-[:READS]->(n) RETURN elementId(n)"))
                        .json()
                        .at("/rows/0/0")
                        .asString();
        for (String type : List.of("A", "B")) {
            ok(
                    ask(
                            writer,
                            "POST /graphs/types/load",
                            "{'edge': 'Relationship', 'from': '%s', 'to': '%s', 'data': {'type': '%s', 'identity': ['.k']}}"
                                    .formatted(node, node, type)));
        }

        assertThat(
                        ok(server.cypher(
                                        writer,
                                        "types",
                                        "main",
                                        "MATCH ()-[r]->() RETURN count(DISTINCT elementId(r))"))
                                .json()
                                .get("rows"))
                .hasToString("[[3]]");
    }

    @Test
    void administratorOfSomeBranchesCannotDumpTheKeyOfTheGraph() {
        create("secret", false);
        String lead = user("lead");
        allow("lead", "read, write, administer", "team/*");

        assertThat(ask(lead, "GET /graphs/secret/dump", "").status()).isEqualTo(403);
    }

    @Test
    void writersLoadRetiredIdsOnlyAsPartOfAnExport() {
        server.policy("rules: []");
        String writer = tokenOf(server.token(), "loader", "");
        create("seats", false);
        create("copy", false);
        admin("POST /graphs/seats/branches", "{'name': 'early'}");
        for (int no : List.of(1, 2)) {
            ok(server.cypher(writer, "seats", "main", "MERGE (:Seat {no: %d})".formatted(no)));
        }
        ok(server.cypher(writer, "seats", "main", "MATCH (s) SET s.no = -s.no"));
        String export = admin("GET /graphs/seats/export", "").body();
        List<String> retired = export.lines().filter(each -> each.contains("RetiredId")).toList();
        String forged =
                "{'type': 'RetiredId', 'data': {'id': '00000000-0000-0000-0000-000000000001'}}";
        String deletion = retired.getFirst().replace("upsert", "delete");

        assertThat(
                        Stream.of(
                                        ask(writer, "POST /graphs/seats/load", forged),
                                        ask(writer, "POST /graphs/seats/load?on=early", forged),
                                        ask(
                                                writer,
                                                "POST /graphs/seats/mutate",
                                                "{'ops': [%s]}".formatted(deletion)),
                                        ask(
                                                writer,
                                                "POST /graphs/seats/mutate",
                                                "{'ops': [%s]}".formatted(forged)))
                                .map(Answer::status))
                .containsOnly(403);
        String form =
"""
--x
Content-Disposition: form-data; name="node"

RetiredId=r.csv
--x
Content-Disposition: form-data; name="file"; filename="r.csv"

id
00000000-0000-0000-0000-000000000001
--x--
"""
                        .replace("\n", "\r\n");
        var headers = Map.of("Content-Type", "multipart/form-data; boundary=x");
        // A table of that name has nodes with that label.
        ok(server.ask(writer, "POST", "/v1/graphs/seats/load", form, headers));
        assertThat(
                        admin("GET /graphs/seats/export", "")
                                .body()
                                .lines()
                                .filter(each -> each.contains("000000000001")))
                .singleElement()
                .asString()
                .contains("\"type\":\"Node\"");
        ok(ask(writer, "POST /graphs/seats/load", export));
        ok(ask(writer, "POST /graphs/seats/load?mode=sync", retired.getFirst()));
        ok(ask(writer, "POST /graphs/copy/load", export));
        for (String graph : List.of("seats", "copy")) {
            assertThat(admin("GET /graphs/%s/export".formatted(graph), "").body().lines())
                    .containsAll(retired);
        }
        admin("POST /graphs/seats/load", forged);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"Rule of main", "expire-branches", "zed via x", "zed via", "x as reviewer"})
    void tokenCannotPassForAnActorThatTheServerNames(String name) {
        assertThat(server.post("/v1/tokens", Map.of("name", name)).code())
                .isEqualTo("invalid_request");
    }

    @Test
    void everyWayToANewGraphProtectsIt() {
        server.policy("rules: []");
        server.towns("source");
        String dump = admin("GET /graphs/source/dump", "").body();
        server.ended(admin("POST /graphs/source/backups", "").text("id"));
        admin("PUT /graphs/source/branches/main", "{'protected': true, 'approvals': 3}");
        String stricter = admin("GET /graphs/source/dump", "").body();
        server.addCell("east");
        server.towns("replaced");
        server.policy("newGraphs: {protected: true, approvals: 2}");

        admin("POST /graphs", "{'name': 'far', 'placement': {'cell': 'east'}}");
        admin("POST /graphs/source/fork", "{'name': 'forked'}");
        ok(server.ask(server.token(), "PUT", "/v1/graphs/loaded/dump", dump));
        ok(server.ask(server.token(), "PUT", "/v1/graphs/stricter/dump", stricter));
        admin("POST /restores", "{'graph': 'source', 'name': 'restored'}");
        ok(server.cypher(server.token(), "source", "main", "CREATE DATABASE commanded"));
        ok(server.cypher(server.token(), "source", "main", "CREATE OR REPLACE DATABASE replaced"));
        admin("PUT /imports/i/files/towns.csv", "code\nZ\n");
        admin("POST /imports/i/proposal", "{}");
        admin("POST /imports/i/load", "{'graph': 'imported', 'create': true}");

        assertThat(
                        Stream.of(
                                        "far",
                                        "forked",
                                        "loaded",
                                        "restored",
                                        "commanded",
                                        "replaced",
                                        "imported")
                                .map(DelegationTest::protection))
                .containsOnly("true 2");
        assertThat(protection("stricter")).isEqualTo("true 3");
        admin("PUT /graphs/far/branches/main", "{'protected': true}");
        assertThat(
                        Stream.of("far", "forked", "loaded", "imported")
                                .map(each ->
                                        server.cypher(
                                                        server.token(),
                                                        each,
                                                        "main",
                                                        "MATCH (n) DETACH DELETE n")
                                                .code()))
                .containsOnly("forbidden");
        // a dump of the loaded graph has both versions of its branch
        server.policy("rules: []");
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        "/v1/graphs/again/dump",
                        admin("GET /graphs/loaded/dump", "").body()));
        assertThat(protection("again")).isEqualTo("true 2");
        create("unprotected", false);
        assertThat(protection("unprotected")).isEqualTo("false 0");
    }

    @Test
    void wrongProtectionOfNewGraphsIsRefused() {
        assertThat(
                        Stream.of(
                                        "{approvals: 1}",
                                        "{protected: false, approvals: 1}",
                                        "{protected: yes}",
                                        "{protected: true, approvals: 11}",
                                        "{}")
                                .map(each ->
                                        server.post(
                                                        "/v1/policy",
                                                        Map.of("text", "newGraphs: " + each))
                                                .code()))
                .containsOnly("invalid_request");
    }
}
