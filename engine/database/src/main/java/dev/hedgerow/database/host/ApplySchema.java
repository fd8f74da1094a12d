package dev.hedgerow.database.host;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Operation that migrates a branch to another schema. It checks and converts the stored rows if
 * necessary, and one commit switches the branch to the new version. Then it fills indexes and
 * deletes entries of dropped rules, in pages. Readers and writers continue. Every step can be
 * repeated.
 *
 * <p>A change that only adds types and properties is that one commit, so its request makes it.
 */
public final class ApplySchema implements OperationType<ApplySchema.Request> {
    private final Graphs graphs;
    private final Operations operations;
    private final UnfinishedChange unfinished;
    private final Erase erase;
    private final Failpoints<ApplyStep> failpoints;
    private volatile Function<OperationId, CommitPolicy> policies = _ -> TRUSTED;

    public ApplySchema(
            Graphs graphs, Operations operations, Erase erase, Failpoints<ApplyStep> failpoints) {
        this.erase = erase;
        this.graphs = graphs;
        this.operations = operations;
        this.unfinished = new UnfinishedChange(operations);
        this.failpoints = failpoints;
    }

    /**
     * The stored request.
     *
     * @param ifVersion the version that the branch must follow; 0 for any
     * @param planned the steps that were not additive when it was requested. Another change can
     *     come first, and this one must not undo that unasked.
     * @param allowDataLoss whether what it drops is erased from all history
     * @param created the commit that has created the branch; null for any branch of that name
     */
    public record Request(
            String graph,
            String branch,
            String schema,
            int ifVersion,
            List<String> planned,
            boolean allowDataLoss,
            @Nullable CommitTimestamp created) {
        public Request(
                String graph,
                String branch,
                String schema,
                int ifVersion,
                List<String> planned,
                boolean allowDataLoss) {
            this(graph, branch, schema, ifVersion, planned, allowDataLoss, null);
        }
    }

    /**
     * The result, for messages.
     *
     * @param erasure the operation that erases the dropped values
     */
    record AppliedSchema(
            String branch,
            int version,
            List<String> steps,
            long rowsIndexed,
            @Nullable String erasure) {}

    /**
     * Sets the policy for the commits of this operation and of {@link ChangeRule}. A host with
     * credentials calls it before operations run, so that a revocation stops a change that waits.
     */
    public void authorizeWith(Function<OperationId, CommitPolicy> ofOperation) {
        policies = ofOperation;
    }

    CommitPolicy policy(Steps steps) {
        return policies.apply(steps.id());
    }

    @Override
    public String kind() {
        return "apply-schema";
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public boolean isCharged() {
        return true;
    }

    @Override
    public List<Target> targets(Request request) {
        var targets = new ArrayList<>(targets(request.graph()));
        targets.add(RequestOperation.target(request.graph(), request.branch()));
        return targets;
    }

    static List<Target> targets(String graph) {
        return List.of(Target.exclusive("schema", graph), Target.shared("graph", graph));
    }

    /**
     * Creates the operation. It has ended with the transaction if it only adds types and
     * properties, and neither waits for another operation nor has to complete one.
     *
     * @param requested the compiled schema of the request
     * @param plan made after the transaction began, which conflicts if the branch has got another
     *     schema since
     */
    public OperationId start(
            Transaction tx,
            Graph graph,
            Request asked,
            Schema requested,
            SchemaMigrationResult.Preview plan,
            Origin origin) {
        var request =
                new Request(
                        asked.graph(),
                        asked.branch(),
                        asked.schema(),
                        asked.ifVersion(),
                        asked.planned(),
                        asked.allowDataLoss(),
                        graph.branch(asked.branch()).created());
        boolean isOneCommit =
                !request.allowDataLoss()
                        && (request.ifVersion() == 0 || request.ifVersion() == plan.version())
                        && addsOnly(plan)
                        && unfinished
                                .find(tx, this, request.graph(), request.branch(), plan.version())
                                .isEmpty();
        if (!isOneCommit) {
            return operations.enqueue(tx, this, request, origin);
        }
        return operations.runOrEnqueue(
                tx,
                this,
                request,
                origin,
                () -> {
                    SchemaMigrationResult changed =
                            graph.changeSchema(
                                    TRUSTED,
                                    tx,
                                    request.branch(),
                                    requested,
                                    Optional.empty(),
                                    origin.actor());
                    return new AppliedSchema(
                            request.branch(), changed.version(), changed.steps(), 0, null);
                });
    }

    /** Whether a plan only adds types and properties. */
    public static boolean addsOnly(SchemaMigrationResult.Preview plan) {
        return plan.steps().stream()
                .map(SchemaMigrationResult.Assessment::step)
                .allMatch(SchemaStep::isNewPart);
    }

    /** A request that has waited has no right to a later branch of the same name. */
    static void requireSameBranch(
            Transaction tx, Graph graph, String branch, @Nullable CommitTimestamp created) {
        if (created != null
                && graph.findBranch(tx, branch)
                        .filter(now -> now.created().equals(created))
                        .isEmpty()) {
            throw HedgerowException.of(
                    Failure.BRANCH_NOT_FOUND,
                    "The branch '%s' was deleted while the command waited; nothing was changed"
                            .formatted(branch));
        }
    }

    @Override
    public void run(Request request, Steps steps) {
        Graph graph = graphs.open(new GraphId(request.graph()));
        complete(graph, request.branch(), change(graph, request, steps), steps);
    }

    /** The steps after the one that begins a change. */
    void complete(Graph graph, String branch, SchemaMigrationResult changed, Steps steps) {
        failpoints.reached(ApplyStep.CHANGED);
        abandonOnFailure(
                graph,
                branch,
                changed.version(),
                () ->
                        steps.run(
                                "migrate",
                                () -> {
                                    graph.completeSchema(
                                            policy(steps),
                                            branch,
                                            changed.version(),
                                            steps.origin().actor(),
                                            (rows, total) -> {
                                                steps.progress().at(rows, total, "rows");
                                                failpoints.reached(ApplyStep.MIGRATING);
                                            });
                                    failpoints.reached(ApplyStep.COMMITTED);
                                }));
        long indexed =
                steps.run(
                        "fill",
                        Long.class,
                        () ->
                                graph.fillIndexes(
                                        branch, rows -> steps.progress().at(rows, 0, "rows")));
        failpoints.reached(ApplyStep.FILLED);
        steps.run("clear", () -> graph.dropIndexEntries(branch, changed.dropped()));
        failpoints.reached(ApplyStep.CLEARED);
        steps.output(
                new AppliedSchema(
                        branch,
                        changed.version(),
                        changed.steps(),
                        indexed,
                        erase.after(steps.id()).map(OperationId::value).orElse(null)));
    }

    /** Frees the writers from a pending schema, unless the operation will continue with it. */
    static void abandonOnFailure(Graph graph, String branch, int version, Runnable migration) {
        try {
            migration.run();
        } catch (HedgerowException e) {
            boolean continues =
                    e.failure() == Failure.STALE_EPOCH
                            || e.failure() == Failure.SHUTTING_DOWN
                            || (e.failure().kind() == Failure.Kind.UNAVAILABLE
                                    && e.failure() != Failure.CANCELLED
                                    && e.failure() != Failure.DEADLINE_EXCEEDED);
            if (!continues) {
                graph.abandonSchema(branch, version);
            }
            throw e;
        }
    }

    private SchemaMigrationResult change(Graph graph, Request request, Steps steps) {
        Schema requested = Schemas.parse("schema", request.schema());
        Optional<Integer> ifVersion =
                request.ifVersion() == 0 ? Optional.empty() : Optional.of(request.ifVersion());
        String actor = steps.origin().actor();
        return steps.commit(
                UnfinishedChange.CHANGE,
                SchemaMigrationResult.class,
                tx -> {
                    requireSameBranch(tx, graph, request.branch(), request.created());
                    refuseUnplanned(graph, request, requested);
                    SchemaMigrationResult changed =
                            request.allowDataLoss()
                                    ? dropHard(tx, graph, request, steps)
                                    : graph.changeSchema(
                                            policy(steps),
                                            tx,
                                            request.branch(),
                                            requested,
                                            ifVersion,
                                            actor);
                    return unfinished
                            .find(tx, this, request.graph(), request.branch(), changed.before())
                            .map(earlier -> together(earlier, changed))
                            .orElse(changed);
                });
    }

    private SchemaMigrationResult dropHard(
            Transaction tx, Graph graph, Request request, Steps steps) {
        Schema requested = Schemas.parse("schema", request.schema());
        SchemaMigrationResult.Preview plan = graph.planSchema(request.branch(), requested, 0);
        erase.afterDrop(
                tx,
                graph,
                request.branch(),
                plan.steps().stream().map(SchemaMigrationResult.Assessment::step).toList(),
                steps);
        // a merge in between would make it another plan
        int version = request.ifVersion() == 0 ? plan.version() : request.ifVersion();
        return graph.changeSchema(
                policy(steps),
                tx,
                request.branch(),
                requested,
                Optional.of(version),
                steps.origin().actor());
    }

    /** The steps that read or hide rows. */
    public static List<String> notAdditive(List<SchemaMigrationResult.Assessment> steps) {
        return steps.stream()
                .map(SchemaMigrationResult.Assessment::step)
                .filter(step -> step.category() != SchemaStep.Category.ADDITIVE)
                .map(SchemaStep::toString)
                .toList();
    }

    private static void refuseUnplanned(Graph graph, Request request, Schema requested) {
        for (String step : notAdditive(graph.planSchema(request.branch(), requested, 0).steps())) {
            if (!request.planned().contains(step)) {
                throw HedgerowException.of(
                        Failure.SCHEMA_INVALID,
                        "The schema of '%s' has changed since this change was planned, which adds the unplanned step '%s': plan again"
                                .formatted(request.branch(), step));
            }
        }
    }

    /** Combines the unfinished migration and this one into one result. */
    private static SchemaMigrationResult together(
            SchemaMigrationResult earlier, SchemaMigrationResult changed) {
        var steps = new ArrayList<>(earlier.steps());
        steps.addAll(changed.steps());
        var dropped = new ArrayList<>(earlier.dropped());
        dropped.addAll(changed.dropped());
        return new SchemaMigrationResult(earlier.before(), changed.version(), steps, dropped);
    }

    /**
     * Fails with SCHEMA_INVALID, and the first rows that prevent each step, unless a migration is
     * possible as far as its plan has looked.
     */
    public static void requirePossible(String graph, List<SchemaMigrationResult.Assessment> steps) {
        List<Violation> refusals = steps.stream().flatMap(step -> step.first().stream()).toList();
        if (!refusals.isEmpty()) {
            throw HedgerowException.refused(
                    Failure.SCHEMA_INVALID,
                    "The graph %s cannot be migrated to this schema; nothing was changed"
                            .formatted(graph),
                    refusals);
        }
    }
}
