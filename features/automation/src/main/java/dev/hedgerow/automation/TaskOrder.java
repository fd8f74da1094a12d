package dev.hedgerow.automation;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Sorts the tasks of one request topologically, by depth-first search. */
final class TaskOrder {
    private final Map<String, Task> byName = new LinkedHashMap<>();
    private final Set<Task> sorted = new LinkedHashSet<>();
    private final List<String> path = new ArrayList<>();

    private TaskOrder() {}

    /**
     * The tasks, each after those that it names.
     *
     * @throws HedgerowException INVALID_REQUEST for a cycle or a repeated name
     */
    public static List<Task> of(List<Task> tasks) {
        var order = new TaskOrder();
        for (Task task : tasks) {
            if (order.byName.put(task.name(), task) != null) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "Duplicate task name '%s': give each task a unique name"
                                .formatted(task.name()));
            }
        }
        tasks.forEach(task -> order.visit(task.name()));
        return List.copyOf(order.sorted);
    }

    private void visit(String name) {
        Task task = byName.get(name);
        if (task == null || sorted.contains(task)) {
            return;
        }
        if (path.contains(name)) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The tasks wait for each other in a cycle: %s -> %s. Remove one of these dependencies"
                            .formatted(
                                    String.join(
                                            " -> ", path.subList(path.indexOf(name), path.size())),
                                    name));
        }
        path.add(name);
        task.prerequisites().forEach(this::visit);
        path.removeLast();
        sorted.add(task);
    }
}
