package dev.hedgerow.harness.runner;

import dev.hedgerow.harness.runner.WorkerEvent.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Remembers with which {@link Inputs} a class has passed, like the test cache of {@code go test}.
 *
 * <p>Each class has a file with a line for each of its last {@value #PASSES_MAX} passes: the number
 * of tests and the key. It is written as soon as the class ends, so an interrupted run loses
 * nothing. Thread-safe.
 */
final class ResultCache {
    private static final int PASSES_MAX = 8;

    private final Path directory;
    private final Optional<Inputs> inputs;

    /**
     * @param inputs empty for a run that neither uses nor records passes; its failures still count
     */
    ResultCache(Path directory, Optional<Inputs> inputs) {
        this.directory = directory;
        this.inputs = inputs;
    }

    /**
     * The number of tests that have passed with the task's present inputs; empty if it must run.
     */
    Optional<Integer> passes(Task task) throws IOException {
        if (inputs.isEmpty()) {
            return Optional.empty();
        }
        String key = inputs.get().key(task);
        return lines(task).stream()
                .filter(line -> line.matches("\\d{1,9} " + key))
                .map(line -> Integer.valueOf(line.split(" ", -1)[0]))
                .findFirst();
    }

    /**
     * Records a pass. A failure removes all passes of the class, which may be flaky. A skip records
     * nothing, because what the test lacked may be installed next time.
     */
    synchronized void record(Task task, ClassResult result) throws IOException {
        if (!result.events(Kind.FAILED).isEmpty()) {
            Files.deleteIfExists(file(task));
        } else if (inputs.isPresent()
                && result.events(Kind.SKIPPED).isEmpty()
                && inputs.get().areUnchanged(task)) {
            String pass = result.events(Kind.PASSED).size() + " " + inputs.get().key(task);
            Files.createDirectories(file(task).resolveSibling(""));
            Files.write(
                    file(task),
                    Stream.concat(Stream.of(pass), lines(task).stream())
                            .limit(PASSES_MAX)
                            .toList());
        }
    }

    private List<String> lines(Task task) throws IOException {
        return Files.exists(file(task)) ? Files.readAllLines(file(task)) : List.of();
    }

    private Path file(Task task) {
        return directory.resolve(task.suite().name(), task.className());
    }
}
