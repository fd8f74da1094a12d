package dev.hedgerow.server.rest.automation;

import dev.hedgerow.api.Automation;
import dev.hedgerow.api.Operation;
import dev.hedgerow.operations.Schedule;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.rest.RestContext;
import dev.hedgerow.server.rest.view.OperationViews;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.AutomationUseCases;
import dev.hedgerow.service.Principal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/** Routes that queue operations, and that manage schedules and webhooks. */
public final class AutomationRoutes {
    private static final String SCHEDULES = "/v1/graphs/{graph}/schedules";
    private static final String SCHEDULE = SCHEDULES + "/{name}";
    private static final String WEBHOOK = "/v1/webhooks/{name}";

    private final RestContext context;

    public AutomationRoutes(RestContext context) {
        this.context = context;
    }

    public List<Route> routes() {
        return List.of(
                Route.post("/v1/operations", this::start),
                Route.get(SCHEDULES, this::schedules),
                Route.put(SCHEDULE, this::putSchedule),
                Route.delete(SCHEDULE, this::deleteSchedule),
                Route.post(SCHEDULE + "/pause", call -> pause(call, true)),
                Route.post(SCHEDULE + "/resume", call -> pause(call, false)),
                Route.get("/v1/webhooks", this::webhooks),
                Route.put(WEBHOOK, this::putWebhook),
                Route.delete(WEBHOOK, this::deleteWebhook),
                Route.post(WEBHOOK + "/test", this::testWebhook));
    }

    private AutomationUseCases automation() {
        return context.useCases().automation();
    }

    private Principal caller(Call call) {
        return context.caller(call.allowQueryParameters());
    }

    private Reply start(Call call) {
        Principal principal =
                context.caller(call.allowQueryParameters(), AccessLevel.WRITE, "start operations");
        var tasks =
                call.body(Automation.StartOperations.class).tasks().stream()
                        .map(AutomationRoutes::task)
                        .toList();
        return Reply.json(
                202,
                new Operation.Page(
                        automation().start(principal, tasks, call.key()).stream()
                                .map(OperationViews::seen)
                                .toList(),
                        Optional.empty()));
    }

    private static AutomationUseCases.Task task(Automation.Task task) {
        var parsed =
                new AutomationUseCases.Task(
                        task.name().orElse(task.action()),
                        task.action(),
                        task.graph(),
                        RestContext.branch(task.branch()),
                        task.runsAfter().orElse(List.of()),
                        task.dependsOn().orElse(List.of()),
                        task.maxWaitMs().map(Duration::ofMillis).orElse(Duration.ofDays(1)));
        if (task.maxWaitMs().isPresent() && parsed.prerequisites().findAny().isEmpty()) {
            throw Call.invalid("A maximum wait needs 'runsAfter' or 'dependsOn'");
        }
        return parsed;
    }

    private Reply schedules(Call call) {
        return Reply.ok(
                new Automation.Schedules(
                        automation().schedules(caller(call), RestContext.graph(call)).stream()
                                .map(AutomationRoutes::view)
                                .toList()));
    }

    private Reply putSchedule(Call call) {
        Principal principal =
                context.caller(
                        call.allowQueryParameters(), AccessLevel.ADMINISTER, "change a schedule");
        var body = call.body(Automation.PutSchedule.class);
        if (body.zone().isPresent() && body.cron().isEmpty()) {
            throw Call.invalid("Only a cron expression has a zone");
        }
        var request =
                new AutomationUseCases.ScheduleRequest(
                        body.action(),
                        RestContext.branch(body.branch()),
                        body.everyMs().map(Duration::ofMillis),
                        body.cron()
                                .map(cron -> new Schedule.Cron(cron, body.zone().orElse("UTC"))));
        return Reply.ok(
                view(
                        automation()
                                .putSchedule(
                                        principal,
                                        RestContext.graph(call),
                                        call.parameter("name"),
                                        request)));
    }

    private Reply deleteSchedule(Call call) {
        return Reply.ok(
                view(
                        automation()
                                .deleteSchedule(
                                        caller(call),
                                        RestContext.graph(call),
                                        call.parameter("name"))));
    }

    private Reply pause(Call call, boolean paused) {
        Principal principal = caller(call);
        call.requireNoFields();
        return Reply.ok(
                view(
                        automation()
                                .pauseSchedule(
                                        principal,
                                        RestContext.graph(call),
                                        call.parameter("name"),
                                        paused)));
    }

    private Reply webhooks(Call call) {
        return Reply.ok(
                new Automation.Webhooks(
                        automation().webhooks(caller(call)).stream()
                                .map(AutomationRoutes::view)
                                .toList()));
    }

    private Reply putWebhook(Call call) {
        Principal principal =
                context.caller(
                        call.allowQueryParameters(), AccessLevel.ADMINISTER, "change a webhook");
        var body = call.body(Automation.PutWebhook.class);
        var subscription =
                new AutomationUseCases.Subscription(body.events(), body.graph(), body.branch());
        return Reply.ok(
                view(
                        automation()
                                .putWebhook(
                                        principal,
                                        call.parameter("name"),
                                        body.url(),
                                        subscription)));
    }

    private Reply deleteWebhook(Call call) {
        return Reply.ok(view(automation().deleteWebhook(caller(call), call.parameter("name"))));
    }

    private Reply testWebhook(Call call) {
        Principal principal = caller(call);
        call.requireNoFields();
        return Reply.json(
                202,
                OperationViews.seen(
                        automation().testWebhook(principal, call.parameter("name"), call.key())));
    }

    private static Automation.Schedule view(AutomationUseCases.ScheduleDetails details) {
        Schedule schedule = details.schedule();
        Schedule.ScheduleState state = schedule.course();
        return new Automation.Schedule(
                details.graph(),
                details.name(),
                details.action(),
                JsonMapper.shared()
                        .readTree(schedule.job().request())
                        .path("branch")
                        .stringValueOpt(),
                schedule.plan().every().map(Duration::toMillis),
                schedule.plan().cron().map(Schedule.Cron::expression),
                schedule.plan().cron().map(Schedule.Cron::zone),
                state.paused(),
                state.paused() ? Optional.empty() : Optional.of(state.next()),
                state.failures(),
                schedule.job().origin().actor(),
                details.last().map(OperationViews::withoutSteps));
    }

    private static Automation.Webhook view(AutomationUseCases.WebhookDetails details) {
        var subscription = details.subscription();
        return new Automation.Webhook(
                details.name(),
                details.origin(),
                subscription.events(),
                subscription.graph(),
                subscription.branch(),
                details.secret(),
                details.last().map(OperationViews::withoutSteps));
    }
}
