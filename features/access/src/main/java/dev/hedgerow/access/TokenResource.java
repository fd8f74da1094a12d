package dev.hedgerow.access;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.AccessEndpoints.OfToken;
import dev.hedgerow.api.Excerpts;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Token;
import dev.hedgerow.api.Token.CreateToken;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.AccessLevel;
import dev.hedgerow.core.access.AccessToken;
import dev.hedgerow.core.access.AccessToken.Scope;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Permissions;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.access.Suspensions;
import dev.hedgerow.core.access.Users;
import dev.hedgerow.core.catalog.GraphLocator;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.IdempotentExecutor;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.Engine;
import dev.hedgerow.database.host.GraphPattern;
import dev.hedgerow.database.host.GraphQueries;
import dev.hedgerow.kernel.Actors;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Reader;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates, lists and revokes access tokens. */
final class TokenResource {
    private static final String LIST_TOKENS = "list tokens";
    private static final String CREATE_TOKENS = "create tokens";
    private static final String REVOKE_TOKENS = "revoke tokens";
    private static final String CREATE_LINK = "create a sign-in link";

    private static final Duration OWNED_VALID_MAX = Duration.ofDays(366);
    private static final int NAME_MAX = 128;
    private static final int SCOPE_MAX = 200;
    private static final System.Logger LOG = System.getLogger(TokenResource.class.getName());

    private final Engine engine;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;
    private final AccessTokens tokens;
    private final GraphLocator fleet;

    TokenResource(Core core) {
        this.fleet = core.locator();
        this.engine = core.engine();
        this.authorizer = core.authorizer();
        this.once = core.once();
        this.tokens = core.accessTokens();
    }

    List<Route> routes() {
        return List.of(
                Route.of(AccessEndpoints.LIST_TOKENS, this::list)
                        .forPersonsAndAdministrators(LIST_TOKENS),
                Route.of(AccessEndpoints.CREATE_TOKEN, this::create)
                        .forPersonsAndAdministrators(CREATE_TOKENS)
                        .auditedByItself(),
                Route.of(AccessEndpoints.SHOW_OWN_TOKEN, (call, _) -> self(call.principal()))
                        .admittingLimitedTokens(),
                Route.of(AccessEndpoints.CREATE_SIGN_IN_CODE, (call, _) -> code(call.principal()))
                        .needs(Privilege.ADMINISTER, CREATE_LINK),
                Route.of(AccessEndpoints.REVOKE_TOKEN, this::revoke)
                        .forPersonsAndAdministrators(REVOKE_TOKENS)
                        .auditedByItself());
    }

    /** Only for the operator, because a caller could displace the codes of others. */
    private Token.SignInCode code(Principal principal) {
        if (principal.kind() == Principal.Kind.PERSON) {
            throw Call.invalid(
                    "Cannot create a sign-in link for a user: open the server's URL in your browser, and sign in there");
        }
        authorizer.checkOperator(principal, Privilege.ADMINISTER, CREATE_LINK);
        return new Token.SignInCode(tokens.sessions().codes().create(principal));
    }

    /** Creates a token. A repeated request with the same key gets the result without the secret. */
    private Token create(Call call, CreateToken requested) {
        Principal principal = call.principal();
        Optional<AccessToken.Owner> owner = owner(principal, requested);
        AccessToken token = token(principal, requested, owner);
        List<String> graphs = names(token.scope());
        String secret = tokens.newSecret();
        var result =
                once.execute(
                        call,
                        "create token " + requested,
                        tx -> {
                            if (owner.isEmpty()
                                    && Users.isTaken(tx, principal.tenant(), token.name())) {
                                throw HedgerowException.of(
                                        Failure.ALREADY_EXISTS,
                                        "The name '%s' belongs to a user: choose another one for the token"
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
                                            token.summary(graphs));
                            return token.id();
                        });
        if (result.replayed()) {
            try (var now = engine.store().snapshot()) {
                return shown(require(now, principal, result.text()), Optional.empty());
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

    private static AccessLevel right(CreateToken requested) {
        String word = requested.right().orElse(requested.memory().isPresent() ? "write" : "read");
        return switch (word) {
            case "read" -> AccessLevel.READ;
            case "write" -> AccessLevel.WRITE;
            case "administer" -> AccessLevel.ADMINISTER;
            default ->
                    throw Call.invalid(
                            "Unknown right '%s': expected read, write or administer"
                                    .formatted(word));
        };
    }

    private Optional<AccessToken.Owner> owner(Principal principal, CreateToken requested) {
        Optional<AccessToken.Owner> owner =
                person(principal)
                        .filter(_ -> !requested.ownerless().orElse(false))
                        .map(id ->
                                new AccessToken.Owner(
                                        Principal.Kind.DELEGATE, id, principal.actor(), List.of()));
        if (owner.isEmpty()) {
            authorizer.checkTenant(principal, Privilege.ADMINISTER, CREATE_TOKENS);
        } else if (right(requested) == AccessLevel.ADMINISTER) {
            throw Call.invalid(
                    "A user's token cannot have the right 'administer': use 'read' or 'write'."
                            + " An administrator can add --ownerless");
        } else if (requested
                .validSeconds()
                .map(Duration::ofSeconds)
                .filter(time -> time.compareTo(OWNED_VALID_MAX) <= 0)
                .isEmpty()) {
            throw Call.invalid(
                    "A user's token must expire within %d days: set its lifetime, as in --valid 30d"
                            .formatted(OWNED_VALID_MAX.toDays()));
        }
        return owner;
    }

    /** The id of the user who calls in person. */
    private static Optional<String> person(Principal principal) {
        return principal.credential().user().filter(_ -> principal.kind() == Principal.Kind.PERSON);
    }

    /** Returns the id of a user who manages only their own tokens; empty for an administrator. */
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
    private Token.Self self(Principal principal) {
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
                Optional.of(true).filter(_ -> scope.memoryOnly()),
                scope.memoryScope(),
                Optional.of(true).filter(_ -> scope.unmasks()),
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
            Principal principal, CreateToken requested, Optional<AccessToken.Owner> owner) {
        String actor = requested.name();
        boolean visible = actor.chars().allMatch(c -> c >= ' ' && c != 0x7f);
        if (actor.isBlank() || actor.length() > NAME_MAX || !visible) {
            throw Call.invalid(
                    "A token name must be 1 to %d printable characters".formatted(NAME_MAX));
        }
        if (Actors.isReserved(actor)) {
            throw Call.invalid(
                    "The name '%s' is reserved for the server: choose another name for the token"
                            .formatted(actor));
        }
        if (requested.graphs().filter(names -> names.size() > Scope.GRAPHS_MAX).isPresent()) {
            throw Call.invalid("A token must list at most %d graphs".formatted(Scope.GRAPHS_MAX));
        }
        requested
                .validSeconds()
                .map(Duration::ofSeconds)
                .filter(time -> !time.isPositive() || time.compareTo(AccessTokens.VALID_MAX) > 0)
                .ifPresent(time -> {
                    throw Call.invalid(
                            "A token's lifetime must be between 1 second and %d days, or unlimited"
                                    .formatted(AccessTokens.VALID_MAX.toDays()));
                });
        Instant now = engine.environment().clock().instant();
        String id = tokens.newId();
        return new AccessToken(
                id,
                actor,
                principal.tenant(),
                right(requested),
                scope(principal, requested),
                principal.actor(),
                now,
                requested.validSeconds().map(Duration::ofSeconds).map(now::plus),
                id,
                owner);
    }

    private Scope memoryScope(Principal principal, CreateToken requested, String graph) {
        if (requested.graphs().isPresent() || requested.queries().isPresent()) {
            throw Call.invalid(
                    "A token that is limited to a memory (--memory) cannot also list graphs or queries: leave them out");
        }
        if (right(requested) == AccessLevel.ADMINISTER) {
            throw Call.invalid(
                    "A token that is limited to a memory (--memory) must have the right 'write' or 'read', not 'administer'");
        }
        return new Scope(
                Optional.of(new TreeSet<>(List.of(fleet.id(principal, graph)))),
                List.of(),
                requested.branches(),
                Optional.empty(),
                true,
                requested.scope().map(TokenResource::checkedScope),
                requested.unmask().orElse(false));
    }

    /** A memory strips the scope of a request, and takes an empty one for none. */
    private static String checkedScope(String scope) {
        if (scope.isEmpty()
                || scope.length() > SCOPE_MAX
                || !scope.equals(scope.strip())
                || !StandardCharsets.UTF_8.newEncoder().canEncode(scope)) {
            throw Call.invalid(
                    "'scope' must be 1 to %d Unicode characters without surrounding spaces, got '%s'"
                            .formatted(SCOPE_MAX, Excerpts.cut(scope, 40)));
        }
        return scope;
    }

    private Scope scope(Principal principal, CreateToken requested) {
        if (requested.branches().filter(prefix -> prefix.contains("*")).isPresent()) {
            throw Call.invalid(
                    "A token's branches must be the beginning of their names, such as 'agent/', got '%.100s': leave out the asterisk"
                            .formatted(requested.branches().get()));
        }
        if (requested.memory().isPresent()) {
            return memoryScope(principal, requested, requested.memory().get());
        }
        if (requested.scope().isPresent()) {
            throw Call.invalid(
                    "Cannot bind a token to a scope without a memory: name its graph in 'memory' (--memory)");
        }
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
                graphs,
                patterns,
                requested.branches(),
                requested.queries().map(TreeSet::new),
                false,
                Optional.empty(),
                requested.unmask().orElse(false));
    }

    /** The queries need not exist yet. */
    private static void checkQueries(CreateToken requested, List<String> names) {
        if (requested.graphs().isEmpty()) {
            throw Call.invalid(
                    "A token that is limited to queries must name their graphs: set 'graphs' as well as 'queries'");
        }
        if (right(requested) == AccessLevel.ADMINISTER) {
            throw Call.invalid(
                    "A token that is limited to queries must have the right 'read', or 'write' for mutations");
        }
        if (names.size() > GraphQueries.MAX) {
            throw Call.invalid("A token must list at most %,d queries".formatted(GraphQueries.MAX));
        }
        names.forEach(GraphQueries::checkName);
    }

    private Token.Page list(Call call, PageRequest page) {
        Principal principal = call.principal();
        List<Token> found =
                limitedTo(principal, LIST_TOKENS)
                        .map(user ->
                                engine.store()
                                        .transact(tx -> tokens.owned(tx, principal.tenant(), user)))
                        .orElseGet(
                                () -> tokens.list(principal.tenant(), page.after(), page.limit()))
                        .stream()
                        .filter(token -> token.id().compareTo(page.after().orElse("")) > 0)
                        .limit(page.limit())
                        .map(token -> shown(token, Optional.empty()))
                        .toList();
        return new Token.Page(found, page.next(found, Token::id));
    }

    /** Revokes the token. The next request with it is refused. */
    private Token.Revoked revoke(Call call, OfToken request) {
        Principal principal = call.principal();
        String id = request.token();
        Optional<String> user = limitedTo(principal, REVOKE_TOKENS);
        var result =
                once.execute(
                        call,
                        "revoke token " + id,
                        tx -> {
                            AccessToken token = require(tx, principal, id);
                            if (user.isPresent()
                                    && !user.equals(token.owner().map(AccessToken.Owner::id))) {
                                throw missing(id);
                            }
                            boolean administers = tokens.administers(tx, token);
                            tokens.remove(tx, token);
                            if (administers && !request.force()) {
                                tokens.requireAdministrator(
                                        tx,
                                        principal.tenant(),
                                        "Cannot revoke %s: it is the last credential that administers the tenant (--force revokes it anyway)"
                                                .formatted(id));
                            }
                            authorizer
                                    .audit()
                                    .record(tx, principal, "revoke a token", "", id, token.name());
                            return token.actor();
                        });
        LOG.log(
                Level.INFO,
                "token {0} of {1} revoked by {2}",
                id,
                result.text(),
                principal.actor());
        return new Token.Revoked(
                id,
                result.text(),
                Optional.of(tokens.confirmRevocations()).filter(servers -> !servers.isEmpty()));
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
                Optional.of(true).filter(_ -> token.scope().memoryOnly()),
                token.scope().memoryScope(),
                Optional.of(true).filter(_ -> token.scope().unmasks()),
                token.issuer(),
                ResponseFormats.time(token.created()),
                token.expires().map(ResponseFormats::time),
                Optional.of(true)
                        .filter(_ ->
                                secret.isEmpty()
                                        && engine.store()
                                                .transact(
                                                        tx -> Suspensions.isSuspended(tx, token))));
    }

    /** The patterns of a scope and the names of its graphs. Deleted ones have none. */
    private List<String> names(Scope scope) {
        List<String> named = scope.graphs().map(fleet.directory()::names).orElse(List.of());
        return Stream.concat(scope.patterns().stream(), named.stream()).sorted().toList();
    }

    private static HedgerowException missing(String id) {
        return HedgerowException.of(
                Failure.NOT_FOUND,
                "There is no token with the id '%s'; 'hedgerow token list' shows the ids"
                        .formatted(id));
    }
}
