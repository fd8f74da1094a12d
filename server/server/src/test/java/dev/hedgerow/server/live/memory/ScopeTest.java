package dev.hedgerow.server.live.memory;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.cypher.OpenTransactions;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.memory.LiveMemory.Agent;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The links, names, tokens and erasure of a scope. */
@SystemTier
final class ScopeTest extends MemoryFixture {
    private static Map<String, ?> link(String from, String type, String to) {
        return Map.of("links", List.of(Map.of("from", from, "type", type, "to", to)));
    }

    private JsonNode get(Agent agent, String path) {
        return ok(server.ask(
                        agent.token(),
                        "GET",
                        "/v1/graphs/" + memory.name() + "/memory" + path,
                        null))
                .json();
    }

    private JsonNode erase(String scope) {
        JsonNode ended =
                server.ended(
                        ok(memory.person("POST", "/memory/erase", Map.of("scope", scope)))
                                .text("id"));
        assertThat(ended.get("state").asString()).as(ended::toString).isEqualTo("succeeded");
        return ended;
    }

    @Test
    void linksAliasesAndSpellingsStayInTheirScope() {
        Agent ann = robin.in("ann");
        Agent bob = robin.in("bob");
        ann.call("remember", link("NADIA", "PATIENT_OF", "Albrecht"));
        ann.call("remember", Map.of("same", List.of("Nadia", "Boss")));
        bob.remember("She sings.", "Nadia");
        bob.remember("He shouts.", "Boss");
        robin.call("remember", link("Shop", "IN", "Oslo"));

        assertThat(bob.call("recall", Map.of()).toString())
                .contains("Nadia", "Shop -IN-> Oslo")
                .doesNotContain("NADIA", "Albrecht", "SAME_AS");
        assertThat(bob.call("recall", Map.of("query", "patient Albrecht")).has("links")).isFalse();
        assertThat(bob.recall(Map.of("about", "nadia"))).containsExactly("She sings.");
        assertThat(bob.failure("forget", Map.of("entities", "Albrecht")))
                .contains("entity_not_found");
        assertThat(bob.failure("forget", link("Nadia", "PATIENT_OF", "Albrecht")))
                .contains("entity_not_found");
        bob.call("forget", Map.of("entities", List.of("Nadia", "Boss")));
        assertThat(ann.call("recall", Map.of("about", "boss")).toString())
                .contains("NADIA -PATIENT_OF-> Albrecht");
    }

    @Test
    void entityIsVisibleOnlyWhileSomethingMentionsIt() {
        robin.call("forget", Map.of("facts", robin.remember("He heals.", "Dr Albrecht")));

        assertThat(robin.call("recall", Map.of("about", "Albrecht")).toString())
                .doesNotContain("Dr Albrecht");
    }

    @Test
    void namesOfOtherScopesDisplaceNone() {
        memory.column(
                "UNWIND range(1, 300) AS i CREATE (:ScopedEntity {name: 'Anna', scope: 's' + i})");
        robin.in("ann").remember("She sings.", "Anna Maria Berg");

        assertThat(robin.in("ann").recall(Map.of("about", "anna"))).containsExactly("She sings.");
    }

    @Test
    void globalReplacementRevealsNothingOfTheScopedFact() {
        String global = robin.remember("It opens at nine.");
        String id = robin.in("ann").remember("The pin is 4711.", "Nadia");
        robin.publish();
        assertThat(
                        robin.in("ann")
                                .failure(
                                        "remember",
                                        Map.of(
                                                "facts",
                                                List.of(
                                                        Map.of(
                                                                "text",
                                                                "At ten.",
                                                                "replaces",
                                                                List.of(global, id))))))
                .contains("both global and scoped");
        robin.in("ann")
                .store(
                        Map.of(
                                "text",
                                "Doors have pins.",
                                "replaces",
                                List.of(id),
                                "everywhere",
                                true));
        assertThat(robin.in("bob").call("recall", Map.of("query", "pins")).toString())
                .contains("Doors have pins.")
                .doesNotContain("4711", "Nadia");
        assertThat(robin.in("ann").recall(ALL)).doesNotContain("The pin is 4711.");
    }

    @Test
    void feedbackOnALinkReachesOnlyItsScope() {
        robin.in("ann").call("remember", link("Nadia", "PATIENT_OF", "Albrecht"));
        var review = memory.read(robin.propose());
        assertThat(review.texts()).singleElement().asString().contains("scope \"ann\"");
        ok(review.reject("Private"));

        assertThat(get(robin, "/brief?scope=ann").get("notices").toString()).contains("Albrecht");
        assertThat(get(robin, "/brief?scope=bob").get("notices")).isEmpty();
    }

    @Test
    void boundTokensOfOneNameShareNoBranchReviewOrFeedback() throws IOException {
        Agent ann = memory.bound("ann");
        Agent bob = memory.bound("bob");
        ann.remember("Ann is ill.");
        String review = ann.propose();
        restart();

        assertThat(get(ann, "/brief").toString())
                .contains("\"waitingFacts\":1", "\"openReviews\":1");
        assertThat(get(bob, "/brief").toString())
                .contains("\"facts\":[]", "\"waitingFacts\":0", "\"openReviews\":0");
        assertThat(memory.bound("ann").in("ann").recall(ALL)).containsExactly("Ann is ill.");
        assertThat(bob.in("ann").failure("recall", ALL)).contains("must be 'bob'");
        bob.remember("Bob is rich.");
        assertThat(bob.propose()).isNotEqualTo(review);
        ok(memory.read(review).reject("Private"));
        assertThat(get(ann, "/brief").get("notices")).hasSize(1);
        assertThat(get(bob, "/brief").get("notices")).isEmpty();
    }

    @Test
    void boundTokenChangesNothingGlobal() {
        String id = robin.remember("It opens at nine.", "Shop");
        robin.call("remember", link("Shop", "IN", "Oslo"));
        robin.publish();
        JsonNode before = wren.call("recall", ALL);
        Agent ann = memory.bound("ann");

        assertThat(
                        List.of(
                                ann.failure(
                                        "remember",
                                        Map.of(
                                                "facts",
                                                List.of(
                                                        Map.of(
                                                                "text",
                                                                "No.",
                                                                "everywhere",
                                                                true)))),
                                ann.failure(
                                        "remember",
                                        Map.of(
                                                "facts",
                                                List.of(
                                                        Map.of(
                                                                "text",
                                                                "No.",
                                                                "replaces",
                                                                List.of(id))))),
                                ann.failure("forget", Map.of("facts", id)),
                                ann.failure("forget", Map.of("entities", "Shop")),
                                ann.failure("forget", link("Shop", "IN", "Oslo"))))
                .allMatch(text -> text.contains("bound to a scope"));
        ann.store(Map.of("text", "It opens at nine.", "pinned", true, "about", List.of("Mine")));
        ann.call("remember", link("Shop", "IN", "Oslo"));
        ann.call("remember", Map.of("same", List.of("Mine", "Shop")));
        ann.publish();
        assertThat(wren.call("recall", ALL)).isEqualTo(before);
        assertThat(get(ann, "/facts").get("facts")).hasSize(1);
        ann.call("forget", link("Shop", "IN", "Oslo"));
        ann.call("forget", Map.of("entities", "Mine"));
        ann.publish();
        assertThat(wren.call("recall", ALL)).isEqualTo(before);
        assertThat(get(ann, "/facts").get("facts")).isEmpty();
    }

    @Test
    void bindingNeedsAMemoryAndAScopeAndCannotBeImitated() {
        String actor =
                server.ask(memory.bound("ann").token(), "GET", "/v1/tokens/self", null)
                        .text("name");

        assertThat(
                        List.of(
                                Map.of("name", "x", "scope", "ann"),
                                Map.of("name", actor),
                                Map.of("name", "x", "memory", memory.name(), "scope", " "),
                                Map.of("name", "x", "memory", memory.name(), "scope", "")))
                .allMatch(request -> server.post("/v1/tokens", request).status() == 400);
    }

    @Test
    void erasureReachesAllVersionsOfOneScopeAndNoOther() {
        Agent ann = memory.bound("user-ann");
        Agent bob = memory.bound("bob");
        bob.remember("Bob is rich.", "Nadia");
        String kept = bob.propose();
        ok(memory.read(kept).merge());
        for (int round = 0; round < 2; round++) {
            String id = ann.remember("Secret one.", "Nadia");
            ann.call("remember", link("Nadia", "SECRET_OF", "Secret doctor"));
            ann.publish();
            bob.recall(ALL);
            ann.call("forget", Map.of("facts", id));
            ann.remember("Secret two.", "Facts");
            String review =
                    ann.call("propose", Map.of("message", "My secret")).get("review").asString();
            robin.in("user-ann").remember("Secret three.", "Secret place");
            List<String> commits = memory.get("/branches").findValuesAsString("commit");

            assertThat(erase("user-ann").toString())
                    .contains("row versions")
                    .doesNotContain("user-ann");

            assertThat(Set.copyOf(commits))
                    .hasSize(4)
                    .allSatisfy(at ->
                            assertThat(
                                            ok(memory.person(
                                                            "POST",
                                                            "/query",
                                                            Map.of(
                                                                    "at",
                                                                    at,
                                                                    "cypher",
                                                                    "MATCH (n) OPTIONAL MATCH (n)-[r]-() RETURN n, r")))
                                                    .body())
                                    .contains("Bob is rich")
                                    .doesNotContainIgnoringCase("secret", "user-ann"));
            assertThat(memory.get("/reviews/" + review) + server.get("/v1/audit?limit=1000").body())
                    .contains("erase a scope")
                    .doesNotContainIgnoringCase("secret", "user-ann");
            assertThat(memory.get("/reviews/" + kept).toString()).contains("new facts");
            assertThat(ann.recall(ALL)).isEmpty();
            assertThat(bob.recall(Map.of("about", "nadia"))).containsExactly("Bob is rich.");
        }
    }

    @Test
    @LongTier
    void erasureOfALargeScopeTakesSeveralBatches() {
        memory.column(
                "UNWIND range(1, 8000) AS i CREATE (:Fact {text: 'Fact ' + i, scope: 'ann'})-[:ABOUT]->(:ScopedEntity {name: 'Name ' + i, scope: 'ann'})");
        memory.column(
                "CREATE (:Fact {text: 'Stays', scope: 'bob'}), (:Other {text: 'Too', scope: 'ann'})");

        assertThat(erase("ann").toString()).contains("only 200");

        assertThat(memory.column("MATCH (n) RETURN n.text"))
                .containsExactlyInAnyOrder("Stays", "Too");
    }

    @Test
    void erasureNeedsAnAdministratorAnOpenGraphAndAScope() {
        server.towns("towns");
        var body = Map.of("scope", "ann");

        assertThat(
                        server.ask(
                                        memory.token(Map.of("name", "w", "right", "write")),
                                        "POST",
                                        "/v1/graphs/" + memory.name() + "/memory/erase",
                                        body)
                                .status())
                .isEqualTo(403);
        assertThat(server.post("/v1/graphs/towns/memory/erase", body).status()).isEqualTo(400);
        assertThat(memory.person("POST", "/memory/erase", Map.of("scope", " ")).status())
                .isEqualTo(400);
    }

    /** All tokens that one user owns have the same account. */
    @Test
    void boundTokenSeesOnlyItsOwnWritesAmongThoseOfItsAccount() {
        String token = memory.bound("ann").token();
        var core = server.runtime().core();
        var ann = core.accessTokens().anyCaller(token, "");
        var graph = core.authorizer().graph(ann, Privilege.READ, "read", memory.name());
        var running = core.queries().running();
        Optional<String> none = Optional.empty();
        String text = OpenTransactions.MEMORY_WRITE;
        try (var _ =
                        running.openWrite(
                                Optional.of("own"), graph, none, ann.account(), ann.actor(), text);
                var _ =
                        running.openWrite(
                                Optional.of("bob"), graph, none, ann.account(), "bob", text);
                var _ =
                        running.openWrite(
                                Optional.of("cypher"),
                                graph,
                                none,
                                ann.account(),
                                ann.actor(),
                                "RETURN 1")) {
            assertThat(
                            server.ask(token, "GET", "/v1/running-queries", null)
                                    .json()
                                    .findValuesAsString("id"))
                    .containsExactly("own");
            assertThat(server.ask(token, "DELETE", "/v1/running-queries/bob", null).status())
                    .isEqualTo(404);
        }
    }
}
