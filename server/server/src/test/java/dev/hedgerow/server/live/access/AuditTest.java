package dev.hedgerow.server.live.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.api.BranchEndpoints;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.access.Quotas;
import dev.hedgerow.core.operation.Actions;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Heap;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.server.live.ForgedProvider;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.live.Requests;
import dev.hedgerow.server.rest.HeapWatchdog;
import dev.hedgerow.server.rest.RestContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The audit log has what the routes declare, and says who has done what. */
@Timeout(240)
@SystemTier
final class AuditTest {
    private final Set<String> told = new HashSet<>();

    private static ForgedProvider provider;
    private static ForgedProvider spare;
    private static LiveServer server;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        provider = new ForgedProvider();
        spare = new ForgedProvider();
        server =
                LiveServer.withFlags(
                        folder, List.of("--oidc-hosts", provider.host() + "," + spare.host()));
        provider.register(server);
    }

    @AfterAll
    static void stop() {
        server.close();
        provider.close();
        spare.close();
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

    /** The entries, as {@code user|client|action|object|outcome|result}. */
    private static List<String> entries(String filter) {
        return admin("GET /audit?limit=1000" + filter, "")
                .json()
                .get("entries")
                .valueStream()
                .map(each ->
                        String.join(
                                "|",
                                Stream.of("user", "client", "action", "object", "outcome", "result")
                                        .map(name -> each.path(name).asString(""))
                                        .toList()))
                .filter(each -> !each.contains("|sign in|"))
                .toList();
    }

    private Answer leaves(String action, String route, String body) {
        return leaves(action, server.token(), route, body);
    }

    /** Calls a route, and expects exactly one new entry with the action. */
    private Answer leaves(String action, String bearer, String route, String body) {
        int before = entries("").size();
        Answer answer = ok(ask(bearer, route, body));
        assertThat(entries("").stream().skip(before))
                .as(route)
                .filteredOn(each -> each.contains("|" + action + "|"))
                .hasSize(1);
        told.add(route.replaceFirst(" ", " /v1").replaceFirst("\\?.*", ""));
        return answer;
    }

    @Test
    void everyRouteThatAuditsItselfLeavesItsEntry() {
        ofAccess();
        ofReviews();
        ofMemories();
        ofGraphs();

        assertThat(server.runtime().routes())
                .filteredOn(each -> each.audit().equals(Optional.of(new Route.Audit.ByItself())))
                .extracting(each -> each.endpoint().toString())
                .filteredOn(each ->
                        told.stream()
                                .noneMatch(
                                        call -> call.matches(each.replaceAll("\\{\\w+}", "[^/]+"))))
                .as("routes whose entry this test has not seen")
                .isEmpty();
    }

    private void ofAccess() {
        leaves(
                "revoke a token",
                "DELETE /tokens/"
                        + leaves("create a token", "POST /tokens", "{'name': 't'}").text("id"),
                "");
        leaves("admit an administrator", "POST /tenants", "{'name': 'acme'}");
        leaves("admit an administrator", "POST /tenants/acme/tokens", "");
        leaves("create a user", "POST /users", "{'name': 'lou', 'password': '12345678'}");
        String lou =
                ok(ask("", "POST /sign-in", "{'user': 'lou', 'password': '12345678'}"))
                        .text("token");
        leaves(
                "change a user",
                lou,
                "POST /password",
                "{'current': '12345678', 'password': '87654321'}");
        leaves("disable a user", "PUT /users/lou", "{'disabled': true}");
        leaves("delete a user", "DELETE /users/lou", "");
        // the other tests keep the provider of the default tenant
        String settings =
                "{'issuer': '%s', 'clientId': 'c', 'publicUrl': '%s'}"
                        .formatted(spare.issuer(), ForgedProvider.PUBLIC_URL);
        leaves("change the identity provider", "PUT /tenants/acme/oidc", settings);
        leaves("remove the identity provider", "DELETE /tenants/acme/oidc", "");
    }

    private void ofMemories() {
        server.post("/v1/graphs", Map.of("name", "m"));
        String agent =
                server.post(
                                "/v1/tokens",
                                Map.of("name", "swift", "right", "write", "branches", "agent/"))
                        .text("token");
        for (String fact : List.of("Anna swims.", "Anna rows.")) {
            server.ask(agent, "POST", "/v1/graphs/m/memory/remember", Requests.fact(fact));
        }
        leaves("add newer facts to a review", "POST /graphs/m/reviews/1/update", "");
    }

    private void ofReviews() {
        create("r", true);
        String ann = user("ann");
        leaves(
                "apply a policy",
                "POST /policy",
                "{'text': 'rules: [{id: a, user: ann, graphs: [r], actions: [approve]}]'}");
        leaves("protect a branch", "PUT /graphs/r/branches/main", "{'protected': true}");
        leaves("change the rules", "POST /graphs/r/rules", "{'captions': {'Town': 'code'}}");
        String review =
                propose(
                        server.token(),
                        "r",
                        "x",
                        "CREATE (:Town {code: 'A'}), (:Town {code: 'B'})");
        leaves(
                "request changes",
                "POST %s/request-changes".formatted(review),
                "{'message': 'again'}");
        leaves("open a review", "POST /graphs/r/reviews", "{'from': 'x'}");
        leaves("comment on a review", "POST %s/comments".formatted(review), "{'message': 'so'}");
        leaves("redact a comment", "POST %s/redact".formatted(review), "{'comment': 2}");
        leaves("resolve conflicts", "PUT %s/resolutions".formatted(review), "{'resolutions': []}");
        String row =
                admin("GET %s/changes".formatted(review), "")
                        .json()
                        .at("/changes/0/view/id")
                        .asString();
        leaves(
                "leave out rows",
                "POST %s/leave-out".formatted(review),
                "{'ids': ['%s'], 'ifFrom': '%s'}".formatted(row, effect(review, "fromCommit")));
        leaves("approve a review", ann, "POST %s/approve".formatted(review), seen(review));
        leaves("merge a review", "POST %s/merge".formatted(review), seen(review));
        String undo = leaves("open a review", "POST %s/undo".formatted(review), "").text("id");
        leaves("close a review", "POST /graphs/r/reviews/%s/close".formatted(undo), "");
        ok(server.cypher(server.token(), "r", "x", "CREATE (:Town {code: 'C'})"));
        leaves("merge without review", "POST /graphs/r/merge", "{'from': 'x'}");
        String empty = admin("POST /graphs/r/reviews", "{'from': 'x'}").text("id");
        leaves("merge a review", "POST /graphs/r/reviews/%s/merge".formatted(empty), "{}");
        leaves("delete a branch", "DELETE /graphs/r/branches/x", "");
        admin("POST /graphs/r/branches", "{'name': 'root'}");
        leaves("delete a branch", "DELETE /graphs/r/branches/root/tree", "");
        ofCommitsWithoutAReview();
        leaves("change a release", "POST /graphs/r/release", "{'action': 'promote'}");
        admin("POST /graphs/r/lock", "{'holder': 'h'}");
        leaves("break a lock", "DELETE /graphs/r/lock", "");
    }

    private void ofCommitsWithoutAReview() {
        String review = propose(server.token(), "r", "y", "CREATE (:Town {code: 'D'})");
        String picked =
                leaves(
                                "cherry-pick without review",
                                "POST /graphs/r/cherry-pick",
                                "{'commit': '%s'}".formatted(effect(review, "fromCommit")))
                        .text("commit");
        String reverted = "revert without review";
        leaves(reverted, "POST /graphs/r/revert", "{'commit': '%s'}".formatted(picked));
        leaves(reverted, "POST /graphs/r/revert-to", "{'at': '%s'}".formatted(picked));
        leaves("close a review", "DELETE /graphs/r/branches/y", "");
    }

    private static String effect(String review, String field) {
        return admin("GET " + review, "").json().at("/effect/" + field).asString();
    }

    private static String seen(String review) {
        return "{'ifFrom': '%s', 'ifResolutions': '%s'}"
                .formatted(effect(review, "fromCommit"), effect(review, "resolutions"));
    }

    private void ofGraphs() {
        server.towns("g");
        leaves(
                "create a graph",
                "POST /graphs",
                "{'name': 'made', 'schema': 'node A { k: I64 @key  v: I64? }'}");
        leaves("change hidden properties", "POST /graphs/made/hidden", "{'hide': ['A.v']}");
        leaves("fork a graph", "POST /graphs/g/fork", "{'name': 'forked'}");
        String base = server.get("/v1/graphs/g/branches/main").text("commit");
        leaves("open a review", "POST /graphs/g/pushes?branch=b&base=" + base, Requests.patch("X"));
        server.ended(
                server.post("/v1/graphs/made/export", Map.of("to", server.files() + "/made"))
                        .text("id"));
        leaves(
                "create a clone",
                "POST /clones",
                "{'address': '%s/made', 'name': 'cloned'}".formatted(server.files()));
        admin("PUT /imports/i/files/towns.csv", "code\nZ\n");
        admin("POST /imports/i/proposal", "{}");
        leaves("create a graph", "POST /imports/i/load", "{'graph': 'imported', 'create': true}");
        leaves("rename a graph", "POST /graphs/made/rename", "{'name': 'renamed'}");
        server.ended(leaves("delete a graph", "DELETE /graphs/renamed", "").text("id"));
        leaves("undelete a graph", "POST /graphs/renamed/undelete", "{}");
        server.ended(server.post("/v1/graphs/r/backups", null).text("id"));
        leaves("restore a graph in place", "POST /graphs/r/restore", "{}");
        server.ended(
                leaves("erase a node", "POST /graphs/g/erase", "{'type': 'Town', 'key': ['A']}")
                        .text("id"));
        server.ended(
                leaves(
                                "change the schema of many graphs",
                                "POST /schema/apply",
                                "{'graphs': 'renamed', 'schema': 'node A { k: I64 @key }'}")
                        .text("id"));
        Core core = server.runtime().core();
        Actions.Job<?> warm =
                core.actions()
                        .job(core.accessTokens().caller(server.token(), ""), "warm", "g", "main");
        String cancelled =
                core.store()
                        .transact(tx ->
                                core.operations()
                                        .cancel(
                                                tx,
                                                warm.enqueue(
                                                        tx,
                                                        core.operations(),
                                                        Origin.of("admin", "default")),
                                                "admin")
                                        .id()
                                        .value());
        leaves(
                "retry " + server.ended(cancelled).get("kind").asString(),
                "POST /operations/%s/retry".formatted(cancelled),
                "");
        leaves(
                "change a table",
                "POST /tables/CreateTable",
                "{'TableName': 'made', 'BillingMode': 'PAY_PER_REQUEST', 'KeySchema': [{'AttributeName': 'k', 'KeyType': 'HASH'}], 'AttributeDefinitions': [{'AttributeName': 'k', 'AttributeType': 'S'}]}");
    }

    @Test
    void serverDoesNotStartWithAChangeThatDeclaresNothing() {
        Route silent =
                Route.of(
                                BranchEndpoints.CREATE_TAG,
                                (_, _) -> {
                                    throw new AssertionError();
                                })
                        .needs(Privilege.WRITE, "tag");
        var rest =
                new RestContext(
                        server.environment(),
                        Quotas.DEFAULT,
                        1 << 20,
                        new HeapWatchdog(Heap.system(), server.environment()));
        assertThatThrownBy(() -> rest.open(server.runtime().core(), List.of(silent)))
                .hasMessageContaining("audit log")
                .hasMessageContaining("/tags");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void entriesSayWhatARuleSaidAndDid(boolean isTyped) {
        String graph = "rules-" + isTyped;
        create(graph, isTyped);
        String mia = user("mia");
        server.policy(
                "rules: [{id: a, user: mia, graphs: ['*'], branches: ['mia/*'], actions: [write]}]");
        admin("PUT /graphs/%s/branches/main".formatted(graph), "{'protected': true}");
        String rules = "POST /graphs/%s/rules".formatted(graph);
        admin(
                rules,
                "{'merges': {'main': {'rows': 5, 'labels': ['Town']}}, 'lifetimes': {'mia/': {'deleteOnMerge': true}}}");
        var _ = propose(tokenOf(mia, "robin", ""), graph, "mia/x", "CREATE (:Town {code: 'A'})");
        admin(rules, "{'merges': {'main': null, 'other': null}}");

        assertThat(entries("&graph=" + graph))
                .map(each -> each.replaceAll("(co|gr)_\\w+", "$1"))
                .containsExactly(
                        "|admin|create a graph|gr|done|",
                        "|admin|protect a branch|main|done|approvals 0, self-merge false",
                        "|admin|change the rules|lifetime of mia/|done|time to live none, delete on merge true",
                        "|admin|change the rules|merges into main|done|rows 5, deletions 0; in an hour rows 500, deletions 0; labels [Town]; updates nothing; attaches nothing",
                        "mia|robin|open a review|1|done|co",
                        "|rule of main|merge a review automatically|1|done|co",
                        "|expire-branches|delete a branch|mia/x|done|co, after its merge",
                        "|admin|change the rules|merges into main|done|removed");
    }

    @Test
    void refusalsAndOverridesHaveOneEntryEach() {
        String id = server.towns("checked");
        ok(
                server.ask(
                        server.token(),
                        "PUT",
                        "/v1/graphs/checked/stored-queries/few",
                        Map.of("kind", "check", "cypher", "MATCH (t:Town {code: 'C'}) RETURN t")));
        admin("PUT /graphs/checked/branches/main", "{'protected': true}");
        String noor = user("noor");
        String olaf = user("olaf");
        server.policy(
                "rules: [{id: a, user: noor, graphs: [checked], actions: [write, approve]}, {id: b, user: olaf, graphs: [checked], branches: [y], actions: [approve]}]");
        String review = propose(noor, id, "x", "CREATE (:Town {code: 'C'})");

        ask(noor, "POST %s/approve".formatted(review), "{}");
        ask(noor, "POST %s/merge".formatted(review), "{}");
        ask(olaf, "POST %s/merge".formatted(review), "{}");
        ask(server.token(), "POST %s/merge".formatted(review), "{}");
        ask(server.token(), "POST /graphs/checked/merge", "{'from': 'x'}");
        admin("POST %s/merge".formatted(review), "{'reason': 'urgent'}");

        assertThat(entries("&graph=checked"))
                .map(each -> each.replaceAll("(co)_\\w+", "$1"))
                .filteredOn(each -> each.matches(".*(refused|override|merge a).*"))
                .containsExactlyInAnyOrder(
                        "noor||approve a review|1|refused|forbidden",
                        "noor||merge a review|1|refused|forbidden",
                        "olaf||merge||refused|",
                        "|admin|merge a review|1|refused|check_failed",
                        "|admin|merge|main|refused|check_failed",
                        "|admin|override checks|1|done|few",
                        "|admin|merge a review|1|done|co");
    }

    @Test
    void settingsOfARequestAreInItsEntry() {
        create("kept", false);
        admin("PUT /graphs/kept/retention", "{'days': 9}");
        admin(
                "POST /tokens",
                "{'name': 'scoped', 'right': 'write', 'branches': 'agent/', 'graphs': ['cust/*']}");

        assertThat(entries(""))
                .anyMatch(each -> each.endsWith("/retention|requested|9 days"))
                .anyMatch(each ->
                        each.endsWith("|scoped, to write, branches 'agent/', graphs [cust/*]"));
    }
}
