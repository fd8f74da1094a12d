package dev.hedgerow.access;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.Token;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.access.Suspensions;
import dev.hedgerow.core.access.Suspensions.Suspended;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Lists and resumes the credentials that a restore has suspended. */
record SuspensionResource(Core core) {
    private static final String RESUME = "resume credentials";

    List<Route> routes() {
        return List.of(
                Route.of(AccessEndpoints.RESUME_CREDENTIALS, this::resume)
                        .needs(Privilege.ADMINISTER, RESUME)
                        .announced(Token.Resume.class, SuspensionResource::details));
    }

    private static String details(Token.Resume request) {
        return request.dryRun().orElse(false)
                ? "dry run"
                : "%d exceptions".formatted(request.except().orElse(List.of()).size());
    }

    private Token.Resumed resume(Call call, Token.Resume request) {
        Principal principal = call.principal();
        core.authorizer().checkTenant(principal, Privilege.ADMINISTER, RESUME);
        List<Suspended> all = suspended(principal.tenant());
        var except = new TreeSet<>(request.except().orElse(List.of()));
        requireKnown(except, all);
        Map<Boolean, List<Suspended>> isLeftOut =
                all.stream()
                        .collect(
                                Collectors.partitioningBy(each ->
                                        except.contains(each.id())
                                                || except.contains(each.name())));
        List<Suspended> resumed = isLeftOut.getOrDefault(false, List.of());
        if (!request.dryRun().orElse(false)) {
            Suspensions.resume(core.store(), resumed);
            // A server that does not confirm only rejects the resumed credentials a moment longer.
            var _ = core.accessTokens().confirmRevocations();
        }
        return new Token.Resumed(views(resumed), views(isLeftOut.getOrDefault(true, List.of())));
    }

    /** The operator sees all tenants, whose own administrators are suspended too. */
    private List<Suspended> suspended(String tenant) {
        try (var now = core.store().snapshot()) {
            return Suspensions.list(now).stream()
                    .filter(each ->
                            tenant.equals(AccessTokens.TENANT) || tenant.equals(each.tenant()))
                    .sorted(
                            Comparator.comparing(Suspended::tenant)
                                    .thenComparing(Suspended::kind)
                                    .thenComparing(Suspended::id))
                    .toList();
        }
    }

    /** Rejects unknown names in {@code except}: a typo would resume what should stay suspended. */
    private static void requireKnown(Set<String> except, List<Suspended> all) {
        var unknown = new TreeSet<>(except);
        for (Suspended each : all) {
            unknown.remove(each.id());
            unknown.remove(each.name());
        }
        if (!unknown.isEmpty()) {
            String first = unknown.first();
            throw HedgerowException.of(
                    Failure.NOT_FOUND,
                    "An exception must be the id or name of a suspended credential, got %s. Nothing was resumed; --dry-run lists them"
                            .formatted(
                                    AccessTokens.isBearer(first)
                                            ? "a secret"
                                            : "'%.128s'".formatted(first)));
        }
    }

    private static List<Token.Credential> views(List<Suspended> all) {
        return all.stream()
                .map(each ->
                        new Token.Credential(
                                ResponseFormats.word(each.kind()),
                                each.id(),
                                each.name(),
                                each.tenant(),
                                ResponseFormats.time(each.created())))
                .toList();
    }
}
