package dev.hedgerow.reviews;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** The entries of reviews and merges in the audit log. */
record ReviewAudit(Core core) {
    static final String APPROVE = "approve a review";
    static final String LEAVE_OUT = "leave out rows";
    static final String MERGE = "merge a review";

    /** What the rules of reviews answer. Conflicts and invalid rows are no matter of rights. */
    private static final Set<Failure> REFUSALS =
            Set.of(Failure.FORBIDDEN, Failure.PRECONDITION_FAILED, Failure.CHECK_FAILED);

    void write(
            Transaction tx, Principal who, String action, Graph graph, String id, Object result) {
        core.audit().record(tx, who, action, graph.entry().name(), id, result.toString());
    }

    /** For a change of an open review. An approval has an entry of its own, with its commit. */
    void changed(Transaction tx, Principal principal, String action, Graph graph, String id) {
        if (!action.equals(APPROVE)) {
            write(tx, principal, action, graph, id, "");
        }
    }

    void leftOut(
            Transaction tx,
            Principal principal,
            Graph graph,
            String id,
            long rows,
            CommitTimestamp head) {
        write(tx, principal, LEAVE_OUT, graph, id, "%d of the rows of %s".formatted(rows, head));
    }

    /**
     * @param overridden the checks that have failed
     * @param result the merged commit
     */
    void merged(
            Transaction tx,
            Principal who,
            Graph graph,
            String id,
            List<String> overridden,
            Object result) {
        if (!overridden.isEmpty()) {
            write(tx, who, "override checks", graph, id, String.join(", ", overridden));
        }
        String action = who.kind() == Principal.Kind.SERVER ? MERGE + " automatically" : MERGE;
        write(tx, who, action, graph, id, result);
    }

    /**
     * Runs an approval or a merge, and counts its refusal.
     *
     * @param graph a name or id
     */
    <T> T refusable(
            Principal principal, String action, String graph, String object, Supplier<T> work) {
        try {
            return work.get();
        } catch (HedgerowException e) {
            // the refusals that name an actor are those of Authorizer, which has counted them
            if (REFUSALS.contains(e.failure()) && !e.has(Reason.ACTOR)) {
                String name =
                        GraphId.matches(graph)
                                ? core.authorizer().name(new GraphId(graph)).orElse(graph)
                                : graph;
                core.audit().countRefusal(principal, action, name, object, e.failure());
            }
            throw e;
        }
    }
}
