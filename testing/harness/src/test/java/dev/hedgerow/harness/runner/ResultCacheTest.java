package dev.hedgerow.harness.runner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.runner.WorkerEvent.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xml.sax.InputSource;

/** Which classes run again after a change, and whole runs with real workers. */
final class ResultCacheTest {
    @TempDir private static Path classes;
    @TempDir private Path directory;

    private final Map<String, String> environment = new HashMap<>();
    private final List<String> options = new ArrayList<>(List.of("-Dseed=1"));
    private SampleCheckout checkout;
    private Task page;
    private List<Task> tasks;
    private Path fault;

    @BeforeAll
    static void compile() throws IOException {
        SampleCheckout.compile(classes);
    }

    @BeforeEach
    void createCheckout() throws IOException {
        checkout = SampleCheckout.create(directory, classes);
        page = checkout.task("server", "PageTest");
        tasks =
                List.of(
                        checkout.task("store", "StoreTest"),
                        checkout.task("server", "FlakyTest"),
                        page);
        fault = directory.resolve("fault");
        environment.put(SampleCheckout.FAULT, fault.toString());
        environment.put("PATH", Files.createDirectory(directory.resolve("bin")).toString());
    }

    private ResultCache open() throws IOException {
        var inputs = new Inputs(checkout.root(), environment, options);
        return new ResultCache(checkout.root().resolve("target/cache"), Optional.of(inputs));
    }

    private void record(ResultCache cache, Task task, Kind... outcomes) throws IOException {
        var events =
                Stream.of(outcomes).map(kind -> new WorkerEvent(kind, "test", Duration.ZERO, ""));
        cache.record(
                task,
                new ClassResult(
                        "suite", task.selector(), Duration.ZERO, events.toList(), directory));
    }

    private void passAll() throws IOException {
        ResultCache cache = open();
        for (Task task : tasks) {
            record(cache, task, Kind.PASSED);
        }
    }

    private String uncached() throws IOException {
        ResultCache cache = open();
        var names = new ArrayList<String>();
        for (Task task : tasks) {
            if (cache.passes(task).isEmpty()) {
                names.add(Task.simpleName(task.selector()));
            }
        }
        return String.join(" ", names);
    }

    @ParameterizedTest
    @CsvSource({
        "reviews/target/reviews.jar,                    FlakyTest PageTest",
        "store/target/test-classes/resource.txt,        StoreTest",
        "store/target/classes/resource.txt,             StoreTest",
        "../maven/library/1/library.jar,                StoreTest",
        "docs/guide.md,                                 PageTest",
        "docs/new.md,                                   PageTest",
        "store/src/test/jvm.options,                    StoreTest PageTest",
        "testing/harness/jvm.options,                   StoreTest FlakyTest PageTest",
        "../bin/program,                                StoreTest FlakyTest PageTest",
        "dist/target/hedgerow/lib/hedgerow-reviews.jar, PageTest",
        "dist/target/hedgerow/lib/server.jsa,           ''",
        "target/build.log,                              ''"
    })
    void changedFileRunsTheClassesThatCanReadIt(String file, String expected) throws IOException {
        passAll();
        checkout.write(file, "changed");

        assertThat(uncached()).isEqualTo(expected);
    }

    @Test
    void changedOptionOrVariableRunsEverythingUntilItIsUndone() throws IOException {
        passAll();

        options.add("-Dseed=2");
        assertThat(uncached()).isEqualTo("StoreTest FlakyTest PageTest");
        passAll();
        options.removeLast();
        assertThat(uncached()).isEmpty();
        environment.put("TZ", "Asia/Kathmandu");
        assertThat(uncached()).isEqualTo("StoreTest FlakyTest PageTest");
    }

    @Test
    void documentCountsByItsContent() throws IOException {
        Path guide = checkout.write("docs/guide.md", "one");
        passAll();
        var time = Files.getLastModifiedTime(guide);

        Files.setLastModifiedTime(checkout.write("docs/guide.md", "two"), time);
        assertThat(uncached()).isEqualTo("PageTest");
        checkout.write("docs/guide.md", "one");
        assertThat(uncached()).isEmpty();
    }

    @Test
    void passIsDroppedIfADocumentChangedDuringTheRun() throws IOException {
        ResultCache cache = open();
        checkout.write("docs/guide.md", "what the test has read");
        record(cache, page, Kind.PASSED);
        checkout.write("docs/guide.md", "");

        assertThat(open().passes(page)).isEmpty();
    }

    @Test
    void classWithASkippedTestIsNotCached() throws IOException {
        record(open(), page, Kind.PASSED, Kind.SKIPPED);

        assertThat(open().passes(page)).isEmpty();
    }

    @Test
    void failureWithoutTheCacheRemovesEarlierPasses() throws IOException {
        passAll();

        var unused = new ResultCache(checkout.root().resolve("target/cache"), Optional.empty());
        assertThat(unused.passes(page)).isEmpty();
        record(unused, page, Kind.PASSED, Kind.FAILED);

        assertThat(uncached()).isEqualTo("PageTest");
    }

    /** Returns the output of a run, after its verdict. */
    private String run(String... arguments) throws Exception {
        var printed = new ByteArrayOutputStream();
        var out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        var run =
                new TestRun(checkout.root(), Selection.parse(List.of(arguments)), environment, out);
        return run.passes(1, Duration.ZERO) + "\n" + printed.toString(StandardCharsets.UTF_8);
    }

    private List<String> seeds(String suite, String test) throws IOException {
        Path log =
                checkout.root()
                        .resolve("target/test-logs", suite, "dev.hedgerow.sample." + test + ".log");
        return Files.readAllLines(log).stream().filter(line -> line.startsWith("seed ")).toList();
    }

    @Test
    void failureIsReportedAsXmlAndNeverCached() throws Exception {
        Files.createFile(fault);
        assertThat(run("server")).startsWith("false").endsWith("1 passed, 1 failed, 0 skipped\n");
        Path report =
                checkout.root()
                        .resolve(
                                "target/test-reports/TEST-server.dev.hedgerow.sample.FlakyTest.xml");
        String message = "/testsuite[@failures=1]/testcase[@name='failsOnFault']/failure/@message";
        assertThat(
                        XPathFactory.newInstance()
                                .newXPath()
                                .evaluate(message, new InputSource(report.toUri().toString())))
                .contains("<?>");

        Files.delete(fault);
        assertThat(run("server"))
                .startsWith("true")
                .contains("1 cached")
                .endsWith("1 passed, 0 failed, 0 skipped\n");

        environment.put("TMUX_PANE", "another terminal");
        assertThat(run("server"))
                .startsWith("true")
                .contains("2 cached")
                .endsWith("0 passed, 0 failed, 0 skipped\n");
    }

    @Test
    void propertyThatMayNameAServerDisablesTheCache() throws Exception {
        assertThat(run("store", "-Dpeers=a")).contains("1 passed");

        assertThat(checkout.root().resolve("target/test-cache")).doesNotExist();
    }

    @Test
    void unfinishedLongRunResumesWithItsSeeds() throws Exception {
        String[] arguments = {"--all", "server", "store", "StoreTest", "FlakyTest"};
        Files.createFile(fault);
        assertThat(run(arguments)).startsWith("false");
        List<String> failed = seeds("server", "FlakyTest");
        assertThat(seeds("store", "StoreTest"))
                .hasSize(2)
                .doesNotHaveDuplicates()
                .doesNotContainAnyElementsOf(failed);

        Files.delete(fault);
        assertThat(run(arguments)).startsWith("true").contains("Resuming", "1 cached", "1 passed");
        assertThat(seeds("server", "FlakyTest")).isEqualTo(failed);

        assertThat(run(arguments)).doesNotContain("Resuming").contains("2 passed");
        assertThat(seeds("server", "FlakyTest")).isNotEqualTo(failed);
    }
}
