package dev.hedgerow.service.job;

import dev.hedgerow.cypher.SchemaRule;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.State;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.access.Authorizer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Operation for {@code CREATE} and {@code DROP} of an index or constraint. It edits the schema that
 * the branch has when its turn comes, so concurrent commands queue and none undoes another.
 */
public final class ChangeRule implements OperationType<ChangeRule.Request> {
    private static final Duration WAIT_MAX = Duration.ofMinutes(30);

    private final Graphs graphs;
    private final Operations operations;
    private final Authorizer authorizer;
    private final ApplySchema migration;

    public ChangeRule(
            Graphs graphs, Operations operations, Authorizer authorizer, ApplySchema migration) {
        this.graphs = graphs;
        this.operations = operations;
        this.authorizer = authorizer;
        this.migration = migration;
    }

    /** The stored request. */
    public record Request(String graph, String branch, RuleEdit edit) {}

    /**
     * Executes a command, and returns when the rule holds. One that changes nothing is a read, so
     * it also works on a protected branch or a commit.
     *
     * @param mayWrite false if the request only reads
     * @param dryRun whether it is only checked, without a look at the rows
     * @return whether it changes the schema
     * @throws HedgerowException those of {@link RuleEdit#applyTo}; FORBIDDEN; DEADLINE_EXCEEDED
     *     while the operation continues
     */
    public boolean apply(
            Principal principal,
            Graph graph,
            ViewAddress at,
            SchemaRule.Command command,
            boolean mayWrite,
            boolean dryRun) {
        RuleEdit edit = RuleEdit.of(command);
        try (GraphView view = graph.view(at)) {
            if (edit.applyTo(view.schema()).isEmpty()) {
                return false;
            }
        }
        if (!mayWrite || !(at instanceof ViewAddress.Head(String branch))) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    mayWrite
                            ? "The command changes the schema, but '%s' is not a branch"
                                    .formatted(at)
                            : "The command changes the schema, and this request only reads",
                    Map.of("readOnly", true));
        }
        var _ =
                authorizer
                        .change(principal, "change the schema", graph.id().value(), branch)
                        .branch(branch);
        if (edit.added() != null && !principal.right().includes(AccessLevel.ADMINISTER)) {
            authorizer.checkStorage(principal);
        }
        if (dryRun) {
            return true;
        }
        OperationId id =
                operations.enqueue(
                        this,
                        new Request(graph.id().value(), branch, edit),
                        Origin.of(principal.actor(), principal.tenant()));
        return hasChanged(id, operations.await(id, WAIT_MAX));
    }

    private static boolean hasChanged(OperationId id, Operation operation) {
        if (operation.state() == State.SUCCEEDED) {
            return !Operations.output(operation, ApplySchema.AppliedSchema.class)
                    .orElseThrow()
                    .steps()
                    .isEmpty();
        }
        if (!operation.state().ended()) {
            throw HedgerowException.of(
                    Failure.DEADLINE_EXCEEDED,
                    "The rule does not hold yet. Follow it with 'hedgerow operation watch %s'"
                            .formatted(id));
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

    @Override
    public String kind() {
        return "change-rule";
    }

    @Override
    public Class<Request> request() {
        return Request.class;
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
                            var _ = graph.findBranch(tx, request.branch());
                            Schema current = graph.schema(request.branch());
                            return graph.changeSchema(
                                    tx,
                                    request.branch(),
                                    request.edit().applyTo(current).orElse(current),
                                    Optional.empty(),
                                    steps.origin().actor());
                        });
        migration.complete(graph, request.branch(), changed, steps);
    }
}
