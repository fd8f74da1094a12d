package dev.hedgerow.client;

import dev.hedgerow.api.Automation;
import dev.hedgerow.api.Automation.Schedule;
import dev.hedgerow.api.Automation.Webhook;
import dev.hedgerow.api.Operation;
import dev.hedgerow.client.http.Paths;
import dev.hedgerow.client.http.Transport;
import java.util.List;

/** Manages schedules and webhooks. */
public final class Automations {
    private final Transport transport;

    Automations(Transport transport) {
        this.transport = transport;
    }

    public List<Schedule> schedules(String graph) {
        return transport
                .get(Paths.graph(graph, "/schedules").toString(), Automation.Schedules.class)
                .schedules();
    }

    /** Creates or replaces a schedule. */
    public Schedule putSchedule(String graph, String name, Automation.PutSchedule request) {
        return transport.put(schedule(graph, name), request, Schedule.class);
    }

    public Schedule pauseSchedule(String graph, String name) {
        return transport.post(schedule(graph, name) + "/pause", null, null, Schedule.class);
    }

    public Schedule resumeSchedule(String graph, String name) {
        return transport.post(schedule(graph, name) + "/resume", null, null, Schedule.class);
    }

    public Schedule deleteSchedule(String graph, String name) {
        return transport.delete(schedule(graph, name), null, Schedule.class);
    }

    public List<Webhook> webhooks() {
        return transport.get("/v1/webhooks", Automation.Webhooks.class).webhooks();
    }

    /** Creates or replaces a webhook. Only this result has its new secret. */
    public Webhook putWebhook(String name, Automation.PutWebhook request) {
        return transport.put(webhook(name), request, Webhook.class);
    }

    /** Queues the event {@code webhook.test}, and returns its delivery. */
    public Operation testWebhook(String name) {
        return transport.post(webhook(name) + "/test", null, null, Operation.class);
    }

    public Webhook deleteWebhook(String name) {
        return transport.delete(webhook(name), null, Webhook.class);
    }

    private static String schedule(String graph, String name) {
        return Paths.graph(graph, "/schedules/" + Paths.segment(name)).toString();
    }

    private static String webhook(String name) {
        return "/v1/webhooks/" + Paths.segment(name);
    }
}
