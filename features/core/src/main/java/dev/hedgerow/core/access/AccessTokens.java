package dev.hedgerow.core.access;

import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.database.host.Access;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.FairShare;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InlineThread;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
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
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.StreamSupport;

/**
 * Bearer tokens. The store contains only their SHA-256. A token has 256 random bits, so looking up
 * its hash reveals nothing to an attacker.
 */
public final class AccessTokens {
    /** The tenant of the first token, whose holder operates the server. */
    public static final String TENANT = Access.OPERATOR;

    /** The maximum validity that a request can specify. A token without a limit never expires. */
    public static final Duration VALID_MAX = Duration.ofDays(3650);

    private static final Subspace SERVICE = new Subspace(20, "service");
    private static final String SECRET = "hg_";
    private static final String ID = "to_";
    private static final int BYTES = 32;

    private static final int OWNED_MAX = 100;

    /** Callers with invented JWTs must not take all connections to the control cell. */
    private static final int VERIFICATIONS_MAX = 32;

    /** The control cell verifies a JWT, and stores a session under its hash. */
    public static final CellLink.Method<Jwt, Boolean> VERIFY =
            new CellLink.Method<>("session.verify", Jwt.class, Boolean.class);

    /** An access token of an identity provider, and the address from which it came. */
    public record Jwt(String text, String address) {
        @Override
        public String toString() {
            return "Jwt[]";
        }
    }

    /** A session with its secret. */
    public record Session(String secret, Instant expires) {
        /** Without the secret, so that it is in no message or log. */
        @Override
        public String toString() {
            return "Session[expires=%s]".formatted(expires);
        }
    }

    private final CellLink link;
    private final TokenCache rows;
    private final Sessions sessions;
    private final Policies policies = new Policies();
    private final AuditLog audit;
    private final Semaphore verifications = new Semaphore(VERIFICATIONS_MAX);

    private final Store store;
    private final Environment environment;
    private final Ids ids;

    /**
     * @param grace for which a server accepts cached tokens without the control cell
     */
    public AccessTokens(
            Store store, CellLink link, Duration grace, AuditLog audit, Environment environment) {
        this.link = link;
        this.audit = audit;
        this.rows = new TokenCache(store, link, grace, environment);
        this.store = store;
        this.environment = environment;
        this.ids = new Ids(environment);
        this.sessions = new Sessions(this, store, link, audit, environment);
    }

    public Sessions sessions() {
        return sessions;
    }

    /** Whether this cell stores the tokens of its fleet. */
    public boolean areHere() {
        return link.isControl();
    }

    /** Learns of revoked tokens. A server calls it with each heartbeat. */
    public void followRevocations() {
        rows.follow();
    }

    /** Tells all servers about revoked tokens, and returns those that have not confirmed it. */
    public List<String> confirmRevocations() {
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

    /** Accepts a token from the token file as the administrator's, if the store has no other. */
    public void admit(String secret) {
        var token =
                AccessToken.administrator(
                        newId(), TENANT, "the server", environment.clock().instant());
        store.transact(tx -> {
            tx.get(key(secret)).ifPresent(row -> remove(tx, AccessToken.decode(row.tuple())));
            put(tx, secret, token);
            return secret;
        });
    }

    /** Whether there is any token that is not suspended. */
    public boolean exist() {
        try (var snapshot = store.snapshot()) {
            return StreamSupport.stream(snapshot.stream(all()).spliterator(), false)
                    .anyMatch(row -> !Suspensions.isSuspended(row.fields()));
        }
    }

    /** Whether a secret is a JWT (RFC 7519), and neither a token nor a password. */
    public static boolean isJwt(String secret) {
        return secret.startsWith("eyJ") && secret.indexOf('.') > 0;
    }

    /** Whether a client means a secret as a token or JWT, where it could also send a password. */
    public static boolean isBearer(String secret) {
        return secret.startsWith(SECRET) || isJwt(secret);
    }

    /**
     * The holder of a token, session or JWT.
     *
     * @param address of the client
     * @throws HedgerowException UNAUTHENTICATED if it is unknown, has expired, or is for MCP;
     *     FORBIDDEN if it is limited to stored queries or a memory. So every port and route refuses
     *     those, unless it asks for {@link #anyCaller}.
     */
    public Principal caller(String secret, String address) {
        Principal principal = anyCaller(secret, address);
        if (principal.kind() == Principal.Kind.AGENT) {
            throw onlyForMcp();
        }
        Permissions.checkUnlimited(principal);
        return principal;
    }

    public static HedgerowException onlyForMcp() {
        return rejectedJwt(
                "This JWT was issued for the MCP audience, and is valid only for MCP requests");
    }

    /**
     * The same for one who may be an agent, or limited to stored queries or a memory.
     *
     * @throws HedgerowException UNAUTHENTICATED; UNAVAILABLE for a new JWT without its provider
     */
    public Principal anyCaller(String secret, String address) {
        byte[] hash = Digests.sha256(secret);
        Key key = SERVICE.key("access", hash);
        try {
            AccessToken token =
                    rows.token(key)
                            .or(() ->
                                    isJwt(secret) && verify(new Jwt(secret, address))
                                            ? rows.token(key)
                                            : Optional.empty())
                            .orElseThrow(() ->
                                    isJwt(secret)
                                            ? rejectedJwt(
                                                    "The session of this JWT has ended; sign in again")
                                            : unauthenticated(
                                                    "Unknown access token. Sign in again or ask for a token."
                                                            + " Administrators can send the content of the file 'token' in the server's data directory."
                                                            + " If the token of that file is revoked or lost, delete the file and restart the server, which writes a new one"));
            if (hasExpired(token)) {
                throw expired(
                        "The access token %s expired at %s; ask for another one"
                                .formatted(token.id(), token.expires().orElseThrow()),
                        isJwt(secret));
            }
            return principal(token, HexFormat.of().formatHex(hash), address);
        } catch (HedgerowException e) {
            if (e.failure() == Failure.UNAUTHENTICATED) {
                audit.count(
                        AuditLog.Subject.unknown(TENANT, address),
                        "present a token",
                        "",
                        AuditLog.Outcome.REFUSED);
            }
            throw e;
        }
    }

    /**
     * @param canRefresh whether drivers should get another one from their provider, and try again
     */
    static HedgerowException expired(String sentence, boolean canRefresh) {
        return HedgerowException.of(
                Failure.UNAUTHENTICATED,
                sentence,
                canRefresh ? Map.of("detail", "TokenExpired") : Map.of());
    }

    /** The context tells clients that the message explains why the JWT was rejected. */
    public static HedgerowException rejectedJwt(String sentence) {
        return HedgerowException.of(
                Failure.UNAUTHENTICATED, sentence, Reason.CREDENTIAL.with("jwt"));
    }

    static HedgerowException unauthenticated(String sentence) {
        return HedgerowException.of(Failure.UNAUTHENTICATED, sentence);
    }

    public boolean exists(Reader reader, String secret) {
        return reader.get(key(secret)).isPresent();
    }

    public boolean isValid(String secret) {
        return rows.get(key(secret))
                .filter(row -> NamedFields.of(row).unknownRestriction().isEmpty())
                .map(AccessToken::decode)
                .filter(token -> !hasExpired(token))
                .isPresent();
    }

    private boolean verify(Jwt jwt) {
        InlineThread.offload();
        if (!verifications.tryAcquire()) {
            throw HedgerowException.of(
                    Failure.OVERLOADED, "This server is checking too many new JWTs; try again");
        }
        try {
            return link.call(Cell.CONTROL, VERIFY, jwt);
        } finally {
            verifications.release();
        }
    }

    private boolean hasExpired(AccessToken token) {
        return token.expires()
                .filter(end -> !environment.clock().instant().isBefore(end))
                .isPresent();
    }

    private List<Grant> grants(Function<Key, Optional<Tuple>> read, AccessToken token) {
        return token.owner()
                .map(user ->
                        token.kind() == Principal.Kind.DELEGATE
                                ? grantsOf(read, token.tenant(), user.name()).orElse(List.of())
                                : policies.grants(read, token.tenant(), user.name(), user.groups()))
                .orElseGet(() -> List.of(token.grant()));
    }

    private Optional<List<Grant>> grantsOf(
            Function<Key, Optional<Tuple>> read, String tenant, String name) {
        return read.apply(Users.key(tenant, name))
                .map(row -> {
                    Users.User user = Users.decode(row);
                    return user.isDisabled() || Suspensions.isSuspended(NamedFields.of(row))
                            ? List.of()
                            : policies.grants(
                                    read,
                                    tenant,
                                    name,
                                    user.groupsAt(environment.clock().instant()));
                });
    }

    private Principal principal(AccessToken token, String hash, String address) {
        boolean isOwned = token.owner().isPresent();
        return new Principal(
                FairShare.account(
                        token.tenant(),
                        token.owner().map(AccessToken.Owner::id).orElse(token.account())),
                token.actor(),
                token.tenant(),
                grants(rows::get, token),
                isOwned && token.kind() != Principal.Kind.PERSON
                        ? Optional.of(token.grant())
                        : Optional.empty(),
                Optional.empty(),
                new Principal.Credential(
                        token.kind(),
                        token.id(),
                        token.account(),
                        hash,
                        token.owner().map(AccessToken.Owner::id),
                        address,
                        token.scope().memoryOnly(),
                        token.scope().memoryScope()));
    }

    /** The holder of a token, to ask what it may do; empty if the token has expired. */
    public Optional<Principal> standIn(AccessToken token) {
        return hasExpired(token) ? Optional.empty() : Optional.of(principal(token, "", ""));
    }

    /** A user with the grants of now, to ask what that user may do; empty if there is none. */
    public Optional<Principal> standIn(String tenant, String user) {
        return standIn(rows::get, tenant, user);
    }

    /** Whether the user can sign in, and administers all graphs of the tenant. */
    public boolean administers(Reader now, String tenant, String user) {
        return standIn(reading(now), tenant, user)
                .filter(each -> Authorizer.allowsInTenant(each, Privilege.ADMINISTER))
                .isPresent();
    }

    /** Whether the token is valid, and administers all graphs of its tenant. */
    public boolean administers(Reader now, AccessToken token) {
        return token.right() == AccessLevel.ADMINISTER
                && token.scope().equals(AccessToken.Scope.TENANT)
                && !hasExpired(token)
                && row(now, token.tenant(), token.id())
                        .filter(row -> NamedFields.of(row).unknownRestriction().isEmpty())
                        .isPresent();
    }

    /**
     * Called after a transaction has removed an administrator.
     *
     * @param refusal what cannot be done, and how to do it on purpose
     * @throws HedgerowException WRONG_STATE if no token or user is left to administer the tenant
     *     for a day
     */
    public void requireAdministrator(Transaction tx, String tenant, String refusal) {
        Instant tomorrow = environment.clock().instant().plus(Duration.ofDays(1));
        for (Reader.Entry index : tx.stream(KeyRange.prefix(SERVICE, Tuple.of("token", tenant)))) {
            if (find(tx, tenant, index.key().tuple().string(2))
                    .filter(token -> administers(tx, token))
                    .filter(token -> token.expires().stream().allMatch(tomorrow::isBefore))
                    .isPresent()) {
                return;
            }
        }
        for (Reader.Entry user : tx.stream(KeyRange.prefix(SERVICE, Tuple.of("user", tenant)))) {
            if (administers(tx, tenant, user.key().tuple().string(2))) {
                return;
            }
        }
        throw HedgerowException.of(
                Failure.WRONG_STATE,
                refusal
                        + ". First create another administrator, as in 'hedgerow token create NAME --right administer --ownerless'");
    }

    private Optional<Principal> standIn(
            Function<Key, Optional<Tuple>> read, String tenant, String user) {
        return grantsOf(read, tenant, user)
                .map(grants ->
                        new Principal(
                                user,
                                user,
                                tenant,
                                grants,
                                Optional.empty(),
                                Optional.empty(),
                                new Principal.Credential(
                                        Principal.Kind.PERSON,
                                        "",
                                        "",
                                        "",
                                        Optional.of(""),
                                        "",
                                        false,
                                        Optional.empty())));
    }

    Policy policy(String tenant) {
        return policies.present(rows::get, tenant);
    }

    /** The token or session of a caller. */
    public Optional<AccessToken> of(Principal principal) {
        return rows.token(key(principal));
    }

    /**
     * For streams and transactions, which last long after their request was authenticated.
     *
     * @throws HedgerowException UNAUTHENTICATED if the caller's token was revoked or has expired
     *     since; FORBIDDEN if the caller has lost a grant
     */
    public void requireValid(Reader now, Principal principal) {
        var read = reading(now);
        Permissions.requireGrants(
                principal,
                rows.token(now, key(principal))
                        .filter(each -> !hasExpired(each))
                        .map(token -> grants(read, token)));
    }

    /**
     * The same for the transaction that ends a request, which may outlast a JWT. The session of an
     * expired one is deleted, so then its user counts.
     */
    public void requireNotRevoked(Reader now, Principal principal) {
        if (principal.kind() == Principal.Kind.SERVER) {
            return;
        }
        var read = reading(now);
        boolean isSession = principal.kind().isSession();
        String tenant = principal.tenant();
        String name = Principal.person(principal.actor());
        Permissions.requireGrants(
                principal,
                rows.token(now, key(principal))
                        .filter(token -> isSession || !hasExpired(token))
                        .map(token -> grants(read, token))
                        .or(() ->
                                read.apply(Users.key(tenant, name))
                                        .map(Users::decode)
                                        .filter(user ->
                                                isSession && Users.hasProvider(read, tenant, user))
                                        .flatMap(_ -> grantsOf(read, tenant, name))));
    }

    private Function<Key, Optional<Tuple>> reading(Reader now) {
        return areHere() ? key -> now.get(key).map(Reader.Entry::tuple) : rows::get;
    }

    /** Whether {@link #requireValid} passes, or cannot tell now. */
    public boolean isValid(Principal principal) {
        try (var now = store.snapshot()) {
            requireValid(now, principal);
            return true;
        } catch (HedgerowException e) {
            return e.failure().kind() != Failure.Kind.NOT_ALLOWED;
        }
    }

    private static Key key(Principal principal) {
        return SERVICE.key("access", HexFormat.of().parseHex(principal.credential().hash()));
    }

    /** Ends all sessions and tokens of a user. */
    public void endAll(Transaction tx, String tenant, String user) {
        sessions.endOf(tx, tenant, user, 0);
        sessions.endOf(tx, tenant, Sessions.agentsOf(user), 0);
        owned(tx, tenant, user).forEach(each -> remove(tx, each));
    }

    /** The tokens of a user, in the order of creation. */
    public List<AccessToken> owned(Reader reader, String tenant, String user) {
        return reader
                .scan(
                        KeyRange.prefix(SERVICE, Tuple.of("owned", tenant, user)),
                        OWNED_MAX,
                        Reader.Direction.ASCENDING)
                .stream()
                .flatMap(row -> find(reader, tenant, row.key().tuple().string(3)).stream())
                .toList();
    }

    /** Whether the commits of a token could pass for those of a user with this name. */
    public boolean hasActor(Reader reader, String tenant, String name) {
        return StreamSupport.stream(
                        reader.stream(KeyRange.prefix(SERVICE, Tuple.of("token", tenant)))
                                .spliterator(),
                        false)
                .flatMap(row -> reader.get(SERVICE.key("access", row.tuple().bytes(0))).stream())
                .anyMatch(row ->
                        Principal.person(AccessToken.decode(row.tuple()).actor())
                                .equalsIgnoreCase(name));
    }

    public String newSecret() {
        var secret = new byte[BYTES];
        environment.random().nextBytes(secret);
        return SECRET + HexFormat.of().formatHex(secret);
    }

    public String newId() {
        return ID + ids.body();
    }

    public void put(Transaction tx, String secret, AccessToken token) {
        token.owner()
                .ifPresent(user -> {
                    List<AccessToken> owned = owned(tx, token.tenant(), user.id());
                    owned.stream().filter(this::hasExpired).forEach(each -> remove(tx, each));
                    if (owned.stream().filter(each -> !hasExpired(each)).count() >= OWNED_MAX) {
                        throw HedgerowException.of(
                                Failure.LIMIT_EXCEEDED,
                                "The user has reached the limit of %d tokens: revoke one"
                                        .formatted(OWNED_MAX));
                    }
                    tx.put(SERVICE.key("owned", token.tenant(), user.id(), token.id()), Tuple.of());
                });
        byte[] hash = Digests.sha256(secret);
        tx.put(SERVICE.key("access", hash), token.encode());
        tx.put(byId(token.tenant(), token.id()), Tuple.of(hash));
    }

    /** The tenant's tokens after the id, in the order of creation. */
    public List<AccessToken> list(String tenant, Optional<String> after, int limit) {
        KeyRange all = KeyRange.prefix(SERVICE, Tuple.of("token", tenant));
        KeyRange rest = after.map(id -> all.after(byId(tenant, id))).orElse(all);
        try (var now = store.snapshot()) {
            return now.scan(rest, limit, Reader.Direction.ASCENDING).stream()
                    .map(entry -> SERVICE.key("access", entry.tuple().bytes(0)))
                    .flatMap(key -> now.get(key).stream())
                    .map(entry -> AccessToken.decode(entry.tuple()))
                    .toList();
        }
    }

    public Optional<AccessToken> find(Reader reader, String tenant, String id) {
        return row(reader, tenant, id).map(AccessToken::decode);
    }

    static Optional<Tuple> row(Reader reader, String tenant, String id) {
        return reader.get(byId(tenant, id))
                .flatMap(entry -> reader.get(SERVICE.key("access", entry.tuple().bytes(0))))
                .map(Reader.Entry::tuple);
    }

    /**
     * Makes the tokens and sessions that name a replaced graph name its successor instead. It
     * conflicts with concurrent revocations, so it revives none.
     */
    public static void transfer(
            Transaction tx, String tenant, GraphId replaced, GraphId successor) {
        for (Reader.Entry index : tx.stream(KeyRange.prefix(SERVICE, Tuple.of("token", tenant)))) {
            if (transfer(tx, index, replaced, successor)) {
                String token = index.key().tuple().string(2);
                tx.stream(KeyRange.prefix(SERVICE, Tuple.of("session", tenant, token)))
                        .forEach(session -> transfer(tx, session, replaced, successor));
            }
        }
    }

    /** The index is read with a conflict, so the row of each unrelated token need not be. */
    private static boolean transfer(
            Transaction tx, Reader.Entry index, GraphId replaced, GraphId successor) {
        Key key = SERVICE.key("access", index.tuple().bytes(0));
        Optional<Tuple> next =
                tx.snapshot()
                        .get(key)
                        .flatMap(row -> AccessToken.transferred(row.fields(), replaced, successor));
        next.ifPresent(token -> {
            var _ = tx.get(key);
            TokenCache.replace(tx, key, token);
        });
        return next.isPresent();
    }

    /** Revokes the token, and ends its sessions. */
    public void remove(Transaction tx, AccessToken token) {
        sessions.endOf(tx, token.tenant(), token.id(), 0);
        token.owner()
                .ifPresent(user ->
                        tx.delete(SERVICE.key("owned", token.tenant(), user.id(), token.id())));
        Key id = byId(token.tenant(), token.id());
        tx.get(id)
                .ifPresent(entry ->
                        TokenCache.revoke(tx, SERVICE.key("access", entry.tuple().bytes(0))));
        tx.delete(id);
    }

    private static KeyRange all() {
        return KeyRange.prefix(SERVICE, Tuple.of("access"));
    }

    static Key key(String secret) {
        return SERVICE.key("access", Digests.sha256(secret));
    }

    private static Key byId(String tenant, String id) {
        return SERVICE.key("token", tenant, id);
    }
}
