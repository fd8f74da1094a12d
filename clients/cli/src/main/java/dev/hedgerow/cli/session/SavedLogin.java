package dev.hedgerow.cli.session;

import com.nimbusds.oauth2.sdk.AuthorizationGrant;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.RefreshTokenGrant;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.token.RefreshToken;
import com.nimbusds.oauth2.sdk.token.Tokens;
import dev.hedgerow.api.Token;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.ShellWords;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/**
 * What {@code hedgerow auth login} leaves in a file that only its user can read. The Python client
 * reads and renews it too.
 *
 * @param url of the server
 * @param user as {@code TENANT/NAME}
 * @param series is the same for all logins between two logouts
 * @param expires of the token, in seconds since 1970
 * @param refresh absent for the session of a password
 */
public record SavedLogin(
        String url,
        Optional<String> user,
        Optional<String> series,
        String token,
        long expires,
        Optional<Refresh> refresh) {
    /** A token is renewed so long before it expires. */
    private static final long MARGIN_SECONDS = 20;

    private static final int TIMEOUT_MILLIS = 10_000;

    /** How the provider renews the token. */
    public record Refresh(String endpoint, String clientId, String token) {}

    public static Path file(Session session) {
        return session.home().resolve(".hedgerow/login.json");
    }

    public static Optional<SavedLogin> read(Path file) {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(JsonOutput.MAPPER.readValue(file, SavedLogin.class));
        } catch (JacksonException _) {
            throw HedgerowException.of(
                    Failure.UNAUTHENTICATED,
                    "%s is damaged: delete it, and use 'hedgerow auth login'".formatted(file));
        }
    }

    /** A temporary file has the mode 0600 from its creation on. */
    public SavedLogin save(Path file) {
        try {
            Path next =
                    Files.createTempFile(
                            Files.createDirectories(Objects.requireNonNull(file.getParent())),
                            "login",
                            ".new");
            Platform.rename(Files.write(next, JsonOutput.MAPPER.writeValueAsBytes(this)), file);
            return this;
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot save your sign-in to " + file);
        }
    }

    /**
     * @param earlier its token stays if the provider sends no new one
     */
    public static SavedLogin of(String url, Tokens tokens, Refresh earlier, Instant now) {
        String next =
                tokens.getRefreshToken() == null
                        ? earlier.token()
                        : tokens.getRefreshToken().getValue();
        return new SavedLogin(
                url,
                Optional.empty(),
                Optional.empty(),
                tokens.getAccessToken().getValue(),
                now.getEpochSecond() + tokens.getAccessToken().getLifetime(),
                Optional.of(new Refresh(earlier.endpoint(), earlier.clientId(), next))
                        .filter(_ -> !next.isEmpty()));
    }

    /** Saves a new login of this user in the place of any other. */
    public void begin(Session session, Token.Self self) {
        Optional<String> earlier;
        try {
            earlier = read(file(session)).flatMap(SavedLogin::series);
        } catch (HedgerowException _) {
            earlier = Optional.empty();
        }
        var _ =
                with(
                                Optional.of(self.tenant() + "/" + self.name()),
                                earlier.or(
                                        () -> Optional.of(new Ids(session.environment()).body())))
                        .save(file(session));
    }

    private SavedLogin with(Optional<String> otherUser, Optional<String> otherSeries) {
        return new SavedLogin(url, otherUser, otherSeries, token, expires, refresh);
    }

    /**
     * This user's login with a valid token. Another process can have renewed it, so this reads the
     * file. If somebody else has signed in since, it leaves the file alone.
     *
     * @throws HedgerowException UNAUTHENTICATED if it has expired, or after a logout
     */
    SavedLogin current(Path file, Instant now) {
        SavedLogin saved = read(file).orElseThrow(() -> ended(url));
        boolean isOwn = saved.url.equals(url) && saved.user.equals(user);
        if (!isOwn && !saved.series.equals(series)) {
            throw ended(url);
        }
        SavedLogin login = isOwn ? saved : this;
        if (login.expires() - MARGIN_SECONDS > now.getEpochSecond()) {
            return login;
        }
        return isOwn ? login.renewed(now).save(file) : login.renewed(now);
    }

    private SavedLogin renewed(Instant now) {
        Refresh with = refresh.orElseThrow(() -> ended(url));
        TokenResponse response =
                request(with, new RefreshTokenGrant(new RefreshToken(with.token())));
        if (!response.indicatesSuccess()) {
            throw ended(url);
        }
        return of(url, response.toSuccessResponse().getTokens(), with, now).with(user, series);
    }

    public static TokenResponse request(Refresh provider, AuthorizationGrant grant) {
        try {
            return TokenResponse.parse(
                    send(
                            new TokenRequest.Builder(
                                            URI.create(provider.endpoint()),
                                            new ClientID(provider.clientId()),
                                            grant)
                                    .build()
                                    .toHTTPRequest()));
        } catch (IOException | ParseException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.UNAVAILABLE,
                    "Cannot reach the identity provider at " + provider.endpoint());
        }
    }

    public static HTTPResponse send(HTTPRequest request) throws IOException {
        request.setConnectTimeout(TIMEOUT_MILLIS);
        request.setReadTimeout(TIMEOUT_MILLIS);
        request.setFollowRedirects(false);
        return request.send();
    }

    static HedgerowException ended(String url) {
        return HedgerowException.of(
                Failure.UNAUTHENTICATED,
                "Your sign-in has expired or was revoked: use %s again, or 'hedgerow auth logout'"
                        .formatted(ShellWords.cited("hedgerow auth login", url)));
    }

    @Override
    public String toString() {
        return "SavedLogin[%s]".formatted(url);
    }
}
