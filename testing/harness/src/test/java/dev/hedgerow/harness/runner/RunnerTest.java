package dev.hedgerow.harness.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.harness.runner.WorkerEvent.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.launcher.core.LauncherFactory;

/** Workers and the report. JUnit finds the static nested classes only by their names. */
final class RunnerTest {
    @TempDir private Path logs;
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();

    static final class Tiers {
        @Test
        void fast() {
            System.out.print("output without a line end");
        }

        @Test
        @SystemTier
        void system() {}

        @Test
        @LongTier
        void slow() {}
    }

    static final class Assertion {
        @Test
        void passes() {}

        @Test
        void fails() {
            System.out.println("seed 4711");
            assertThat("actual").isEqualTo("expected");
        }
    }

    static final class SetUp {
        @BeforeAll
        static void setUp() {
            fail("no fixture");
        }

        @Test
        void neverRuns() {}
    }

    static final class Exit {
        @Test
        void exits() {
            Runtime.getRuntime().halt(0);
        }
    }

    static final class Skip {
        @Test
        void passes() {}

        @Test
        void skips() {
            abort("no browser");
        }
    }

    private ClassResult runInWorker(Class<?> test) throws IOException {
        var options = List.of("-XX:TieredStopAtLevel=1", "-cp", SampleCheckout.CLASS_PATH);
        try (var worker = new WorkerProcess(logs, Map.of(), options, Tier.FAST.tags())) {
            ClassResult result = worker.run("suite", test.getName(), logs);
            assertThat(worker.isUsable()).isEqualTo(result.events(Kind.FAILED).isEmpty());
            return result;
        }
    }

    private ClassResult run(String selector, Tier tier) throws IOException {
        var events = new ArrayList<WorkerEvent>();
        Worker.run(LauncherFactory.create(), selector, tier.tags(), events::add);
        return new ClassResult(
                "suite",
                selector,
                Duration.ZERO,
                events,
                Files.writeString(logs.resolve("log"), ""));
    }

    private boolean passes(ClassResult result, Optional<ExpectedSkips> skips) throws IOException {
        var report = new Report(new PrintStream(printed, true, StandardCharsets.UTF_8), skips);
        report.add(result);
        return report.summarize(Duration.ofMinutes(11), Tier.FAST.budget());
    }

    private boolean passes(Class<?> test) throws IOException {
        return passes(run(test.getName(), Tier.FAST), Optional.empty());
    }

    private String printed() {
        return printed.toString(StandardCharsets.UTF_8);
    }

    @Test
    void tiersAreNested() throws IOException {
        assertThat(runInWorker(Tiers.class).events(Kind.PASSED)).hasSize(1);
        assertThat(run(Tiers.class.getName(), Tier.SYSTEM).events(Kind.PASSED)).hasSize(2);
        assertThat(run(Tiers.class.getName(), Tier.ALL).events(Kind.PASSED)).hasSize(3);
    }

    @Test
    void methodIsSelectedByName() throws IOException {
        Selection selection = Selection.parse(List.of("graphs/graph", "MergeTest#merges"));

        assertThat(selection.selectors("a.MergeTest")).containsExactly("a.MergeTest#merges");
        assertThat(selection.selectors("a.LargeMergeTest")).isEmpty();
        assertThat(run(Assertion.class.getName() + "#passes", Tier.FAST).events())
                .extracting(WorkerEvent::kind)
                .containsExactly(Kind.PASSED);
    }

    @Test
    void failureIsPrintedWithItsSeed() throws IOException {
        assertThat(passes(runInWorker(Assertion.class), Optional.empty())).isFalse();
        assertThat(printed())
                .contains("\"expected\"", "seed 4711", "Slowest classes", "budget is 420 s")
                .endsWith("1 passed, 1 failed, 0 skipped\n");
    }

    @Test
    void failedSetUpFailsTheRun() throws IOException {
        assertThat(passes(SetUp.class)).isFalse();
        assertThat(printed()).contains("no fixture", "1 failed");
    }

    @Test
    void jvmThatExitsFailsTheRun() throws IOException {
        assertThat(passes(runInWorker(Exit.class), Optional.empty())).isFalse();
        assertThat(printed()).contains("the JVM exited", "1 failed");
    }

    @Test
    void runWithoutTestsFails() throws IOException {
        assertThat(passes(ExpectedSkips.class)).isFalse();
    }

    @Test
    void skipFailsInCiUnlessItIsListedWithAReason() throws IOException {
        ClassResult result = run(Skip.class.getName(), Tier.FAST);
        String test = "suite RunnerTest$Skip#skips";

        assertThat(passes(result, Optional.empty())).isTrue();
        assertThat(printed()).contains(test + ": no browser");
        assertThat(passes(result, Optional.of(ExpectedSkips.parse(List.of())))).isFalse();
        assertThat(passes(result, Optional.of(ExpectedSkips.parse(List.of(test + " why")))))
                .isTrue();
        assertThatThrownBy(() -> ExpectedSkips.parse(List.of(test))).hasMessageContaining("reason");
    }

    @Test
    void packageOfAModuleIsSelectedWithoutItsOtherClasses() {
        var selection = Selection.parse(List.of("features/reviews", "server/server:live.reviews"));
        Path server = Repository.file("server/server");

        assertThat(selection.directories()).containsExactly("features/reviews", "server/server");
        assertThat(selection.includes(Repository.file("features/reviews"), "a.b.AnyTest")).isTrue();
        assertThat(selection.includes(server, "a.live.reviews.MergeTest")).isTrue();
        assertThat(selection.includes(server, "a.live.bolt.BoltTest")).isFalse();
    }

    @Test
    void everyClassIsInExactlyOneShard() {
        for (String name : List.of("a.MergeTest", "a.BoltTest", "dev.hedgerow.store.PurgeTest")) {
            assertThat(List.of("1/3", "2/3", "3/3"))
                    .filteredOn(shard ->
                            Selection.parse(List.of("graph", "--shard=" + shard))
                                    .includes(Path.of("graph"), name))
                    .hasSize(1);
        }
    }

    @Test
    void malformedOptionIsRejected() {
        for (String option : List.of("--shard=0/2", "--shard=3/2", "--shard=1", "--shuffle=x")) {
            assertThatThrownBy(() -> Selection.parse(List.of(option)))
                    .hasMessageContaining("must be");
        }
    }

    @Test
    void shuffledRunDoesNotUseTheCache() {
        assertThat(Selection.parse(List.of()).usesCache()).isTrue();
        assertThat(Selection.parse(List.of("--no-cache")).usesCache()).isFalse();
        assertThat(Selection.parse(List.of("--shuffle=7")).usesCache()).isFalse();
    }
}
