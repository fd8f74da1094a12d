package dev.hedgerow.server.live.access;

import static dev.hedgerow.server.live.BrowserRequests.SAME_ORIGIN;
import static dev.hedgerow.server.live.BrowserRequests.cookie;
import static dev.hedgerow.server.live.BrowserRequests.read;
import static dev.hedgerow.server.live.BrowserRequests.send;
import static dev.hedgerow.server.live.BrowserRequests.session;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.BrowserRequests;
import dev.hedgerow.server.live.LiveServer;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Sessions of browsers, without a browser. */
@Timeout(300)
class SessionTest {
    @TempDir static Path folder;
    private static LiveServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder);
        server.towns("towns");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static HttpResponse<String> signIn(String name, String secret, String... headers) {
        return BrowserRequests.signIn(server, name, secret, headers);
    }

    @Test
    void cookieIsOnlyForTheConsoleAndHasNoToken() {
        String plain = cookie(signIn("token", server.token()));
        String secure =
                cookie(
                        signIn(
                                "token",
                                server.token(),
                                "Origin",
                                "https://node.example",
                                "Sec-Fetch-Site",
                                "same-origin"));

        assertThat(plain)
                .matches("hedgerow-[0-9a-f]{12}=hg_[0-9a-f]{30};.*")
                .contains("; HttpOnly", "; SameSite=Strict", "; Max-Age=6047")
                .doesNotContain("Secure", server.token());
        assertThat(secure).endsWith("; Secure").doesNotStartWith(plain.split("=", -1)[0]);
        assertThat(server.get("/v1/tokens").json().get("tokens").size()).isEqualTo(1);
    }

    @Test
    void requestNeedsBothHalvesOfOneSession() {
        String[] own = session(signIn("token", server.token()));
        String[] other = session(signIn("token", server.token()));
        String query = "{\"cypher\": \"RETURN 1\"}";
        String path = "/v1/graphs/towns/query";

        for (String[] half :
                List.of(
                        new String[] {own[0], own[1], "Sec-Fetch-Site", SAME_ORIGIN},
                        new String[] {own[2], own[3], "Sec-Fetch-Site", SAME_ORIGIN},
                        new String[] {own[0], own[1], other[2], other[3]})) {
            assertThat(read(server, half)).isEqualTo(401);
            assertThat(send(server, "POST", path, query, half).statusCode()).isEqualTo(401);
            var _ = send(server, "DELETE", "/v1/session", "", half);
        }
        assertThat(read(server, own)).isEqualTo(200);
        var allowed = send(server, "POST", path, query, own);
        assertThat(allowed.statusCode()).as(allowed.body()).isEqualTo(200);
        assertThat(signIn("token", server.token(), "Sec-Fetch-Site", "cross-site").statusCode())
                .isEqualTo(403);
    }

    @Test
    void sessionEndsWithSignOutAndOnlyThatOne() {
        String[] first = session(signIn("token", server.token()));
        String[] second = session(signIn("token", server.token()));

        var ended = send(server, "DELETE", "/v1/session", "", first);

        assertThat(ended.headers().firstValue("Set-Cookie").orElse("")).contains("Max-Age=0");
        assertThat(read(server, first)).isEqualTo(401);
        assertThat(read(server, second)).isEqualTo(200);
        assertThat(server.get("/v1/graphs").status()).isEqualTo(200);
    }

    @Test
    void signOutWithATokenInTheCookieKeepsTheToken() {
        String[] token = {"Cookie", "hedgerow-a=" + server.token(), "Hedgerow-Session", "a."};
        assertThat(read(server, token)).isEqualTo(200);

        var _ = send(server, "DELETE", "/v1/session", "", token);

        assertThat(server.get("/v1/graphs").status()).isEqualTo(200);
    }

    @Test
    void revocationOfATokenEndsItsSessions() {
        var made = server.post("/v1/tokens", Map.of("name", "visitor"));
        String[] visitor = session(signIn("token", made.text("token")));
        String[] administrator = session(signIn("token", server.token()));
        assertThat(read(server, visitor)).isEqualTo(200);

        server.delete("/v1/tokens/" + made.text("id"));

        assertThat(read(server, visitor)).isEqualTo(401);
        assertThat(read(server, administrator)).isEqualTo(200);
        assertThat(signIn("token", made.text("token")).statusCode()).isEqualTo(401);
    }

    @Test
    void sessionCannotBeginAnotherOne() {
        String[] session = session(signIn("token", server.token()));
        String secret = session[1].replaceFirst(".*=", "") + session[3].replaceFirst(".*\\.", "");
        assertThat(read(server, "Authorization", "Bearer " + secret)).isEqualTo(200);

        assertThat(signIn("token", secret).statusCode()).isEqualTo(401);
    }

    @Test
    void onlyTheOperatorCreatesCodes() {
        String writer =
                server.post("/v1/tokens", Map.of("name", "linker", "right", "write")).text("token");
        String tenant = server.post("/v1/tenants", Map.of("name", "linkers")).text("token");

        assertThat(server.ask(writer, "POST", "/v1/sign-in/codes", null).status()).isEqualTo(403);
        assertThat(server.ask(tenant, "POST", "/v1/sign-in/codes", null).status()).isEqualTo(403);
    }

    @Test
    void codeSignsInOnce() {
        String code = server.post("/v1/sign-in/codes", null).text("code");

        assertThat(read(server, session(signIn("code", code)))).isEqualTo(200);
        assertThat(signIn("code", code).body()).contains("The sign-in link was already used");
        assertThat(signIn("code", "").statusCode()).isEqualTo(401);
        assertThat(send(server, "POST", "/v1/session", "{}").statusCode()).isEqualTo(400);
    }

    @Test
    void oldestSessionOfATokenEndsWhenThereAreTooMany() {
        String token = server.post("/v1/tokens", Map.of("name", "many")).text("token");
        String[] first = session(signIn("token", token));
        String[] second = session(signIn("token", token));
        for (int i = 0; i < 99; i++) {
            var _ = signIn("token", token);
        }

        assertThat(read(server, first)).isEqualTo(401);
        assertThat(read(server, second)).isEqualTo(200);
    }

    @Test
    void sessionsCountAgainstTheQuotasOfTheirToken() {
        List<String[]> sessions =
                IntStream.range(0, 5)
                        .mapToObj(_ -> session(signIn("token", server.token())))
                        .toList();
        // a token has 16 imports in use, whichever of its sessions began them
        for (int i = 0; i <= 16; i++) {
            String file = "/v1/imports/i%d/files/a.csv".formatted(i);
            var sent = send(server, "PUT", file, "id\n1\n", sessions.get(i % sessions.size()));
            assertThat(sent.body()).contains(i < 16 ? "a.csv" : "overloaded");
        }
    }
}
