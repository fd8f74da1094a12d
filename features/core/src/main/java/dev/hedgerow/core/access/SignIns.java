package dev.hedgerow.core.access;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hedgerow.api.SignIn;
import dev.hedgerow.api.User;
import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cells.CellLink.Method;
import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.database.host.KeyedLock;
import dev.hedgerow.kernel.CacheBudget;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;

/**
 * How the ports of any server ask the control cell, which alone knows passwords and identity
 * providers.
 */
public final class SignIns {
    public static final Method<Password, AccessTokens.Session> PASSWORD =
            new Method<>("sign-in.password", Password.class, AccessTokens.Session.class);
    public static final Method<String, SignIn.Options> OPTIONS =
            new Method<>("sign-in.options", String.class, SignIn.Options.class);
    public static final Method<String, Flow> BEGIN =
            new Method<>("sign-in.begin", String.class, Flow.class);
    public static final Method<Callback, AccessTokens.Session> END =
            new Method<>("sign-in.end", Callback.class, AccessTokens.Session.class);
    public static final Method<UserCommand, Boolean> CHANGE_USER =
            new Method<>("user.change", UserCommand.class, Boolean.class);
    public static final Method<UserPage, User.Page> LIST_USERS =
            new Method<>("user.list", UserPage.class, User.Page.class);

    /** The path to which a provider sends the browser back. */
    public static final String CALLBACK = "/sign-in/callback";

    /** The scopes of agents: to read, and also to write below {@code agent/USER/}. */
    public static final List<String> SCOPES = List.of("graphs:read", "graphs:propose");

    private static final long LOGONS_MAX = CacheBudget.LOGONS.entries(400);

    /** Wrong passwords must not take all connections to the control cell. */
    private static final int CHECKS_MAX = 8;

    private final CellLink link;
    private final AccessTokens tokens;
    private final String salt;
    private final Semaphore checks = new Semaphore(CHECKS_MAX);
    private final KeyedLock<String> locks = new KeyedLock<>();

    private record Logon(byte[] digest, String secret) {}

    /** By address and user. */
    private final Cache<String, Logon> logons =
            Caffeine.newBuilder().maximumSize(LOGONS_MAX).executor(Runnable::run).build();

    /**
     * An attempt to sign in.
     *
     * @param user {@code NAME}, or {@code TENANT/NAME}
     */
    public record Password(String user, String password, String address) {
        @Override
        public String toString() {
            return "Password[]";
        }
    }

    /**
     * An authorization code flow that has begun.
     *
     * @param url of the provider's page
     * @param secrets for the browser to keep until the callback
     */
    public record Flow(String url, String secrets) {}

    /**
     * The return of a browser from the provider.
     *
     * @param target the path and query of its request
     */
    public record Callback(String secrets, String target, String address) {
        @Override
        public String toString() {
            return "Callback[]";
        }
    }

    /** A statement of Cypher, such as {@code CREATE USER}. */
    public record UserCommand(Principal principal, SchemaRule.Command.ChangeUser command) {}

    public record UserPage(Principal principal, Optional<String> after) {}

    public SignIns(CellLink link, AccessTokens tokens) {
        this.link = link;
        this.tokens = tokens;
        this.salt = tokens.newSecret();
    }

    /**
     * A new session.
     *
     * @throws HedgerowException UNAUTHENTICATED; OVERLOADED
     */
    public AccessTokens.Session withPassword(Password attempt) {
        if (!checks.tryAcquire()) {
            throw HedgerowException.of(
                    Failure.OVERLOADED, "This server is checking too many passwords; try again");
        }
        try {
            return link.call(Cell.CONTROL, PASSWORD, attempt);
        } finally {
            checks.release();
        }
    }

    /**
     * The secret of a session that the connections of a pool share, so that its password is hashed
     * once. A wrong password drops it from the cache: otherwise guesses would meet no back-off.
     */
    public String shared(Password attempt) {
        String key =
                attempt.address() + " " + HexFormat.of().formatHex(Digests.sha256(attempt.user()));
        byte[] digest = Digests.sha256(salt + attempt.password());
        return locks.withLock(
                key,
                () -> {
                    Logon known = logons.getIfPresent(key);
                    if (known == null
                            || !MessageDigest.isEqual(known.digest(), digest)
                            || !tokens.isValid(known.secret())) {
                        logons.invalidate(key);
                        known = new Logon(digest, withPassword(attempt).secret());
                        logons.put(key, known);
                    }
                    return known.secret();
                });
    }

    public <Q, A> A call(Method<Q, A> method, Q request) {
        return link.call(Cell.CONTROL, method, request);
    }
}
