package dev.hedgerow.server.live.access;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.core.access.Quotas;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.http.Limits;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A user's tokens share one quota of branches, which leaves room for other users. */
@Timeout(240)
final class BranchQuotaTest {
    @TempDir private Path folder;

    @Test
    void userWithAllTokensHasOneQuotaAndCannotFillAGraph() throws IOException {
        exhaustBranchQuota(
                new Quotas(new Quotas.Quota(9, 40, 896, 90), new Quotas.Quota(9, 10, 256, 60), 0));
    }

    @Test
    @LongTier
    void userCannotFillAGraphWithTheDefaultQuotas() throws IOException {
        exhaustBranchQuota(Quotas.DEFAULT);
    }

    private void exhaustBranchQuota(Quotas quotas) throws IOException {
        try (var server = new LiveServer(folder, Limits.DEFAULT, quotas)) {
            ok(server.post("/v1/graphs", Map.of("name", "g")));
            ok(server.post("/v1/users", Map.of("name", "quinn", "password", "12345678")));
            server.policy("rules: [{id: a, user: quinn, graphs: ['*'], actions: [write]}]");
            var credentials = Map.of("user", "quinn", "password", "12345678");
            String quinn = ok(server.ask("", "POST", "/v1/sign-in", credentials)).text("token");
            var callers = new ArrayList<>(List.of(quinn));
            for (String name : List.of("a", "b")) {
                var token = Map.of("name", name, "right", "write", "validSeconds", 600);
                callers.add(ok(server.ask(quinn, "POST", "/v1/tokens", token)).text("token"));
            }
            BiFunction<String, String, Answer> branch =
                    (caller, name) ->
                            server.ask(
                                    caller, "POST", "/v1/graphs/g/branches", Map.of("name", name));
            int limit = quotas.token().branches();
            for (int i = 0; i < limit; i++) {
                ok(branch.apply(callers.get(i % 3), "b" + i));
            }

            for (String caller : callers) {
                assertThat(branch.apply(caller, "more").text("detail"))
                        .startsWith("quinn has created %d branches".formatted(limit));
            }
            ok(branch.apply(server.token(), "colleague"));
        }
    }
}
