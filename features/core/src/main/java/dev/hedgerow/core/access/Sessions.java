package dev.hedgerow.core.access;

import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.core.access.AccessTokens.Session;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A session is the token of a browser, a password or a JWT. It ends with the token or user from
 * which it is derived. Lists of tokens do not contain it.
 */
public final class Sessions {
    private static final Subspace SERVICE = new Subspace(20, "service");
    private static final Duration SESSION_MAX = Duration.ofDays(7);

    /** Sessions of one token or user. A further one ends the oldest. */
    private static final int SESSIONS_MAX = 100;

    private static final CellLink.Method<Principal, Session> BEGIN =
            new CellLink.Method<>("session.begin", Principal.class, Session.class);

    private static final CellLink.Method<String, Boolean> END =
            new CellLink.Method<>("session.end", String.class, Boolean.class);

    private final AccessTokens tokens;
    private final Store store;
    private final CellLink link;
    private final AuditLog audit;
    private final Environment environment;
    private final OneTimeCodes codes;

    Sessions(
            AccessTokens tokens,
            Store store,
            CellLink link,
            AuditLog audit,
            Environment environment) {
        this.tokens = tokens;
        this.codes = new OneTimeCodes(environment);
        this.store = store;
        this.link = link;
        this.audit = audit;
        this.environment = environment;
        if (link.isControl()) {
            link.serve(BEGIN, this::storeSession);
            link.serve(END, this::deleteSession);
        }
    }

    /** The codes of sign-in links. */
    public OneTimeCodes codes() {
        return codes;
    }

    /**
     * Begins a session with the rights of the caller's token.
     *
     * @throws HedgerowException UNAUTHENTICATED if the token was revoked meanwhile, or is itself a
     *     session
     */
    public Session begin(Principal principal) {
        return link.call(Cell.CONTROL, BEGIN, principal);
    }

    private Session storeSession(Principal principal) {
        String secret = tokens.newSecret();
        Instant now = environment.clock().instant();
        return store.transact(tx -> {
            AccessToken token =
                    AccessTokens.row(tx, principal.tenant(), principal.credential().id())
                            .map(AccessToken::decodeForUse)
                            .orElseThrow(() ->
                                    AccessTokens.unauthenticated(
                                            "Cannot start a session: %s is not a valid access token"
                                                    .formatted(principal.credential().id())));
            Instant latest = now.plus(SESSION_MAX);
            Instant expires = token.expires().filter(latest::isAfter).orElse(latest);
            put(
                    tx,
                    secret,
                    token.id(),
                    new AccessToken(
                            tokens.newId(),
                            token.name(),
                            token.tenant(),
                            token.right(),
                            token.scope(),
                            token.actor(),
                            now,
                            Optional.of(expires),
                            token.account(),
                            token.owner()));
            audit.count(AuditLog.Subject.of(principal), "sign in", "", AuditLog.Outcome.DONE);
            return new Session(secret, expires);
        });
    }

    /**
     * @param parent the id of the token or user with which it ends
     */
    public void put(Transaction tx, String secret, String parent, AccessToken session) {
        endOf(tx, session.tenant(), parent, SESSIONS_MAX - 1);
        byte[] hash = Digests.sha256(secret);
        tx.put(SERVICE.key("access", hash), session.encode());
        tx.put(
                SERVICE.key("session", session.tenant(), parent, session.id()),
                Tuple.of(hash, session.expires().orElseThrow().toEpochMilli()));
    }

    /** The parent of the sessions of a user's agents, which must not displace the user's own. */
    public static String agentsOf(String user) {
        return user + "/agents";
    }

    /** Ends the expired sessions of a token or user, and the oldest ones beyond a number. */
    public void endOf(Transaction tx, String tenant, String parent, int keep) {
        int kept = 0;
        for (Reader.Entry entry :
                tx.scan(
                        KeyRange.prefix(SERVICE, Tuple.of("session", tenant, parent)),
                        SESSIONS_MAX,
                        Reader.Direction.DESCENDING)) {
            Key row = SERVICE.key("access", entry.tuple().bytes(0));
            if (entry.tuple().number(1) <= store.expiryTime().toEpochMilli()) {
                // the copies in caches have expired too
                tx.delete(row);
                tx.delete(entry.key());
            } else if (++kept > keep) {
                TokenCache.revoke(tx, row);
                tx.delete(entry.key());
            }
        }
    }

    /** Ends the sessions of all tenants. */
    public void endAll() {
        KeyRange all = KeyRange.prefix(SERVICE, Tuple.of("session"));
        int ended;
        do {
            ended =
                    store.transact(tx -> {
                        List<Reader.Entry> page =
                                tx.scan(all, SESSIONS_MAX, Reader.Direction.ASCENDING);
                        for (Reader.Entry entry : page) {
                            TokenCache.revoke(tx, SERVICE.key("access", entry.tuple().bytes(0)));
                            tx.delete(entry.key());
                        }
                        return page.size();
                    });
        } while (ended == SESSIONS_MAX);
    }

    /** Ends a session. Other tokens stay valid. */
    public void end(String secret) {
        if (link.call(Cell.CONTROL, END, secret)) {
            tokens.followRevocations();
        }
    }

    private boolean deleteSession(String secret) {
        return store.transact(tx -> {
            Optional<AccessToken> session =
                    tx.get(AccessTokens.key(secret))
                            .map(entry -> AccessToken.decode(entry.tuple()))
                            .filter(token -> tokens.find(tx, token.tenant(), token.id()).isEmpty());
            session.ifPresent(_ -> TokenCache.revoke(tx, AccessTokens.key(secret)));
            return session.isPresent();
        });
    }

    /**
     * Revokes the tokens, sessions, passwords and access keys of all tenants. The server does not
     * serve yet.
     */
    public static void revokeAll(Store store) {
        for (String kind : List.of("access", "token", "session", "owned", "password", "key")) {
            Suspensions.forEach(store, kind, (tx, row) -> tx.delete(row.key()));
        }
    }
}
