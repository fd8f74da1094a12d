package dev.hedgerow.server.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** An identity provider that signs whatever a test wants. A system test has a real one. */
public final class ForgedProvider implements AutoCloseable {
    public static final String PUBLIC_URL = "https://graphs.example";
    public static final RSAKey KEY = key();

    private final HttpServer http =
            HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final AtomicInteger ids = new AtomicInteger();
    public volatile String idToken = "";
    public volatile String lastForm = "";
    public volatile Runnable beforeKeys = () -> {};

    public ForgedProvider() throws IOException {
        serve(
                "/.well-known/openid-configuration",
                () ->
                        Map.of(
                                "issuer",
                                issuer(),
                                "authorization_endpoint",
                                issuer() + "/auth",
                                "token_endpoint",
                                issuer() + "/token",
                                "jwks_uri",
                                issuer() + "/keys",
                                "subject_types_supported",
                                List.of("public")));
        serve(
                "/keys",
                () -> {
                    beforeKeys.run();
                    return new JWKSet(KEY).toJSONObject();
                });
        serve(
                "/token",
                () ->
                        Map.of(
                                "access_token",
                                "unused",
                                "token_type",
                                "Bearer",
                                "id_token",
                                idToken));
        http.start();
    }

    public static RSAKey key() {
        try {
            return new RSAKeyGenerator(2048).keyID("k").generate();
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
    }

    public void serve(String path, Supplier<Object> body) {
        http.createContext(
                path,
                exchange -> {
                    try (exchange) {
                        lastForm =
                                new String(
                                        exchange.getRequestBody().readAllBytes(),
                                        StandardCharsets.UTF_8);
                        byte[] bytes = JsonMapper.shared().writeValueAsBytes(body.get());
                        // Like Envoy, it rejects HTTP/1.0. The length 0 makes the body chunked.
                        exchange.sendResponseHeaders(
                                exchange.getProtocol().equals("HTTP/1.1") ? 200 : 426, 0);
                        exchange.getResponseBody().write(bytes);
                    }
                });
    }

    public String issuer() {
        return "http://127.0.0.1:" + http.getAddress().getPort();
    }

    /** A server whose default tenant has this provider. */
    public LiveServer server(Path folder, String... flags) throws IOException {
        LiveServer server =
                LiveServer.withFlags(
                        folder,
                        Stream.concat(Stream.of("--oidc-hosts", host()), Stream.of(flags))
                                .toList());
        register(server);
        return server;
    }

    /** Its entry for the setting {@code oidc-hosts}. */
    public String host() {
        return issuer().substring("http://".length());
    }

    public void register(LiveServer server) {
        Answer set =
                server.ask(
                        server.token(),
                        "PUT",
                        "/v1/tenants/default/oidc",
                        Map.of("issuer", issuer(), "clientId", "console", "publicUrl", PUBLIC_URL));
        assertThat(set.status()).as(set.body()).isEqualTo(200);
    }

    public JWTClaimsSet.Builder claims(String user, String... groups) {
        Instant now = Environment.system().clock().instant();
        return new JWTClaimsSet.Builder()
                .issuer(issuer())
                .subject("id of " + user)
                .audience(PUBLIC_URL)
                .issueTime(Date.from(now))
                .expirationTime(Date.from(now.plus(Duration.ofHours(1))))
                .jwtID("j" + ids.incrementAndGet())
                .claim("azp", "app")
                .claim("preferred_username", user)
                .claim("groups", List.of(groups));
    }

    public String jwt(String user, String... groups) {
        return signed(claims(user, groups));
    }

    public String ofAgent(String user, String scope, String... groups) {
        return signed(claims(user, groups).audience(PUBLIC_URL + "/mcp").claim("scope", scope));
    }

    public static String signed(JWTClaimsSet.Builder claims) {
        return signed(claims, KEY);
    }

    public static String signed(JWTClaimsSet.Builder claims, RSAKey key) {
        var jwt =
                new SignedJWT(
                        new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(key.getKeyID()).build(),
                        claims.build());
        try {
            jwt.sign(new RSASSASigner(key));
        } catch (JOSEException e) {
            throw new IllegalStateException(e);
        }
        return jwt.serialize();
    }

    @Override
    public void close() {
        http.stop(0);
    }
}
