package dev.hedgerow.graph.merge;

import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.branch.History;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.write.KeyParser;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** A state from the history of a branch, open until it is closed. */
final class EarlierState implements AutoCloseable {
    private final BranchSnapshot open;
    private final CommitTimestamp commit;

    private final GraphContext graphContext;
    private final Optional<Set<EntityKey>> part;

    EarlierState(GraphContext graphContext, MergeRequest.RevertTo request) {
        this.graphContext = graphContext;
        part = request.part();
        open = BranchSnapshot.open(graphContext, request.at());
        try {
            commit = open.layers().head();
        } catch (RuntimeException | Error e) {
            open.close();
            throw e;
        }
    }

    /** The schema to return to. A part of the rows returns alone. */
    int schemaVersion(BranchRecord branch) {
        return part.isPresent() ? branch.schemaVersion() : rows().schemaVersion();
    }

    CommitTimestamp commit() {
        return commit;
    }

    BranchOverlay rows() {
        return open.layers();
    }

    /** Fails unless the branch has the commit in its history. */
    void checkIsIn(BranchOverlay branch, String name) {
        if (part.isEmpty() && branch.logEntry(commit).isEmpty()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The branch '%s' does not have the commit %s in its history: see 'log', or merge the branch that has it"
                            .formatted(name, commit));
        }
    }

    /**
     * The keys that the branch has changed since this state. Keys can repeat.
     *
     * @param more receives a key, and returns whether to continue
     * @return false if it stopped early
     */
    boolean eachChangedSince(BranchOverlay branch, Predicate<Ref> more) {
        if (part.isPresent()) {
            var keys = new KeyParser(graphContext.rows(branch.schemaVersion()));
            return part.get().stream().map(keys::ref).allMatch(more);
        }
        return History.eachChangedSince(
                branch, branch.lineage().commonUntil(rows().lineage()), more);
    }

    @Override
    public void close() {
        open.close();
    }
}
