package dev.hedgerow.harness.runner;

import dev.hedgerow.harness.runner.WorkerEvent.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A worker JVM as the runner sees it. Not thread-safe. */
final class WorkerProcess implements AutoCloseable {
    static final String JAVA = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    /** JUnit interrupts a test long before; this is for one that ignores the interrupt. */
    private static final Duration CLASS_TIMEOUT = Duration.ofMinutes(20);

    /** A class of the long tier can have several tests that may each take half an hour. */
    private static final Duration LONG_CLASS_TIMEOUT = Duration.ofHours(3);

    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(30);

    private final Process process;
    private final BufferedReader output;
    private final Writer input;
    private final Duration timeout;
    private boolean hasFailed;

    /**
     * @param directory the working directory
     * @param environment all variables of the process
     * @param options of the JVM, with its class path
     * @param tags a JUnit tag expression
     */
    WorkerProcess(
            Path directory, Map<String, String> environment, List<String> options, String tags)
            throws IOException {
        var command = new ArrayList<>(List.of(JAVA));
        command.addAll(options);
        command.addAll(List.of(Worker.class.getName(), tags));
        var builder = new ProcessBuilder(command).directory(directory.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        // the servers of a test exit before C2 has paid for its CPU time
        builder.environment().putIfAbsent("HEDGEROW_JAVA_OPTS", "-XX:TieredStopAtLevel=1");
        // each of many servers would take a quarter of the machine
        builder.environment().putIfAbsent("HEDGEROW_HEAP", "1g");
        this.timeout = tags.equals(Tier.ALL.tags()) ? LONG_CLASS_TIMEOUT : CLASS_TIMEOUT;
        this.process = builder.redirectErrorStream(true).start();
        this.output = process.inputReader(StandardCharsets.UTF_8);
        this.input = process.outputWriter(StandardCharsets.UTF_8);
    }

    /** Whether the JVM can run another class. A class that failed may have left threads behind. */
    boolean isUsable() {
        return !hasFailed && process.isAlive();
    }

    /** Runs one class. A JVM that exits or hangs meanwhile is a failure of this class. */
    ClassResult run(String suite, String selector, Path logs) throws IOException {
        String name = Task.simpleName(selector);
        Path log = Files.createDirectories(logs.resolve(suite)).resolve(selector + ".log");
        var events = new ArrayList<WorkerEvent>();
        long start = System.nanoTime();
        var finished = new CompletableFuture<Boolean>();
        var _ =
                finished.completeOnTimeout(false, timeout.toSeconds(), TimeUnit.SECONDS)
                        .thenAccept(inTime -> {
                            if (!inTime) {
                                kill();
                            }
                        });
        boolean isLost;
        try (Writer writer = Files.newBufferedWriter(log)) {
            input.append(selector).append('\n').flush();
            isLost = !readEvents(writer, events);
        } finally {
            finished.complete(true);
        }
        Duration time = Duration.ofNanos(System.nanoTime() - start);
        if (isLost) {
            String reason =
                    "the JVM exited, or was killed after %d minutes".formatted(timeout.toMinutes());
            events.add(new WorkerEvent(Kind.FAILED, name, time, reason));
        }
        if (events.isEmpty()) {
            Files.delete(log);
        }
        var result = new ClassResult(suite, selector, time, events, log);
        hasFailed |= !result.events(Kind.FAILED).isEmpty();
        return result;
    }

    /** Returns false if the output ends before the class does. */
    private boolean readEvents(Writer log, List<WorkerEvent> events) throws IOException {
        for (String line = output.readLine(); line != null; line = output.readLine()) {
            Optional<WorkerEvent> event = WorkerEvent.decode(line);
            if (event.isEmpty()) {
                log.append(line).append('\n').flush();
            } else if (event.get().kind() == Kind.CLASS_FINISHED) {
                return true;
            } else {
                events.add(event.get());
            }
        }
        return false;
    }

    private void kill() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.toHandle().destroyForcibly();
    }

    /** Lets the JVM exit by itself, so that it writes its coverage, and kills what tests leaked. */
    @Override
    public void close() throws IOException {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        try {
            input.close();
            var _ = process.waitFor(EXIT_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            kill();
        }
    }
}
