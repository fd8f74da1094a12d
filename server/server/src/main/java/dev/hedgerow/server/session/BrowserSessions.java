package dev.hedgerow.server.session;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.Token;
import dev.hedgerow.api.Token.SignIn;
import dev.hedgerow.api.UserEndpoints;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.OneTimeCodes;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.SignIns;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Reply;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.http.HttpCall;
import dev.hedgerow.http.HttpRoute;
import dev.hedgerow.http.Quota;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The cookies of signed-in browsers, and the route that issues them, {@code /v1/session}.
 *
 * <p>A session is a separate access token, which the store knows. So every server of a cluster
 * accepts it. It ends when the user signs out, or when the token of the sign-in is revoked.
 *
 * <p>Browsers send a cookie to all ports of a host (RFC 6265, section 8.5). So the cookie has only
 * the first half of the token, which it hides from scripts. The console keeps the second half in
 * the storage of its origin, and sends it as {@link #HEADER}, which no other page can forge either.
 * That value also names the cookie. Each origin has its own, so that two servers on one host do not
 * end each other's sessions.
 */
public final class BrowserSessions {
    /** A hash of the origin, a dot, and the second half of the token. */
    public static final String HEADER = Call.SESSION_HEADER;

    private static final String COOKIE = "hedgerow-";
    private static final String FLOW = COOKIE + "flow";
    private static final int NAME_BYTES = 6;
    private static final String ORIGIN = "sec-fetch-site";
    private static final String SAME = "same-origin";
    private static final int CALLS_MAX = 16;
    private static final long BYTES_MAX = 1 << 20;

    private final Environment environment;
    private final Supplier<Core> core;

    private final Quota calls = new Quota("the address", CALLS_MAX, BYTES_MAX);

    /** These wait for hashing or a provider, and must not hold up the others. */
    private final Quota slowCalls = new Quota("the address", 2 * CALLS_MAX, BYTES_MAX);

    /**
     * @param core fails while the server starts
     */
    public BrowserSessions(Environment environment, Supplier<Core> core) {
        this.environment = environment;
        this.core = core;
    }

    public List<HttpRoute> routes() {
        return List.of(
                HttpRoute.of(AccessEndpoints.BEGIN_SESSION, this::begin),
                HttpRoute.of(AccessEndpoints.END_SESSION, this::end),
                HttpRoute.of(
                        UserEndpoints.SHOW_SIGN_IN,
                        call ->
                                Reply.ok(
                                        ask(
                                                call.allowQueryParameters("tenant"),
                                                SignIns.OPTIONS,
                                                tenant(call)))),
                HttpRoute.of(UserEndpoints.SIGN_IN, this::signIn));
    }

    /** The two steps of a browser's authorization code flow, which are no part of the API. */
    public List<HttpRoute> redirects() {
        return List.of(
                HttpRoute.get("/sign-in/oidc", this::leave),
                HttpRoute.get(SignIns.CALLBACK, this::comeBack));
    }

    private static String tenant(HttpCall call) {
        return call.query("tenant").orElse(AccessTokens.TENANT);
    }

    private <Q, A> A ask(HttpCall call, CellLink.Method<Q, A> method, Q request) {
        call.chargeTo(method.equals(SignIns.END) ? slowCalls : calls, call.peer().orElse(""));
        return core.get().signIns().call(method, request);
    }

    /** The callback is cross-site, so the cookie with the state, nonce and verifier is lax. */
    private Reply leave(HttpCall call) {
        SignIns.Flow flow = ask(call.allowQueryParameters("tenant"), SignIns.BEGIN, tenant(call));
        return redirect(
                flow.url(),
                "%s=%s; Path=%s; Max-Age=600; HttpOnly; SameSite=Lax%s"
                        .formatted(FLOW, flow.secrets(), SignIns.CALLBACK, secure(call)));
    }

    private Reply comeBack(HttpCall call) {
        var callback =
                new SignIns.Callback(
                        cookie(call, FLOW).orElse(""), call.target(), call.peer().orElse(""));
        AccessTokens.Session session = ask(call, SignIns.END, callback);
        // A browser sends no fragment to a server.
        return redirect("/#session=" + header(call, session), cookie(call, session));
    }

    private static Reply redirect(String url, String cookie) {
        return new Reply.Bytes(
                303,
                new byte[0],
                "text/plain",
                Map.of("Location", url, "Set-Cookie", cookie, "Cache-Control", "no-store"));
    }

    private Reply signIn(HttpCall call) {
        call.allowQueryParameters().chargeTo(slowCalls, call.peer().orElse(""));
        refuseOtherPages(call);
        var body = call.body(dev.hedgerow.api.SignIn.Credentials.class);
        AccessTokens.Session session = withPassword(call, body.user(), body.password());
        return Reply.json(
                201,
                new dev.hedgerow.api.SignIn.SessionToken(
                        session.secret(), ResponseFormats.time(session.expires())));
    }

    /**
     * Another page could make its visitors guess passwords, or use up their attempts. Browsers send
     * {@code Sec-Fetch-Site} only to https and localhost, so elsewhere {@code Origin} decides, as
     * in Go's {@code http.CrossOriginProtection}. Programs send neither.
     */
    private static void refuseOtherPages(HttpCall call) {
        boolean isOwn =
                call.header(ORIGIN)
                        .map(SAME::equals)
                        .or(() ->
                                call.header("origin")
                                        .map(page -> host(page).equals(host(call.origin()))))
                        .orElse(true);
        if (!isOwn) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "Cross-origin sign-in is not allowed: sign in from this server's console");
        }
    }

    /** Without the scheme, which a proxy with TLS changes. */
    private static String host(String origin) {
        return origin.replaceFirst("^https?://", "");
    }

    private AccessTokens.Session withPassword(HttpCall call, String user, String password) {
        return core.get()
                .signIns()
                .withPassword(new SignIns.Password(user, password, call.peer().orElse("")));
    }

    /** The token of a call that has both of its halves. */
    public Optional<String> secret(HttpCall call) {
        return call.header(HEADER)
                .map(text -> text.split("\\.", 2))
                .filter(parts -> parts.length == 2)
                .flatMap(parts -> cookie(call, COOKIE + parts[0]).map(half -> half + parts[1]));
    }

    private static Optional<String> cookie(HttpCall call, String name) {
        String start = name + "=";
        return call.header("cookie").stream()
                .flatMap(text -> Arrays.stream(text.split(";", -1)))
                .map(String::strip)
                .filter(text -> text.startsWith(start) && text.length() > start.length())
                .map(text -> text.substring(start.length()))
                .findFirst();
    }

    private Reply begin(HttpCall call) {
        call.allowQueryParameters().chargeTo(calls, call.peer().orElse(""));
        refuseOtherPages(call);
        SignIn body = call.body(SignIn.class);
        if (Stream.of(body.code(), body.token(), body.user()).filter(Optional::isPresent).count()
                        != 1
                || body.user().isPresent() != body.password().isPresent()) {
            throw Call.invalid(
                    "Invalid sign-in request: send either 'code', 'token', or both 'user' and 'password'");
        }
        AccessTokens.Session session =
                body.user().isPresent()
                        ? withPassword(call, body.user().get(), body.password().orElseThrow())
                        : core.get().accessTokens().sessions().begin(holder(call, body));
        return Reply.json(
                        201,
                        new Token.Session(
                                ResponseFormats.time(session.expires()),
                                Optional.of(header(call, session))))
                .with("Set-Cookie", cookie(call, session));
    }

    private Principal holder(HttpCall call, SignIn body) {
        return body.token()
                .map(token -> core.get().accessTokens().caller(token, call.peer().orElse("")))
                .or(() ->
                        core.get().accessTokens().sessions().codes().redeem(body.code().orElse("")))
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.UNAUTHENTICATED,
                                "The sign-in link was already used or is older than %d minutes; enter an access token"
                                        .formatted(OneTimeCodes.VALID.toMinutes())));
    }

    private Reply end(HttpCall call) {
        call.allowQueryParameters()
                .token()
                .or(() -> secret(call))
                .ifPresent(core.get().accessTokens().sessions()::end);
        return Reply.ok(
                        new Token.Session(
                                ResponseFormats.time(environment.clock().instant()),
                                Optional.empty()))
                .with("Set-Cookie", cookie(call, "", Duration.ZERO));
    }

    private static String header(HttpCall call, AccessTokens.Session session) {
        return name(call) + "." + session.secret().substring(session.secret().length() / 2);
    }

    private String cookie(HttpCall call, AccessTokens.Session session) {
        return cookie(
                call,
                session.secret().substring(0, session.secret().length() / 2),
                Duration.between(environment.clock().instant(), session.expires()));
    }

    private static String cookie(HttpCall call, String secret, Duration valid) {
        return "%s=%s; Path=/; Max-Age=%d; HttpOnly; SameSite=Strict%s"
                .formatted(
                        COOKIE + name(call), secret, Math.max(0, valid.toSeconds()), secure(call));
    }

    private static String name(HttpCall call) {
        return HexFormat.of().formatHex(Digests.sha256(host(origin(call))), 0, NAME_BYTES);
    }

    /** The page that signs in names its scheme and host, also behind a proxy. */
    private static String origin(HttpCall call) {
        return call.header("origin").orElse(call.origin());
    }

    private static String secure(HttpCall call) {
        return origin(call).startsWith("https:") ? "; Secure" : "";
    }
}
