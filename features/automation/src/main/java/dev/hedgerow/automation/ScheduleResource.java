package dev.hedgerow.automation;

import dev.hedgerow.api.Automation;
import dev.hedgerow.api.AutomationEndpoints;
import dev.hedgerow.api.AutomationEndpoints.OfSchedule;
import dev.hedgerow.api.AutomationEndpoints.PutScheduleRequest;
import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.operation.Actions;
import dev.hedgerow.core.operation.OperationViews;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Schedule;
import dev.hedgerow.operations.Schedules;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import tools.jackson.databind.json.JsonMapper;

/**
 * The schedules of a graph. They outlive the token that created them, so they need the right to
 * administer.
 */
record ScheduleResource(Core core, Schedules schedules) {
    private static final String CHANGE_SCHEDULE = "change a schedule";

    private static final int SCHEDULES_MAX = 20;
    private static final int FAILURES_MAX = 10;

    List<Route> routes() {
        return List.of(
                Route.of(AutomationEndpoints.LIST_SCHEDULES, this::list),
                changing(AutomationEndpoints.PUT_SCHEDULE, this::put)
                        .announced(PutScheduleRequest.class, ScheduleResource::details),
                changing(AutomationEndpoints.DELETE_SCHEDULE, this::delete),
                changing(
                        AutomationEndpoints.PAUSE_SCHEDULE,
                        (call, request) -> pause(call, request, true)),
                changing(
                        AutomationEndpoints.RESUME_SCHEDULE,
                        (call, request) -> pause(call, request, false)));
    }

    private static <Q, R> Route changing(Endpoint<Q, R> endpoint, BiFunction<Call, Q, R> handler) {
        return Route.of(endpoint, handler).needs(Privilege.ADMINISTER, CHANGE_SCHEDULE);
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

    private Automation.Schedules list(Call call, OfGraph request) {
        Graph open =
                core.authorizer()
                        .graph(call.principal(), Privilege.READ, "list schedules", request.graph());
        try (var now = core.store().snapshot()) {
            return new Automation.Schedules(
                    schedules.group(now, open.id().value()).stream()
                            .map(each -> view(open, each))
                            .toList());
        }
    }

    /** Creates or replaces a schedule. It skips a run while the previous one is in flight. */
    private Automation.Schedule put(Call call, PutScheduleRequest request) {
        Principal principal = call.principal();
        Automation.PutSchedule body = request.body();
        if (body.timeZone().isPresent() && body.cron().isEmpty()) {
            throw Call.invalid("A time zone can be set only together with a cron expression");
        }
        String branch = Parameters.branch(body.branch());
        Optional<Schedule.Cron> cron =
                body.cron().map(text -> new Schedule.Cron(text, body.timeZone().orElse("UTC")));
        Graph open = scheduled(principal, request.graph());
        String stored = storedName(open, request.name());
        Actions.Job<?> job =
                core.actions().job(principal, body.action(), open.id().value(), branch);
        var plan =
                new Schedule.Plan(
                        body.everyMs().map(Duration::ofMillis),
                        cron,
                        Schedule.Overlap.SKIP,
                        FAILURES_MAX);
        var origin = principal.origin();
        Schedule made =
                core.store()
                        .transact(tx -> {
                            // This read conflicts with the deletion of the graph.
                            var _ = core.graphs().entry(tx, open.id());
                            Schedule schedule = job.schedule(tx, schedules, stored, plan, origin);
                            Names.requireAtMost(
                                    schedules.group(tx, open.id().value()).size(),
                                    SCHEDULES_MAX,
                                    "The graph has reached its limit of %d schedules; delete one");
                            return schedule;
                        });
        return view(open, made);
    }

    private Automation.Schedule pause(Call call, OfSchedule request, boolean paused) {
        Graph open = scheduled(call.principal(), request.graph());
        String stored = schedule(open, request.name()).name();
        return view(open, paused ? schedules.pause(stored) : schedules.resume(stored));
    }

    private Automation.Schedule delete(Call call, OfSchedule request) {
        Graph open = scheduled(call.principal(), request.graph());
        Schedule schedule = schedule(open, request.name());
        schedules.remove(schedule.name());
        return view(open, schedule);
    }

    private Graph scheduled(Principal principal, String graph) {
        return core.authorizer().whole(principal, CHANGE_SCHEDULE, graph);
    }

    private Schedule schedule(Graph graph, String name) {
        return schedules
                .find(storedName(graph, name))
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.NOT_FOUND,
                                "The graph '%s' has no schedule '%s'"
                                        .formatted(graph.entry().name(), name)));
    }

    private static String storedName(Graph graph, String name) {
        Names.require("schedule", name);
        return graph.id().value() + "/" + name;
    }

    private Automation.Schedule view(Graph graph, Schedule schedule) {
        Schedule.ScheduleState state = schedule.course();
        return new Automation.Schedule(
                graph.entry().name(),
                schedule.name().substring(schedule.name().indexOf('/') + 1),
                core.actions().nameOf(schedule.job().kind()),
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
                state.last().flatMap(core.operations()::find).map(OperationViews::withoutSteps));
    }
}
