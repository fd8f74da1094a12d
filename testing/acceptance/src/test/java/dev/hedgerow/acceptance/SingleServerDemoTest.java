package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.packagedserver.PackagedCommand;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@SystemTier
@Timeout(300)
final class SingleServerDemoTest {
    @TempDir Path folder;

    /** Runs the demo with a setting that is meant for another server, and fails any start. */
    private PackagedCommand.Result demo(Path temporary, String javaOptions) {
        String options = PackagedServer.javaOptions("-Djava.io.tmpdir=" + temporary + javaOptions);
        return new PackagedCommand(PackagedServer.distribution(), folder)
                .run(Map.of("HEDGEROW_JAVA_OPTS", options, "HEDGEROW_BIND", "192.0.2.1"), "demo");
    }

    /** The processes of a demo, which all have its temporary directory among their arguments. */
    private static List<ProcessHandle> processes(Path temporary) {
        return ProcessHandle.allProcesses()
                .filter(each -> each.info().commandLine().orElse("").contains(temporary.toString()))
                .toList();
    }

    @Test
    void demoWithoutATerminalEndsByItselfAndLeavesNothing() throws IOException {
        Path temporary = Files.createDirectory(folder.resolve("tmp"));

        PackagedCommand.Result demo = demo(temporary, "");

        assertThat(demo.code()).as(demo.out() + demo.err()).isZero();
        assertThat(demo.out())
                .containsSubsequence(
                        "cannot write to the branch 'main'",
                        "FAILED  state-codes",
                        "Left out 1 row",
                        "Merged review 1",
                        "Manual edits kept: 2 rows",
                        "nightly",
                        "\"Carlsbad\"",
                        "robin",
                        "agent/more-cities  main",
                        "hedgerow demo --fleet",
                        "The demo has stopped");
        assertThat(processes(temporary)).isEmpty();
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void terminatedDemoLeavesNothing() throws IOException {
        Path temporary = Files.createDirectory(folder.resolve("tmp"));
        var builder =
                new ProcessBuilder(
                                PackagedServer.distribution().resolve("bin/hedgerow").toString(),
                                "demo")
                        .redirectErrorStream(true);
        builder.environment()
                .put(
                        "HEDGEROW_JAVA_OPTS",
                        PackagedServer.javaOptions("-Djava.io.tmpdir=" + temporary));
        Process demo = builder.start();
        try (var output = demo.inputReader()) {
            assertThat(output.readLine()).contains("A server started");
            demo.toHandle().destroy();
            assertThat(output.lines()).noneMatch(line -> line.contains("The demo failed"));
            var _ = demo.onExit().join();

            assertThat(processes(temporary)).isEmpty();
            assertThat(temporary).isEmptyDirectory();
        } finally {
            processes(temporary).forEach(ProcessHandle::destroyForcibly);
        }
    }

    @Test
    @LongTier
    void secondAgentRecallsWhatAPersonHasAccepted() {
        assertThat(play("--agent"))
                .containsSubsequence(
                        "Wren's first conversation",
                        "→ nothing",
                        "merged without the card number",
                        "by robin: Grace is allergic to walnuts.",
                        "left out",
                        "\"Never store card numbers",
                        "as PDF by e-mail. (replaces ");
    }

    @Test
    @LongTier
    void staleGraphIsSwappedUnderItsLockWhileAReaderContinues() {
        assertThat(play("--source"))
                .containsSubsequence(
                        "warning: behind the source",
                        "is held by nightly",
                        "counted 3000 or 3376; 0 failed");
    }

    @Test
    @LongTier
    void schemaChangeStaysInFlightAndResumesAfterACrash() {
        assertThat(play("--migration"))
                .containsSubsequence(
                        "expire-branches  succeeded",
                        "--in-flight",
                        "apply-schema  running",
                        "killed after",
                        "resumed by itself",
                        "1000000  1000000000");
    }

    private String play(String option) {
        PackagedCommand.Result demo =
                new PackagedCommand(PackagedServer.distribution(), folder)
                        .run(Map.of(), "demo", option);
        assertThat(demo.code()).as(demo.out() + demo.err()).isZero();
        return demo.out();
    }

    @Test
    @LongTier
    void demoInATerminalEndsAtTheConsoleOfARunningServer() throws IOException {
        Path temporary = Files.createDirectory(folder.resolve("tmp"));
        try {
            // the launcher sets this property if the output is a terminal
            PackagedCommand.Result demo = demo(temporary, " -Dhedgerow.out=100");

            assertThat(demo.code()).as(demo.out() + demo.err()).isZero();
            assertThat(demo.out().lines().toList().getLast())
                    .containsPattern("Open the console: http://\\S+/#code=");
            assertThat(processes(temporary)).hasSize(1);
        } finally {
            for (ProcessHandle server : processes(temporary)) {
                server.destroyForcibly();
                var _ = server.onExit().join();
            }
        }
    }
}
