package dev.hedgerow.cli.access;

import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationRequest;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationResponse;
import com.nimbusds.oauth2.sdk.device.DeviceAuthorizationSuccessResponse;
import com.nimbusds.oauth2.sdk.device.DeviceCodeGrant;
import com.nimbusds.oauth2.sdk.id.ClientID;
import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.SignIn;
import dev.hedgerow.api.Token;
import dev.hedgerow.api.UserEndpoints;
import dev.hedgerow.cli.session.ForwardedCredential;
import dev.hedgerow.cli.session.SavedLogin;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.Address;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code login}, {@code logout}, {@code forward} and {@code resume}. */
@Command(name = "auth")
public final class LoginCommands {
    private static final Duration SLOWER = Duration.ofSeconds(5);

    private final Session session;

    public LoginCommands(Session session) {
        this.session = session;
    }

    @Command(name = "login")
    int login(
            @Parameters(paramLabel = "URL") String address,
            @Option(names = "--user", paramLabel = "NAME") Optional<String> user,
            @Option(names = "--tenant", paramLabel = "NAME") Optional<String> tenant)
            throws IOException {
        String url = Address.url(address).toString();
        HedgerowClient server = session.connect(url, Optional.empty());
        SavedLogin login;
        if (user.isPresent()) {
            SignIn.SessionToken given =
                    server.call(
                            UserEndpoints.SIGN_IN,
                            new SignIn.Credentials(
                                    tenant.map(name -> name + "/").orElse("") + user.get(),
                                    new PasswordPrompt().read("Password")));
            login =
                    new SavedLogin(
                            url,
                            Optional.empty(),
                            Optional.empty(),
                            given.token(),
                            given.expiresAt().getEpochSecond(),
                            Optional.empty());
        } else {
            login =
                    atProvider(
                            url,
                            server.call(
                                            UserEndpoints.SHOW_SIGN_IN,
                                            new UserEndpoints.SignInOptionsRequest(tenant))
                                    .provider()
                                    .filter(each -> each.deviceEndpoint().isPresent())
                                    .orElseThrow(() ->
                                            UsageErrors.of(
                                                    "The tenant has no identity provider that supports the device flow: add --user NAME to sign in with a password")));
        }
        Token.Self self =
                session.connect(url, Optional.of(login.token()))
                        .call(AccessEndpoints.SHOW_OWN_TOKEN);
        login.begin(session, self);
        return session.answer(
                self, _ -> session.print("Signed in to %s as %s".formatted(url, self.name())));
    }

    @Command(name = "resume")
    int resume(
            @Option(names = "--except", paramLabel = "ID|NAME") @Nullable List<String> except,
            @Option(names = "--dry-run") boolean isDryRun) {
        var request = new Token.Resume(Optional.ofNullable(except), Optional.of(isDryRun));
        return session.answer(
                session.server().call(AccessEndpoints.RESUME_CREDENTIALS, request),
                answer -> {
                    Table table = Table.of("KIND", "ID", "NAME", "TENANT", "CREATED", "STATE");
                    add(table, answer.resumed(), isDryRun ? "would be resumed" : "resumed");
                    add(table, answer.suspended(), "stays suspended");
                    session.table(table, "Nothing is suspended.");
                    if (!answer.suspended().isEmpty()) {
                        session.print(
                                "Revoke or delete those that stay suspended, or a later resume makes them valid.");
                    }
                });
    }

    private static void add(Table table, List<Token.Credential> credentials, String state) {
        for (Token.Credential each : credentials) {
            table.row(
                    each.kind(),
                    each.id(),
                    each.name(),
                    each.tenant(),
                    TextFormat.moment(Optional.of(each.createdAt())),
                    state);
        }
    }

    /** The device flow of RFC 8628. */
    private SavedLogin atProvider(String url, SignIn.Client provider) {
        DeviceAuthorizationSuccessResponse code = begin(provider);
        session.terminal()
                .err()
                .printf(
                        "Open %s and confirm the code %s%n",
                        TextFormat.plain(
                                Objects.requireNonNullElse(
                                                code.getVerificationURIComplete(),
                                                code.getVerificationURI())
                                        .toString()),
                        TextFormat.plain(code.getUserCode().getValue()));
        var endpoint = new SavedLogin.Refresh(provider.tokenEndpoint(), provider.clientId(), "");
        Clock clock = session.environment().clock();
        Deadline end = clock.deadline(Duration.ofSeconds(code.getLifetime()));
        for (Duration pause = Duration.ofSeconds(Math.max(1, code.getInterval()));
                !end.passed(clock); ) {
            clock.sleep(pause);
            TokenResponse response =
                    SavedLogin.request(endpoint, new DeviceCodeGrant(code.getDeviceCode()));
            if (response.indicatesSuccess()) {
                return SavedLogin.of(
                        url, response.toSuccessResponse().getTokens(), endpoint, clock.instant());
            }
            String error = String.valueOf(response.toErrorResponse().getErrorObject().getCode());
            if (error.equals("slow_down")) {
                pause = pause.plus(SLOWER);
            } else if (!error.equals("authorization_pending")) {
                throw refused(error);
            }
        }
        throw refused("expired_token");
    }

    private static DeviceAuthorizationSuccessResponse begin(SignIn.Client provider) {
        try {
            var request =
                    new DeviceAuthorizationRequest.Builder(new ClientID(provider.clientId()))
                            .scope(Scope.parse(provider.scopes().orElse(SignIn.SCOPES)))
                            .endpointURI(URI.create(provider.deviceEndpoint().orElseThrow()));
            // Auth0 issues a JWT only for an audience. Other providers ignore unknown parameters
            // (RFC 8628, section 3.1).
            provider.audience()
                    .ifPresent(audience -> request.customParameter("audience", audience));
            var response =
                    DeviceAuthorizationResponse.parse(
                            SavedLogin.send(request.build().toHTTPRequest()));
            if (!response.indicatesSuccess()) {
                throw refused(
                        String.valueOf(
                                response.toErrorResponse().getErrorObject().getDescription()));
            }
            return response.toSuccessResponse();
        } catch (IOException | ParseException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.UNAVAILABLE,
                    "Cannot reach the identity provider %s".formatted(provider.issuer()));
        }
    }

    private static HedgerowException refused(String error) {
        return HedgerowException.of(
                Failure.UNAUTHENTICATED,
                "The identity provider rejected the sign-in: " + TextFormat.plain(error));
    }

    @Command(name = "logout")
    int logout() throws IOException {
        Optional<SavedLogin> login = SavedLogin.read(SavedLogin.file(session));
        Files.deleteIfExists(SavedLogin.file(session));
        // a JWT is valid until it expires
        login.filter(each -> each.refresh().isEmpty())
                .ifPresent(each ->
                        session.connect(each.url(), Optional.of(each.token()))
                                .call(AccessEndpoints.END_SESSION));
        return session.answer(
                Map.of("signedOut", login.isPresent()),
                _ ->
                        session.print(
                                login.map(each -> "Signed out of " + each.url())
                                        .orElse("You were not signed in.")));
    }

    @Command(name = "forward")
    int forward(
            @Parameters(paramLabel = "ORIGIN") String origin,
            @Option(names = "--remove") boolean remove) {
        ForwardedCredential forwarding = ForwardedCredential.of(session, origin);
        if (forwarding.server().equals(forwarding.origin()) && !session.namesServer()) {
            throw UsageErrors.of(
                    "The current server is the origin itself: name the server of the clone with --url or --data");
        }
        forwarding.confirm(session, !remove);
        return session.answer(
                forwarding,
                _ ->
                        session.print(
                                "%s %s your credential for %s when you clone, pull or push"
                                        .formatted(
                                                forwarding.server(),
                                                remove ? "no longer gets" : "now gets",
                                                forwarding.origin())));
    }
}
