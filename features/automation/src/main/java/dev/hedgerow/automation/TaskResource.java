package dev.hedgerow.automation;

import dev.hedgerow.api.Automation;
import dev.hedgerow.api.AutomationEndpoints;
import dev.hedgerow.api.Operation;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.operation.Actions;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Origin;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Queues operations that wait for each other. */
record TaskResource(Core core) {
    List<Route> routes() {
        return List.of(
                Route.of(AutomationEndpoints.START_OPERATIONS, this::start)
                        .needs(Privilege.WRITE, "start operations")
                        .unaudited("Each operation names who has started it"));
    }

    /** Queues all tasks or none. Returns their operations, in the same order. */
    private Operation.Page start(Call call, Automation.StartOperations body) {
        Principal principal = call.principal();
        List<Task> tasks = body.tasks().stream().map(Task::of).toList();
        if (tasks.isEmpty() || tasks.size() > Task.MAX) {
            throw Call.invalid(
                    "A request must have 1 to %d tasks, got %d".formatted(Task.MAX, tasks.size()));
        }
        var jobs = new LinkedHashMap<Task, Actions.Job<?>>();
        TaskOrder.of(tasks)
                .forEach(task ->
                        jobs.put(
                                task,
                                core.actions()
                                        .job(
                                                principal,
                                                task.action(),
                                                task.graph(),
                                                task.branch())));
        List<String> names = tasks.stream().map(Task::name).toList();
        var ids = new HashMap<String, OperationId>();
        for (String other :
                tasks.stream()
                        .flatMap(Task::prerequisites)
                        .distinct()
                        .filter(name -> !names.contains(name))
                        .toList()) {
            if (!other.startsWith("op_")) {
                throw Call.invalid(
                        "'%.64s' is neither a task of this request nor the id of an operation"
                                .formatted(other));
            }
            var id = new OperationId(other);
            var _ = core.operationResource().show(principal, id);
            ids.put(other, id);
        }
        String made =
                core.once()
                        .execute(
                                call,
                                "start " + tasks,
                                tx -> {
                                    jobs.forEach((task, job) ->
                                            ids.put(
                                                    task.name(),
                                                    job.enqueue(
                                                            tx,
                                                            core.operations(),
                                                            origin(principal, task, ids))));
                                    return resolve(names, ids).stream()
                                            .map(OperationId::value)
                                            .collect(Collectors.joining(" "));
                                })
                        .text();
        return new Operation.Page(
                Stream.of(made.split(" ", -1))
                        .map(each ->
                                core.operationResource().show(principal, new OperationId(each)))
                        .toList(),
                Optional.empty());
    }

    private static Origin origin(Principal principal, Task task, Map<String, OperationId> ids) {
        return principal
                .origin()
                .after(
                        new Origin.Prerequisites(
                                resolve(task.runsAfter(), ids),
                                resolve(task.dependsOn(), ids),
                                task.maxWait()));
    }

    private static List<OperationId> resolve(List<String> names, Map<String, OperationId> ids) {
        return names.stream().map(name -> Objects.requireNonNull(ids.get(name))).toList();
    }
}
