package dev.hedgerow.server.live.access;

import static dev.hedgerow.server.live.BoltDrivers.code;
import static dev.hedgerow.server.live.BoltDrivers.rows;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.database.host.ApplySchema;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.server.live.BoltDrivers;
import dev.hedgerow.server.live.ForgedProvider;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Work that was authorized when it began, and ends after its right has. */
@Timeout(240)
final class LateWorkTest {
    private static final String G = "/v1/graphs/g";
    private static final String ROW = "{\"type\": \"Town\", \"data\": {\"code\": \"late\"}}\n";
    private static final String RULE =
            "rules: [{id: a, group: 'oidc:staff', graphs: ['*'], actions: [write, release, schema]}]";

    @TempDir Path folder;
    private final BoltDrivers drivers = new BoltDrivers();
    private ForgedProvider provider;
    private LiveServer server;

    @BeforeEach
    void start() throws IOException {
        provider = new ForgedProvider();
        server = provider.server(folder, "--csv-hosts", provider.host());
        server.towns("g");
        server.policy(RULE);
    }

    @AfterEach
    void stop() {
        drivers.close();
        server.close();
        provider.close();
    }

    private void put(String path, Map<String, ?> body) {
        assertThat(server.ask(server.token(), "PUT", path, body).status()).isEqualTo(200);
    }

    private void needApprovals(int count) {
        put(
                G + "/branches/main",
                count == 0
                        ? Map.of("protected", false)
                        : Map.of("protected", true, "approvals", count));
    }

    /** Each way to lose the right, with a user who has it. */
    private void eachLoss(BiConsumer<String, Runnable> work) {
        work.accept(
                provider.jwt("eve", "staff"), () -> put("/v1/users/eve", Map.of("disabled", true)));
        work.accept(provider.jwt("ida", "staff"), () -> server.policy("rules: []"));
        server.policy(RULE);
        work.accept(provider.jwt("uma", "staff"), () -> needApprovals(1));
        needApprovals(0);
    }

    private int commits() {
        return server.get(G + "/log").json().get("commits").size();
    }

    @Test
    void loadCommitsOnlyWhileItsUserMayWriteButOutlastsAJwtAndAWiderRule() {
        int before = commits();
        eachLoss((jwt, loss) ->
                assertThat(server.askLate(jwt, "POST", G + "/load", ROW, loss).status())
                        .isIn(401, 403));
        assertThat(commits()).isEqualTo(before);

        String jwt = provider.jwt("mia", "staff");
        Runnable expiry =
                () -> {
                    server.runtime().core().accessTokens().sessions().end(jwt);
                    server.policy(RULE.replace("'*'", "'*', more"));
                };
        assertThat(server.askLate(jwt, "POST", G + "/load", ROW, expiry).status()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void statementCommitsOnlyWhileItsUserMayWrite(boolean overBolt) {
        int before = commits();
        int port = server.openBolt(BoltLimits.DEFAULT);
        var files = new AtomicInteger();
        eachLoss((jwt, loss) -> {
            String file = "/" + files.incrementAndGet();
            provider.serve(
                    file,
                    () -> {
                        loss.run();
                        return 7;
                    });
            String cypher =
                    "LOAD CSV FROM '%s%s' AS row CREATE (:Town {code: row[0]})"
                            .formatted(provider.issuer(), file);
            if (overBolt) {
                assertThat(code(() -> rows(drivers.connect(port, "g", jwt), cypher)))
                        .startsWith("ClientError.Security.");
            } else {
                assertThat(server.cypher(jwt, "g", "main", cypher).status()).isIn(401, 403);
            }
        });
        assertThat(commits()).isEqualTo(before);
    }

    @Test
    void queuedPromotionRunsOnlyWhileItsUserMayRelease() {
        server.towns("other");
        BiConsumer<String, Runnable> promotion =
                (jwt, loss) -> {
                    var queued = new AtomicReference<String>();
                    server.askLate(
                            server.token(),
                            "POST",
                            "/v1/graphs/other/load",
                            ROW,
                            () -> {
                                var task =
                                        Map.of(
                                                "action",
                                                "promote",
                                                "graph",
                                                "g",
                                                "runsAfter",
                                                List.of(server.newest("load")));
                                queued.set(
                                        server.ask(
                                                        jwt,
                                                        "POST",
                                                        "/v1/operations",
                                                        Map.of("tasks", List.of(task)))
                                                .json()
                                                .at("/operations/0/id")
                                                .asString());
                                loss.run();
                            });
                    assertThat(server.ended(String.valueOf(queued.get())).toString())
                            .contains("\"failed\"", "forbidden");
                };
        eachLoss(promotion);
        server.policy(RULE.replace("write", "administer"));
        String robin =
                server.ask(
                                provider.jwt("mia", "staff"),
                                "POST",
                                "/v1/tokens",
                                Map.of("name", "robin", "right", "write", "validSeconds", 600))
                        .text("token");
        promotion.accept(robin, () -> needApprovals(1));
        assertThat(server.get(G + "/release").json().has("release")).isFalse();

        server.post(G + "/release", Map.of("action", "promote"));
        assertThat(server.audit("&graph=g")).containsOnlyOnce("admin|change a release|g|done");
    }

    /** An operation that was cancelled before it could run. */
    private <Q> String cancelled(OperationType<Q> type, Q request) {
        Operations operations = server.runtime().core().operations();
        return "/v1/operations/"
                + server.runtime()
                        .core()
                        .store()
                        .transact(tx -> {
                            OperationId id =
                                    operations.enqueue(
                                            tx,
                                            type,
                                            request,
                                            Origin.of("admin", AccessTokens.TENANT));
                            return operations.cancel(tx, id, "admin").id().value();
                        });
    }

    @Test
    void retryHasTheRightsOfItsCallerAndOfNow() {
        Core core = server.runtime().core();
        String schema = LiveServer.TOWNS + "node More { code: String @key }";
        String ofMany =
                "/v1/operations/"
                        + server.ended(
                                        server.post(
                                                        "/v1/schema/apply",
                                                        Map.of(
                                                                "graphs", "g", "schema", schema,
                                                                "on", "missing"))
                                                .text("id"))
                                .get("id")
                                .asString();
        String erasing =
                cancelled(
                        core.engine().applySchema(),
                        new ApplySchema.Request(
                                server.get(G).text("id"), "main", schema, 0, List.of(), true));
        assertThat(server.ask(provider.jwt("sam", "staff"), "POST", ofMany + "/retry", null).code())
                .isEqualTo("forbidden");
        needApprovals(1);
        assertThat(server.post(erasing + "/retry", null).code()).isEqualTo("forbidden");
        // it has ended, so nothing is left to cancel
        assertThat(server.post(erasing + "/cancel", null).code()).isNotEqualTo("forbidden");
        needApprovals(0);
        assertThat(server.post(erasing + "/retry", null).status()).isEqualTo(202);
        assertThat(server.audit("&graph=g")).containsOnlyOnce("admin|retry apply-schema|g|done");
    }
}
