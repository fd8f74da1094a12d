package dev.hedgerow.automation;

import dev.hedgerow.api.Automation;
import dev.hedgerow.api.AutomationEndpoints;
import dev.hedgerow.api.AutomationEndpoints.OfSchedule;
import dev.hedgerow.api.AutomationEndpoints.OfWebhook;
import dev.hedgerow.api.AutomationEndpoints.PutScheduleRequest;
import dev.hedgerow.api.AutomationEndpoints.PutWebhookRequest;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.Parameters;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.Route;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Routes that queue operations, and that manage schedules and webhooks. */
final class AutomationRoutes {

    private final AutomationUseCases automation;

    AutomationRoutes(AutomationUseCases automation) {
        this.automation = automation;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(AutomationEndpoints.START_OPERATIONS, this::start)
                        .needs(Privilege.WRITE, "start operations")
                        .unaudited("Each operation names who has started it"),
                Route.of(AutomationEndpoints.LIST_SCHEDULES, this::schedules),
                Route.of(AutomationEndpoints.PUT_SCHEDULE, this::putSchedule)
                        .needs(Privilege.ADMINISTER, "change a schedule")
                        .announced(PutScheduleRequest.class, AutomationRoutes::details),
                Route.of(AutomationEndpoints.DELETE_SCHEDULE, this::deleteSchedule)
                        .needs(Privilege.ADMINISTER, "change a schedule"),
                Route.of(
                                AutomationEndpoints.PAUSE_SCHEDULE,
                                (call, request) -> pause(call, request, true))
                        .needs(Privilege.ADMINISTER, "change a schedule"),
                Route.of(
                                AutomationEndpoints.RESUME_SCHEDULE,
                                (call, request) -> pause(call, request, false))
                        .needs(Privilege.ADMINISTER, "change a schedule"),
                Route.of(AutomationEndpoints.LIST_WEBHOOKS, (call, _) -> webhooks(call)),
                Route.of(AutomationEndpoints.PUT_WEBHOOK, this::putWebhook)
                        .needs(Privilege.ADMINISTER, "change a webhook")
                        .announced(PutWebhookRequest.class, AutomationRoutes::details),
                Route.of(AutomationEndpoints.DELETE_WEBHOOK, this::deleteWebhook)
                        .needs(Privilege.ADMINISTER, "delete a webhook"),
                Route.of(AutomationEndpoints.TEST_WEBHOOK, this::testWebhook)
                        .needs(Privilege.ADMINISTER, "test a webhook"));
    }

    private Operation.Page start(Call call, Automation.StartOperations body) {
        var tasks = body.tasks().stream().map(AutomationRoutes::task).toList();
        return new Operation.Page(
                automation.start(call.principal(), tasks, call.key()), Optional.empty());
    }

    private static AutomationUseCases.Task task(Automation.Task task) {
        var parsed =
                new AutomationUseCases.Task(
                        task.name().orElse(task.action()),
                        task.action(),
                        task.graph(),
                        Parameters.branch(task.branch()),
                        task.runsAfter().orElse(List.of()),
                        task.dependsOn().orElse(List.of()),
                        task.maxWaitMs().map(Duration::ofMillis).orElse(Duration.ofDays(1)));
        if (task.maxWaitMs().isPresent() && parsed.prerequisites().findAny().isEmpty()) {
            throw Call.invalid("A maximum wait needs 'runsAfter' or 'dependsOn'");
        }
        return parsed;
    }

    private Automation.Schedules schedules(Call call, OfGraph request) {
        return new Automation.Schedules(automation.schedules(call.principal(), request.graph()));
    }

    private Automation.Schedule putSchedule(Call call, PutScheduleRequest request) {
        return automation.putSchedule(
                call.principal(), request.graph(), request.name(), request.body());
    }

    private Automation.Schedule deleteSchedule(Call call, OfSchedule request) {
        return automation.deleteSchedule(call.principal(), request.graph(), request.name());
    }

    private Automation.Schedule pause(Call call, OfSchedule request, boolean paused) {
        return automation.pauseSchedule(call.principal(), request.graph(), request.name(), paused);
    }

    private Automation.Webhooks webhooks(Call call) {
        return new Automation.Webhooks(automation.webhooks(call.principal()), Optional.empty());
    }

    private Automation.Webhook putWebhook(Call call, PutWebhookRequest request) {
        return automation.putWebhook(call.principal(), request.name(), request.body());
    }

    private Automation.Webhook deleteWebhook(Call call, OfWebhook request) {
        return automation.deleteWebhook(call.principal(), request.name());
    }

    private Operation testWebhook(Call call, OfWebhook request) {
        return automation.testWebhook(call.principal(), request.name(), call.key());
    }

    private static String details(PutScheduleRequest request) {
        var body = request.body();
        return "%s%s, %s"
                .formatted(
                        body.action(),
                        body.branch().map(" of "::concat).orElse(""),
                        body.cron()
                                .orElseGet(
                                        () -> "every %d ms".formatted(body.everyMs().orElse(0L))));
    }

    /** The URL can contain a secret. */
    private static String details(PutWebhookRequest request) {
        return "%s of %s"
                .formatted(request.body().events(), request.body().graph().orElse("all graphs"));
    }
}
