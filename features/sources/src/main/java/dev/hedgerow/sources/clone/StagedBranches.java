package dev.hedgerow.sources.clone;

import dev.hedgerow.core.Core;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.Optional;

/**
 * The branches that end with the operation of a push, unless it keeps them. A row names that
 * operation from the transaction that creates the branch on, so not even a crash leaves one behind.
 */
record StagedBranches(Core core) {
    private static final String NAME = "staged-branch";

    static final KeyRange ALL = KeyRange.prefix(Clone.SPACE, Tuple.of(NAME));

    static KeyRange keys(GraphId graph) {
        return KeyRange.prefix(Clone.SPACE, Tuple.of(NAME, graph.value()));
    }

    static Key key(GraphId graph, String branch) {
        return Clone.SPACE.key(NAME, graph.value(), branch);
    }

    static void add(Transaction tx, GraphId graph, String branch, OperationId operation) {
        tx.put(key(graph, branch), Tuple.of(operation.value()));
    }

    /** Lets a branch outlast its operation. Fails if it was deleted meanwhile. */
    static void keep(Transaction tx, GraphId graph, String branch, OperationId operation) {
        if (tx.get(key(graph, branch)).filter(row -> operation(row).equals(operation)).isEmpty()) {
            throw HedgerowException.of(
                    Failure.TRANSACTION_CONFLICT,
                    "The branch '%s' was deleted during the push: push again".formatted(branch));
        }
        tx.delete(key(graph, branch));
    }

    private static OperationId operation(Reader.Entry row) {
        return new OperationId(row.tuple().string(0));
    }

    /**
     * Deletes those of the operations that have ended, and returns whether others are left.
     *
     * @param ending an operation that needs its branches no longer
     */
    boolean sweep(KeyRange rows, Optional<OperationId> ending) {
        var all = new ArrayList<Reader.Entry>();
        try (var now = core.store().snapshot()) {
            now.stream(rows).forEach(all::add);
        }
        boolean isBusy = false;
        for (Reader.Entry row : all) {
            var graph = new GraphId(row.key().tuple().string(1));
            if (!ending.equals(Optional.of(operation(row)))
                    && core.operations()
                            .find(operation(row))
                            .filter(each -> !each.state().ended())
                            .isPresent()) {
                isBusy = true;
            } else if (core.graphs().find(graph).isPresent()) {
                delete(core.graphs().open(graph), row);
            }
        }
        return isBusy;
    }

    private void delete(Graph graph, Reader.Entry row) {
        String branch = row.key().tuple().string(2);
        boolean isDeleted =
                core.store()
                        .transact(tx -> {
                            Optional<Branch> found =
                                    tx.get(row.key())
                                            .filter(now -> operation(now).equals(operation(row)))
                                            .flatMap(_ -> graph.findBranch(tx, branch));
                            found.ifPresent(each ->
                                    core.engine().deleteBranch(tx, graph, branch, each.actor()));
                            return found.isPresent();
                        });
        if (isDeleted) {
            core.engine().freeBranch(graph, branch);
        }
    }
}
