package dev.hedgerow.database.host;

import dev.hedgerow.graph.SchemaMigrationResult;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.State;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Reader;
import java.util.List;
import java.util.Optional;

/**
 * Finds a schema migration that was cancelled or failed after the branch got its new version. The
 * remaining steps fill indexes and delete old entries. The next migration of the branch executes
 * them.
 */
public final class UnfinishedChange {
    /** The name of the step that switches the branch to the new version. */
    static final String CHANGE = "change";

    private static final int LOOKED_AT = 50;

    private final Operations operations;

    public UnfinishedChange(Operations operations) {
        this.operations = operations;
    }

    /**
     * The result of the newest schema migration of the branch, if it ended early and does not run
     * any more.
     *
     * @param version that the branch follows; a change to another one was abandoned
     */
    public Optional<SchemaMigrationResult> find(
            Reader reader,
            OperationType<ApplySchema.Request> type,
            String graph,
            String branch,
            int version) {
        var page = Page.Request.first(LOOKED_AT);
        List<Operation> recent =
                operations.history(reader, RequestOperation.target(graph, branch), page).items();
        if (recent.size() == LOOKED_AT) {
            // loads and merges of the branch can have come since
            recent = operations.history(reader, Target.exclusive("schema", graph), page).items();
        }
        for (Operation each : recent) {
            boolean same =
                    Operations.request(each, type)
                            .filter(request -> request.branch().equals(branch))
                            .isPresent();
            if (same && each.state().ended()) {
                if (each.state() == State.SUCCEEDED) {
                    return Optional.empty();
                }
                Optional<SchemaMigrationResult> changed =
                        changed(each).filter(result -> result.version() == version);
                if (changed.isPresent()) {
                    return changed;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<SchemaMigrationResult> changed(Operation operation) {
        return operations.steps(operation.id()).stream()
                .filter(step -> step.name().equals(CHANGE))
                .map(step -> Operations.result(step, SchemaMigrationResult.class))
                .filter(SchemaMigrationResult::changed)
                .findFirst();
    }
}
