package dev.hedgerow.core;

import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.core.Principal.Scope;
import dev.hedgerow.database.host.Access;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Bearer tokens. The store contains only their SHA-256. A token has 256 random bits, so looking up
 * its hash reveals nothing to an attacker.
 *
 * <p>A session is a token for a browser, with the rights of another token. It ends when that token
 * is revoked or expires, at most after a week. Lists of tokens do not contain it.
 */
public final class AccessTokens {
    /** The tenant of the first token, whose holder operates the node. */
    public static final String TENANT = Access.OPERATOR;

    private static final Subspace SERVICE = new Subspace(20, "service");
    private static final String SECRET = "hg_";
    private static final String ID = "to_";
    private static final int BYTES = 32;
    private static final int REVOKED_AT_ONCE = 1_000;
    private static final Duration SESSION_MAX = Duration.ofDays(7);

    /** Sessions of one token. A further one ends the oldest. */
    private static final int SESSIONS_MAX = 100;

    /**
     * An access token without its secret.
     *
     * @param id {@code to_…}, identifies the token and is not a secret
     * @param actor the name in commits and operations
     * @param issuer the actor who created it
     * @param expires the end of its validity; empty for unlimited
     */
    public record AccessToken(
            String id,
            String actor,
            String tenant,
            AccessLevel right,
            Scope scope,
            String issuer,
            Instant created,
            Optional<Instant> expires) {}

    /** A session with its secret. */
    public record Session(String secret, Instant expires) {
        /** Without the secret, so that it is in no message or log. */
        @Override
        public String toString() {
            return "Session[expires=%s]".formatted(expires);
        }
    }

    /** The row of a session has the id of its token after the fields of a token. */
    private static final int TOKEN_FIELDS = 11;

    private static final CellLink.Method<Principal, Session> BEGIN =
            new CellLink.Method<>("session.begin", Principal.class, Session.class);
    private static final CellLink.Method<String, Boolean> END =
            new CellLink.Method<>("session.end", String.class, Boolean.class);

    private final CellLink link;
    private final TokenCache rows;

    private final Store store;
    private final Environment environment;
    private final Ids ids;

    /**
     * @param grace for which a node accepts cached tokens without the control cell
     */
    public AccessTokens(Store store, CellLink link, Duration grace, Environment environment) {
        this.link = link;
        this.rows = new TokenCache(store, link, grace, environment);
        this.store = store;
        this.environment = environment;
        this.ids = new Ids(environment);
        if (link.isControl()) {
            link.serve(BEGIN, this::storeSession);
            link.serve(END, this::deleteSession);
        }
    }

    /** Whether this cell stores the tokens of its fleet. */
    public boolean areHere() {
        return link.isControl();
    }

    /** Learns of revoked tokens. A node calls it with each heartbeat. */
    public void followRevocations() {
        rows.follow();
    }

    /** Tells all nodes about revoked tokens, and returns those that have not confirmed it. */
    List<String> confirmRevocations() {
        return rows.confirm();
    }

    /** Makes other cells forget the tokens that a restore has lost. */
    public static void invalidateCaches(Transaction tx) {
        TokenCache.invalidate(tx);
    }

    /** Creates the administrator's token. It cannot be read again. */
    public String issueAdministrator() {
        String secret = newSecret();
        admit(secret);
        return secret;
    }

    /**
     * Accepts a token from the token file as the administrator's, if the store does not have it.
     */
    public void admit(String secret) {
        AccessToken token =
                new AccessToken(
                        newId(),
                        "admin",
                        TENANT,
                        AccessLevel.ADMINISTER,
                        Scope.TENANT,
                        "the node",
                        environment.clock().instant(),
                        Optional.empty());
        store.transact(tx -> {
            put(tx, secret, token);
            return secret;
        });
    }

    /** Revokes the tokens, sessions and access keys of all tenants. The node does not serve yet. */
    public static void revokeAll(Store store) {
        for (String kind : List.of("access", "token", "session", "key")) {
            KeyRange rows = KeyRange.prefix(SERVICE, Tuple.of(kind));
            int deleted;
            do {
                deleted =
                        store.transact(tx -> {
                            List<Reader.Entry> page =
                                    tx.scan(rows, REVOKED_AT_ONCE, Reader.Direction.ASCENDING);
                            page.forEach(row -> tx.delete(row.key()));
                            return page.size();
                        });
            } while (deleted == REVOKED_AT_ONCE);
        }
    }

    /** Whether there is any valid token. */
    public boolean exist() {
        try (var snapshot = store.snapshot()) {
            return !snapshot.scan(all(), 1, Reader.Direction.ASCENDING).isEmpty();
        }
    }

    /**
     * The holder of the token.
     *
     * @throws HedgerowException UNAUTHENTICATED if the token is unknown or has expired; FORBIDDEN
     *     if it is limited to stored queries. So every port and route refuses such a token, unless
     *     it asks for {@link #anyCaller}.
     */
    public Principal caller(String secret) {
        Principal principal = anyCaller(secret);
        if (principal.scope().queries().isPresent()) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The token of %s can only run its stored queries, over REST or MCP; 'hedgerow token self' names them"
                            .formatted(principal.actor()),
                    Map.of(
                            "actor",
                            principal.actor(),
                            "needs",
                            "a token that is not limited to queries"));
        }
        return principal;
    }

    /**
     * The holder of the token, who may be limited to stored queries.
     *
     * @throws HedgerowException UNAUTHENTICATED if the token is unknown or has expired
     */
    public Principal anyCaller(String secret) {
        Optional<Tuple> row = rows.get(key(secret));
        AccessToken token =
                row.map(AccessTokens::decode)
                        .orElseThrow(() ->
                                HedgerowException.of(
                                        Failure.UNAUTHENTICATED,
                                        "The access token is not known here; send the one in the"
                                                + " node's data directory, or ask for one"));
        token.expires()
                .filter(end -> !environment.clock().instant().isBefore(end))
                .ifPresent(end -> {
                    throw HedgerowException.of(
                            Failure.UNAUTHENTICATED,
                            "The access token %s expired at %s; ask for another one"
                                    .formatted(token.id(), end));
                });
        Tuple fields = row.orElseThrow();
        if (!areHere() && fields.size() == TOKEN_FIELDS) {
            // requireValid must find it without the control cell
            var _ = rows.get(byId(token.tenant(), token.id()));
        }
        return new Principal(
                token.id(),
                fields.size() > TOKEN_FIELDS ? fields.string(TOKEN_FIELDS) : token.id(),
                token.actor(),
                token.tenant(),
                token.right(),
                token.scope());
    }

    /**
     * For work that commits long after its request was authenticated.
     *
     * @throws HedgerowException UNAUTHENTICATED if the caller's token was revoked or has expired
     *     since
     */
    void requireValid(Reader now, Principal principal) {
        Function<Key, Optional<Tuple>> read =
                areHere() ? key -> now.get(key).map(Reader.Entry::tuple) : rows::get;
        if (read.apply(byId(principal.tenant(), principal.account()))
                .flatMap(hash -> read.apply(SERVICE.key("access", hash.bytes(0))))
                .map(AccessTokens::decode)
                .filter(token ->
                        token.expires().map(environment.clock().instant()::isBefore).orElse(true))
                .isEmpty()) {
            throw HedgerowException.of(
                    Failure.UNAUTHENTICATED,
                    "The access token %s was revoked or has expired; ask for another one"
                            .formatted(principal.account()));
        }
    }

    /**
     * Begins a session with the rights of the caller's token.
     *
     * @throws HedgerowException UNAUTHENTICATED if the token was revoked meanwhile, or is itself a
     *     session
     */
    public Session beginSession(Principal principal) {
        return link.call(Cell.CONTROL, BEGIN, principal);
    }

    private Session storeSession(Principal principal) {
        String secret = newSecret();
        Instant now = environment.clock().instant();
        return store.transact(tx -> {
            AccessToken token =
                    find(tx, principal.tenant(), principal.token())
                            .orElseThrow(() ->
                                    HedgerowException.of(
                                            Failure.UNAUTHENTICATED,
                                            "A session begins with an access token, and %s is none"
                                                    .formatted(principal.token())));
            endSessions(tx, token, SESSIONS_MAX - 1, store.expiryTime());
            Instant latest = now.plus(SESSION_MAX);
            Instant expires = token.expires().filter(latest::isAfter).orElse(latest);
            AccessToken session =
                    new AccessToken(
                            newId(),
                            token.actor(),
                            token.tenant(),
                            token.right(),
                            token.scope(),
                            token.actor(),
                            now,
                            Optional.of(expires));
            byte[] hash = Digests.sha256(secret);
            tx.put(SERVICE.key("access", hash), encode(session).with(token.id()));
            tx.put(
                    SERVICE.key("session", token.tenant(), token.id(), session.id()),
                    Tuple.of(hash, expires.toEpochMilli()));
            return new Session(secret, expires);
        });
    }

    /** Ends a session. Other tokens stay valid. */
    public void endSession(String secret) {
        if (link.call(Cell.CONTROL, END, secret)) {
            rows.follow();
        }
    }

    private boolean deleteSession(String secret) {
        return store.transact(tx -> {
            Optional<AccessToken> session =
                    tx.get(key(secret))
                            .map(entry -> decode(entry.tuple()))
                            .filter(token -> find(tx, token.tenant(), token.id()).isEmpty());
            session.ifPresent(_ -> TokenCache.revoke(tx, key(secret)));
            return session.isPresent();
        });
    }

    /** Ends the expired sessions of a token, and the oldest ones beyond a number. */
    private static void endSessions(Transaction tx, AccessToken token, int keep, Instant now) {
        KeyRange all = KeyRange.prefix(SERVICE, Tuple.of("session", token.tenant(), token.id()));
        List<Reader.Entry> sessions = tx.scan(all, SESSIONS_MAX, Reader.Direction.DESCENDING);
        for (int i = 0; i < sessions.size(); i++) {
            Tuple row = sessions.get(i).tuple();
            if (i >= keep || row.number(1) <= now.toEpochMilli()) {
                TokenCache.revoke(tx, SERVICE.key("access", row.bytes(0)));
                tx.delete(sessions.get(i).key());
            }
        }
    }

    String newSecret() {
        var secret = new byte[BYTES];
        environment.random().nextBytes(secret);
        return SECRET + HexFormat.of().formatHex(secret);
    }

    String newId() {
        return ID + ids.body();
    }

    void put(Transaction tx, String secret, AccessToken token) {
        byte[] hash = Digests.sha256(secret);
        tx.put(SERVICE.key("access", hash), encode(token));
        tx.put(byId(token.tenant(), token.id()), Tuple.of(hash));
    }

    /** The tenant's tokens after the id, in the order of creation. */
    List<AccessToken> list(String tenant, Optional<String> after, int limit) {
        KeyRange all = KeyRange.prefix(SERVICE, Tuple.of("token", tenant));
        KeyRange rest = after.map(id -> all.after(byId(tenant, id))).orElse(all);
        try (var now = store.snapshot()) {
            return now.scan(rest, limit, Reader.Direction.ASCENDING).stream()
                    .map(entry -> SERVICE.key("access", entry.tuple().bytes(0)))
                    .flatMap(key -> now.get(key).stream())
                    .map(entry -> decode(entry.tuple()))
                    .toList();
        }
    }

    Optional<AccessToken> find(Reader reader, String tenant, String id) {
        return reader.get(byId(tenant, id))
                .flatMap(entry -> reader.get(SERVICE.key("access", entry.tuple().bytes(0))))
                .map(entry -> decode(entry.tuple()));
    }

    /** Revokes the token, and ends its sessions. */
    void remove(Transaction tx, AccessToken token) {
        endSessions(tx, token, 0, token.created());
        Key id = byId(token.tenant(), token.id());
        tx.get(id)
                .ifPresent(entry ->
                        TokenCache.revoke(tx, SERVICE.key("access", entry.tuple().bytes(0))));
        TokenCache.revoke(tx, id);
    }

    private static KeyRange all() {
        return KeyRange.prefix(SERVICE, Tuple.of("access"));
    }

    private static Key key(String secret) {
        return SERVICE.key("access", Digests.sha256(secret));
    }

    private static Key byId(String tenant, String id) {
        return SERVICE.key("token", tenant, id);
    }

    private static Tuple encode(AccessToken token) {
        return Tuple.of(
                token.id(),
                token.actor(),
                token.tenant(),
                token.right().name(),
                token.issuer(),
                token.created().toEpochMilli(),
                token.expires().map(Instant::toEpochMilli).orElse(null),
                token.scope().graphs().map(AccessTokens::encode).orElse(null),
                token.scope().branches().orElse(null),
                token.scope().queries().map(names -> Tuple.of(names.toArray())).orElse(null),
                Tuple.of(token.scope().patterns().toArray()));
    }

    private static Tuple encode(NavigableSet<GraphId> graphs) {
        return Tuple.of(graphs.stream().map(GraphId::value).toArray());
    }

    private static AccessToken decode(Tuple row) {
        var scope =
                new Scope(
                        row.isNull(7)
                                ? Optional.empty()
                                : Optional.of(set(row.tuple(7), GraphId::new)),
                        List.copyOf(set(row.tuple(10), pattern -> pattern)),
                        row.isNull(8) ? Optional.empty() : Optional.of(row.string(8)),
                        row.isNull(9)
                                ? Optional.empty()
                                : Optional.of(set(row.tuple(9), name -> name)));
        return new AccessToken(
                row.string(0),
                row.string(1),
                row.string(2),
                AccessLevel.valueOf(row.string(3)),
                scope,
                row.string(4),
                Instant.ofEpochMilli(row.number(5)),
                row.isNull(6)
                        ? Optional.empty()
                        : Optional.of(Instant.ofEpochMilli(row.number(6))));
    }

    private static <T> NavigableSet<T> set(Tuple texts, Function<String, T> element) {
        var set = new TreeSet<T>();
        for (int i = 0; i < texts.size(); i++) {
            set.add(element.apply(texts.string(i)));
        }
        return set;
    }
}
