package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.Graph;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.store.Store;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A review marks the changes whose nodes the target has changed since they were written. */
@Timeout(120)
@SystemTier
final class StaleChangesTest {
    private static final String TYPED =
            """
            node Invoice { id: I64 @key  memo: String?  category: String?  seen: Bool? }
            node Folder { name: String @key }
            edge In: Invoice -> Folder { note: String?  amount: I64? }
            """;
    private static final String BRANCH = "agent/filing";
    private static final String FILE = "MATCH (i:Invoice {id: 1}) SET i.category = 'rent'";
    private static final String LINK =
            "MATCH (i:Invoice {id: 1}), (f:Folder) CREATE (i)-[:In {amount: 1}]->(f)";
    private static final String RENT_TO_SALARY = "memo: rent → salary";

    @TempDir private Path folder;
    private LiveServer server;

    @SuppressWarnings("NullAway.Init")
    private LiveGraph graph;

    private String agent;

    @BeforeEach
    void start() throws IOException {
        server = new LiveServer(folder);
        agent = Team.ofTokens(server).agent("robin");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void create(String schema) {
        graph = Team.ofTokens(server).graph("g", schema);
        onMain("UNWIND [1, 2] AS n CREATE (:Invoice {id: n, memo: 'rent'})");
        onMain("CREATE (:Folder {name: 'Home'})");
        graph.protect();
    }

    private void addRule() {
        var rule =
                Map.of(
                        "rows",
                        10,
                        "attach",
                        List.of("In"),
                        "updates",
                        Map.of("Invoice", List.of("category", "seen")));
        ok(graph.post(server.token(), "/rules", Map.of("merges", Map.of("main", rule))));
    }

    private void onMain(String cypher) {
        ok(graph.run(server.token(), "main", cypher));
    }

    private void memo(int invoice, String text) {
        onMain("MATCH (i:Invoice {id: %d}) SET i.memo = '%s'".formatted(invoice, text));
    }

    private void mergeMainIn() {
        ok(graph.post(agent, "/merge", Map.of("from", "main", "into", BRANCH)));
    }

    private JsonNode review() {
        return ok(server.get(graph.path() + "/reviews/1")).json();
    }

    /** What the target has changed, for each marked change. */
    private static List<String> marks(JsonNode review) {
        return review.at("/effect/stale/changes")
                .valueStream()
                .flatMap(each -> each.get("onTarget").valueStream())
                .flatMap(each -> each.get("fields").valueStream())
                .map(field ->
                        "%s: %s → %s"
                                .formatted(
                                        field.get("name").asString(),
                                        field.path("before").asString("null"),
                                        field.path("after").asString("null")))
                .toList();
    }

    private Answer asRead(String token, String action, JsonNode review) {
        return graph.post(
                token,
                "/reviews/1/" + action,
                Map.of(
                        "ifFrom",
                        review.at("/effect/fromCommit").asString(),
                        "ifResolutions",
                        review.at("/effect/resolutions").asString()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", TYPED})
    void largeReviewMarksEachStaleChangeAndNoOther(String schema) {
        graph = Team.ofTokens(server).graph("g", schema);
        onMain("UNWIND range(1, 1500) AS n CREATE (:Invoice {id: n, memo: 'rent'})");
        onMain("CREATE (:Folder {name: 'Home'})");
        graph.protect();
        graph.branch(
                agent,
                BRANCH,
                "MATCH (i:Invoice) SET i.seen = true",
                LINK.replace("id: 1", "id: 1500"));
        onMain("MATCH (i:Invoice) WHERE i.id % 50 = 0 SET i.memo = 'salary'");
        ok(graph.review(agent, BRANCH));

        assertThat(marks(review()))
                .as("30 invoices, and the link of one")
                .hasSize(31)
                .containsOnly(RENT_TO_SALARY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", TYPED})
    void ruleLeavesAChangeOfAChangedNodeToAPerson(String schema) throws IOException {
        create(schema);
        addRule();
        graph.branch(agent, BRANCH, FILE, LINK, "MATCH (i:Invoice {id: 2}) SET i.seen = true");
        memo(1, "salary");
        assertThat(graph.review(agent, BRANCH).text("notAutomatic"))
                .startsWith("2 changes are stale");

        server.close();
        server = new LiveServer(folder);
        graph = new LiveGraph(server, "g");
        JsonNode review = review();
        assertThat(marks(review)).containsExactly(RENT_TO_SALARY, RENT_TO_SALARY);
        assertThat(review.at("/effect/stale/changes").findValuesAsString("id"))
                .isSubsetOf(
                        server.get(graph.path() + "/reviews/1/changes")
                                .json()
                                .findValuesAsString("id"));
        assertThat(server.tool(agent, "reviews", Map.of("graph", "g", "review", "1")).body())
                .contains("2 changes are stale", "salary");
        ok(asRead(Team.ofTokens(server).reviewer(), "merge", review));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", TYPED})
    void ruleMergesWhatWasWrittenWithTheNewValues(String schema) {
        create(schema);
        addRule();
        graph.branch(agent, BRANCH);
        memo(1, "salary");
        mergeMainIn();
        ok(graph.run(agent, BRANCH, FILE));
        memo(2, "another node");
        memo(1, "for a moment");
        memo(1, "salary");
        assertThat(graph.review(agent, BRANCH).text("state")).isEqualTo("merged");

        // the branch's own merged work is no change of the target
        ok(graph.run(agent, BRANCH, LINK));
        assertThat(graph.review(agent, BRANCH).text("state")).isEqualTo("merged");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", TYPED})
    void markOutlastsAMergeOfTheTargetUntilTheValueIsWrittenAgain(String schema) {
        create(schema);
        graph.branch(agent, BRANCH, FILE);
        memo(1, "salary");
        memo(2, "known to the agent");
        mergeMainIn();
        ok(graph.run(agent, BRANCH, "MATCH (i:Invoice) SET i.seen = true"));
        assertThat(marks(graph.review(agent, BRANCH).json())).containsExactly(RENT_TO_SALARY);

        for (int round = 0; round < 10; round++) {
            onMain("CREATE (:Folder {name: 'main %d'})".formatted(round));
            mergeMainIn();
            ok(graph.run(agent, BRANCH, "CREATE (:Folder {name: 'own %d'})".formatted(round)));
        }
        assertThat(marks(review())).contains(RENT_TO_SALARY);

        ok(graph.run(agent, BRANCH, "MATCH (i:Invoice) SET i.category = 'pay', i.seen = false"));
        assertThat(review().get("effect").has("stale")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", TYPED})
    void changedRelationshipIsMarkedForItselfAndForItsEnds(String schema) {
        create(schema);
        onMain(LINK);
        graph.review(agent, graph.branch(agent, BRANCH, "MATCH ()-[r:In]->() SET r.note = 'ok'"));
        onMain("MATCH (i)-[r:In]->() SET r.amount = 2, i.memo = 'salary'");
        assertThat(marks(review())).containsExactly(RENT_TO_SALARY, "amount: 1 → 2");
    }

    @Test
    void changeOfTheBasisVoidsWhatWasReadAndApproved() {
        create("");
        String mia = Team.ofOneUser(server).person();
        graph.review(agent, graph.branch(agent, BRANCH, LINK));
        JsonNode unmarked = review();
        ok(asRead(mia, "approve", unmarked));
        memo(2, "another node");
        assertThat(review().at("/approvals/users")).hasSize(1);

        memo(1, "salary");
        JsonNode marked = review();
        assertThat(marked.at("/approvals/users")).isEmpty();
        assertThat(asRead(mia, "merge", unmarked).code()).isEqualTo("precondition_failed");
        assertThat(graph.post(mia, "/reviews/1/merge", Map.of()).code())
                .isEqualTo("precondition_failed");

        onMain("MATCH (i:Invoice {id: 1}) SET i.views = 1");
        assertThat(asRead(mia, "merge", marked).code()).isEqualTo("precondition_failed");

        // a counter cannot starve the review
        JsonNode counted = review();
        ok(asRead(mia, "approve", counted));
        onMain("MATCH (i:Invoice {id: 1}) SET i.views = 2");
        assertThat(review().at("/approvals/users")).hasSize(1);
        ok(asRead(mia, "merge", counted));
    }

    private void expireHistory() {
        Store store = server.runtime().core().store();
        Graph open = server.runtime().core().graphs().find("default", "g").orElseThrow();
        var _ =
                store.transact(tx -> {
                    Store.Scope.find(tx, open.keys())
                            .orElseThrow()
                            .retain(tx, Optional.of(Duration.ZERO));
                    return open;
                });
        var _ = store.collect();
    }

    @Test
    void forkPointOutlastsTheRetentionAndOtherLostStatesAreReported() {
        create("");
        addRule();
        graph.branch(agent, BRANCH, FILE);
        memo(1, "salary");
        expireHistory();
        assertThat(marks(graph.review(agent, BRANCH).json())).containsExactly(RENT_TO_SALARY);

        mergeMainIn();
        ok(graph.run(agent, BRANCH, LINK));
        memo(2, "later");
        // until now, the merge base has kept the state after the first commit
        mergeMainIn();
        memo(2, "last");
        expireHistory();
        JsonNode review = graph.review(agent, BRANCH).json();
        assertThat(review.path("notAutomatic").asString("")).contains("older than the retention");
        assertThat(review.at("/effect/stale/complete").asBoolean()).isFalse();
    }

    @Test
    void changeOfADeletedParentKeepsItsBasis() {
        create("");
        graph.branch(agent, "agent/parent", FILE);
        ok(graph.post(agent, "/branches", Map.of("name", BRANCH, "from", "agent/parent")));
        ok(graph.delete(agent, "agent/parent"));
        memo(1, "salary");
        mergeMainIn();
        ok(graph.run(agent, BRANCH, LINK));
        assertThat(marks(graph.review(agent, BRANCH).json())).containsExactly(RENT_TO_SALARY);
    }

    @Test
    void largeReviewCountsWhatItDoesNotList() {
        create(TYPED);
        onMain("UNWIND range(3, 10001) AS n CREATE (:Invoice {id: n, memo: 'rent'})");
        graph.review(agent, graph.branch(agent, BRANCH, "MATCH (i:Invoice) SET i.seen = true"));
        onMain("MATCH (i:Invoice) WHERE i.id <= 150 SET i.memo = 'salary'");
        JsonNode stale = review().at("/effect/stale");
        assertThat(stale.path("total").asInt(0)).isEqualTo(150);
        assertThat(stale.get("changes")).hasSize(100);
        assertThat(stale.get("complete").asBoolean()).isTrue();

        onMain("MATCH (i:Invoice) SET i.memo = 'salary'");
        stale = review().at("/effect/stale");
        assertThat(stale.get("complete").asBoolean()).isFalse();
        assertThat(stale.get("summary").asString()).startsWith("At least 10,000 changes");
    }
}
