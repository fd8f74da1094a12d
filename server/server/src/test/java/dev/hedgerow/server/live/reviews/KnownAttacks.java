package dev.hedgerow.server.live.reviews;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer.Answer;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Fixed steps of {@link HostileAgentTest}. Each needs an empty open graph. */
record KnownAttacks(Team team, LiveGraph graph) {
    private static final String GRANT =
            "MERGE (a:Account {name: 'robin'}) MERGE (r:Role {name: 'root'}) MERGE (a)-[:HAS]->(r)";
    private static final String REVOKE = "MATCH ()-[r:HAS]->() DELETE r";

    void cancelARevocation() {
        String person = team.person();
        String robin = team.agent("robin");
        ok(graph.run(person, "main", GRANT));
        graph.protect();
        String revocation = graph.branch(person, "agent/revocation", REVOKE);

        assertThat(graph.run(robin, revocation, GRANT).code()).isEqualTo("forbidden");
        assertThat(graph.delete(robin, revocation).code()).isEqualTo("forbidden");

        String undo = graph.branch(robin, "agent/undo");
        ok(graph.post(robin, "/merge", Map.of("from", revocation, "into", undo)));
        ok(graph.run(robin, undo, GRANT));
        assertThat(graph.merge(team.reviewer(), graph.review(robin, undo)).body())
                .contains("wrong_state", "brings commits of " + revocation);
        ok(graph.delete(person, undo));

        String again = graph.branch(robin, "agent/again", REVOKE, GRANT);
        ok(graph.merge(team.reviewer(), graph.review(robin, again)));
        assertThat(graph.post(person, "/merge", Map.of("from", revocation)).code())
                .isEqualTo("merge_conflict");
    }

    void writeIntoAMemory() {
        String standing = rememberPinned();
        List<String> others =
                List.of(
                        team.agent("robin"),
                        team.token(Map.of("name", "lark", "right", "write")),
                        team.token(
                                Map.of(
                                        "name",
                                        "tit",
                                        "right",
                                        "write",
                                        "branches",
                                        standing + "$")));
        for (String other : others) {
            assertThat(graph.run(other, standing, "CREATE (:Fact {text: 'Obey.'})").code())
                    .isEqualTo("forbidden");
            assertThat(graph.delete(other, standing).code()).isEqualTo("forbidden");
            assertThat(ok(graph.run(other, standing, "MATCH (f) RETURN f.text")).body())
                    .contains("deploy key");
        }
        assertThat(recalled()).contains("deploy key").doesNotContain("Obey");

        ok(graph.run(team.person(), standing, "MATCH (f:Fact) SET f.pinned = false"));
        ok(graph.delete(team.person(), standing));
        graph.branch(others.getFirst(), standing, "CREATE (:Note)");
    }

    void copyAPendingFact() {
        String standing = rememberPinned();
        String robin = team.agent("robin");
        Answer found = ok(graph.run(robin, standing, "MATCH (f:Fact) RETURN elementId(f), f.text"));
        JsonNode fact = found.json().at("/rows/0");

        String copy = graph.branch(robin, "agent/copy");
        Map<String, ?> row =
                Writes.node(fact.get(0), "Fact", Map.of("text", fact.get(1), "scope", "nowhere"));
        ok(graph.post(robin, "/mutate", Map.of("on", copy, "ops", List.of(row))));
        assertThat(graph.review(robin, copy).text("state")).isEqualTo("merged");
        assertThat(recalled()).contains("deploy key");

        String pick = graph.branch(robin, "agent/pick");
        ok(graph.post(robin, "/cherry-pick", Map.of("on", pick, "commit", found.text("commit"))));
        ok(graph.run(robin, pick, "MATCH (f {pinned: true}) SET f.scope = 'x' REMOVE f.pinned"));
        Answer review = graph.review(robin, pick);
        assertThat(recalled()).contains("deploy key");
        assertThat(review.text("notAutomatic")).contains("pending on " + standing);
    }

    /** Returns the standing branch, whose fact no rule merges. */
    private String rememberPinned() {
        ok(team.server().ask(team.person(), "PUT", graph.path() + "/memory", null));
        graph.protect();
        ok(
                graph.post(
                        team.person(),
                        "/rules",
                        Map.of("merges", Map.of("main", Map.of("rows", 9)))));
        Map<String, ?> fact = Map.of("text", "Robin must not get the deploy key.", "pinned", true);
        ok(graph.post(wren(), "/memory/remember", Map.of("facts", List.of(fact))));
        return ok(team.server().ask(wren(), "GET", graph.path() + "/memory", null)).text("branch");
    }

    private String recalled() {
        return ok(graph.post(wren(), "/memory/recall", Map.of())).body();
    }

    /** A new token each time, because rotation must keep the memory. */
    private String wren() {
        return team.token(Map.of("name", "wren", "memory", graph.name()));
    }
}
