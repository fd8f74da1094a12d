package dev.hedgerow.access;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.AccessLevel;
import dev.hedgerow.core.access.AccessToken;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.AuditLog;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Sessions;
import dev.hedgerow.core.access.Suspensions;
import dev.hedgerow.core.access.Users;
import dev.hedgerow.core.access.Users.User;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** What all ways to sign in share: the creation of users, and their sessions. */
final class Accounts {
    static final Subspace SERVICE = new Subspace(20, "service");

    /** Of a session for a password or a browser. */
    static final Duration SESSION = Duration.ofHours(12);

    private static final int USERS_MAX = 100_000;
    private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9._-]{0,63}");

    /** The server's own actors, its branches and their beginnings. */
    private static final Set<String> RESERVED =
            Set.of("admin", "agent", "source", "import", "undo", "main");

    private final Core core;
    private final Passwords passwords;
    private final Throttle throttle;

    Accounts(Core core, int passwordIterations) {
        this.core = core;
        this.passwords = new Passwords(passwordIterations, core.environment());
        this.throttle = new Throttle(core.environment().clock());
    }

    Passwords passwords() {
        return passwords;
    }

    Instant now() {
        return core.environment().clock().instant();
    }

    static Key password(String user) {
        return SERVICE.key("password", user);
    }

    /** The time of the deletion of a user. */
    static Key deleted(String user) {
        return SERVICE.key("user-deleted", user);
    }

    static Key hasPasswords(String tenant) {
        return SERVICE.key("has-passwords", tenant);
    }

    static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    boolean isFree(Transaction tx, String tenant, String name) {
        return !RESERVED.contains(name)
                && !Users.isTaken(tx, tenant, name)
                && !core.accessTokens().hasActor(tx, tenant, name);
    }

    User create(
            Transaction tx,
            String tenant,
            String name,
            Optional<String> issuer,
            Instant notBefore) {
        if (!isName(name)) {
            throw Call.invalid(
                    "A user name must be 1 to 64 characters from a-z, 0-9, '.', '_' and '-', and begin with"
                            + " a letter or digit");
        }
        if (!isFree(tx, tenant, name)) {
            throw HedgerowException.of(
                    Failure.ALREADY_EXISTS,
                    "The name '%s' is already used by a user, a deleted user or a token: choose another one"
                            .formatted(name));
        }
        Key count = SERVICE.key("users", tenant);
        if (tx.snapshot().get(count).map(Transaction::counter).orElse(0L) >= USERS_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "Cannot create the user: the tenant has reached its limit of %,d users, including deleted ones"
                            .formatted(USERS_MAX));
        }
        tx.add(count, 1);
        var user =
                new User(
                        "us_" + new Ids(core.environment()).body(),
                        name,
                        issuer,
                        List.of(),
                        now(),
                        Optional.empty(),
                        false,
                        notBefore);
        Users.put(tx, tenant, user);
        return user;
    }

    /**
     * Checks a password, and returns its row, which the transaction of its use must compare.
     *
     * @throws HedgerowException UNAUTHENTICATED
     */
    Tuple verify(String tenant, String name, String password, String address) {
        Optional<User> user;
        Optional<Tuple> stored;
        try (var now = core.store().snapshot()) {
            user =
                    isName(name) && isName(tenant)
                            ? Users.find(now, tenant, name)
                            : Optional.empty();
            stored =
                    user.filter(each -> !each.isDisabled())
                            .flatMap(each -> now.get(password(each.id())))
                            .map(Reader.Entry::tuple);
        }
        String key = "%.64s/%.64s".formatted(tenant, name);
        try {
            if (!throttle.attempt(key, address, () -> passwords.matches(stored, password))) {
                throw wrong();
            }
        } catch (HedgerowException e) {
            // a name that is no user's can be a password in the wrong field
            core.audit()
                    .count(
                            new AuditLog.Subject(
                                    user.isPresent() ? tenant : AccessTokens.TENANT,
                                    user.map(User::id).orElse(""),
                                    "",
                                    "",
                                    address),
                            "sign in",
                            "",
                            AuditLog.Outcome.REFUSED);
            throw e.failure() == Failure.UNAUTHENTICATED ? withCredential(e) : e;
        }

        return stored.orElseThrow();
    }

    /** The user whose password is still the one that was verified. */
    static User unchanged(Transaction tx, String tenant, String name, Tuple verified) {
        return Users.find(tx, tenant, name)
                .filter(user ->
                        !user.isDisabled()
                                && tx.get(password(user.id()))
                                        .filter(row ->
                                                Arrays.equals(row.value(), verified.encode()))
                                        .isPresent())
                .orElseThrow(Accounts::wrong);
    }

    private static HedgerowException wrong() {
        return withCredential(
                HedgerowException.of(
                        Failure.UNAUTHENTICATED,
                        "The user name or the password is wrong",
                        Reason.WRONG_PASSWORD.with("mismatch")));
    }

    /** Marks a failed password check, so that clients can tell it from an expired session. */
    private static HedgerowException withCredential(HedgerowException failure) {
        var context = new LinkedHashMap<>(failure.context());
        context.put(Reason.CREDENTIAL.key(), "password");
        return HedgerowException.of(
                failure.failure(), String.valueOf(failure.getMessage()), context);
    }

    /**
     * What a session is for.
     *
     * @param client of the provider; empty for a browser or a password
     * @param issued when the groups were true
     * @param agent its right, if the session is for MCP
     */
    record Purpose(
            String client,
            Optional<AccessLevel> agent,
            List<String> groups,
            Instant issued,
            Instant expires) {}

    AccessTokens.Session begin(
            Transaction tx, String tenant, User user, String secret, Purpose purpose) {
        if (Users.isSuspended(tx, tenant, user.name())) {
            throw HedgerowException.of(
                    Failure.UNAUTHENTICATED,
                    "The user %s %s".formatted(user.name(), Suspensions.ADVICE),
                    Reason.CREDENTIAL.with(user.issuer().isPresent() ? "jwt" : "password"));
        }
        boolean isAgent = purpose.agent().isPresent();
        // each change of the row costs all cells a read
        if (!isAgent
                && user.signedIn().filter(purpose.issued()::isBefore).isEmpty()
                && (!user.groups().equals(purpose.groups())
                        || user.signedIn()
                                .filter(last -> last.plus(Duration.ofDays(1)).isAfter(now()))
                                .isEmpty())) {
            Users.put(tx, tenant, user.signedIn(purpose.issued(), purpose.groups()));
        }
        var scope =
                new AccessToken.Scope(
                        Optional.empty(),
                        List.of(),
                        Optional.of("agent/%s/".formatted(user.name())).filter(_ -> isAgent),
                        Optional.empty(),
                        false,
                        Optional.empty(),
                        false);
        var owner =
                new AccessToken.Owner(
                        isAgent ? Principal.Kind.AGENT : Principal.Kind.PERSON,
                        user.id(),
                        user.name(),
                        purpose.groups());
        AccessTokens tokens = core.accessTokens();
        tokens.sessions()
                .put(
                        tx,
                        secret,
                        isAgent ? Sessions.agentsOf(user.id()) : user.id(),
                        new AccessToken(
                                tokens.newId(),
                                isAgent ? purpose.client() : "",
                                tenant,
                                purpose.agent().orElse(AccessLevel.ADMINISTER),
                                scope,
                                user.name(),
                                now(),
                                Optional.of(purpose.expires()),
                                purpose.client().isEmpty()
                                        ? user.id()
                                        : user.id() + "/" + purpose.client(),
                                Optional.of(owner)));
        return new AccessTokens.Session(secret, purpose.expires());
    }

    void countSignIn(String tenant, User user, String client, String address) {
        core.audit()
                .count(
                        new AuditLog.Subject(tenant, user.id(), client, "", address),
                        "sign in",
                        "",
                        AuditLog.Outcome.DONE);
    }
}
