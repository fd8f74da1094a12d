package dev.hedgerow.releases;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.database.host.CheckResult;
import dev.hedgerow.database.host.CheckRunner;
import dev.hedgerow.database.host.GraphQueries;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.database.host.SavedQuery;
import dev.hedgerow.database.host.SavedQuery.Kind;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.RecordedStep;
import dev.hedgerow.operations.RetryPolicy;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.query.LockClaim;
import dev.hedgerow.query.MaterializationLocks;
import dev.hedgerow.query.Queries;
import dev.hedgerow.query.Release;
import dev.hedgerow.reviews.Checks;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The gate of releases: a commit reaches readers only after the checks of its branch have passed on
 * it. As an operation, it promotes the newest commit.
 */
public final class Promotions implements OperationType<Promotions.Request> {
    public static final String KIND = "promote";

    public static final String CHANGE = "change a release";
    private static final Duration PREPARATION = Duration.ofMinutes(10);

    private final Core core;
    private final Queries queries;
    private final Checks checks;

    public Promotions(Core core, Checks checks) {
        this.core = core;
        this.queries = core.queries();
        this.checks = checks;
    }

    /**
     * The stored request, with the id of the graph.
     *
     * @param requester unless that was an administrator of the branch
     */
    public record Request(String graph, String branch, Optional<Requester> requester) {}

    /**
     * Somebody whose right can end while a task waits, for as long as they arrange.
     *
     * @param user empty for a token without an owner
     */
    public record Requester(Optional<String> user) {}

    /** Authorizes a task or a schedule. */
    Request request(Principal principal, String graph, String branch) {
        Graph open = core.authorizer().publish(principal, Privilege.RELEASE, CHANGE, graph, branch);
        Branch found = open.branch(branch);
        Optional<String> user =
                principal.credential().user().map(_ -> Principal.person(principal.actor()));
        return new Request(
                open.id().value(),
                found.name(),
                Optional.of(new Requester(user))
                        .filter(_ ->
                                !Authorizer.allows(
                                        principal, Privilege.ADMINISTER, open.entry(), found)));
    }

    private void authorizeAgain(Request request, Requester requester, Origin origin) {
        // whatever its user may do, the token of the request did not administer
        Stream.concat(
                        requester.user().stream()
                                .map(user ->
                                        core.accessTokens()
                                                .standIn(origin.tenant(), user)
                                                .orElseThrow(() ->
                                                        HedgerowException.of(
                                                                Failure.FORBIDDEN,
                                                                "Cannot promote the release: the user %s, who queued the promotion, was deleted. Request the promotion again as another user"
                                                                        .formatted(user)))),
                        Stream.of(
                                Principal.ofServer(
                                        origin.actor(),
                                        origin.actor(),
                                        origin.tenant(),
                                        Privilege.RELEASE)))
                .forEach(each ->
                        core.authorizer()
                                .publish(
                                        each,
                                        Privilege.RELEASE,
                                        CHANGE,
                                        request.graph(),
                                        request.branch()));
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public List<Target> targets(Request request) {
        return RequestOperation.targets(request.graph(), request.branch());
    }

    /** It outlasts the longest lease of the materialization lock. */
    @Override
    public RetryPolicy retry() {
        return new RetryPolicy(
                RetryPolicy.ATTEMPTS_MAX,
                Duration.ofSeconds(1),
                Duration.ofSeconds(90),
                Set.of(Failure.INTERNAL, Failure.CORRUPT));
    }

    @Override
    public void run(Request request, Steps steps) {
        request.requester().ifPresent(each -> authorizeAgain(request, each, steps.origin()));
        steps.output(
                Map.of(
                        "commit",
                        promote(
                                steps,
                                core.graphs().open(new GraphId(request.graph())),
                                request.branch(),
                                Optional.empty())));
    }

    /**
     * Takes the materialization lock, runs the checks and pins the commit, as the step {@code
     * promote} of an operation.
     *
     * @param commit the newest one if empty
     * @throws HedgerowException CHECK_FAILED; LOCKED
     */
    public CommitTimestamp promote(
            Steps steps, Graph graph, String branch, Optional<CommitTimestamp> commit) {
        for (RecordedStep step : core.operations().steps(steps.id())) {
            if (step.name().equals(KIND)) {
                return Operations.result(step, CommitTimestamp.class);
            }
        }
        Origin origin = steps.origin();
        String account = "operations of " + origin.tenant();
        var reader = Principal.ofServer(account, origin.actor(), origin.tenant(), Privilege.READ);
        MaterializationLocks locks = queries.locks();
        LockClaim claim = locks.acquire(graph.id(), steps.id(), MaterializationLocks.LEASE);
        try (var _ = locks.hold(claim, MaterializationLocks.LEASE)) {
            Release.Version version = checked(reader, graph, branch, commit, "");
            return steps.commit(
                    KIND,
                    CommitTimestamp.class,
                    tx ->
                            queries.releases()
                                    .promote(tx, graph, branch, version, claim, origin.actor())
                                    .commit());
        }
    }

    /** Ending a release shows the newest commit to readers, so that has to pass too. */
    public void checkBeforeFollow(Principal principal, Graph graph, String branch) {
        if (queries.releases()
                        .find(graph, branch)
                        .filter(release -> !release.commit().equals(graph.head(branch)))
                        .isPresent()
                && saved(graph, branch).stream().anyMatch(query -> query.kind() == Kind.CHECK)) {
            var _ = checked(principal, graph, branch, Optional.empty(), "");
        }
    }

    /**
     * Reads a commit into memory, waits for its vectors, and runs the checks on it.
     *
     * @param reason to proceed although a check fails; may be empty
     */
    public Release.Version checked(
            Principal principal,
            Graph graph,
            String branch,
            Optional<CommitTimestamp> commit,
            String reason) {
        Release.Version version =
                queries.releases()
                        .prepare(
                                graph,
                                branch,
                                commit,
                                core.environment().clock().deadline(PREPARATION));
        var _ = queries.awaitVectors(graph, version.view(), PREPARATION, false);
        List<SavedQuery> saved = saved(graph, branch);
        // The base of the checks is what readers see now.
        CheckResult result =
                CheckRunner.checks(saved).isEmpty()
                        ? CheckResult.PASSED
                        : checks.run(
                                principal,
                                graph,
                                branch,
                                queries.releases()
                                        .read(
                                                graph,
                                                new ViewAddress.Head(branch),
                                                base ->
                                                        queries.versions(
                                                                graph,
                                                                base,
                                                                version.view(),
                                                                PREPARATION)),
                                saved);
        checks.requirePassed(
                principal,
                graph,
                branch,
                result,
                reason,
                "The commit " + version.commit(),
                "promote it with a reason");
        if (!result.failed().isEmpty()) {
            core.audit()
                    .announce(
                            principal,
                            "override checks of a release",
                            graph.entry().name(),
                            branch);
        }
        return version.because(reason);
    }

    private static List<SavedQuery> saved(Graph graph, String branch) {
        return GraphQueries.all(graph, graph.head(branch));
    }
}
