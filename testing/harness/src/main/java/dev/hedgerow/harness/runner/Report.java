package dev.hedgerow.harness.runner;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.hedgerow.harness.runner.WorkerEvent.Kind;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Prints the progress of a run and its summary, and decides whether it passed. Thread-safe. */
final class Report {
    private static final int SLOWEST = 10;
    private static final int FAILURES_SHOWN = 5;
    private static final int LOG_LINES_SHOWN = 25;

    private final PrintStream out;
    private final Optional<ExpectedSkips> expectedSkips;
    private final List<ClassResult> results = new ArrayList<>();
    private final List<Task> cached = new ArrayList<>();
    private int cachedTests;

    /**
     * @param expectedSkips if present, every other skipped test is a failure
     */
    Report(PrintStream out, Optional<ExpectedSkips> expectedSkips) {
        this.out = out;
        this.expectedSkips = expectedSkips;
    }

    synchronized void add(ClassResult result) throws IOException {
        if (result.events().isEmpty()) {
            return;
        }
        results.add(result);
        List<WorkerEvent> failures = result.events(Kind.FAILED);
        out.printf("%-6s %s%n", failures.isEmpty() ? "ok" : "FAILED", line(result));
        if (failures.isEmpty()) {
            return;
        }
        failures.stream().limit(FAILURES_SHOWN).forEach(e -> out.print(e.detail().indent(8)));
        // CI keeps no files, so the seeds and the last output have to be here
        List<String> log = Files.readAllLines(result.log());
        log.stream()
                .filter(line -> line.matches("seeds? -?\\d.*"))
                .distinct()
                .limit(LOG_LINES_SHOWN)
                .forEach(line -> out.print(line.indent(8)));
        List<String> tail = log.stream().filter(line -> !line.startsWith("\tat ")).toList();
        out.print(("the end of " + result.log() + ":").indent(8));
        tail.stream()
                .skip(Math.max(0, tail.size() - LOG_LINES_SHOWN))
                .forEach(line ->
                        out.print(line.substring(0, Math.min(line.length(), 300)).indent(10)));
    }

    /** Counts a class that does not run, because its tests have passed with the same inputs. */
    synchronized void addCached(Task task, int tests) {
        if (tests > 0) {
            cached.add(task);
            cachedTests += tests;
        }
    }

    /** Prints the number of cached classes of each suite. */
    synchronized void printCached() {
        cached.stream()
                .collect(groupingBy(task -> task.suite().name(), TreeMap::new, counting()))
                .forEach((suite, count) ->
                        out.printf(
                                "cached %9s %-22s %d %s%n",
                                "", suite, count, count == 1 ? "class" : "classes"));
    }

    private static String line(ClassResult result) {
        return "%6.1f s  %-22s %s"
                .formatted(result.time().toMillis() / 1000.0, result.suite(), result.name());
    }

    /** Whether a class of this simple name, with an optional {@code #method}, had tests. */
    synchronized boolean ran(String name) {
        return results.stream().anyMatch(result -> result.name().equals(name))
                || cached.stream().anyMatch(task -> Task.simpleName(task.selector()).equals(name));
    }

    /**
     * Prints the summary; its last line has the totals.
     *
     * @return whether a test passed, now or in the cache, and none failed
     */
    synchronized boolean summarize(Duration elapsed, Optional<Duration> budget) {
        list(
                "Slowest classes:",
                results.stream()
                        .sorted(Comparator.comparing(ClassResult::time).reversed())
                        .limit(SLOWEST)
                        .map(Report::line)
                        .toList());
        int passed = 0;
        var skipped = new ArrayList<String>();
        var failed = new ArrayList<String>();
        for (ClassResult result : results) {
            passed += result.events(Kind.PASSED).size();
            result.events(Kind.FAILED).forEach(e -> failed.add(result.suite() + " " + e.test()));
            for (WorkerEvent skip : result.events(Kind.SKIPPED)) {
                String text = "%s %s: %s".formatted(result.suite(), skip.test(), skip.detail());
                if (expectedSkips
                        .map(list -> list.contains(result.suite(), skip.test()))
                        .orElse(true)) {
                    skipped.add(text);
                } else {
                    failed.add(text + " (skipped, and not listed in " + ExpectedSkips.FILE + ")");
                }
            }
        }
        list("Skipped:", skipped);
        list("Failed:", failed);
        out.printf("%nBuild and tests took %d s%n", elapsed.toSeconds());
        budget.filter(limit -> elapsed.compareTo(limit) > 0)
                .ifPresent(limit ->
                        out.printf("WARNING: this tier's budget is %d s%n", limit.toSeconds()));
        if (cachedTests > 0) {
            out.printf(
                    "%d cached: these tests have passed with the same inputs; --no-cache runs them%n",
                    cachedTests);
        }
        out.printf("%d passed, %d failed, %d skipped%n", passed, failed.size(), skipped.size());
        return passed + cachedTests > 0 && failed.isEmpty();
    }

    private void list(String title, List<String> lines) {
        if (!lines.isEmpty()) {
            out.println("\n" + title);
            lines.forEach(line -> out.println("  " + line));
        }
    }
}
