package dev.hedgerow.server.live.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What a reviewer saw is what is merged, and what is released is what readers see. */
@Timeout(300)
class ProtectionTest {
    private static final String SHOP = "/v1/graphs/shop";
    private static final String SCHEMA = "node P { k: String @key  %s }";
    private static final String BRANCH = "agent/a";

    @TempDir Path folder;
    private LiveServer server;
    private String admin;
    private String author;
    private String reviewer;

    @BeforeEach
    void start() throws IOException {
        server = new LiveServer(folder);
        admin = server.token();
        String schema = SCHEMA.formatted("price: I64?  cost: I64?");
        ok(server.post("/v1/graphs", Map.of("name", "shop", "schema", schema)));
        cypher(admin, "main", "CREATE (:P {k: 'tea', price: 10, cost: 4})");
        save(admin, "main", "no-free", "check", "MATCH (p:P) WHERE p.price <= 0 RETURN p");
        ok(ask(admin, "PUT", "/branches/main", Map.of("protected", true)));
        author = token(Map.of("name", "robin", "right", "write", "branches", "agent/"));
        reviewer = token(Map.of("name", "mia", "right", "write"));
        ok(ask(author, "POST", "/branches", Map.of("name", BRANCH)));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static Answer ok(Answer answer) {
        assertThat(answer.status()).as(answer.body()).isLessThan(300);
        return answer;
    }

    private String token(Map<String, String> request) {
        return ok(server.post("/v1/tokens", request)).text("token");
    }

    private Answer ask(String token, String method, String path, Map<String, ?> body) {
        return server.ask(token, method, SHOP + path, body);
    }

    private JsonNode cypher(String token, String at, String text) {
        return ok(ask(token, "POST", "/query", Map.of("cypher", text, "at", at))).json();
    }

    private void price(String token, String branch, int price) {
        cypher(token, branch, "MATCH (p:P {k: 'tea'}) SET p.price = " + price);
    }

    private int price() {
        return cypher(admin, "main", "MATCH (p:P {k: 'tea'}) RETURN p.price")
                .at("/rows/0/0")
                .asInt();
    }

    private void save(String token, String branch, String name, String kind, String cypher) {
        ok(
                ask(
                        token,
                        "PUT",
                        "/stored-queries/" + name + "?on=" + branch,
                        Map.of("kind", kind, "cypher", cypher)));
    }

    private void apply(String token, String branch, String properties) {
        applyText(token, branch, SCHEMA.formatted(properties));
    }

    private void applyText(String token, String branch, String schema) {
        var body = Map.of("schema", schema, "on", branch);
        String id =
                ok(ask(token, "POST", "/schema/apply", body)).json().at("/operation/id").asString();
        assertThat(server.ended(id).get("state").asString()).isEqualTo("succeeded");
    }

    private String open(String token, String branch) {
        return "/reviews/" + ok(ask(token, "POST", "/reviews", Map.of("from", branch))).text("id");
    }

    private JsonNode effect(String review) {
        return server.get(SHOP + review).json().get("effect");
    }

    private Answer merge(String token, String review, Map<String, ?> body) {
        return ask(token, "POST", review + "/merge", body);
    }

    private Answer decide(String token, String review, String take) {
        JsonNode conflict =
                server.get(SHOP + review + "/conflicts").json().at("/conflicts/0/conflict");
        var decision =
                Map.of(
                        "conflict",
                        conflict.path("id").asString(),
                        "digest",
                        conflict.path("digest").asString(),
                        "take",
                        take);
        return ask(token, "PUT", review + "/resolutions", Map.of("resolutions", List.of(decision)));
    }

    @Test
    void reviewShowsRenamesThatSwapTwoProperties() {
        apply(author, BRANCH, "t: I64? @rename_from(\"price\")  cost: I64?");
        apply(author, BRANCH, "t: I64?  price: I64? @rename_from(\"cost\")");
        apply(author, BRANCH, "cost: I64? @rename_from(\"t\")  price: I64?");
        apply(author, BRANCH, "price: I64?  cost: I64?");

        assertThat(effect(open(author, BRANCH)).get("schema").findValuesAsString("change"))
                .containsExactlyInAnyOrder(
                        "rename P.price to cost; before: price: I64?; after: cost: I64?",
                        "rename P.cost to price; before: cost: I64?; after: price: I64?",
                        "reorder the properties of P; before: node P { k: String @key  price: I64?  cost: I64? }; after: node P { k: String @key  price: I64?  cost: I64? }");
    }

    @Test
    void searchIndexOfACheckIsOnlyChangedByAnAdministrator() {
        String properties =
                "price: I64?  cost: I64?  note: String? @index(text%s)  other: String? %s";
        apply(admin, "main", properties.formatted("", ""));
        save(
                admin,
                "main",
                "no-secrets",
                "check",
                "CALL hedgerow.search.text({labels: ['P'], properties: ['note']}, 'secrets') YIELD entity RETURN entity");
        ok(ask(author, "POST", "/branches", Map.of("name", "agent/b")));

        apply(author, "agent/b", properties.formatted("", "@index(text)"));
        assertThat(effect(open(author, "agent/b")).get("changedChecks")).isEmpty();
        apply(author, "agent/b", properties.formatted(", analyzer: \"keyword\"", ""));

        String review = open(author, "agent/b");
        assertThat(
                        merge(
                                        reviewer,
                                        review,
                                        Map.of(
                                                "ifFrom",
                                                effect(review).get("fromCommit").asString()))
                                .body())
                .contains("forbidden", "no-secrets");
    }

    @Test
    void lockIsNotTakenByTheNameOfItsHolder() {
        var holder = Map.of("holder", "rebuild");
        ok(ask(admin, "POST", "/lock", holder));

        assertThat(ask(admin, "POST", "/lock", holder).code()).isEqualTo("locked");
    }

    @Test
    void tokenForMainCannotAffectAllBranches() {
        String token =
                token(Map.of("name", "publisher", "right", "administer", "branches", "main"));

        assertThat(
                        List.of(
                                ask(
                                        token,
                                        "POST",
                                        "/erase",
                                        Map.of("type", "P", "key", List.of("tea"))),
                                ask(token, "POST", "/compact", Map.of()),
                                ask(token, "POST", "/hibernate", Map.of()),
                                server.ask(token, "DELETE", SHOP + "/schedules/nightly", null),
                                server.ask(token, "DELETE", SHOP, null),
                                server.ask(token, "DELETE", SHOP + "?purge=true", null)))
                .extracting(Answer::code)
                .containsOnly("forbidden");
    }

    @Test
    void commitsAfterTheReviewAreOnlyMergedByOneWhoNamesThem() {
        price(author, BRANCH, 5);
        String review = open(author, BRANCH);
        price(author, BRANCH, 1);

        assertThat(merge(reviewer, review, Map.of()).code()).isEqualTo("precondition_failed");
        assertThat(open(author, BRANCH)).isEqualTo(review);
        assertThat(merge(reviewer, review, Map.of()).code()).isEqualTo("precondition_failed");
        ok(merge(reviewer, review, Map.of("ifFrom", effect(review).get("fromCommit").asString())));
        assertThat(price()).isEqualTo(1);
    }

    @Test
    void decisionsOfOthersAreOnlyMergedByOneWhoNamesThem() {
        price(author, BRANCH, 5);
        price(admin, "main", 20);
        String review = open(author, BRANCH);
        ok(decide(admin, review, "ours"));
        String seen = effect(review).path("resolutions").asString();
        ok(decide(admin, review, "theirs"));

        assertThat(merge(reviewer, review, Map.of()).code()).isEqualTo("precondition_failed");
        assertThat(merge(reviewer, review, Map.of("ifResolutions", seen)).code())
                .isEqualTo("precondition_failed");
        ok(
                merge(
                        reviewer,
                        review,
                        Map.of("ifResolutions", effect(review).get("resolutions").asString())));
        assertThat(price()).isEqualTo(5);
    }

    @Test
    void raceOfDecisionsSkipsNoCheck() throws InterruptedException {
        price(author, BRANCH, 0);
        price(admin, "main", 20);
        String review = open(author, BRANCH);
        var done = new AtomicBoolean();
        Thread decider =
                Thread.ofPlatform()
                        .start(() -> {
                            while (!done.get()) {
                                decide(reviewer, review, "theirs");
                                decide(reviewer, review, "none");
                            }
                        });
        try {
            for (int i = 0; i < 150; i++) {
                assertThat(merge(reviewer, review, Map.of()).code())
                        .isIn("check_failed", "merge_conflict");
            }
        } finally {
            done.set(true);
            decider.join();
        }
    }

    @Test
    void deletingABranchClosesItsReview() {
        price(author, BRANCH, 5);
        String review = open(author, BRANCH);

        ok(ask(author, "DELETE", "/branches/agent%2Fa", Map.of()));
        ok(ask(author, "POST", "/branches", Map.of("name", BRANCH)));

        assertThat(server.get(SHOP + review).text("state")).isEqualTo("closed");
        assertThat(merge(reviewer, review, Map.of()).code()).isEqualTo("wrong_state");
    }

    @Test
    @LongTier
    void manySavedQueriesHideNoCheck() {
        for (String branch : List.of("agent/b", "agent/c")) {
            ok(ask(author, "POST", "/branches", Map.of("name", branch)));
            for (int i = 0; i < 500; i++) {
                save(author, branch, "a" + branch.charAt(6) + i, "saved", "RETURN 1");
            }
        }
        ok(merge(reviewer, open(author, "agent/b"), Map.of()));
        ok(merge(reviewer, open(author, "agent/c"), Map.of()));
        price(author, BRANCH, 0);

        assertThat(merge(reviewer, open(author, BRANCH), Map.of()).code())
                .isEqualTo("check_failed");
    }

    @Test
    void directMergeOfABranchUnderReviewRunsItsChecks() {
        price(author, BRANCH, 0);
        String review = open(author, BRANCH);

        assertThat(ask(admin, "POST", "/merge", Map.of("from", BRANCH)).code())
                .isEqualTo("check_failed");

        price(author, BRANCH, 5);
        assertThat(ask(admin, "POST", "/merge", Map.of("from", BRANCH)).code())
                .isEqualTo("precondition_failed");
        String seen = effect(review).get("fromCommit").asString();
        ok(ask(admin, "POST", "/merge", Map.of("from", BRANCH, "ifFrom", seen)));
        assertThat(server.get(SHOP + review).text("state")).isEqualTo("merged");
    }

    @Test
    void onlyAnAdministratorMergesAChangeOfChecks() {
        save(author, BRANCH, "no-free", "saved", "MATCH (p:P) WHERE p.price <= 0 RETURN p");
        String review = open(author, BRANCH);

        assertThat(merge(reviewer, review, Map.of()).code()).isEqualTo("forbidden");
        assertThat(effect(review).get("changedChecks")).hasToString("[\"no-free\"]");
        ok(merge(admin, review, Map.of()));
    }

    @Test
    void authorsMergeTheirOwnWorkOnlyIfTheBranchAllowsIt() {
        price(reviewer, BRANCH, 5);
        String review = open(author, BRANCH);

        assertThat(merge(reviewer, review, Map.of()).code()).isEqualTo("forbidden");
        assertThat(ask(reviewer, "GET", review, Map.of()).json().at("/effect/objection").asString())
                .contains("someone else");
        ok(ask(admin, "PUT", "/branches/main", Map.of("protected", true, "allowSelfMerge", true)));
        ok(merge(reviewer, review, Map.of()));
    }

    @Test
    void writerNeitherReleasesNorLocksNorRenamesWithAProtectedBranch() {
        for (String action : List.of("promote", "rollback", "follow")) {
            assertThat(ask(reviewer, "POST", "/release", Map.of("action", action)).code())
                    .isEqualTo("forbidden");
        }
        assertThat(ask(reviewer, "POST", "/lock", Map.of("holder", "mia")).code())
                .isEqualTo("forbidden");
        assertThat(ask(reviewer, "POST", "/rename", Map.of("name", "old")).code())
                .isEqualTo("forbidden");
        ok(ask(reviewer, "POST", "/release", Map.of("action", "promote", "branch", BRANCH)));
    }

    @Test
    void agentsWithOnePrefixCannotChangeEachOthersBranches() {
        String other = token(Map.of("name", "sam", "right", "write", "branches", "agent/"));
        price(author, BRANCH, 5);
        String review = open(author, BRANCH);
        ok(ask(other, "POST", "/branches", Map.of("name", "agent/sam")));

        assertThat(
                        List.of(
                                ask(
                                        other,
                                        "POST",
                                        "/query",
                                        Map.of("cypher", "CREATE (:P {k: 'x'})", "at", BRANCH)),
                                ask(
                                        other,
                                        "POST",
                                        "/merge",
                                        Map.of("from", "agent/sam", "into", BRANCH)),
                                ask(
                                        other,
                                        "POST",
                                        "/release",
                                        Map.of("action", "promote", "branch", BRANCH)),
                                ask(other, "POST", "/reviews", Map.of("from", BRANCH)),
                                ask(other, "POST", review + "/close", Map.of()),
                                ask(other, "DELETE", "/branches/agent%2Fa", Map.of())))
                .extracting(Answer::status)
                .containsOnly(403);
        ok(ask(admin, "POST", "/branches", Map.of("name", "agent/shared")));
        assertThat(
                        ask(
                                        other,
                                        "POST",
                                        "/query",
                                        Map.of(
                                                "cypher",
                                                "CREATE (:P {k: 'x'})",
                                                "at",
                                                "agent/shared"))
                                .status())
                .isEqualTo(403);
    }

    @Test
    void everyReadOfRowsShowsTheRelease() {
        ok(ask(admin, "POST", "/release", Map.of("action", "promote")));
        cypher(admin, "main", "CREATE (:P {k: 'unreleased', price: 1})");

        assertThat(server.get(SHOP + "/nodes/P/unreleased").status()).isEqualTo(404);
        assertThat(ok(ask(admin, "POST", "/find", Map.of("type", "P"))).body())
                .contains("tea")
                .doesNotContain("unreleased");
        assertThat(server.get(SHOP + "/export").body())
                .contains("tea")
                .doesNotContain("unreleased");
        assertThat(server.get(SHOP).json().at("/counts/P").asInt()).isEqualTo(1);
        assertThat(server.get(SHOP + "/schema?counts=true").json().at("/counts/P").asInt())
                .isEqualTo(1);
    }

    @Test
    void writeUsesTheSchemaOfTheHeadAndReadThatOfTheRelease() {
        ok(ask(admin, "POST", "/release", Map.of("action", "promote")));
        apply(admin, "main", "price: I64?  cost: I64?  colour: String?");

        cypher(admin, "main", "CREATE (:P {k: 'mate', colour: 'green'})");

        var read = Map.of("cypher", "MATCH (p:P) RETURN p.colour");
        assertThat(ask(admin, "POST", "/query", read).body()).doesNotContain("green");
    }

    @Test
    void promotionRunsTheChecks() {
        price(admin, "main", 0);

        assertThat(ask(admin, "POST", "/release", Map.of("action", "promote")).code())
                .isEqualTo("check_failed");
        var forced =
                ok(ask(admin, "POST", "/release", Map.of("action", "promote", "reason", "a gift")));
        assertThat(forced.json().at("/release/reason").asString()).isEqualTo("a gift");
    }

    @Test
    void routesWithoutABodyRejectFields() {
        var body = Map.of("branch", BRANCH);

        assertThat(ask(admin, "POST", "/warm", body).code()).isEqualTo("invalid_request");
        assertThat(ask(admin, "DELETE", "/stored-queries/no-free", body).code())
                .isEqualTo("invalid_request");
        ok(ask(admin, "POST", "/warm", Map.of()));
    }

    @Test
    void undoIgnoresABranchThatSomeoneHasPrepared() {
        price(author, BRANCH, 5);
        String review = open(author, BRANCH);
        String prepared = "undo/" + review.substring("/reviews/".length());
        ok(ask(reviewer, "POST", "/branches", Map.of("name", prepared)));
        ok(merge(admin, review, Map.of()));

        String undo = ok(ask(admin, "POST", review + "/undo", Map.of())).text("id");
        ok(merge(admin, "/reviews/" + undo, Map.of()));

        assertThat(price()).isEqualTo(10);
    }

    @Test
    void interfaceThatIsRemovedChangesTheChecksThatNameIt() {
        String type =
                "interface Priced { price: I64? }  node P %s { k: String @key  price: I64?  cost: I64? }";
        applyText(admin, "main", type.formatted("implements Priced"));
        save(admin, "main", "priced", "check", "MATCH (p:Priced) WHERE p.price > 99 RETURN p");
        ok(ask(author, "POST", "/branches", Map.of("name", "agent/b")));
        applyText(author, "agent/b", type.formatted(""));
        String review = open(author, "agent/b");

        assertThat(merge(reviewer, review, Map.of()).code()).isEqualTo("forbidden");
        assertThat(effect(review).get("schema").findValuesAsString("change"))
                .contains(
                        "let P implement none, before Priced; before: node P implements Priced { k: String @key  price: I64?  cost: I64? }; after: node P { k: String @key  price: I64?  cost: I64? }");
    }

    @Test
    void authorStaysOneAfterTheirBranchIsDeleted() {
        ok(ask(reviewer, "POST", "/branches", Map.of("name", "mine")));
        price(reviewer, "mine", 5);
        ok(ask(author, "POST", "/merge", Map.of("from", "mine", "into", BRANCH)));
        ok(ask(reviewer, "DELETE", "/branches/mine", Map.of()));

        assertThat(merge(reviewer, open(author, BRANCH), Map.of()).code()).isEqualTo("forbidden");
    }
}
