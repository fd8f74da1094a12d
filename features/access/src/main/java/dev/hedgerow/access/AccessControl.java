package dev.hedgerow.access;

import dev.hedgerow.core.Chore;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.Feature;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.egress.AllowedHosts;
import dev.hedgerow.kernel.HedgerowException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The feature of tenants, tokens, users, policies, identity providers and the audit log. */
public final class AccessControl implements Feature {
    private static final Duration FLUSH = Duration.ofMinutes(1);

    private final Core core;
    private final Settings settings;
    private final List<Route> routes;
    private Optional<Chore> chore = Optional.empty();

    /**
     * @param providerHosts to which the server may connect for sign-ins
     * @param passwordIterations of PBKDF2 for new passwords, which only tests lower
     */
    public record Settings(
            AllowedHosts providerHosts,
            Duration auditRetention,
            boolean auditsReads,
            int passwordIterations) {
        /** From OWASP's Password Storage Cheat Sheet. */
        public static final int PASSWORD_ITERATIONS = 600_000;
    }

    public AccessControl(Core core, Settings settings) {
        this.core = core;
        this.settings = settings;
        var accounts = new Accounts(core, settings.passwordIterations());
        var providers =
                new Providers(
                        core, new ProviderClient(settings.providerHosts(), core.environment()));
        new OidcSignIn(core, providers, accounts).serve();
        new PasswordSignIn(core, accounts).serve();
        var tenants = new TenantResource(core);
        core.engine().shareByTenant(tenants::hasOneTenant);
        routes =
                Feature.join(
                        Stream.of(
                                tenants.routes(),
                                new TokenResource(core).routes(),
                                new HiddenResource(core).routes(),
                                new SuspensionResource(core).routes(),
                                new UserResource(core, accounts).routes(),
                                new PolicyResource(core).routes(),
                                providers.routes(),
                                new AuditResource(core).routes()));
    }

    @Override
    public List<Route> routes() {
        return routes;
    }

    @Override
    public void start() {
        chore =
                Optional.of(
                        new Chore(
                                core.engine(),
                                "audit",
                                List.of(),
                                FLUSH,
                                () -> {
                                    core.audit().flush();
                                    return core.leads()
                                            && core.audit()
                                                    .trim(
                                                            core.store()
                                                                    .expiryTime()
                                                                    .minus(
                                                                            settings
                                                                                    .auditRetention()));
                                }));
    }

    public long refusals() {
        return core.audit().refusals();
    }

    @Override
    public void close() {
        chore.ifPresent(Chore::close);
        // a member without its cluster would wait for it
        if (core.cluster().isEmpty()) {
            try {
                core.audit().flush();
            } catch (HedgerowException e) {
                System.getLogger(AccessControl.class.getName())
                        .log(
                                System.Logger.Level.WARNING,
                                "Cannot write the last minute's counts to the audit log",
                                e);
            }
        }
    }
}
