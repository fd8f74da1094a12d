package dev.hedgerow.harness.runner;

import dev.hedgerow.harness.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the selected tests of a finished build, and exits with 0 if they pass. */
final class Main {
    private record Task(Suite suite, String selector) {}

    private final Selection selection;
    private final List<String> options;
    private final Report report;

    private Main(Selection selection, List<String> options, Report report) {
        this.selection = selection;
        this.options = options;
        this.report = report;
    }

    /** The property {@code build.seconds} is the time that the build has used of the budget. */
    static void main(String[] arguments)
            throws IOException, InterruptedException, ExecutionException {
        long start = System.nanoTime();
        Runtime.getRuntime().addShutdownHook(new Thread(Main::killDescendants));
        Selection selection = Selection.parse(List.of(arguments));
        List<Path> modules = selection.directories().stream().map(Repository::file).toList();
        var report = new Report(System.out, expectedSkips(selection.tier()));
        Optional<Coverage> coverage =
                selection.tier() == Tier.ALL ? Optional.of(new Coverage()) : Optional.empty();
        var options = new ArrayList<>(selection.tier().properties());
        coverage.map(Coverage::agent).ifPresent(options::add);
        options.addAll(selection.properties());

        new Main(selection, options, report).run(modules);

        if (coverage.isPresent()) {
            coverage.get().report(modules, System.out);
        }
        List<String> unknown = selection.classes().stream().filter(c -> !report.ran(c)).toList();
        unknown.forEach(name -> System.out.println("The selected modules have no test " + name));
        Duration elapsed =
                Duration.ofNanos(System.nanoTime() - start)
                        .plusSeconds(Long.getLong("build.seconds", 0));
        boolean passed = report.summarize(elapsed, selection.tier().budget());
        System.exit(passed && unknown.isEmpty() ? 0 : 1);
    }

    private static void killDescendants() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    }

    /** Only CI promises to have everything installed. */
    private static Optional<ExpectedSkips> expectedSkips(Tier tier) throws IOException {
        if (tier == Tier.FAST || System.getenv("CI") == null) {
            return Optional.empty();
        }
        return Optional.of(
                ExpectedSkips.parse(Files.readAllLines(Repository.file(ExpectedSkips.FILE))));
    }

    private void run(List<Path> modules)
            throws IOException, InterruptedException, ExecutionException {
        Deque<Task> tasks = new ConcurrentLinkedDeque<>();
        for (Path module : modules) {
            enqueue(new Suite(module, false), tasks);
            if (selection.tier() == Tier.ALL) {
                enqueue(new Suite(module, true), tasks);
            }
        }
        List<Callable<Boolean>> workers =
                List.of(() -> drain(tasks::pollFirst), () -> drain(tasks::pollLast));
        try (var threads = Executors.newFixedThreadPool(workers.size())) {
            for (var worker : threads.invokeAll(workers)) {
                var _ = worker.get();
            }
        }
    }

    private void enqueue(Suite suite, Deque<Task> tasks) throws IOException {
        for (String className : suite.classes()) {
            if (!selection.includes(suite.module(), className)) {
                continue;
            }
            selection.selectors(className).forEach(each -> tasks.add(new Task(suite, each)));
        }
    }

    /** Runs tasks until there are none, with a new JVM for each suite and after a crash. */
    private boolean drain(Supplier<@Nullable Task> tasks) throws IOException {
        Path logs = Repository.file("target/test-logs");
        Task task = tasks.get();
        while (task != null) {
            Suite suite = task.suite();
            var command = new ArrayList<>(suite.options());
            command.addAll(options);
            try (var worker =
                    new WorkerProcess(suite.name(), suite.module(), command, selection.tags())) {
                do {
                    report.add(worker.run(task.selector(), logs));
                    task = tasks.get();
                } while (task != null && task.suite().equals(suite) && worker.isUsable());
            }
        }
        return true;
    }
}
