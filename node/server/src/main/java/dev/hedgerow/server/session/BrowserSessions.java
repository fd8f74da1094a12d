package dev.hedgerow.server.session;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.Token;
import dev.hedgerow.api.Token.SignIn;
import dev.hedgerow.core.AccessTokens;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.OneTimeCodes;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Reply;
import dev.hedgerow.core.ResponseFormats;
import dev.hedgerow.http.HttpCall;
import dev.hedgerow.http.HttpRoute;
import dev.hedgerow.http.Quota;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The cookies of signed-in browsers, and the route that issues them, {@code /v1/session}.
 *
 * <p>A cookie has a separate access token, which the store knows. So every node of a cluster
 * accepts it. It ends when the user signs out, or when the token of the sign-in is revoked.
 *
 * <p>The name of the cookie has the id of the cluster or node, because browsers send a cookie to
 * all ports of a host.
 */
public final class BrowserSessions {
    private static final String ORIGIN = "sec-fetch-site";
    private static final String SAME = "same-origin";
    private static final Set<String> READS = Set.of("GET", "HEAD");
    private static final int CALLS_MAX = 16;
    private static final long BYTES_MAX = 1 << 20;

    private final Environment environment;
    private final Supplier<AccessTokens> tokens;
    private final OneTimeCodes codes;
    private final Quota calls = new Quota("browsers that sign in", CALLS_MAX, BYTES_MAX);
    private volatile String cookie = "";

    /**
     * @param tokens fails while the node starts
     */
    public BrowserSessions(Environment environment, Supplier<AccessTokens> tokens) {
        this.environment = environment;
        this.tokens = tokens;
        this.codes = new OneTimeCodes(environment);
    }

    /**
     * Accepts cookies from now on.
     *
     * @param id of the cluster, or of a node that runs alone
     */
    public void open(String id) {
        cookie = "hedgerow-" + id;
    }

    public List<HttpRoute> routes() {
        return List.of(
                HttpRoute.of(AccessEndpoints.BEGIN_SESSION, this::begin),
                HttpRoute.of(AccessEndpoints.END_SESSION, this::end));
    }

    /** Creates a code that begins one session for the holder of a token. */
    public String code(Principal principal) {
        return codes.create(principal);
    }

    /** How long a code is valid. */
    public static Duration codeValidity() {
        return OneTimeCodes.VALID;
    }

    /**
     * The token in the cookie of a call.
     *
     * @throws HedgerowException FORBIDDEN for a write that another page has caused
     */
    public Optional<String> secret(HttpCall call) {
        Optional<String> secret = cookie(call);
        if (secret.isPresent()
                && !READS.contains(call.method())
                && call.header(ORIGIN).filter(SAME::equals).isEmpty()) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "A session only allows writes of the console itself; send an access token");
        }
        return secret;
    }

    private Optional<String> cookie(HttpCall call) {
        String start = cookie + "=";
        return call.header("cookie").stream()
                .flatMap(text -> Arrays.stream(text.split(";", -1)))
                .map(String::strip)
                .filter(text -> text.startsWith(start) && text.length() > start.length())
                .map(text -> text.substring(start.length()))
                .findFirst();
    }

    private Reply begin(HttpCall call) {
        call.allowQueryParameters().chargeTo(calls, "");
        if (call.header(ORIGIN).filter(site -> !site.equals(SAME)).isPresent()) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN, "Only the console itself can sign a browser in");
        }
        SignIn body = call.body(SignIn.class);
        if (body.code().isPresent() == body.token().isPresent()) {
            throw Call.invalid("Send either a 'code' or a 'token'");
        }
        Principal principal =
                body.token()
                        .map(token -> tokens.get().caller(token))
                        .or(() -> codes.redeem(body.code().orElse("")))
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.UNAUTHENTICATED,
                                        "The link was used already or is older than %d minutes; enter an access token"
                                                .formatted(OneTimeCodes.VALID.toMinutes())));
        AccessTokens.Session session = tokens.get().beginSession(principal);
        Duration valid = Duration.between(environment.clock().instant(), session.expires());
        return Reply.json(201, new Token.Session(ResponseFormats.time(session.expires())))
                .with("Set-Cookie", cookie(call, session.secret(), valid));
    }

    private Reply end(HttpCall call) {
        secret(call.allowQueryParameters()).ifPresent(tokens.get()::endSession);
        return Reply.ok(new Token.Session(ResponseFormats.time(environment.clock().instant())))
                .with("Set-Cookie", cookie(call, "", Duration.ZERO));
    }

    /** The page that signs in names its scheme, also behind a proxy with TLS. */
    private String cookie(HttpCall call, String secret, Duration valid) {
        boolean secure =
                call.header("origin").filter(origin -> origin.startsWith("https:")).isPresent();
        return "%s=%s; Path=/; Max-Age=%d; HttpOnly; SameSite=Strict%s"
                .formatted(
                        cookie, secret, Math.max(0, valid.toSeconds()), secure ? "; Secure" : "");
    }
}
