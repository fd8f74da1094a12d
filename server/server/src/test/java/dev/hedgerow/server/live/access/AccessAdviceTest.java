package dev.hedgerow.server.live.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.ForgedProvider;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Refusals say what to do, and the past of rights and approvals can be read. */
@Timeout(240)
@SystemTier
final class AccessAdviceTest {
    private static ForgedProvider provider;
    private static LiveServer server;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        provider = new ForgedProvider();
        server = provider.server(folder);
    }

    @AfterAll
    static void stop() {
        server.close();
        provider.close();
    }

    private static Answer self(String bearer) {
        return server.ask(bearer, "GET", "/v1/tokens/self", null);
    }

    private static String user(String name) {
        String jwt = provider.jwt(name);
        assertThat(self(jwt).status()).isEqualTo(200);
        return jwt;
    }

    private static Answer apply(String text) {
        return server.post("/v1/policy", Map.of("text", text));
    }

    @Test
    void deletedUserIsFoundByIdAndMustLeaveThePolicy() {
        var _ = user("olaf");
        String id = server.delete("/v1/users/olaf").text("id");

        assertThat(server.audit("&user=" + id)).contains(id + "|sign in||done");
        assertThat(server.get("/v1/audit?user=olaf").text("detail")).contains("was deleted");
        assertThat(apply("groups: {a: [olaf]}").text("detail")).contains("was deleted: remove");
    }

    @Test
    void lastHundredPoliciesAreKeptAndTheirEntriesCountTheChanges() {
        String many =
                IntStream.range(0, 50)
                        .mapToObj("g%d: []"::formatted)
                        .collect(Collectors.joining(", ", "groups: {", "}"));
        server.policy("rules: []");
        String version = "/v1/policy?version=" + apply(many).json().get("version");
        assertThat(server.get("/v1/audit?limit=1000").json().findValuesAsString("result"))
                .anyMatch(each -> each.matches("50 changes: (adds the group g[0-9]+, )+…"))
                .anyMatch(each ->
                        each.endsWith("client console, audience " + ForgedProvider.PUBLIC_URL));

        IntStream.range(0, 99).forEach(_ -> server.policy("rules: []"));
        assertThat(server.get(version).text("text")).isEqualTo(many);
        server.policy("rules: []");
        assertThat(server.get(version).code()).isEqualTo("not_found");
    }

    @Test
    void wrongPolicySaysWhatToWrite() {
        String rule =
                "rules:\n- id: a\n  group: 'oidc:a'\n  actions: [write]\n  graphs: %s\n  branches: %s";
        assertThat(List.of(rule.formatted("[*]", "[a]"), rule.formatted("[a]", "[{user}/*]")))
                .allSatisfy(text ->
                        assertThat(apply(text).text("detail")).contains("put it in quotes"));
        assertThat(apply(rule.formatted("['*' a]", "[a]")).text("detail")).doesNotContain("quotes");
        assertThat(apply(rule.formatted("[cust/]", "[mia/]")).json().findValuesAsString("problem"))
                .containsExactly(
                        "'cust/' is not read as a prefix: write 'cust/*'",
                        "'mia/' is not read as a prefix: write 'mia/*'");
        assertThat(List.of("", " \n", "# version 0\n"))
                .allSatisfy(text -> assertThat(apply(text).text("detail")).contains("'rules: []'"));
    }

    @Test
    void refusalsNameTheNearestRuleAndTheWayOut() {
        String tom = user("tom");
        server.post("/v1/graphs", Map.of("name", "w4"));
        server.policy(
                IntStream.range(0, 9)
                        .mapToObj(
                                "- {id: w%1$d, user: tom, graphs: [w%1$d], branches: ['{user}/*'], actions: [write]}"
                                        ::formatted)
                        .collect(Collectors.joining("\n", "rules:\n", "")));
        String explain = "/v1/policy/explanation?user=tom&action=write&graph=w4";

        assertThat(server.get(explain).text("reason"))
                .contains("nearest: 'w4' allows write on w4, only the branches tom/*;")
                .doesNotContain("w8");
        assertThat(server.get(explain + "@tom/x").code()).isEqualTo("invalid_request");
        assertThat(
                        server.ask(tom, "POST", "/v1/graphs/w4/branches", Map.of("name", "x"))
                                .text("detail"))
                .endsWith("the branches tom/*");
        assertThat(
                        server.ask(tom, "POST", "/v1/graphs/w4/merge", Map.of("from", "tom/x"))
                                .text("detail"))
                .contains("review open");
        assertThat(
                        server.ask(
                                        tom,
                                        "POST",
                                        "/v1/tokens",
                                        Map.of(
                                                "name",
                                                "t",
                                                "right",
                                                "administer",
                                                "validSeconds",
                                                60))
                                .text("detail"))
                .contains("cannot have the right 'administer'");
        assertThat(
                        self(ForgedProvider.signed(provider.claims("tom").audience("other")))
                                .text("detail"))
                .contains("audience must be " + ForgedProvider.PUBLIC_URL);
        server.ask(server.token(), "PUT", "/v1/users/tom", Map.of("disabled", true));
        assertThat(server.get(explain).text("reason")).endsWith("The user is disabled.");
    }

    @Test
    void mergedReviewKeepsItsApprovalsAndTheirOverride() {
        String noor = user("noor");
        server.policy("rules: [{id: a, user: noor, graphs: ['cust*'], actions: [approve]}]");
        for (int needed : List.of(1, 2)) {
            String name = "cust" + needed;
            String graph = "/v1/graphs/" + name;
            server.post("/v1/graphs", Map.of("name", name));
            server.ask(
                    server.token(),
                    "PUT",
                    graph + "/branches/main",
                    Map.of("protected", true, "approvals", needed));
            server.post(graph + "/branches", Map.of("name", "x"));
            server.cypher(server.token(), name, "x", "CREATE ()");
            String review =
                    graph
                            + "/reviews/"
                            + server.post(graph + "/reviews", Map.of("from", "x")).text("id");
            server.ask(noor, "POST", review + "/approve", Map.of());
            server.post(review + "/merge", Map.of("reason", "urgent"));
            server.ask(server.token(), "PUT", graph + "/branches/main", Map.of("protected", false));

            assertThat(server.get(review).json().get("approvals").toString())
                    .isEqualTo(
                            "{\"needed\":%d,\"users\":[\"noor\"],\"overridden\":%s}",
                            needed, needed == 2);
        }
        assertThat(server.audit("&user=noor&graph=cust*"))
                .containsExactly(
                        "noor|approve a review|cust1|done", "noor|approve a review|cust2|done");
    }
}
