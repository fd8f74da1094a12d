package dev.hedgerow.access;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.AccessEndpoints.OfTenant;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Token;
import dev.hedgerow.api.Token.Tenant;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.AccessToken;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.AuditLog;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Creates and lists tenants, and gives them administrators. */
record TenantResource(Core core) {
    private static final String CREATE_TENANTS = "create tenants";
    private static final String CREATE_TOKENS_OTHER_TENANTS = "create tokens of other tenants";
    private static final String ADMIT_ADMINISTRATOR = "admit an administrator";

    private static final int TENANTS_MAX = 100_000;
    private static final Subspace SERVICE = new Subspace(20, "service");

    /** The operator, and the tenants under which the server runs its own operations. */
    private static final Set<String> RESERVED =
            Set.of(AccessTokens.TENANT, "graphs", "tables", "fleet");

    private static final System.Logger LOG = System.getLogger(TenantResource.class.getName());

    List<Route> routes() {
        return List.of(
                Route.of(AccessEndpoints.LIST_TENANTS, this::list),
                Route.of(AccessEndpoints.CREATE_TENANT, this::create)
                        .needs(Privilege.ADMINISTER, CREATE_TENANTS)
                        .auditedByItself(),
                Route.of(AccessEndpoints.CREATE_TENANT_TOKEN, this::admit)
                        .needs(Privilege.ADMINISTER, CREATE_TOKENS_OTHER_TENANTS)
                        .auditedByItself());
    }

    /** Creates a tenant with a token that administers it. */
    private Tenant create(Call call, Token.CreateTenant body) {
        String name = body.name();
        core.authorizer().checkOperator(call.principal(), Privilege.ADMINISTER, CREATE_TENANTS);
        if (!name.matches("[a-z][a-z0-9._-]{0,62}")) {
            throw Call.invalid(
                    "A tenant name must be 1 to 63 characters from a-z, 0-9, '.', '_' and '-', and"
                            + " begin with a letter");
        }
        return withAdministrator(
                call,
                name,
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
                                "Cannot create the tenant: the fleet has reached its limit of %,d tenants"
                                        .formatted(TENANTS_MAX));
                    }
                    tx.add(SERVICE.key("tenants"), 1);
                    tx.put(SERVICE.key("tenant", name), Tuple.of());
                });
    }

    /** Gives a tenant a further administrator, for example after it has lost its token. */
    private Tenant admit(Call call, OfTenant request) {
        core.authorizer()
                .checkOperator(call.principal(), Privilege.ADMINISTER, CREATE_TOKENS_OTHER_TENANTS);
        return withAdministrator(
                call,
                request.tenant(),
                "admit to tenant ",
                tx -> requireTenant(tx, request.tenant()));
    }

    /** Whether only the operator exists. A cell of a fleet cannot tell, so it assumes others. */
    boolean hasOneTenant() {
        if (core.cells().link().topology().isDistributed()) {
            return false;
        }
        try (var now = core.store().snapshot()) {
            return now.get(SERVICE.key("tenants")).isEmpty();
        } catch (HedgerowException _) {
            // The caller gets the error of the pool, which says more than that of an outage.
            return false;
        }
    }

    static void requireTenant(Reader reader, String name) {
        if (!name.equals(AccessTokens.TENANT)
                && reader.get(SERVICE.key("tenant", name)).isEmpty()) {
            throw HedgerowException.of(
                    Failure.NOT_FOUND,
                    "There is no tenant '%.100s'; 'hedgerow tenant list' lists them"
                            .formatted(name));
        }
    }

    private Tenant withAdministrator(
            Call call, String name, String act, Consumer<Transaction> before) {
        Principal principal = call.principal();
        String secret = core.accessTokens().newSecret();
        var token =
                AccessToken.administrator(
                        core.accessTokens().newId(),
                        name,
                        principal.actor(),
                        core.environment().clock().instant());
        var result =
                core.once()
                        .execute(
                                call,
                                act + name,
                                tx -> {
                                    before.accept(tx);
                                    core.accessTokens().put(tx, secret, token);
                                    audit(tx, principal, token);
                                    return token.id();
                                });
        LOG.log(
                Level.INFO,
                "token {0} for the tenant {1} created by {2}",
                result.text(),
                name,
                principal.actor());
        try (var now = core.store().snapshot()) {
            return tenant(now, name, Optional.of(secret).filter(_ -> !result.replayed()));
        }
    }

    private void audit(Transaction tx, Principal principal, AccessToken token) {
        String name = token.tenant();
        core.audit().record(tx, principal, ADMIT_ADMINISTRATOR, "", token.id(), name);
        if (!name.equals(principal.tenant())) {
            // A tenant must learn of its new administrators.
            var _ =
                    core.audit()
                            .put(
                                    tx,
                                    new AuditLog.Event(
                                            new AuditLog.Subject(name, "", "the operator", "", ""),
                                            ADMIT_ADMINISTRATOR,
                                            "",
                                            token.id(),
                                            AuditLog.Outcome.DONE,
                                            name),
                                    1);
        }
    }

    private Tenant tenant(Reader reader, String name, Optional<String> secret) {
        return new Tenant(name, core.cells().placements().count(reader, name), secret);
    }

    private Token.TenantPage list(Call call, PageRequest page) {
        String after = page.after().orElse("");
        core.authorizer().checkOperator(call.principal(), Privilege.ADMINISTER, "list tenants");
        try (var now = core.store().snapshot()) {
            KeyRange rest =
                    KeyRange.below(SERVICE, Tuple.of("tenant")).after(SERVICE.key("tenant", after));
            List<Tenant> found =
                    Stream.concat(
                                    Stream.of(AccessTokens.TENANT),
                                    now
                                            .scan(rest, page.limit(), Reader.Direction.ASCENDING)
                                            .stream()
                                            .map(entry -> entry.key().tuple().string(1)))
                            .filter(name -> name.compareTo(after) > 0)
                            .sorted()
                            .limit(page.limit())
                            .map(name -> tenant(now, name, Optional.empty()))
                            .toList();
            return new Token.TenantPage(found, page.next(found, Tenant::name));
        }
    }
}
