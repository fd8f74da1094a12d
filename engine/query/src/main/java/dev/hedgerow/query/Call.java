package dev.hedgerow.query;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.query.GraphTransaction.Behavior;
import dev.hedgerow.query.admission.WorkScheduler;
import dev.hedgerow.query.admission.WriteTurns;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A request with its deadline, the way to cancel it, and its measurements.
 *
 * @param pair holds the base and the version of a check, a comparison or the preview of a merge,
 *     once they are known
 */
record Call(
        Graph graph,
        ViewAddress at,
        QueryRequest request,
        Control control,
        SlowQueryLog.Entry log,
        ResourceAccount account,
        AtomicReference<Comparison.@Nullable Versions> pair) {
    /**
     * What the parts of a call share.
     *
     * @param listed the entry of its {@link GraphTransaction}; if empty, the call is listed by
     *     itself
     */
    record Control(
            Deadline deadline,
            Cancellation cancellation,
            WorkScheduler.Job job,
            Optional<RunningQueries.Entry> listed,
            Set<Behavior> behaviors) {}

    boolean has(Behavior behavior) {
        return control.behaviors().contains(behavior);
    }

    Call with(ResourceAccount admitted) {
        return new Call(graph, at, request, control, log, admitted, pair);
    }

    Deadline deadline() {
        return control.deadline();
    }

    Cancellation cancellation() {
        return control.cancellation();
    }

    WriteTurns.WaitLimit waitLimit() {
        return new WriteTurns.WaitLimit(deadline(), cancellation()::isRequested);
    }

    List<String> columns(PreparedQuery query) {
        return has(Behavior.PLAN_AS_ROWS) ? query.columns() : query.resultColumns();
    }
}
