package dev.hedgerow.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.testsupport.Mutant;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/** Runs programs of the {@code PATH} with their output in a directory, and ends them. */
final class Programs implements AutoCloseable {
    private final Path folder;
    private final List<Process> started = new ArrayList<>();

    Programs(Path folder) {
        this.folder = folder;
    }

    static void assumeInstalled(String... names) {
        for (String name : names) {
            Assumptions.assumeTrue(
                    Stream.of(System.getenv("PATH").split(":", -1))
                            .anyMatch(place -> Files.isExecutable(Path.of(place, name))),
                    "needs " + name + " on the PATH");
        }
    }

    static int freePort() throws IOException {
        try (var socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        }
    }

    static void await(Callable<Boolean> condition) throws Exception {
        Clock clock = Environment.system().clock();
        Deadline deadline = clock.deadline(Duration.ofMinutes(3));
        while (!condition.call()) {
            assertThat(deadline.passed(clock)).as("the wait has timed out").isFalse();
            clock.sleep(Duration.ofMillis(200));
        }
    }

    Process start(Map<String, String> variables, String command) throws IOException {
        var builder =
                new ProcessBuilder("sh", "-c", "exec " + command)
                        .directory(folder.toFile())
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve(started.size() + ".out").toFile());
        builder.environment().putAll(variables);
        started.add(builder.start());
        return started.getLast();
    }

    String output(Process process) throws IOException {
        return Files.readString(folder.resolve(started.indexOf(process) + ".out"));
    }

    boolean succeeds(String command) throws IOException, InterruptedException {
        return start(Map.of(), command).waitFor() == 0;
    }

    String run(String command) throws IOException, InterruptedException {
        return run(Map.of(), command);
    }

    String run(Map<String, String> variables, String command)
            throws IOException, InterruptedException {
        Process process = start(variables, command);
        assertThat(process.waitFor()).as("%s", output(process)).isZero();
        return output(process);
    }

    @Override
    public void close() {
        started.forEach(process -> process.destroyForcibly().onExit().join());
    }

    /** Returns the words that start a server with a changed build in place of its own. */
    static List<String> changedRelease(Path folder, Mutant change) throws Exception {
        Path next = folder.resolve("next");
        try (var programs = new Programs(folder)) {
            programs.run("cp -R '%s' next".formatted(PackagedServer.distribution()));
            try (Stream<Path> files = Files.list(next.resolve("lib"))) {
                String jars =
                        files.map(Path::toString)
                                .filter(name -> name.endsWith(".jar"))
                                .collect(Collectors.joining(":"));
                change.compile(
                        jars + ":" + System.getProperty("java.class.path"),
                        Files.createDirectory(folder.resolve("classes")));
            }
            programs.run(
                    "'%s/bin/jar' uf next/lib/hedgerow-%s.jar -C classes dev"
                            .formatted(System.getProperty("java.home"), change.module()));
        }
        return List.of("sh", "-c", "exec '%s/bin/hedgerow' \"$@\"".formatted(next));
    }
}
