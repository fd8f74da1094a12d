package dev.hedgerow.automation;

import dev.hedgerow.api.Automation;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * An action to queue. Its prerequisites are names of tasks of the same request, or ids of
 * operations.
 */
record Task(
        String name,
        String action,
        String graph,
        String branch,
        List<String> runsAfter,
        List<String> dependsOn,
        Duration maxWait) {
    /** The tasks of a request, and the prerequisites of a task. */
    static final int MAX = 100;

    Task {
        Names.require("task", name);
        if (runsAfter.size() + dependsOn.size() > MAX) {
            throw Call.invalid(
                    "The task '%s' must have at most %d prerequisites".formatted(name, MAX));
        }
        runsAfter = List.copyOf(runsAfter);
        dependsOn = List.copyOf(dependsOn);
    }

    Stream<String> prerequisites() {
        return Stream.concat(runsAfter.stream(), dependsOn.stream());
    }

    static Task of(Automation.Task given) {
        var task =
                new Task(
                        given.name().orElse(given.action()),
                        given.action(),
                        given.graph(),
                        Parameters.branch(given.branch()),
                        given.runsAfter().orElse(List.of()),
                        given.dependsOn().orElse(List.of()),
                        given.maxWaitMs().map(Duration::ofMillis).orElse(Duration.ofDays(1)));
        if (given.maxWaitMs().isPresent() && task.prerequisites().findAny().isEmpty()) {
            throw Call.invalid(
                    "A task with a maximum wait must also have 'runsAfter' or 'dependsOn'");
        }
        return task;
    }
}
