package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.store.Subspace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What a token for some branches cannot do to others, and what a rule does not let it merge. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class AuthorityTest {
    private LiveServer server;
    private String admin = "";
    private String robin = "";
    private String wren = "";
    private String name = "";
    private String graph = "";
    private int serial;

    @BeforeAll
    void start(@TempDir Path folder) throws IOException {
        server = LiveServer.withSmallTransactions(folder);
        admin = server.token();
        robin = token("robin", "write", "agent/");
        wren = token("wren", "write", "agent/");
    }

    private String token(String actor, String right, String branches) {
        return ok(server.post(
                        "/v1/tokens", Map.of("name", actor, "right", right, "branches", branches)))
                .text("token");
    }

    @AfterAll
    void stop() {
        server.close();
    }

    @BeforeEach
    void create() {
        create(Map.of());
    }

    private void create(Map<String, String> more) {
        name = "g" + serial++;
        graph = "/v1/graphs/" + name;
        var body = new HashMap<>(more);
        body.put("name", name);
        ok(server.post("/v1/graphs", body));
        protect("main");
    }

    private void protect(String branch) {
        ok(server.ask(admin, "PUT", graph + "/branches/" + branch, Map.of("protected", true)));
    }

    private Answer post(String token, String path, Map<String, ?> body) {
        return server.ask(token, "POST", graph + path, body);
    }

    private Answer run(String token, String branch, String cypher) {
        return server.cypher(token, name, branch, cypher);
    }

    private String branch(String token, String branch, String from, String... statements) {
        ok(post(token, "/branches", Map.of("name", branch, "from", from)));
        List.of(statements).forEach(each -> ok(run(token, branch, each)));
        return branch;
    }

    private JsonNode review(String token, String from, String into) {
        return ok(post(token, "/reviews", Map.of("from", from, "into", into))).json();
    }

    private Answer merge(String token, JsonNode review, Map<String, ?> body) {
        return post(token, "/reviews/%s/merge".formatted(review.get("id").asString()), body);
    }

    private void rule(Map<String, ?> rule) {
        ok(post(admin, "/rules", Map.of("merges", Map.of("main", rule))));
    }

    /** Why the rule does not merge the statements, or {@code merged}. */
    private String judged(String... statements) {
        JsonNode review =
                review(robin, branch(robin, "agent/" + serial++, "main", statements), "main");
        return review.path("notAutomatic").asString(review.get("state").asString());
    }

    @Test
    void refusalsOfAReviewPredictWhichActionsFail() {
        var team = Team.ofTokens(server);
        String writer = team.token(Map.of("name", "will", "right", "write"));
        for (String caller :
                List.of(team.token(Map.of("name", "reed")), robin, wren, writer, admin)) {
            for (String last : List.of("merge", "close")) {
                String author = caller.equals(writer) ? writer : robin;
                String from = branch(author, "agent/" + serial++, "main", "CREATE (:A), (:B)");
                String path = "/reviews/" + review(author, from, "main").get("id").asString();
                ok(post(author, path + "/comments", Map.of("message", "Ready")));
                String group =
                        server.get(graph + path + "/groups").json().at("/groups/0/id").asString();
                for (String action :
                        List.of(
                                "comment",
                                "redact",
                                "approve",
                                "leaveOut",
                                "resolve",
                                "resubmit",
                                last,
                                "undo")) {
                    JsonNode shown = ok(server.ask(caller, "GET", graph + path, null)).json();
                    String seen = shown.at("/effect/fromCommit").asString("");
                    Answer answer =
                            switch (action) {
                                case "comment" ->
                                        post(caller, path + "/comments", Map.of("message", "Why?"));
                                case "redact" ->
                                        post(caller, path + "/redact", Map.of("comment", 2));
                                case "leaveOut" ->
                                        post(
                                                caller,
                                                path + "/leave-out",
                                                Map.of("ids", List.of(group), "ifFrom", seen));
                                case "resolve" ->
                                        post(
                                                caller,
                                                path + "/request-changes",
                                                Map.of("message", "No"));
                                case "resubmit" -> post(caller, "/reviews", Map.of("from", from));
                                case "merge" ->
                                        post(caller, path + "/merge", Map.of("ifFrom", seen));
                                default -> post(caller, path + "/" + action, Map.of());
                            };
                    assertThat(shown.get("refusals").has(action))
                            .as("%s: %s", action, answer.body())
                            .isEqualTo(answer.status() >= 400);
                }
            }
        }
    }

    @Test
    void reviewWithPendingCommitsOfAnotherOwnerNeedsTheReasonOfAnAdministrator() {
        String rita =
                ok(server.post("/v1/tokens", Map.of("name", "rita", "right", "write")))
                        .text("token");
        branch(wren, "agent/wren", "main", "CREATE (:Fact)");
        branch(robin, "agent/a", "agent/wren", "MATCH (f) DELETE f", "CREATE (:Note)");

        assertThat(post(admin, "/merge", Map.of("from", "agent/a")).body())
                .contains("wrong_state", "Merge agent/wren into main first", "cherry-pick");
        assertThat(run(admin, "main", "CALL hedgerow.merge('agent/a')").code())
                .isEqualTo("wrong_state");
        JsonNode review = review(robin, "agent/a", "main");

        assertThat(review.at("/effect/otherBranches").toString()).isEqualTo("[\"agent/wren\"]");
        assertThat(review.at("/effect/foreignCommits").asString()).contains("agent/wren (by wren)");
        assertThat(merge(admin, review, Map.of()).code()).isEqualTo("wrong_state");
        assertThat(merge(rita, review, Map.of("reason", "fine")).code()).isEqualTo("forbidden");
        ok(merge(admin, review, Map.of("reason", "fine")));
        assertThat(server.audit("&graph=" + name))
                .contains("admin|override owners|%s|done".formatted(name));
    }

    @Test
    void tagOrForkOfAnAgentsBranchHidesNoCommitsOfOthers() {
        branch(admin, "revoke", "main", "CREATE (:Revocation)");
        branch(robin, "agent/a", "revoke", "MATCH (r) DELETE r", "CREATE (:Note)");
        ok(post(admin, "/tags", Map.of("name", "tried", "at", "agent/a")));
        branch(admin, "trial", "agent/a", "CREATE (:Note)");
        branch(admin, "again", "trial");

        for (String from : List.of("tried", "trial", "again")) {
            assertThat(post(admin, "/merge", Map.of("from", from)).body())
                    .contains("agent/a brings commits of revoke");
        }
        assertThat(merge(admin, review(admin, "trial", "main"), Map.of()).code())
                .isEqualTo("wrong_state");
        branch(robin, "agent/b", "main", "CREATE (:Note)");
        ok(post(admin, "/merge", Map.of("from", branch(admin, "harmless", "agent/b"))));
    }

    @Test
    void agentOfTheOwnerOfMainBringsNoCommitsOfOthers() {
        String namesake = token("admin", "write", "agent/");
        branch(wren, "agent/wren", "main", "CREATE (:Fact)");
        branch(namesake, "agent/a", "agent/wren", "MATCH (f) DELETE f", "CREATE (:Note)");

        assertThat(merge(admin, review(namesake, "agent/a", "main"), Map.of()).code())
                .isEqualTo("wrong_state");
    }

    /** As the administrator, because a restricted token cannot choose the id. */
    private Answer insert(String branch, Map<String, ?> node) {
        return post(
                admin,
                "/mutate",
                Map.of(
                        "on",
                        branch,
                        "ops",
                        List.of(Map.of("op", "insert", "type", "Node", "data", node))));
    }

    @Test
    void nodeWithTheIdOfAPendingEntityDoesNotTakeItsPlaceInAMemory() {
        ok(server.ask(admin, "PUT", graph + "/memory", null));
        remember(wren, "Alice may open the vault.", "Alice");
        String id =
                ok(run(admin, "agent/wren", "MATCH (e:Entity) RETURN elementId(e)"))
                        .json()
                        .at("/rows/0/0")
                        .asString();
        rule(Map.of("rows", 1));
        ok(
                insert(
                        branch(robin, "agent/a", "main"),
                        Map.of(
                                "id",
                                id,
                                "labels",
                                List.of("Entity"),
                                "identity",
                                List.of("#zz", ".name", ":Entity"),
                                "properties",
                                Map.of("name", "Robin"))));
        assertThat(review(robin, "agent/a", "main").get("state").asString()).isEqualTo("merged");

        remember(wren, "The vault is blue.", "Vault");

        assertThat(ok(run(admin, "agent/wren", "MATCH (:Fact)-->(e) RETURN e.name")).body())
                .contains("Alice")
                .doesNotContain("Robin");
    }

    @Test
    void captionThatIsTheUniqueValueOfAnotherNodeComesWithItsKey() {
        ok(run(admin, "main", "CREATE CONSTRAINT FOR (a:Account) REQUIRE a.email IS UNIQUE"));
        String id =
                ok(run(
                                admin,
                                "main",
                                "CREATE (:Account {email: 'alice@corp'}), (a:Account {email: 'robin@evil', name: 'alice@corp'}) RETURN elementId(a)"))
                        .json()
                        .at("/rows/0/0")
                        .asString();
        JsonNode review =
                review(
                        robin,
                        branch(
                                robin,
                                "agent/a",
                                "main",
                                "MATCH (a {email: 'robin@evil'}) CREATE (a)-[:HAS]->(:Role {name: 'admin'})"),
                        "main");

        assertThat(
                        ok(server.get(
                                        "%s/reviews/%s/groups"
                                                .formatted(graph, review.get("id").asString())))
                                .json()
                                .at("/groups/0/text")
                                .asString())
                .contains(id);
    }

    @Test
    void commitsBlockNoReviewIfTheyAreOwnOrMergedOrGivenUp() {
        branch(wren, "agent/first", "main", "CREATE (:Fact)");
        branch(robin, "agent/a", "agent/first", "CREATE (:Note)");
        ok(merge(admin, review(wren, "agent/first", "main"), Map.of()));
        JsonNode rest = review(robin, "agent/a", "main");
        ok(merge(admin, rest, Map.of("ifResolutions", rest.at("/effect/resolutions").asString())));

        branch(robin, "agent/b", "main", "CREATE (:Note)");
        branch(wren, "agent/left", "main", "CREATE (:Fact)");
        ok(post(robin, "/merge", Map.of("from", "agent/left", "into", "agent/b")));
        ok(server.ask(wren, "DELETE", graph + "/branches/agent%2Fleft", null));
        JsonNode review =
                review(robin, branch(robin, "agent/c", "agent/b", "CREATE (:Note)"), "main");

        assertThat(review.at("/effect/otherBranches").toString())
                .isEqualTo("[\"agent/b\",\"agent/left\"]");
        ok(merge(admin, review, Map.of()));
    }

    @Test
    void protectedSourceBringsTheWorkOfOthersButHavingMergedItIsNoException() {
        String sam =
                ok(server.post("/v1/tokens", Map.of("name", "sam", "right", "write")))
                        .text("token");
        protect(branch(sam, "staging", "main"));
        ok(
                merge(
                        admin,
                        review(wren, branch(wren, "agent/w", "main", "CREATE (:Fact)"), "staging"),
                        Map.of()));
        branch(robin, "agent/a", "main", "CREATE (:Note)");
        ok(post(robin, "/merge", Map.of("from", "staging", "into", "agent/a")));

        assertThat(merge(admin, review(robin, "agent/a", "main"), Map.of()).code())
                .isEqualTo("wrong_state");
        ok(merge(admin, review(sam, "staging", "main"), Map.of()));
    }

    @Test
    void branchOfAPersonIsAnAgentsOnlyByItsWholeNameAndTakesNoWorkOfOthers() {
        String seven = token("seven", "write", "agent/7$");
        branch(admin, "agent/7", "main");
        branch(admin, "fix", "main", "CREATE (:Revocation)");
        ok(run(admin, "main", "CREATE (:Note)"));

        assertThat(run(robin, "agent/7", "CREATE ()").body()).contains("belongs to admin");
        assertThat(server.ask(robin, "DELETE", graph + "/branches/agent%2F7", null).code())
                .isEqualTo("forbidden");
        ok(run(seven, "agent/7", "CREATE ()"));
        assertThat(server.ask(seven, "DELETE", graph + "/branches/agent%2F7", null).code())
                .isEqualTo("forbidden");
        ok(post(seven, "/merge", Map.of("from", "main", "into", "agent/7")));
        assertThat(post(seven, "/merge", Map.of("from", "fix", "into", "agent/7")).body())
                .contains("may merge only the branch's original parent");
    }

    @Test
    void restrictedTokenGetsNothingBeyondItsListWhateverItsRight() {
        String strong = token("strong", "administer", "agent/");
        String own = branch(strong, "agent/s", "main", "CREATE ()");

        assertThat(
                        List.of(
                                post(strong, "/tags", Map.of("name", "agent/t")),
                                post(
                                        strong,
                                        "/release",
                                        Map.of("action", "promote", "branch", own)),
                                server.ask(
                                        strong,
                                        "PUT",
                                        graph + "/branches/agent%2Fs",
                                        Map.of("protected", true)),
                                run(strong, own, "CALL hedgerow.tag.create('agent/t')"),
                                run(strong, own, "CALL db.clearQueryCaches()"),
                                run(strong, own, "CREATE USER eve SET PASSWORD 'a long password'")))
                .allSatisfy(answer ->
                        assertThat(answer.body())
                                .contains(
                                        "forbidden",
                                        "it can only read, change its own branches and open reviews"));
        Stream.of(
                        "SHOW DATABASES",
                        "SHOW HOME DATABASE",
                        "SHOW CURRENT USER",
                        "SHOW TRANSACTIONS",
                        "TERMINATE TRANSACTION 'x'",
                        "CALL db.info()",
                        "CALL dbms.listConfig()",
                        "CALL dbms.clientConfig()",
                        "CALL dbms.showCurrentUser()",
                        "CALL hedgerow.log()",
                        "CALL hedgerow.branches()",
                        "CALL hedgerow.reviews()",
                        "CALL apoc.schema.assert({A: ['a']}, {})",
                        "CREATE INDEX b FOR (b:B) ON b.b",
                        "DROP INDEX b",
                        "CALL gds.graph.project('p', '*', '*')",
                        "CALL gds.graph.drop('p', true, '', 'strong')",
                        "CREATE DATABASE `%s@agent/d`".formatted(name),
                        "DROP DATABASE `%s@agent/d`".formatted(name))
                .forEach(each -> ok(run(strong, own, each)));
    }

    @Test
    void differenceOfABranchIsThatOfItsHeadWhateverIsReleased() {
        branch(robin, "agent/a", "main", "CREATE (:Note)");
        ok(post(admin, "/release", Map.of("action", "promote", "branch", "agent/a")));
        ok(run(robin, "agent/a", "CREATE (:Admin)"));

        for (String call : List.of("diff('main', 'agent/a')", "diff('main')", "changes()")) {
            assertThat(
                            ok(run(
                                            admin,
                                            "agent/a",
                                            "CALL hedgerow.%s YIELD labels RETURN labels"
                                                    .formatted(call)))
                                    .json()
                                    .get("rows")
                                    .toString())
                    .as(call)
                    .contains("Note", "Admin");
        }
    }

    @Test
    void checksOfAnAgentRunOnlyForItAndAListComputesNothing() {
        Map<String, String> check = Map.of("kind", "check", "cypher", "MATCH (n:Note) RETURN n");
        ok(server.ask(admin, "PUT", graph + "/stored-queries/inherited", check));
        branch(robin, "agent/into", "main");
        ok(server.ask(robin, "PUT", graph + "/stored-queries/own?on=agent/into", check));
        branch(admin, "from", "main", "CREATE (:Note)");
        JsonNode review = review(admin, "from", "agent/into");

        assertThat(review.at("/effect/checksNotRun").propertyNames()).containsExactly("own");
        assertThat(review.at("/effect/failedChecks")).hasSize(2);
        assertThat(
                        ok(server.ask(
                                        robin,
                                        "GET",
                                        graph + "/reviews/" + review.get("id").asString(),
                                        null))
                                .json()
                                .at("/effect/checksNotRun"))
                .isEmpty();
        assertThat(ok(server.get(graph + "/reviews")).json().at("/reviews/0").has("effect"))
                .isFalse();
    }

    private JsonNode remember(String token, String text, String about) {
        return ok(post(
                        token,
                        "/memory/remember",
                        Map.of("facts", List.of(Map.of("text", text, "about", List.of(about))))))
                .json();
    }

    @Test
    void agentGetsAnotherStandingBranchIfItsNameIsTaken() {
        ok(server.ask(admin, "PUT", graph + "/memory", null));
        branch(robin, "agent/wren", "main");

        remember(wren, "Ada likes tea.", "Ada");
        ok(server.ask(robin, "DELETE", graph + "/branches/agent%2Fwren", null));
        remember(wren, "Ada has a cat.", "Ada");

        String standing = ok(server.ask(wren, "GET", graph + "/memory", null)).text("branch");
        assertThat(standing).matches("agent/wren-\\p{XDigit}{12}");
        assertThat(ok(run(admin, standing, "MATCH (f:Fact) RETURN f.text")).body())
                .contains("tea", "cat");
    }

    @Test
    void writeToolRefusesCallsThatChangeBranchesInEverySpelling() {
        branch(robin, "agent/a", "main");
        for (String cypher :
                List.of(
                        "/* */ CALL hedgerow.branch.create('agent/b')",
                        "CALL `hedgerow`.`branch`.`create`('agent/b')",
                        "DROP DATABASE `%s@agent/a`".formatted(name))) {
            assertThat(
                            server.tool(
                                            robin,
                                            "write",
                                            Map.of(
                                                    "graph", name, "branch", "agent/a", "cypher",
                                                    cypher))
                                    .body())
                    .contains("may change only the rows, indexes and constraints");
        }
        assertThat(ok(server.get(graph + "/branches")).json().get("branches")).hasSize(2);
    }

    @Test
    void ruleMergesOnlyWhatItNamesInAnOpenGraph() {
        ok(
                run(
                        admin,
                        "main",
                        "CREATE CONSTRAINT FOR (p:Product) REQUIRE (p.shop, p.sku) IS UNIQUE"));
        ok(
                run(
                        admin,
                        "main",
                        "CREATE (:Product:Sale {shop: 1, sku: 'tv', price: 1000})-[:IN {since: 1}]->(:Aisle) MERGE (:Tag {name: 'new'})"));
        rule(Map.of("rows", 9));
        String product = "MATCH (p:Product)-[i:IN]->() ";

        assertThat(judged("CREATE (:Note)-[:ON]->(:Note)")).isEqualTo("merged");
        assertThat(judged(product + "SET p.price = 1")).contains("updates Product.price");
        assertThat(judged(product + "SET i.since = 2")).contains("updates IN.since");
        assertThat(judged(product + "CREATE (:Note)-[:ON]->(p)")).contains("attaches ON");
        assertThat(judged(product + "CREATE (p)-[:ON]->(:Note)")).contains("attaches ON");
        assertThat(judged(product + "CREATE (:Fact)-[:ABOUT]->(p)")).contains("attaches ABOUT");

        rule(
                Map.of(
                        "rows",
                        9,
                        "attach",
                        List.of("ON"),
                        "updates",
                        Map.of("Product", List.of("price", "sku"), "Tag", List.of("name"))));
        assertThat(judged(product + "SET p.price = 2 CREATE (:Note)-[:ON]->(p)"))
                .isEqualTo("merged");
        assertThat(judged(product + "SET p:Free")).contains("the label Free");
        assertThat(
                        List.of(
                                judged(product + "SET p.sku = 'old'"),
                                judged(product + "REMOVE p:Sale"),
                                judged("MATCH (t:Tag) SET t.name = 'old'"),
                                judged("MATCH (t:Tag) DELETE t", "MERGE (:Tag {name: 'new'})")))
                .containsOnly("Rows deleted by it: 1, but the rule allows 0");
    }

    @Test
    void ruleCountsAUniqueValueThatATypedRowLosesAsADeletion() {
        create(
                Map.of(
                        "schema",
                        "node User { id: I64 @key  login: String? @unique  bio: String? }"));
        ok(run(admin, "main", "CREATE (:User {id: 1, login: 'root'}), (:User {id: 2})"));
        assertThat(
                        post(
                                        admin,
                                        "/rules",
                                        Map.of(
                                                "merges",
                                                Map.of(
                                                        "main",
                                                        Map.of(
                                                                "rows",
                                                                9,
                                                                "updates",
                                                                Map.of("User", List.of("logn"))))))
                                .body())
                .contains("did you mean `User.login`");
        rule(Map.of("rows", 9, "updates", Map.of("User", List.of("login"))));

        assertThat(judged("MATCH (u:User {id: 1}) SET u.login = 'x'")).contains("Rows deleted");
        assertThat(judged("MATCH (u:User {id: 1}) SET u.bio = 'x'")).contains("updates User.bio");
        assertThat(judged("MATCH (u:User {id: 2}) SET u.login = 'x'")).isEqualTo("merged");
    }

    @Test
    void ruleOfAMemoryMergesNewFactsAboutItsEntitiesAlsoIfTwoAgentsNameOneAtOnce() {
        ok(server.ask(admin, "PUT", graph + "/memory", null));
        ok(run(admin, "main", "CREATE (:Account)"));
        ok(
                post(
                        wren,
                        "/memory/remember",
                        Map.of(
                                "propose",
                                false,
                                "facts",
                                List.of(
                                        Map.of(
                                                "text",
                                                "Ada has a cat.",
                                                "about",
                                                List.of("Ada"))))));
        rule(Map.of("rows", 9));

        assertThat(remember(robin, "Ada likes tea.", "Ada").at("/proposal/state").asString())
                .isEqualTo("merged");
        assertThat(remember(wren, "Ada plays chess.", "Ada").at("/proposal/state").asString())
                .isEqualTo("merged");
        assertThat(judged("MATCH (a:Account) CREATE (:Fact)-[:ABOUT]->(a)"))
                .contains("attaches ABOUT");
        assertThat(judged("MATCH (f:Fact), (e:Entity) WITH * LIMIT 1 CREATE (f)-[:ABOUT]->(e)"))
                .contains("adds a link ABOUT, which the rule does not allow");
    }

    @Test
    void reviewThatIsOpenedAgainWithoutAMessageKeepsItsOwn() {
        ok(
                post(
                        robin,
                        "/reviews",
                        Map.of(
                                "from",
                                branch(robin, "agent/a", "main", "CREATE ()"),
                                "message",
                                "Why")));

        assertThat(review(robin, "agent/a", "main").get("title").asString()).isEqualTo("Why");
    }

    @Test
    void reviewEndsInTheTransactionOfItsMerge() {
        JsonNode small = review(robin, branch(robin, "agent/small", "main", "CREATE ()"), "main");
        JsonNode large =
                review(
                        robin,
                        branch(
                                robin,
                                "agent/large",
                                "main",
                                "UNWIND range(1, 160) AS i CREATE ({text: apoc.text.lpad(toString(i), 1000, 'x')})"),
                        "main");
        ok(merge(admin, small, Map.of()));
        ok(merge(admin, large, Map.of()));
        rule(Map.of("rows", 1));
        assertThat(judged("CREATE ()")).isEqualTo("merged");

        String id = ok(server.get(graph)).text("id");
        JsonNode all = ok(server.get(graph + "/reviews?state=merged")).json().get("reviews");
        assertThat(all).hasSize(3);
        assertThat(all.findValuesAsString("merged"))
                .filteredOn(server.bulkLoads(name)::contains)
                .hasSize(1);
        try (var now = server.runtime().core().store().snapshot()) {
            for (JsonNode review : all) {
                var row =
                        now.get(
                                new Subspace(20, "service")
                                        .key("review", id, review.get("id").asLong()));
                assertThat(row.orElseThrow().stamp()).hasToString(review.get("merged").asString());
            }
        }
    }
}
