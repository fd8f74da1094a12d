package dev.hedgerow.access;

import dev.hedgerow.api.AccessPolicy;
import dev.hedgerow.api.UserEndpoints;
import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Grant;
import dev.hedgerow.core.access.Permissions;
import dev.hedgerow.core.access.Policies;
import dev.hedgerow.core.access.Policy;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.access.Users;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows, replaces and explains the policy of a tenant. */
record PolicyResource(Core core) {
    private static final String MANAGE = "manage the policy";
    private static final int VERSIONS_KEPT = 100;
    private static final int NEAREST_MAX = 3;
    private static final int ATTEMPTS_MAX = 10;

    /** Less than the audit log keeps of a text. */
    private static final int SUMMARY_MAX = 280;

    /** An explanation comes from the cell of its graph, which has no rows of users. */
    private static final CellLink.Method<Name, Boolean> IS_DISABLED =
            new CellLink.Method<>("user.is-disabled", Name.class, Boolean.class);

    private record Name(String tenant, String user) {}

    PolicyResource {
        core.locator()
                .link()
                .serve(
                        IS_DISABLED,
                        name ->
                                core.store()
                                        .transact(tx -> Users.find(tx, name.tenant(), name.user()))
                                        .filter(Users.User::isDisabled)
                                        .isPresent());
    }

    List<Route> routes() {
        return List.of(
                Route.of(
                                UserEndpoints.SHOW_POLICY,
                                (call, request) -> show(call.principal(), request.version()))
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

    /** The text of a version that was replaced. */
    private static Key replaced(String tenant, long version) {
        return Accounts.SERVICE.key("policy-replaced", tenant, version);
    }

    private AccessPolicy show(Principal principal, Optional<Long> wanted) {
        Policies.Stored stored = present(principal);
        long version = wanted.orElse(stored.version());
        String text =
                version == stored.version()
                        ? stored.text()
                        : core.store()
                                .transact(tx -> tx.get(replaced(principal.tenant(), version)))
                                .orElseThrow(() ->
                                        HedgerowException.of(
                                                Failure.NOT_FOUND,
                                                "There is no version %d of the policy: the current version is %d, and the last %d are kept"
                                                        .formatted(
                                                                version,
                                                                stored.version(),
                                                                VERSIONS_KEPT)))
                                .tuple()
                                .string(0);
        return new AccessPolicy(version, text, Optional.empty(), Optional.empty());
    }

    private AccessPolicy apply(Call call, AccessPolicy.ApplyPolicy body) {
        if (body.text().isPresent() == body.addRule().isPresent()) {
            throw Call.invalid("The request must have either 'text' or 'addRule'");
        }
        for (int attempt = 1; ; attempt++) {
            try {
                return applyTo(present(call.principal()), call, body);
            } catch (HedgerowException e) {
                if (e.failure() != Failure.PRECONDITION_FAILED
                        || body.ifVersion().isPresent()
                        || attempt == ATTEMPTS_MAX) {
                    throw e;
                }
            }
        }
    }

    private AccessPolicy applyTo(Policies.Stored old, Call call, AccessPolicy.ApplyPolicy body) {
        Principal principal = call.principal();
        String text;
        Policy policy;
        try (var now = core.store().snapshot()) {
            // A name is never used again, so it stays that of this user.
            Function<String, Policy> parser =
                    yaml ->
                            PolicyParser.parse(
                                    yaml,
                                    name -> Users.find(now, principal.tenant(), name).isPresent(),
                                    name -> Users.isTaken(now, principal.tenant(), name));
            text =
                    body.text()
                            .orElseGet(() ->
                                    PolicyEditor.withRule(
                                            old, body.addRule().orElseThrow(), parser));
            policy = parser.apply(text);
        }
        Optional<List<String>> changes = Optional.of(changes(old.policy(), policy));
        if (body.dryRun().orElse(false)
                || (body.addRule().isPresent() && text.equals(old.text()))) {
            return new AccessPolicy(
                    requireVersion(old, body.ifVersion()), text, changes, Optional.empty());
        }
        // An added rule must not undo a concurrent edit.
        Optional<Long> expected = body.ifVersion().or(() -> body.addRule().map(_ -> old.version()));
        String version =
                core.once()
                        .execute(
                                principal,
                                call.key(),
                                "policy " + body,
                                tx -> {
                                    long next =
                                            replace(tx, principal.tenant(), expected, text, policy);
                                    core.audit()
                                            .record(
                                                    tx,
                                                    principal,
                                                    "apply a policy",
                                                    "",
                                                    "version " + next,
                                                    summary(changes.get()));
                                    return Long.toString(next);
                                })
                        .text();
        return new AccessPolicy(
                Long.parseLong(version),
                text,
                changes,
                Optional.of(core.accessTokens().confirmRevocations())
                        .filter(servers -> !servers.isEmpty()));
    }

    /** Returns the new version. */
    private static long replace(
            Transaction tx, String tenant, Optional<Long> expected, String text, Policy policy) {
        Policies.Stored old = Policies.read(tx, tenant);
        long next = requireVersion(old, expected) + 1;
        tx.put(replaced(tenant, old.version()), Tuple.of(old.text()));
        tx.delete(replaced(tenant, next - VERSIONS_KEPT));
        Policies.put(tx, tenant, new Policies.Stored(next, text, policy));
        return next;
    }

    private static String summary(List<String> changes) {
        String all =
                "%d change%s: %s"
                        .formatted(
                                changes.size(),
                                changes.size() == 1 ? "" : "s",
                                String.join(", ", changes));
        return changes.isEmpty()
                ? "no change"
                : all.length() <= SUMMARY_MAX
                        ? all
                        : all.substring(0, all.lastIndexOf(", ", SUMMARY_MAX)) + ", …";
    }

    private static long requireVersion(Policies.Stored present, Optional<Long> expected) {
        if (expected.filter(wanted -> wanted != present.version()).isPresent()) {
            throw HedgerowException.of(
                    Failure.PRECONDITION_FAILED,
                    "The policy has changed and is now at version %d; read it again"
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
                .forEach(
                        (name, members) -> parts.put("the group " + name, ValueMap.setOf(members)));
        policy.rules().forEach(rule -> parts.put("the rule " + rule.grant().rule(), rule));
        policy.newGraphs()
                .ifPresent(each ->
                        parts.put("the protection of new graphs (%s)".formatted(each), each));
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
                        .orElseThrow(() -> UserResource.missing(request.user()));
        String graph = Graphs.checkedName(request.graph());
        String branch = Parameters.branch(request.branch());
        String what = "%s '%s' on %s@%s".formatted(user.actor(), request.action(), graph, branch);
        Optional<String> rule = Permissions.rule(user, needed, graph, branch);
        if (rule.isEmpty()) {

            return new AccessPolicy.Explanation(
                    false,
                    rule,
                    "No rule gives %s. %s".formatted(what, nearest(user, needed, graph, branch)));
        }
        return withProtection(user, needed, graph, branch, rule, what);
    }

    /** The rules of a user that miss a request by the least: first by branch, then by action. */
    private String nearest(Principal user, Privilege needed, String graph, String branch) {
        if (user.grants().isEmpty()) {
            return core.locator()
                            .link()
                            .call(Cell.CONTROL, IS_DISABLED, new Name(user.tenant(), user.actor()))
                    ? "The user is disabled."
                    : "No rule applies to this user.";
        }
        return user.grants().stream()
                .sorted(
                        Comparator.comparing((Grant each) -> !each.includesName(graph))
                                .thenComparing(each -> !each.has(needed))
                                .thenComparing(each -> !each.includesBranch(branch)))
                .limit(NEAREST_MAX)
                .map(each ->
                        "'%s' allows %s on %.200s%s"
                                .formatted(
                                        each.rule(),
                                        each.privileges().stream()
                                                .sorted()
                                                .map(ResponseFormats::word)
                                                .collect(Collectors.joining(", ")),
                                        String.join(", ", each.graphs()),
                                        each.hasAllBranches()
                                                ? ""
                                                : ", only the branches %.200s"
                                                        .formatted(
                                                                String.join(
                                                                        ", ", each.branches()))))
                .collect(Collectors.joining("; ", "The nearest: ", "."));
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
