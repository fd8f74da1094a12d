package dev.hedgerow.harness.runner;

import dev.hedgerow.harness.runner.WorkerEvent.Kind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The outcome of one test class.
 *
 * @param selector the qualified name, with an optional {@code #method}
 * @param log everything that the class printed
 */
record ClassResult(
        String suite, String selector, Duration time, List<WorkerEvent> events, Path log) {
    String name() {
        return Task.simpleName(selector);
    }

    List<WorkerEvent> events(Kind kind) {
        return events.stream().filter(event -> event.kind() == kind).toList();
    }
}
