package dev.hedgerow.access;

import dev.hedgerow.api.AccessPolicy;
import dev.hedgerow.api.UserEndpoints;
import dev.hedgerow.core.Authorizer;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.Grant;
import dev.hedgerow.core.Parameters;
import dev.hedgerow.core.Permissions;
import dev.hedgerow.core.Policies;
import dev.hedgerow.core.Policy;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.Route;
import dev.hedgerow.core.Users;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Shows, replaces and explains the policy of a tenant. */
record PolicyRoutes(Core core) {
    private static final String MANAGE = "manage the policy";

    List<Route> routes() {
        return List.of(
                Route.of(UserEndpoints.SHOW_POLICY, (call, _) -> show(call.principal()))
                        .needs(Privilege.ADMINISTER, MANAGE),
                Route.of(UserEndpoints.APPLY_POLICY, this::apply)
                        .needs(Privilege.ADMINISTER, MANAGE)
                        .auditedByItself(),
                Route.of(
                                UserEndpoints.EXPLAIN_POLICY,
                                (call, request) -> explain(call.principal(), request))
                        .forPersonsAndAdministrators("explain the policy"));
    }

    private Policies.Stored present(Principal principal) {
        core.authorizer().checkTenant(principal, Privilege.ADMINISTER, MANAGE);
        try (var now = core.store().snapshot()) {
            return Policies.read(now, principal.tenant());
        }
    }

    private AccessPolicy show(Principal principal) {
        Policies.Stored stored = present(principal);
        return new AccessPolicy(
                stored.version(), stored.text(), Optional.empty(), Optional.empty());
    }

    private AccessPolicy apply(Call call, AccessPolicy.ApplyPolicy body) {
        Principal principal = call.principal();
        Policies.Stored old = present(principal);
        Policy policy;
        try (var now = core.store().snapshot()) {
            // a name is never used again, so it stays that of this user
            policy =
                    PolicyParser.parse(
                            body.text(),
                            name -> Users.find(now, principal.tenant(), name).isPresent());
        }
        Optional<List<String>> changes = Optional.of(changes(old.policy(), policy));
        if (body.preview().orElse(false)) {
            return new AccessPolicy(
                    requireVersion(old, body), body.text(), changes, Optional.empty());
        }
        String version =
                core.once()
                        .execute(
                                principal,
                                call.key(),
                                "policy " + body,
                                tx -> {
                                    long next =
                                            requireVersion(
                                                            Policies.read(tx, principal.tenant()),
                                                            body)
                                                    + 1;
                                    Policies.put(
                                            tx,
                                            principal.tenant(),
                                            new Policies.Stored(next, body.text(), policy));
                                    core.audit()
                                            .record(
                                                    tx,
                                                    principal,
                                                    "apply a policy",
                                                    "",
                                                    "version " + next,
                                                    String.join(", ", changes.get()));
                                    return Long.toString(next);
                                })
                        .text();
        return new AccessPolicy(
                Long.parseLong(version),
                body.text(),
                changes,
                Optional.of(core.accessTokens().confirmRevocations())
                        .filter(nodes -> !nodes.isEmpty()));
    }

    private static long requireVersion(Policies.Stored present, AccessPolicy.ApplyPolicy body) {
        if (body.ifVersion().filter(wanted -> wanted != present.version()).isPresent()) {
            throw HedgerowException.of(
                    Failure.PRECONDITION_FAILED,
                    "The policy has the version %d now; read it again"
                            .formatted(present.version()));
        }
        return present.version();
    }

    private static List<String> changes(Policy before, Policy after) {
        Map<String, Object> old = parts(before);
        Map<String, Object> next = parts(after);
        return Stream.concat(old.keySet().stream(), next.keySet().stream())
                .distinct()
                .sorted()
                .filter(name -> !Objects.equals(old.get(name), next.get(name)))
                .map(name ->
                        (!old.containsKey(name)
                                        ? "adds "
                                        : next.containsKey(name) ? "changes " : "removes ")
                                + name)
                .toList();
    }

    private static Map<String, Object> parts(Policy policy) {
        var parts = new HashMap<String, Object>();
        policy.groups()
                .forEach((name, members) -> parts.put("the group " + name, Set.copyOf(members)));
        policy.rules().forEach(rule -> parts.put("the rule " + rule.grant().rule(), rule));
        return parts;
    }

    private AccessPolicy.Explanation explain(
            Principal principal, UserEndpoints.ExplainRequest request) {
        if (principal.kind() != Principal.Kind.PERSON
                || !principal.actor().equals(request.user())) {
            core.authorizer()
                    .checkTenant(principal, Privilege.ADMINISTER, "explain the grants of others");
        }
        Privilege needed =
                PolicyParser.action(request.action())
                        .orElseThrow(() -> Call.invalid(PolicyParser.noAction(request.action())));
        Principal user =
                Optional.of(request.user())
                        .filter(Accounts::isName)
                        .flatMap(name -> core.accessTokens().standIn(principal.tenant(), name))
                        .orElseThrow(() -> UserRoutes.missing(request.user()));
        String branch = Parameters.branch(request.branch());
        String what =
                "%s '%s' on %s@%s"
                        .formatted(user.actor(), request.action(), request.graph(), branch);
        Optional<String> rule = Permissions.rule(user, needed, request.graph(), branch);
        if (rule.isEmpty()) {
            List<String> own = user.grants().stream().map(Grant::rule).toList();
            return new AccessPolicy.Explanation(
                    false,
                    rule,
                    "No rule gives %s. %s"
                            .formatted(
                                    what,
                                    own.isEmpty()
                                            ? "None holds for this user, or the user is disabled."
                                            : "Those that hold for this user: %.500s."
                                                    .formatted(String.join(", ", own))));
        }
        return withProtection(user, needed, request.graph(), branch, rule, what);
    }

    private AccessPolicy.Explanation withProtection(
            Principal user,
            Privilege needed,
            String name,
            String branch,
            Optional<String> rule,
            String what) {
        String granted = "The rule '%s' gives %s".formatted(rule.orElseThrow(), what);
        Optional<Graph> graph =
                core.store()
                        .transact(tx -> core.graphs().find(tx, user.tenant(), name))
                        .map(core.graphs()::open);
        Optional<Branch.Rules> protection =
                graph.flatMap(each -> each.findBranch(branch))
                        .map(Branch::rules)
                        .filter(Branch.Rules::isProtected);
        boolean isHindered =
                protection.isPresent()
                        && switch (needed) {
                            case WRITE, SCHEMA ->
                                    !Authorizer.mayCommit(user, graph.orElseThrow(), branch);
                            case RELEASE ->
                                    Permissions.rule(user, Privilege.ADMINISTER, name, branch)
                                            .isEmpty();
                            default -> false;
                        };
        return new AccessPolicy.Explanation(
                !isHindered,
                rule,
                granted
                        + (isHindered
                                ? ", but the branch is protected: %s."
                                        .formatted(
                                                needed == Privilege.RELEASE
                                                        ? "its release needs 'administer'"
                                                        : "only the merge of a review changes it")
                                : "."));
    }
}
