package dev.hedgerow.harness.runner;

import com.sun.management.OperatingSystemMXBean;
import dev.hedgerow.harness.Repository;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** Runs the selected tests of a finished build. Exits with 0 if they pass, and 2 for bad usage. */
final class Main {
    private Main() {}

    /** The property {@code build.seconds} is the time that the build has used of the budget. */
    static void main(String[] arguments)
            throws IOException, InterruptedException, ExecutionException {
        Runtime.getRuntime().addShutdownHook(new Thread(Main::killDescendants));
        try {
            Selection selection = Selection.parse(List.of(arguments));
            var run = new TestRun(Repository.root(), selection, System.getenv(), System.out);
            var machine = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
            int workers =
                    Scheduler.workers(
                            machine.getAvailableProcessors(), machine.getTotalMemorySize());
            Duration build = Duration.ofSeconds(Long.getLong("build.seconds", 0));
            System.exit(run.passes(workers, build) ? 0 : 1);
        } catch (IllegalArgumentException e) {
            System.err.println("hedgerow: " + e.getMessage());
            System.exit(2);
        }
    }

    private static void killDescendants() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    }
}
