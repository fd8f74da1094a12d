package dev.hedgerow.database.host;

import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.State;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Transaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Operation for {@code CREATE} and {@code DROP} of indexes and constraints. It edits the schema
 * that the branch has when its turn comes, so concurrent commands queue and none undoes another.
 */
public final class ChangeRule implements OperationType<ChangeRule.Request> {
    private static final Duration WAIT_MAX = Duration.ofMinutes(30);

    private final Store store;
    private final Graphs graphs;
    private final Operations operations;

    private final ApplySchema migration;

    public ChangeRule(Store store, Graphs graphs, Operations operations, ApplySchema migration) {
        this.store = store;
        this.graphs = graphs;
        this.operations = operations;

        this.migration = migration;
    }

    /**
     * The stored request.
     *
     * @param created of the branch, to tell it from a later one of that name
     */
    public record Request(
            String graph, String branch, CommitTimestamp created, List<RuleEdit> edits) {}

    /**
     * Checks that the caller may make edits that change the schema, and returns the branch.
     *
     * @param mayWrite false if the request only reads
     * @throws HedgerowException INVALID_REQUEST; FORBIDDEN; LIMIT_EXCEEDED above the tenant's quota
     */
    String authorize(
            Access access, Graph graph, ViewAddress at, List<RuleEdit> edits, boolean mayWrite) {
        if (!mayWrite || !(at instanceof ViewAddress.Head(String branch))) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    mayWrite
                            ? "Cannot change the schema: '%s' is not a branch".formatted(at)
                            : "Cannot change the schema in a read-only request",
                    Reason.READ_ONLY.with(true));
        }
        access.checkSchemaChange(
                graph.id(), branch, edits.stream().anyMatch(edit -> edit.added() != null));
        return branch;
    }

    /** Adds rules as one commit, unless that is done. It fails like {@link #apply}. */
    public void declare(Access access, Graph graph, String branch, List<LabelRule> added) {

        var edits = new ArrayList<RuleEdit>();

        added.forEach(
                rule -> edits.add(new RuleEdit(rule, rule.name(), rule.kind().isIndex(), true)));
        var _ = apply(access, graph, new ViewAddress.Head(branch), edits);
    }

    /**
     * Makes all edits as one commit, or none, and returns when their rules hold.
     *
     * @return the commit; empty if they do not change the schema
     * @throws HedgerowException those of {@link #authorize} and {@link RuleEdit#apply};
     *     DEADLINE_EXCEEDED while the operation continues
     */
    Optional<CommitTimestamp> apply(
            Access access, Graph graph, ViewAddress at, List<RuleEdit> edits) {
        String branch = authorize(access, graph, at, edits, true);
        CommitTimestamp before = graph.head(branch);
        var request =
                new Request(graph.id().value(), branch, graph.branch(branch).created(), edits);
        Origin origin = access.schemaOrigin(graph);
        OperationId id =
                store.transact(tx -> {
                    OperationId queued = operations.enqueue(tx, this, request, origin);
                    access.recordCaller(tx, queued);
                    return queued;
                });
        ApplySchema.AppliedSchema applied = applied(id, operations.await(id, WAIT_MAX));
        return applied.steps().isEmpty()
                ? Optional.empty()
                : Optional.of(graph.firstWithSchema(branch, applied.version(), before).id());
    }

    private static ApplySchema.AppliedSchema applied(OperationId id, Operation operation) {
        if (operation.state() == State.SUCCEEDED) {
            return Operations.output(operation, ApplySchema.AppliedSchema.class).orElseThrow();
        }
        if (!operation.state().ended()) {
            throw HedgerowException.of(
                    Failure.DEADLINE_EXCEEDED,
                    "Timed out waiting for the index or constraint change, which continues. Follow it with "
                            + ShellWords.cited("hedgerow operation watch", id));
        }
        throw operation
                .fault()
                .map(fault ->
                        fault.code() == Failure.SCHEMA_INVALID
                                ? RuleEdit.refused(
                                        fault.context()
                                                .getOrDefault("detail", "ConstraintCreationFailed"),
                                        fault.sentence())
                                : HedgerowException.of(fault.code(), fault.sentence()))
                .orElseGet(() ->
                        HedgerowException.of(
                                Failure.CANCELLED, "The operation %s was cancelled".formatted(id)));
    }

    /**
     * A preempted change that expires while no worker runs it, as after a crash, leaves its pending
     * schema on the branch. A change without edits abandons that.
     */
    void cleanUpAfter(Transaction tx, Operation failed) {
        if (!failed.origin().isPreemptible() || failed.journal().steps() == 0) {
            return;
        }
        Optional<Request> same =
                Operations.request(failed, this)
                        .or(() ->
                                Operations.request(failed, migration)
                                        .flatMap(each ->
                                                Optional.ofNullable(each.created())
                                                        .map(created ->
                                                                new Request(
                                                                        each.graph(),
                                                                        each.branch(),
                                                                        created,
                                                                        List.of()))));
        same.filter(each -> graphs.hasPendingSchema(tx, new GraphId(each.graph()), each.branch()))
                .ifPresent(each ->
                        operations.enqueue(
                                tx,
                                this,
                                new Request(each.graph(), each.branch(), each.created(), List.of()),
                                Origin.of(failed.origin().actor(), failed.origin().tenant())
                                        .withParent(failed.id())));
    }

    @Override
    public String kind() {
        return "change-rule";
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
        return ApplySchema.targets(request.graph());
    }

    @Override
    public void run(Request request, Steps steps) {
        Graph graph = graphs.open(new GraphId(request.graph()));
        SchemaMigrationResult changed =
                steps.commit(
                        UnfinishedChange.CHANGE,
                        SchemaMigrationResult.class,
                        tx -> {
                            // a merge can change the schema meanwhile: the read of the branch makes
                            // that a conflict
                            ApplySchema.requireSameBranch(
                                    tx, graph, request.branch(), request.created());
                            Schema current = graph.schema(request.branch());
                            return graph.changeSchema(
                                    migration.policy(steps),
                                    tx,
                                    request.branch(),
                                    RuleEdit.apply(request.edits(), current).orElse(current),
                                    Optional.empty(),
                                    steps.origin().actor());
                        });
        migration.complete(graph, request.branch(), changed, steps);
    }
}
