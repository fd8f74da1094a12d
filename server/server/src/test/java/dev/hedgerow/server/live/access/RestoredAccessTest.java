package dev.hedgerow.server.live.access;

import static dev.hedgerow.server.live.GraphTour.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.runtime.RestoredDataFolder;
import dev.hedgerow.server.runtime.RestoredDataFolder.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A restore revives no access, and a revocation locks nobody out. */
@Timeout(120)
@SystemTier
class RestoredAccessTest {
    private static final String RESUME = "/v1/credentials/resume";
    private static final String PASSWORD = "only for this test";

    @TempDir Path folder;
    private LiveServer server;

    @BeforeEach
    void start() throws IOException {
        server = new LiveServer(folder.resolve("first"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void restore(Credentials credentials) {
        ok(
                server.post(
                        "/v1/backups/local",
                        Map.of("directory", folder.resolve("copy").toString())));
        var _ =
                RestoredDataFolder.restore(
                        folder.resolve("copy"), folder.resolve("second/data"), credentials);
    }

    private void restartIn(String directory) throws IOException {
        server.close();
        server = new LiveServer(folder.resolve(directory));
    }

    private Answer token(String name) {
        return ok(server.post("/v1/tokens", Map.of("name", name)));
    }

    private Answer self(String secret) {
        return server.ask(secret, "GET", "/v1/tokens/self", null);
    }

    private void createUser(String name) {
        ok(server.post("/v1/users", Map.of("name", name, "password", PASSWORD)));
    }

    private Answer signIn(String user) {
        return server.post("/v1/sign-in", Map.of("user", user, "password", PASSWORD));
    }

    private boolean isValidKey(String id) {
        return server.runtime().features().tables().keys().find(id).isPresent();
    }

    private static List<String> names(Answer answer, String list) {
        return ok(answer)
                .json()
                .get(list)
                .valueStream()
                .map(each -> each.get("kind").asString() + " " + each.get("name").asString())
                .toList();
    }

    @Test
    void credentialsAreSuspendedUntilTheyAreResumed() throws IOException {
        String app = token("app").text("token");
        Answer leaked = token("leaked");
        createUser("noor");
        createUser("gone");
        String session = ok(signIn("noor")).text("token");
        String key = ok(server.post("/v1/keys", Map.of("name", "tables"))).text("id");
        String former = server.token();
        restore(Credentials.SUSPEND);
        restartIn("second");

        for (Answer refused : List.of(self(app), self(former), signIn("noor"))) {
            assertThat(refused.status()).isEqualTo(401);
            assertThat(refused.body()).contains("is suspended", "hedgerow auth resume");
        }
        assertThat(isValidKey(key)).isFalse();
        for (String list : List.of("/v1/tokens", "/v1/users")) {
            assertThat(server.get(list).body()).contains("\"suspended\":true");
        }
        assertThat(names(server.post(RESUME, Map.of("dryRun", true)), "resumed"))
                .containsExactlyInAnyOrder(
                        "token admin",
                        "token app",
                        "token leaked",
                        "user noor",
                        "user gone",
                        "key tables");
        assertThat(server.post(RESUME, Map.of("except", List.of("leakde"))).body())
                .contains("leakde", "Nothing was resumed");
        assertThat(server.post(RESUME, Map.of("except", List.of(app))).body())
                .contains("got a secret")
                .doesNotContain(app);
        assertThat(self(app).status()).isEqualTo(401);

        assertThat(
                        names(
                                server.post(
                                        RESUME,
                                        Map.of("except", List.of(leaked.text("id"), "gone"))),
                                "suspended"))
                .containsExactly("token leaked", "user gone");
        restartIn("second");
        ok(self(app));
        ok(signIn("noor"));
        assertThat(isValidKey(key)).isTrue();
        assertThat(List.of(self(leaked.text("token")), self(session), signIn("gone")))
                .extracting(Answer::status)
                .containsOnly(401);
        assertThat(server.ask(app, "POST", RESUME, Map.of()).status()).isEqualTo(403);

        ok(server.delete("/v1/tokens/" + leaked.text("id")));
        ok(server.delete("/v1/users/gone"));
        assertThat(names(server.post(RESUME, Map.of()), "resumed")).isEmpty();
    }

    @Test
    void tenantResumesOnlyItsOwn() throws IOException {
        String app = token("app").text("token");
        String former = ok(server.post("/v1/tenants", Map.of("name", "acme"))).text("token");
        restore(Credentials.SUSPEND);
        restartIn("second");

        String acme = ok(server.post("/v1/tenants/acme/tokens", null)).text("token");
        assertThat(names(server.ask(acme, "POST", RESUME, Map.of()), "resumed"))
                .containsExactly("token admin");
        ok(self(former));
        assertThat(self(app).status()).isEqualTo(401);
    }

    @Test
    void optionKeepsCredentials() throws IOException {
        String app = token("app").text("token");
        restore(Credentials.KEEP);
        restartIn("second");
        ok(self(app));
    }

    @Test
    void tokenFileThatTheOperatorSuppliesIsValid() throws IOException {
        String app = token("app").text("token");
        restore(Credentials.SUSPEND);
        Files.writeString(folder.resolve("second/data/token"), server.token());
        restartIn("second");
        assertThat(ok(server.get("/v1/tokens")).json().get("tokens")).hasSize(2);
        assertThat(self(app).status()).isEqualTo(401);
    }

    @Test
    void lastAdministratorIsRevokedOnlyOnPurposeAndCanBeRecovered() throws IOException {
        String own = "/v1/tokens/" + server.get("/v1/tokens").json().at("/tokens/0/id").asString();
        var _ = token("reader");
        ok(
                server.post(
                        "/v1/tokens",
                        Map.of("name", "partial", "right", "administer", "graphs", List.of("a*"))));
        ok(
                server.post(
                        "/v1/tokens",
                        Map.of("name", "brief", "right", "administer", "validSeconds", 600)));
        assertThat(server.delete(own).body()).contains("wrong_state", "last credential");

        ok(server.delete(own + "?force=true"));
        assertThat(server.get("/v1/tokens").body()).contains("delete the file and restart");
        Files.delete(server.data().resolve("token"));
        restartIn("first");
        ok(server.get("/v1/tokens"));
    }

    @Test
    void lastAdministratorCanBeAUser() {
        String own = "/v1/tokens/" + server.get("/v1/tokens").json().at("/tokens/0/id").asString();
        createUser("noor");
        server.policy("rules: [{id: a, user: noor, graphs: [\"*\"], actions: [administer]}]");
        ok(server.delete(own));

        String noor = ok(signIn("noor")).text("token");
        assertThat(server.ask(noor, "DELETE", "/v1/users/noor", null).code())
                .isEqualTo("wrong_state");
        assertThat(server.ask(noor, "PUT", "/v1/users/noor", Map.of("disabled", true)).code())
                .isEqualTo("wrong_state");
        ok(
                server.ask(
                        noor,
                        "POST",
                        "/v1/tokens",
                        Map.of("name", "next", "right", "administer", "ownerless", true)));
        ok(server.ask(noor, "DELETE", "/v1/users/noor", null));
    }
}
