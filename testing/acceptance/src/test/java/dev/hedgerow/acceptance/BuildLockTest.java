package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Concurrent {@code ./hedgerow} commands in one clone, with flock(1) and with Perl, as on macOS.
 * Scripts stand in for Maven and the server; each runs until its input ends.
 */
@ParameterizedClass
@ValueSource(strings = {"flock", "perl"})
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class BuildLockTest {
    private static final String PROGRAMS =
            "bash cat dirname find mkdir mv nice rm tee touch grep sed perl";
    private static final String MAVEN =
            """
            [[ $2 != --version ]] || exec cat <<<'Maven 3.10.0'
            echo '[INFO] Building in-maven 1 [1/1]'
            while read -r command; do $command </dev/null || exit; done
            """;

    private final List<Process> started = new ArrayList<>();

    @Parameter private String locker = "";
    @TempDir private Path clone;

    @BeforeEach
    void createClone() throws IOException {
        for (String name : List.of("hedgerow", "dist/tools/toolchain.sh")) {
            script(name, Files.readString(Repository.file(name)));
        }
        script("bin/mvn", MAVEN);
        script("bin/node", "");
        script("bin/npm", "");
        script("dist/target/hedgerow/bin/hedgerow", "echo serving; cat");
        for (String name : (PROGRAMS + (locker.equals("flock") ? " flock" : "")).split(" ", -1)) {
            var program =
                    Stream.of(System.getenv("PATH").split(":", -1))
                            .map(directory -> Path.of(directory, name))
                            .filter(Files::isExecutable)
                            .findFirst();
            if (program.isPresent()) {
                Files.createSymbolicLink(clone.resolve("bin/" + name), program.orElseThrow());
            }
        }
    }

    @AfterEach
    void stop() {
        // A command that outlived the holder would get the lock, and write into the clone while
        // that is deleted.
        started.reversed().forEach(BuildLockTest::kill);
    }

    private void script(String name, String text) throws IOException {
        Path file = clone.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, "#!/usr/bin/env bash\n" + text);
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }

    private Process start(String... arguments) throws IOException {
        var builder = new ProcessBuilder(clone + "/hedgerow").redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        builder.environment().put("PATH", clone + "/bin");
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        started.add(builder.start());
        return started.getLast();
    }

    private static void kill(Process process) {
        Stream.concat(Stream.of(process.toHandle()), process.descendants().toList().stream())
                .forEach(ProcessHandle::destroyForcibly);
    }

    /** Reads the output up to the next step of the command, and returns that line. */
    private static String nextStep(Process process) {
        return process.inputReader()
                .lines()
                .filter(line -> line.matches(".*(waiting for another|in-maven|serving).*"))
                .findFirst()
                .orElse("ended");
    }

    @Test
    void secondCommandWaitsAndUsesTheBuildOfTheFirst() throws IOException {
        Process first = start("build");
        assertThat(nextStep(first)).contains("in-maven");
        Process second = start("up");
        assertThat(nextStep(second)).contains("waiting");

        first.getOutputStream().close();

        assertThat(nextStep(second)).contains("serving");
    }

    @Test
    void clientWaitsForABuildOfSomeModules() throws IOException, InterruptedException {
        Process build = start("build");
        build.getOutputStream().close();
        assertThat(build.waitFor()).isZero();

        assertThat(nextStep(start("jars"))).contains("in-maven");

        assertThat(nextStep(start("status"))).contains("waiting");
    }

    @Test
    void killedCommandReleasesTheLock() throws IOException {
        Process first = start("build");
        assertThat(nextStep(first)).contains("in-maven");
        Process second = start("build");
        assertThat(nextStep(second)).contains("waiting");

        kill(first);

        assertThat(nextStep(second)).contains("in-maven");
    }

    @Test
    void serverHoldsNoLockAfterItsBuild() throws IOException {
        script("bin/mvn", "echo 'Maven 3.10.0'; echo '[INFO] Building in-maven 1 [1/1]'");
        Process server = start("up");
        assertThat(nextStep(server)).contains("in-maven");
        assertThat(nextStep(server)).contains("serving");

        assertThat(nextStep(start("format"))).contains("in-maven");
    }

    private String buildTests() throws IOException, InterruptedException {
        Process build = start("build", "--tests");
        build.getOutputStream().close();
        String step = nextStep(build);
        assertThat(build.waitFor()).isZero();
        return step;
    }

    @Test
    void mavenRunsOnlyAfterAnInputHasChanged() throws IOException, InterruptedException {
        Files.writeString(clone.resolve("pom.xml"), "<module>kernel</module>\n");
        script("kernel/src/test/Test.java", "");
        script("kernel/target/test.classpath", "");
        assertThat(buildTests()).contains("in-maven");
        assertThat(buildTests()).isEqualTo("ended");

        // as after `cp -p`
        script("kernel/src/test/Test.java", "changed");
        Files.setLastModifiedTime(
                clone.resolve("kernel/src/test/Test.java"), FileTime.fromMillis(0));
        assertThat(buildTests()).contains("in-maven");
        Files.delete(clone.resolve("kernel/src/test/Test.java"));
        assertThat(buildTests()).contains("in-maven");
        Files.delete(clone.resolve("kernel/target/test.classpath"));
        assertThat(buildTests()).contains("in-maven");
    }

    @Test
    void commandThatTheHolderStartsDoesNotWait() throws IOException, InterruptedException {
        Process outer = start("format");
        try (var input = outer.outputWriter()) {
            input.write("./hedgerow build\n");
        }

        assertThat(outer.waitFor()).isZero();
        assertThat(clone.resolve("dist/target/built")).exists();
    }
}
