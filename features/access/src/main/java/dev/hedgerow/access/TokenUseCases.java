package dev.hedgerow.access;

import dev.hedgerow.api.Token;
import dev.hedgerow.api.Token.Tenant;
import dev.hedgerow.core.AccessLevel;
import dev.hedgerow.core.AccessToken;
import dev.hedgerow.core.AccessToken.Scope;
import dev.hedgerow.core.AccessTokens;
import dev.hedgerow.core.AuditLog;
import dev.hedgerow.core.Authorizer;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.GraphLocator;
import dev.hedgerow.core.GraphQueries;
import dev.hedgerow.core.IdempotentExecutor;
import dev.hedgerow.core.Permissions;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.ResponseFormats;
import dev.hedgerow.core.Users;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.GraphPattern;
import dev.hedgerow.kernel.Actors;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates, lists and revokes access tokens. */
final class TokenUseCases {

    private static final Duration OWNED_VALID_MAX = Duration.ofDays(366);
    private static final int NAME_MAX = 128;
    private static final int TENANTS_MAX = 100_000;
    private static final Subspace SERVICE = new Subspace(20, "service");

    /** The operator, and the tenants under which the node runs its own operations. */
    private static final Set<String> RESERVED =
            Set.of(AccessTokens.TENANT, "graphs", "tables", "fleet");

    private static final System.Logger LOG = System.getLogger(TokenUseCases.class.getName());

    private final Engine engine;
    private final Authorizer authorizer;
    private final IdempotentExecutor idempotentExecutor;
    private final AccessTokens tokens;
    private final GraphLocator fleet;

    TokenUseCases(Core core) {
        this.fleet = core.locator();
        this.engine = core.engine();
        this.authorizer = core.authorizer();
        this.idempotentExecutor = core.once();
        this.tokens = core.accessTokens();
    }

    /**
     * A request to create an access token.
     *
     * @param actor the name in commits and operations, 1 to 128 characters
     * @param graphs names, ids or patterns of the accessible graphs; all if absent
     * @param branches the prefix of the branches that it can write to; all if absent, none for an
     *     empty text
     * @param queries the stored queries to which it is limited
     * @param isOwnerless whether the token of a user is to be independent of that user
     */
    public record TokenRequest(
            String actor,
            AccessLevel right,
            Optional<List<String>> graphs,
            Optional<String> branches,
            Optional<List<String>> queries,
            Optional<Duration> valid,
            boolean isOwnerless) {
        public TokenRequest {
            graphs = graphs.map(List::copyOf);
            queries = queries.map(List::copyOf);
        }
    }

    /** Creates a token. A repeated request with the same key gets the result without the secret. */
    public Token create(Principal principal, TokenRequest requested, Optional<String> key) {
        Optional<AccessToken.Owner> owner = owner(principal, requested);
        AccessToken token = token(principal, requested, owner);
        String secret = tokens.newSecret();
        IdempotentExecutor.IdempotentResult idempotentResult =
                idempotentExecutor.execute(
                        principal,
                        key,
                        "create token " + requested,
                        tx -> {
                            if (owner.isEmpty()
                                    && Users.isTaken(tx, principal.tenant(), token.name())) {
                                throw HedgerowException.of(
                                        Failure.ALREADY_EXISTS,
                                        "The name '%s' is that of a user: choose another one for the token"
                                                .formatted(token.name()));
                            }
                            tokens.put(tx, secret, token);
                            authorizer
                                    .audit()
                                    .record(
                                            tx,
                                            principal,
                                            "create a token",
                                            "",
                                            token.id(),
                                            token.summary());
                            return token.id();
                        });
        if (idempotentResult.replayed()) {
            try (var now = engine.store().snapshot()) {
                return shown(require(now, principal, idempotentResult.text()), Optional.empty());
            }
        }
        LOG.log(
                Level.INFO,
                "token {0} for {1} created by {2}: {3}",
                token.id(),
                token.actor(),
                principal.actor(),
                token.right());
        return shown(token, Optional.of(secret));
    }

    /** The id of the user who calls in person. */
    private static Optional<String> person(Principal principal) {
        return principal.credential().user().filter(_ -> principal.kind() == Principal.Kind.PERSON);
    }

    /** The same for one who manages only own tokens; empty for an administrator. */
    private Optional<String> limitedTo(Principal principal, String what) {
        Optional<String> user =
                person(principal)
                        .filter(_ -> !Authorizer.allowsInTenant(principal, Privilege.ADMINISTER));
        if (user.isEmpty()) {
            authorizer.checkTenant(principal, Privilege.ADMINISTER, what);
        }
        return user;
    }

    /** The caller and its permissions. */
    public Token.Self self(Principal principal) {
        Scope scope = tokens.of(principal).map(AccessToken::scope).orElse(Scope.TENANT);
        boolean isOfUser = principal.credential().user().isPresent();
        return new Token.Self(
                principal.actor(),
                principal.tenant(),
                Permissions.right(principal),
                scope.graphs().map(_ -> names(scope)),
                scope.branches()
                        .or(() ->
                                Optional.of(Permissions.branchPrefix(principal, _ -> true))
                                        .filter(prefix -> !prefix.isEmpty())),
                scope.queries().map(List::copyOf),
                Optional.of(Principal.person(principal.actor())).filter(_ -> isOfUser),
                Optional.of(
                                principal.grants().stream()
                                        .map(each ->
                                                new Token.Grant(
                                                        each.rule(),
                                                        each.privileges().stream()
                                                                .sorted()
                                                                .map(ResponseFormats::word)
                                                                .toList(),
                                                        each.graphs(),
                                                        each.branches(),
                                                        each.queries().stream().sorted().toList()))
                                        .toList())
                        .filter(_ -> isOfUser));
    }

    private AccessToken token(
            Principal principal, TokenRequest requested, Optional<AccessToken.Owner> owner) {
        String actor = requested.actor();
        boolean visible = actor.chars().allMatch(c -> c >= ' ' && c != 0x7f);
        if (actor.isBlank() || actor.length() > NAME_MAX || !visible) {
            throw invalid("A token's name has 1 to %d visible characters".formatted(NAME_MAX));
        }
        if (Actors.isReserved(actor)) {
            throw invalid(
                    "The node names actors like '%s' itself: choose another name for the token"
                            .formatted(actor));
        }
        if (requested.graphs().filter(names -> names.size() > Scope.GRAPHS_MAX).isPresent()) {
            throw invalid("A token names at most %d graphs".formatted(Scope.GRAPHS_MAX));
        }
        requested
                .valid()
                .filter(time -> !time.isPositive() || time.compareTo(AccessTokens.VALID_MAX) > 0)
                .ifPresent(time -> {
                    throw invalid(
                            "A token is valid for 1 second to %d days, or without a limit"
                                    .formatted(AccessTokens.VALID_MAX.toDays()));
                });
        Instant now = engine.environment().clock().instant();
        String id = tokens.newId();
        return new AccessToken(
                id,
                actor,
                principal.tenant(),
                requested.right(),
                scope(principal, requested),
                principal.actor(),
                now,
                requested.valid().map(now::plus),
                id,
                owner);
    }

    private Scope scope(Principal principal, TokenRequest requested) {
        Optional<NavigableSet<GraphId>> graphs =
                requested
                        .graphs()
                        .map(names ->
                                names.stream()
                                        .filter(name -> !name.contains("*"))
                                        .map(name -> fleet.id(principal, name))
                                        .collect(Collectors.toCollection(TreeSet::new)));
        requested.queries().ifPresent(names -> checkQueries(requested, names));
        List<String> patterns =
                requested.graphs().orElse(List.of()).stream()
                        .filter(name -> name.contains("*"))
                        .map(text -> new GraphPattern(text).text())
                        .distinct()
                        .toList();
        return new Scope(
                graphs, patterns, requested.branches(), requested.queries().map(TreeSet::new));
    }

    /** The queries need not exist yet. */
    private static void checkQueries(TokenRequest requested, List<String> names) {
        if (requested.graphs().isEmpty()) {
            throw invalid("A token that is limited to queries must name their graphs");
        }
        if (requested.right() == AccessLevel.ADMINISTER) {
            throw invalid(
                    "A token that is limited to queries has the right 'read', or 'write' for mutations");
        }
        if (names.size() > GraphQueries.MAX) {
            throw invalid("A token names at most %,d queries".formatted(GraphQueries.MAX));
        }
        names.forEach(GraphQueries::checkName);
    }

    /** The tenant's tokens after the id, oldest first. */
    public List<Token> list(Principal principal, Optional<String> after, int limit) {
        return limitedTo(principal, "list tokens")
                .map(user ->
                        engine.store().transact(tx -> tokens.owned(tx, principal.tenant(), user)))
                .orElseGet(() -> tokens.list(principal.tenant(), after, limit))
                .stream()
                .filter(token -> token.id().compareTo(after.orElse("")) > 0)
                .limit(limit)
                .map(token -> shown(token, Optional.empty()))
                .toList();
    }

    /** Revokes the token. The next request with it is refused. */
    public Token.Revoked revoke(Principal principal, String id, Optional<String> key) {
        Optional<String> user = limitedTo(principal, "revoke tokens");
        IdempotentExecutor.IdempotentResult idempotentResult =
                idempotentExecutor.execute(
                        principal,
                        key,
                        "revoke token " + id,
                        tx -> {
                            AccessToken token = require(tx, principal, id);
                            if (user.isPresent()
                                    && !user.equals(token.owner().map(AccessToken.Owner::id))) {
                                throw missing(id);
                            }
                            tokens.remove(tx, token);
                            authorizer
                                    .audit()
                                    .record(tx, principal, "revoke a token", "", id, token.name());
                            return token.actor();
                        });
        LOG.log(
                Level.INFO,
                "token {0} of {1} revoked by {2}",
                id,
                idempotentResult.text(),
                principal.actor());
        return new Token.Revoked(
                id,
                idempotentResult.text(),
                Optional.of(tokens.confirmRevocations()).filter(nodes -> !nodes.isEmpty()));
    }

    private AccessToken require(Reader reader, Principal principal, String id) {
        return tokens.find(reader, principal.tenant(), id).orElseThrow(() -> missing(id));
    }

    private Token shown(AccessToken token, Optional<String> secret) {
        return new Token(
                token.id(),
                secret,
                token.actor(),
                token.tenant(),
                ResponseFormats.word(token.right()),
                token.scope().graphs().map(_ -> names(token.scope())),
                token.scope().branches(),
                token.scope().queries().map(List::copyOf),
                token.issuer(),
                ResponseFormats.time(token.created()),
                token.expires().map(ResponseFormats::time));
    }

    /** The patterns of a scope and the names of its graphs. Deleted ones have none. */
    private List<String> names(Scope scope) {
        List<String> named = scope.graphs().map(fleet.directory()::names).orElse(List.of());
        return Stream.concat(scope.patterns().stream(), named.stream()).sorted().toList();
    }

    /** Creates a tenant with a token that administers it. */
    public Tenant createTenant(Principal principal, String name, Optional<String> key) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "create tenants");
        if (!name.matches("[a-z][a-z0-9._-]{0,62}")) {
            throw invalid(
                    "The name of a tenant has 1 to 63 of a-z, 0-9, '.', '_' and '-', beginning with a letter");
        }
        return withAdministrator(
                principal,
                name,
                key,
                "create tenant ",
                tx -> {
                    if (RESERVED.contains(name)
                            || tx.get(SERVICE.key("tenant", name)).isPresent()) {
                        throw HedgerowException.of(
                                Failure.ALREADY_EXISTS,
                                "The name '%s' is taken: choose another one for the tenant"
                                        .formatted(name));
                    }
                    if (tx.get(SERVICE.key("tenants")).map(Transaction::counter).orElse(0L)
                            >= TENANTS_MAX) {
                        throw HedgerowException.of(
                                Failure.LIMIT_EXCEEDED,
                                "A fleet has at most %,d tenants".formatted(TENANTS_MAX));
                    }
                    tx.add(SERVICE.key("tenants"), 1);
                    tx.put(SERVICE.key("tenant", name), Tuple.of());
                });
    }

    /** Gives a tenant a further administrator, for example after it has lost its token. */
    public Tenant admitToTenant(Principal principal, String name, Optional<String> key) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "create tokens of other tenants");
        return withAdministrator(
                principal, name, key, "admit to tenant ", tx -> requireTenant(tx, name));
    }

    public static void requireTenant(Reader reader, String name) {
        if (!name.equals(AccessTokens.TENANT)
                && reader.get(SERVICE.key("tenant", name)).isEmpty()) {
            throw HedgerowException.of(
                    Failure.NOT_FOUND,
                    "There is no tenant '%.100s'; 'hedgerow tenant list' lists them"
                            .formatted(name));
        }
    }

    private Tenant withAdministrator(
            Principal principal,
            String name,
            Optional<String> key,
            String act,
            Consumer<Transaction> before) {
        String secret = tokens.newSecret();
        var token =
                AccessToken.administrator(
                        tokens.newId(),
                        name,
                        principal.actor(),
                        engine.environment().clock().instant());
        var result =
                idempotentExecutor.execute(
                        principal,
                        key,
                        act + name,
                        tx -> {
                            before.accept(tx);
                            tokens.put(tx, secret, token);
                            audit(tx, principal, token);
                            return token.id();
                        });
        LOG.log(
                Level.INFO,
                "token {0} for the tenant {1} created by {2}",
                result.text(),
                name,
                principal.actor());
        try (var now = engine.store().snapshot()) {
            return tenant(now, name, Optional.of(secret).filter(_ -> !result.replayed()));
        }
    }

    private Tenant tenant(Reader reader, String name, Optional<String> secret) {
        return new Tenant(name, engine.cells().placements().count(reader, name), secret);
    }

    /** The tenants after a name, ordered by name. */
    public List<Tenant> tenants(Principal principal, String after, int limit) {
        authorizer.checkOperator(principal, Privilege.ADMINISTER, "list tenants");
        try (var now = engine.store().snapshot()) {
            KeyRange rest =
                    KeyRange.below(SERVICE, Tuple.of("tenant")).after(SERVICE.key("tenant", after));
            return Stream.concat(
                            Stream.of(AccessTokens.TENANT),
                            now.scan(rest, limit, Reader.Direction.ASCENDING).stream()
                                    .map(entry -> entry.key().tuple().string(1)))
                    .filter(name -> name.compareTo(after) > 0)
                    .sorted()
                    .limit(limit)
                    .map(name -> tenant(now, name, Optional.empty()))
                    .toList();
        }
    }

    private static HedgerowException missing(String id) {
        return HedgerowException.of(
                Failure.NOT_FOUND,
                "There is no token %s; list them to see their ids".formatted(id));
    }

    private static HedgerowException invalid(String sentence) {
        return HedgerowException.of(Failure.INVALID_REQUEST, sentence);
    }

    private Optional<AccessToken.Owner> owner(Principal principal, TokenRequest requested) {
        Optional<AccessToken.Owner> owner =
                person(principal)
                        .filter(_ -> !requested.isOwnerless())
                        .map(id ->
                                new AccessToken.Owner(
                                        Principal.Kind.DELEGATE, id, principal.actor(), List.of()));
        if (owner.isEmpty()) {
            authorizer.checkTenant(principal, Privilege.ADMINISTER, "create tokens");
        } else if (requested.right() == AccessLevel.ADMINISTER) {
            throw invalid(
                    "The token of a user cannot administer: give it the right read or write. An administrator can add --ownerless");
        } else if (requested
                .valid()
                .filter(time -> time.compareTo(OWNED_VALID_MAX) <= 0)
                .isEmpty()) {
            throw invalid(
                    "The token of a user is valid for at most %d days: give that time, as in --valid 30d"
                            .formatted(OWNED_VALID_MAX.toDays()));
        }
        return owner;
    }

    private void audit(Transaction tx, Principal principal, AccessToken token) {
        String name = token.tenant();
        authorizer.audit().record(tx, principal, "admit an administrator", "", token.id(), name);
        if (!name.equals(principal.tenant())) {
            // a tenant must learn of its new administrators
            var _ =
                    authorizer
                            .audit()
                            .put(
                                    tx,
                                    new AuditLog.Event(
                                            new AuditLog.Subject(name, "", "the operator", "", ""),
                                            "admit an administrator",
                                            "",
                                            token.id(),
                                            AuditLog.Outcome.DONE,
                                            name),
                                    1);
        }
    }
}
