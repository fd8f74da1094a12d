package dev.hedgerow.api;

import dev.hedgerow.api.Endpoint.Site;
import dev.hedgerow.api.schema.Constraint;

/** Dependent operations, schedules and webhooks. */
public interface AutomationEndpoints {

    /**
     * Queues tasks that can wait for each other and for existing operations. A cycle is rejected.
     */
    Endpoint<Automation.StartOperations, Operation.Page> START_OPERATIONS =
            Endpoint.post("/v1/operations", Automation.StartOperations.class, Operation.Page.class)
                    .withStatus(202)
                    .at(Site.OWNER);

    /** Lists the schedules of a graph, ordered by name. */
    Endpoint<OfGraph, Automation.Schedules> LIST_SCHEDULES =
            Endpoint.get("/v1/graphs/{graph}/schedules", OfGraph.class, Automation.Schedules.class);

    /** Creates or replaces a schedule. Requires the right to administer. */
    Endpoint<PutScheduleRequest, Automation.Schedule> PUT_SCHEDULE =
            Endpoint.put(
                            "/v1/graphs/{graph}/schedules/{name}",
                            PutScheduleRequest.class,
                            Automation.Schedule.class)
                    .withoutKey();

    record PutScheduleRequest(
            String graph, @Constraint(max = 64) String name, Automation.PutSchedule body) {}

    /** Deletes a schedule. Its operations continue. */
    Endpoint<OfSchedule, Automation.Schedule> DELETE_SCHEDULE =
            Endpoint.delete(
                            "/v1/graphs/{graph}/schedules/{name}",
                            OfSchedule.class,
                            Automation.Schedule.class)
                    .withoutKey();

    record OfSchedule(String graph, @Constraint(max = 64) String name) {}

    /** Suspends the runs of a schedule. */
    Endpoint<OfSchedule, Automation.Schedule> PAUSE_SCHEDULE =
            Endpoint.post(
                            "/v1/graphs/{graph}/schedules/{name}/pause",
                            OfSchedule.class,
                            Automation.Schedule.class)
                    .withoutKey();

    /** Continues the runs of a schedule, and resets its count of failures. */
    Endpoint<OfSchedule, Automation.Schedule> RESUME_SCHEDULE =
            Endpoint.post(
                            "/v1/graphs/{graph}/schedules/{name}/resume",
                            OfSchedule.class,
                            Automation.Schedule.class)
                    .withoutKey();

    /** Lists the webhooks. Requires the right to administer all graphs. */
    Endpoint<NoParameters, Automation.Webhooks> LIST_WEBHOOKS =
            Endpoint.get("/v1/webhooks", NoParameters.class, Automation.Webhooks.class)
                    .at(Site.ALL_CELLS);

    /**
     * Creates or replaces a webhook, with a new secret. The setting {@code webhook-hosts} must
     * allow its host.
     */
    Endpoint<PutWebhookRequest, Automation.Webhook> PUT_WEBHOOK =
            Endpoint.put("/v1/webhooks/{name}", PutWebhookRequest.class, Automation.Webhook.class)
                    .withoutKey()
                    .at(Site.OWNER);

    record PutWebhookRequest(@Constraint(max = 64) String name, Automation.PutWebhook body) {}

    /** Deletes a webhook. Its queued events are not sent. */
    Endpoint<OfWebhook, Automation.Webhook> DELETE_WEBHOOK =
            Endpoint.delete("/v1/webhooks/{name}", OfWebhook.class, Automation.Webhook.class)
                    .withoutKey()
                    .at(Site.ALL_CELLS);

    record OfWebhook(@Constraint(max = 64) String name) {}

    /** Queues the event {@code webhook.test}. */
    Endpoint<OfWebhook, Operation> TEST_WEBHOOK =
            Endpoint.post("/v1/webhooks/{name}/test", OfWebhook.class, Operation.class)
                    .withStatus(202)
                    .at(Site.ALL_CELLS);
}
