package dev.hedgerow.harness.runner;

import static java.util.Objects.requireNonNull;

import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.runner.WorkerEvent.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.MethodFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The main class of a worker JVM: runs the classes that its standard input names, one a line. */
final class Worker {
    /** Keeps an event below the size up to which Linux writes to a pipe atomically. */
    private static final int DETAIL_MAX = 1_200;

    private static final long SLOW_MILLIS = 500;

    private Worker() {}

    /** The only argument is a JUnit tag expression. */
    static void main(String[] arguments) throws IOException {
        PrintStream out = System.out;
        Launcher launcher = LauncherFactory.create();
        var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        String seeds = System.getProperty(Seeds.SOURCE) + System.getProperty("store", "");
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            // the seeds of a class must not depend on the classes that ran before it
            System.setProperty(Seeds.SOURCE, seeds + line);
            run(launcher, line, arguments[0], event -> out.println(event.encode()));
            out.println(new WorkerEvent(Kind.CLASS_FINISHED, line, Duration.ZERO, "").encode());
        }
        // threads that a test leaked must not keep the JVM alive
        System.exit(0);
    }

    /** Runs a qualified class name with an optional {@code #method}. */
    static void run(Launcher launcher, String selector, String tags, Consumer<WorkerEvent> events) {
        String className = selector.split("#", -1)[0];
        DiscoverySelector selected = DiscoverySelectors.selectClass(className);
        var request =
                LauncherDiscoveryRequestBuilder.request()
                        .selectors(selected)
                        .filters(TagFilter.includeTags(tags));
        if (selector.contains("#")) {
            // a method selector would need the parameter types
            request.filters(MethodFilter.includeMethodNamePatterns(Pattern.quote(selector)));
        }
        String simpleName = Task.simpleName(className);
        launcher.execute(
                request.build(), new Listener(simpleName, events, new ConcurrentHashMap<>()));
    }

    /** Reports outcomes as events, and prints the duration of each slow test to the class's log. */
    private record Listener(
            String className, Consumer<WorkerEvent> events, Map<TestIdentifier, Long> starts)
            implements TestExecutionListener {
        @Override
        public void executionStarted(TestIdentifier test) {
            starts.put(test, System.nanoTime());
        }

        @Override
        public void executionSkipped(TestIdentifier test, String reason) {
            report(Kind.SKIPPED, test, 0, reason);
        }

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            long millis = (System.nanoTime() - requireNonNull(starts.remove(test))) / 1_000_000;
            if (millis >= SLOW_MILLIS && test.getSource().orElse(null) instanceof MethodSource) {
                System.out.printf("took %.1f s: %s%n", millis / 1000.0, test.getDisplayName());
            }
            switch (result.getStatus()) {
                case SUCCESSFUL -> {
                    if (test.isTest()) {
                        report(Kind.PASSED, test, millis, "");
                    }
                }
                case ABORTED ->
                        report(
                                Kind.SKIPPED,
                                test,
                                millis,
                                result.getThrowable().map(Throwable::getMessage).orElse(""));
                case FAILED -> {
                    var trace = new StringWriter();
                    result.getThrowable().ifPresent(e -> e.printStackTrace(new PrintWriter(trace)));
                    System.out.println(test.getDisplayName() + " failed: " + trace);
                    report(Kind.FAILED, test, millis, test.getDisplayName() + ": " + trace);
                }
            }
        }

        private void report(Kind kind, TestIdentifier test, long millis, String detail) {
            String name =
                    test.getSource().orElse(null) instanceof MethodSource method
                            ? className + "#" + method.getMethodName()
                            : className;
            events.accept(
                    new WorkerEvent(
                            kind,
                            name,
                            Duration.ofMillis(millis),
                            detail.substring(0, Math.min(detail.length(), DETAIL_MAX))));
        }
    }
}
