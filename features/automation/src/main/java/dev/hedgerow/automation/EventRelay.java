package dev.hedgerow.automation;

import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.event.EventType;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.RetryPolicy;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * Operation that takes an event to the control cell, which has the webhooks for all graphs of a
 * tenant. It is the outbox of the event's transaction.
 */
record EventRelay(Core core) implements OperationType<EventRelay.Request> {
    static final String KIND = "relay-event";
    private static final CellLink.Method<Request, String> RELAY =
            new CellLink.Method<>("event.relay", Request.class, String.class);

    /**
     * @param id makes a repeated call queue no second delivery
     */
    public record Request(String id, String tenant, EventType type, Delivery.Payload payload) {}

    /** Answers the relays of other cells. */
    public EventRelay serve() {
        core.cells()
                .link()
                .serve(
                        RELAY,
                        request ->
                                core.store()
                                        .transact(tx -> {
                                            new Outbox(core).relayed(tx, request);
                                            return request.id();
                                        }));
        return this;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public List<Target> targets(Request request) {
        return List.of(Target.exclusive("events", request.tenant()));
    }

    @Override
    public RetryPolicy retry() {
        return new RetryPolicy(
                RetryPolicy.ATTEMPTS_MAX, Duration.ofSeconds(1), Duration.ofMinutes(5), Set.of());
    }

    @Override
    public Duration retention() {
        return Duration.ofHours(1);
    }

    @Override
    public void run(Request request, Steps steps) {
        var _ =
                steps.run(
                        "relay",
                        String.class,
                        () -> core.cells().link().call(Cell.CONTROL, RELAY, request));
    }
}
