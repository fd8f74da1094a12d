package dev.hedgerow.query;

import dev.hedgerow.cypher.Cancellation;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.query.admission.WorkScheduler;
import dev.hedgerow.query.admission.WriteTurns;
import java.util.List;
import java.util.Optional;

/** A request with its deadline, the way to cancel it, and its measurements. */
record Call(
        Graph graph,
        ViewAddress at,
        QueryRequest request,
        Control control,
        SlowQueryLog.Entry log,
        ResourceAccount account) {
    /**
     * What ends a call early.
     *
     * @param session the {@link GraphTransaction} whose statement it is
     */
    record Control(
            Deadline deadline,
            Cancellation cancellation,
            WorkScheduler.Job job,
            Optional<RunningQueries.Entry> session) {}

    boolean isOfSession() {
        return control.session().isPresent();
    }

    Call with(ResourceAccount admitted) {
        return new Call(graph, at, request, control, log, admitted);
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

    /**
     * A session gets the plan of {@code EXPLAIN} and {@code PROFILE} beside the rows, not instead
     * of them.
     */
    List<String> columns(PreparedQuery query) {
        return isOfSession() ? query.resultColumns() : query.columns();
    }
}
