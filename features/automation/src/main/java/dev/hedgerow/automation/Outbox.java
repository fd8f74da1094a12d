package dev.hedgerow.automation;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.event.EventType;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.DeletedGraphs;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Status;
import dev.hedgerow.operations.Target;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Queues events for the webhooks that subscribe to them, in the transaction that causes them. */
final class Outbox implements Events {
    private static final System.Logger LOG = System.getLogger(Outbox.class.getName());

    private final Core core;

    Outbox(Core core) {
        this.core = core;
    }

    @Override
    public void emit(Transaction tx, GraphId graph, EventType type, Map<String, String> data) {
        entry(tx, graph)
                .ifPresent(entry -> emit(tx, entry.tenant(), Optional.of(entry), type, data));
    }

    Optional<CatalogEntry> entry(Reader reader, GraphId graph) {
        try {
            return Optional.of(core.graphs().entry(reader, graph));
        } catch (HedgerowException e) {
            if (e.failure() != Failure.GRAPH_NOT_FOUND) {
                throw e;
            }
            return Optional.empty();
        }
    }

    public void operationFailed(Transaction tx, Operation operation) {
        if (operation.kind().equals(Delivery.KIND) || operation.kind().equals(EventRelay.KIND)) {
            return;
        }
        Optional<CatalogEntry> graph =
                operation.targets().stream()
                        .map(Target::id)
                        .filter(GraphId::matches)
                        .findFirst()
                        .map(GraphId::new)
                        // moves and the erasures of copies run in cells that the graph has left
                        .filter(id ->
                                new DeletedGraphs(core.store(), core.graphs()).isOwned(tx, id))
                        .flatMap(id -> entry(tx, id));
        Failure code =
                operation.status() instanceof Status.Failed failed
                        ? failed.fault().code()
                        : Failure.DEADLINE_EXCEEDED;
        emit(
                tx,
                operation.origin().tenant(),
                graph,
                EventType.OPERATION_FAILED,
                Map.of(
                        "operation",
                        operation.id().value(),
                        "kind",
                        operation.kind(),
                        "code",
                        code.code()));
    }

    @Override
    public void emit(
            Transaction tx,
            String tenant,
            Optional<CatalogEntry> graph,
            EventType type,
            Map<String, String> data) {
        for (Webhook webhook : Webhook.all(tx, tenant)) {
            if (webhook.receives(type)
                    && (webhook.graph().isEmpty()
                            || webhook.graph().equals(graph.map(entry -> entry.id().value())))) {
                unlessFull(webhook.name(), type, () -> send(tx, webhook, graph, type.word(), data));
            }
        }
        if (!core.cells().link().isControl()) {
            var request =
                    new EventRelay.Request(
                            newId(), tenant, type, payload(graph, type.word(), data));
            unlessFull(
                    "the control cell",
                    type,
                    () ->
                            core.operations()
                                    .enqueue(
                                            tx,
                                            new EventRelay(core),
                                            request,
                                            Origin.of("webhooks", "fleet")));
        }
    }

    /** Queues the event of another cell for the webhooks that have no graph. */
    void relayed(Transaction tx, EventRelay.Request event) {
        for (Webhook webhook : Webhook.all(tx, event.tenant())) {
            if (webhook.events().contains(event.type()) && webhook.graph().isEmpty()) {
                var request =
                        new Delivery.Request(
                                webhook.id(), webhook.name(), event.id(), event.payload());
                Origin once =
                        Origin.of("webhooks", event.tenant())
                                .withIdempotencyKey(event.id() + webhook.id());
                unlessFull(
                        webhook.name(),
                        event.type(),
                        () -> core.operations().enqueue(tx, new Delivery(core), request, once));
            }
        }
    }

    /** A dead receiver must not stop the changes that it wants to hear of. */
    private static void unlessFull(String receiver, EventType type, Supplier<OperationId> enqueue) {
        try {
            var _ = enqueue.get();
        } catch (HedgerowException e) {
            if (e.failure() != Failure.OVERLOADED) {
                throw e;
            }
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The event queue for {0} is full; dropping a {1} event",
                    receiver,
                    type.word());
        }
    }

    /** Queues one delivery, whatever the webhook subscribes to. */
    public OperationId send(
            Transaction tx,
            Webhook webhook,
            Optional<CatalogEntry> graph,
            String type,
            Map<String, String> data) {
        var request =
                new Delivery.Request(
                        webhook.id(), webhook.name(), newId(), payload(graph, type, data));
        return core.operations()
                .enqueue(tx, new Delivery(core), request, Origin.of("webhooks", webhook.tenant()));
    }

    private String newId() {
        return "msg_" + new Ids(core.environment()).body();
    }

    private Delivery.Payload payload(
            Optional<CatalogEntry> graph, String type, Map<String, String> data) {
        var fields = new TreeMap<>(data);
        graph.ifPresent(entry ->
                fields.putAll(Map.of("graph", entry.name(), "graphId", entry.id().value())));
        return new Delivery.Payload(type, core.environment().clock().instant().toString(), fields);
    }
}
