package dev.hedgerow.api;

import dev.hedgerow.api.Endpoint.Site;
import dev.hedgerow.api.schema.Constraint;
import dev.hedgerow.api.schema.Header;
import java.util.Optional;

/** Background operations and their events. */
public interface OperationEndpoints {

    /** Lists operations, newest first. */
    Endpoint<ListOperationsRequest, Operation.Page> LIST_OPERATIONS =
            Endpoint.get("/v1/operations", ListOperationsRequest.class, Operation.Page.class)
                    .at(Site.ALL_CELLS);

    /**
     * The request of {@link #LIST_OPERATIONS}.
     *
     * @param graph only operations on this graph
     * @param table the operations on this table, which are in no other list
     * @param instance only operations on this instance of the provider
     * @param volume only operations on this volume of the provider
     * @param allTenants the operations of every tenant; only for the operator's administrators
     * @param state {@code in-flight} for operations that have not ended, or {@code ended}
     */
    record ListOperationsRequest(
            Optional<String> graph,
            Optional<String> table,
            Optional<String> instance,
            Optional<String> volume,
            boolean allTenants,
            @Constraint(oneOf = {"in-flight", "ended"}) Optional<String> state,
            PageRequest page) {
        public ListOperationsRequest(
                Optional<String> graph,
                Optional<String> table,
                Optional<String> state,
                PageRequest page) {
            this(graph, table, Optional.empty(), Optional.empty(), false, state, page);
        }
    }

    /** Shows an operation with its steps. */
    Endpoint<OfOperation, Operation> SHOW_OPERATION =
            Endpoint.get("/v1/operations/{operation}", OfOperation.class, Operation.class)
                    .at(Site.OPERATION);

    /**
     * Names one operation.
     *
     * @param operation the id of an operation
     */
    record OfOperation(@Constraint(pattern = "^op_[0-9a-z]{26}$") String operation) {}

    /**
     * Requests cancellation. The operation stops at its next step. An ended operation does not
     * change. Requires the right that starting the operation needs. The operator's administrators
     * can cancel the operations of any tenant.
     */
    Endpoint<OfOperation, Operation> CANCEL_OPERATION =
            Endpoint.post("/v1/operations/{operation}/cancel", OfOperation.class, Operation.class)
                    .withStatus(202)
                    .at(Site.OPERATION);

    /**
     * Runs an operation that failed, expired or was cancelled again, as a new operation with the
     * same request. Requires the right that starting the operation needs.
     */
    Endpoint<OfOperation, Operation> RETRY_OPERATION =
            Endpoint.post("/v1/operations/{operation}/retry", OfOperation.class, Operation.class)
                    .withStatus(202)
                    .at(Site.OPERATION);

    /**
     * Server-sent events {@code operation}, each with the whole operation. The first event has the
     * current state, and each change sends another. The stream ends when the operation ends. A
     * client that reconnects gets the current state first. The stream ends with an event {@code
     * problem} when the token is revoked or expires.
     */
    Endpoint<OfOperation, Operation> WATCH_OPERATION =
            Endpoint.get("/v1/operations/{operation}/events", OfOperation.class, Operation.class)
                    .as(Endpoint.EVENTS)
                    .at(Site.OPERATION);

    /**
     * Server-sent events {@code operation} for the newest operations, each with the whole operation
     * after a change. With {@code graph}, also events {@code branch} and {@code review} for each
     * one of these graphs that changes. A commit changes the head of its branch. They only have
     * names; read what you show after a connection begins, and again after an event.
     *
     * <p>After a lost connection, the header {@code Last-Event-ID} continues the stream, also on
     * another server: the response begins with what has changed since. An event {@code branches}
     * then says that some were created or deleted. The stream ends with an event {@code problem}
     * when the token is revoked or expires.
     */
    Endpoint<WatchAllRequest, Operation> WATCH_ALL =
            Endpoint.get("/v1/events", WatchAllRequest.class, Operation.class)
                    .as(Endpoint.EVENTS)
                    .at(Site.ALL_CELLS);

    /**
     * The request of {@link #WATCH_ALL}.
     *
     * @param graph also sends what changes in these graphs, at most 20, with commas between their
     *     names
     * @param lastEventId the last {@code id} received on the previous connection
     */
    record WatchAllRequest(
            Optional<String> graph, @Header("Last-Event-ID") Optional<String> lastEventId) {}
}
