package dev.hedgerow.automation;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.Feature;
import dev.hedgerow.core.event.Events;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.GraphPart;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.Schedules;
import java.util.List;
import java.util.stream.Stream;

/** Dependent operations, schedules and webhooks. */
public final class Automations implements Feature {
    private final Core core;
    private final Outbox events;
    private final Delivery delivery;
    private final EventRelay relay;
    private final CommitSensor sensor;
    private final List<Route> routes;

    public Automations(Core core) {
        this.core = core;
        events = new Outbox(core);
        delivery = new Delivery(core);
        relay = new EventRelay(core).serve();
        sensor = new CommitSensor(core);
        core.operations().onFailure(events::operationFailed);
        routes =
                Feature.join(
                        Stream.of(
                                new TaskResource(core).routes(),
                                new ScheduleResource(core, new Schedules(core.operations()))
                                        .routes(),
                                new WebhookResource(core).routes()));
    }

    @Override
    public List<Route> routes() {
        return routes;
    }

    @Override
    public List<OperationType<?>> operationTypes() {
        return List.of(delivery, relay);
    }

    @Override
    public List<GraphPart> parts() {
        return List.of(
                new SchedulePart(new Schedules(core.operations())),
                new WebhookPart(
                        core.operations(),
                        events,
                        core.egress().secrets(),
                        core.egress().webhookHosts()));
    }

    @Override
    public void start() {
        sensor.start();
    }

    @Override
    public void close() {
        sensor.close();
    }

    /** Sends the events of other features to the webhooks. */
    public Events events() {
        return events;
    }

    /** The events that receivers have accepted from this server. */
    public long delivered() {
        return delivery.delivered();
    }

    /** The attempts of this server that have failed. */
    public long failedDeliveries() {
        return delivery.failures();
    }
}
