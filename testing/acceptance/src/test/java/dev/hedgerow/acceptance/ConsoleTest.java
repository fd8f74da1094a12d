package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.packagedserver.PackagedCluster;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.testsupport.Mutant;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The console in a browser, with a packaged server, and the copies of its libraries. {@code
 * testing/install-clients} has installed what the scripts in {@code server/console} need. Without
 * Node or Chromium, they are skipped.
 */
@Timeout(900)
final class ConsoleTest {
    private static final Path CONSOLE = Repository.file("server/console");

    private static final Pattern CONTROL = Pattern.compile("control: (kill|start) (\\d)");
    private static final Pattern PASSED_STEP = Pattern.compile(".* \\(\\d+ ms\\)");
    private static final String PASSED = "all as expected\n";

    @TempDir Path folder;

    /** The first of these programs that is on the path. */
    private static Path program(String... names) {
        String[] places = System.getenv("PATH").split(":", -1);
        List<Path> found =
                Stream.of(names)
                        .flatMap(name -> Stream.of(places).map(place -> Path.of(place, name)))
                        .filter(Files::isExecutable)
                        .toList();
        assumeTrue(!found.isEmpty(), () -> "There is no " + String.join(" or ", names));
        return found.getFirst();
    }

    private static ProcessBuilder command(String... words) {
        assumeTrue(Files.exists(CONSOLE.resolve("node_modules")), "npm has installed nothing");
        return new ProcessBuilder(words).directory(CONSOLE.toFile()).redirectErrorStream(true);
    }

    private static String output(String... words) throws IOException, InterruptedException {
        Process process = command(words).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    static ProcessBuilder browser(String script) {
        var builder = command(program("node").toString(), "src/test/browser/" + script);
        Path chromium =
                program("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome");
        builder.environment().put("CHROMIUM", chromium.toString());
        return builder;
    }

    /**
     * Runs a script on the first server, and kills and starts servers when it asks. Returns its
     * output without the steps that passed, because a report shows only the start of a failure.
     */
    private static String run(ProcessBuilder script, List<PackagedServer> servers)
            throws IOException {
        PackagedServer first = servers.getFirst();

        script.environment()
                .putAll(
                        Map.of(
                                "SERVER_URL",
                                first.url(),
                                "SERVER_TOKEN",
                                first.token().orElseThrow(),
                                "SERVER_LINK",
                                first.consoleLink()));
        Process process = script.start();
        var output = new StringBuilder();
        try (var lines = process.inputReader(StandardCharsets.UTF_8);
                var answers = process.getOutputStream()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                System.out.println(line);
                if (!PASSED_STEP.matcher(line).matches()) {
                    output.append(line).append('\n');
                }
                var control = CONTROL.matcher(line);
                if (control.matches()) {
                    PackagedServer server = servers.get(Integer.parseInt(control.group(2)));
                    server.keepPort();
                    if (control.group(1).equals("kill")) {
                        server.kill();
                    } else {
                        server.start();
                    }
                    answers.write('\n');
                    answers.flush();
                }
            }
        } finally {
            process.destroy();
        }
        return output.toString();
    }

    private String run(String script, Path distribution, String... lastStep) throws IOException {
        ProcessBuilder browser = browser(script);
        browser.command().addAll(List.of(lastStep));
        return run(browser, distribution);
    }

    private String run(ProcessBuilder browser, Path distribution) throws IOException {
        try (var server =
                new PackagedServer(distribution, folder.resolve("data"), Environment.system())) {
            server.start();
            return run(browser, List.of(server));
        }
    }

    private String runWithPasswords(String script, String... flags) throws IOException {
        ProcessBuilder browser = browser(script);
        try (var server =
                new PackagedServer(
                        PackagedServer.distribution(),
                        folder.resolve("data"),
                        Environment.system(),
                        List.of(flags))) {
            server.expectPasswords(folder);
            server.start();
            return run(browser, List.of(server));
        }
    }

    @Test
    @SystemTier
    void queriesWorkInABrowser() throws IOException {
        assertThat(run("console.js", PackagedServer.distribution(), "text from data is never HTML"))
                .endsWith(PASSED);
    }

    @Test
    @SystemTier
    void refusedWriteIsRepeatedInABrowser() throws IOException {
        assertThat(run("protected.js", PackagedServer.distribution())).endsWith(PASSED);
    }

    @Test
    @SystemTier
    void formsSendOnceAndLoseNothingInABrowser() throws IOException {
        Path archive = Files.createDirectory(folder.resolve("archive"));
        assertThat(runWithPasswords("forms.js", "--archive-location", archive.toString()))
                .endsWith(PASSED);
    }

    @Test
    @SystemTier
    void valuesAndEditsOutlastOtherWritersAndLostAnswers() throws IOException {
        assertThat(runWithPasswords("writers.js")).endsWith(PASSED);
    }

    @Test
    @LongTier
    void tourWorksInFirefox() throws IOException {
        ProcessBuilder browser = browser("firefox.js");
        browser.environment().put("FIREFOX", program("firefox-esr", "firefox").toString());
        assertThat(run(browser, PackagedServer.distribution())).endsWith(PASSED);
    }

    @Test
    @LongTier
    void consoleWorksInABrowser() throws IOException {
        assertThat(run("console.js", PackagedServer.distribution())).endsWith(PASSED);
    }

    @Test
    @LongTier
    void historyOfAGraphWithManyTypesWorksInABrowser() throws IOException {
        assertThat(run("music.js", PackagedServer.distribution())).endsWith(PASSED);
    }

    @Test
    @LongTier
    void reviewOfAnOpenGraphWorksInABrowser() throws IOException {
        assertThat(run("open.js", PackagedServer.distribution())).endsWith(PASSED);
    }

    @Test
    @LongTier
    void treeOfThousandsOfBranchesWorksInABrowser() throws IOException {
        assertThat(run("tree.js", PackagedServer.distribution())).endsWith(PASSED);
    }

    @Test
    @LongTier
    void awkwardGraphWorksInABrowser() throws IOException {
        assertThat(run("awkward.js", PackagedServer.distribution())).endsWith(PASSED);
    }

    @Test
    @LongTier
    void reviewWorksInABrowser() throws IOException {
        assertThat(run("review.js", PackagedServer.distribution())).endsWith(PASSED);
    }

    @Test
    @LongTier
    void consoleOperatesAClusterAndOutlastsARestart() throws IOException {
        ProcessBuilder browser = browser("cluster.js");
        try (var cluster =
                new PackagedCluster(PackagedServer.distribution(), folder, Environment.system())) {
            cluster.start();
            assertThat(run(browser, cluster.servers())).endsWith(PASSED);
        }
    }

    @Test
    @LongTier
    @EnabledIfSystemProperty(named = "console", matches = "speed")
    void consoleKeepsItsBudgetsOfTime() throws IOException {
        assertThat(run("speed.js", PackagedServer.distribution())).endsWith(PASSED);
    }

    /** Each mutant with the step of the story that must fail. */
    static Stream<Arguments> mutants() {
        return Stream.of(
                Arguments.of(
                        new Mutant(
                                "query.QueryExecutor",
                                ": merged.base()",
                                ": versions.merged(graph, merge, deadline).base()"),
                        "commits of main are never shown as an effect"),
                Arguments.of(
                        new Mutant("reviews.MergeResource", "gate.rules().accept(effect);", ""),
                        "a commit that the reviewer has not seen"),
                Arguments.of(
                        new Mutant(
                                "graph.merge.ThreeWayMerge",
                                "Resolution.Theirs _ -> values.theirs()",
                                "Resolution.Theirs _ -> values.ours()"),
                        "keys resolve conflicts"));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void mutantFitsTheSource(Mutant mutant) throws IOException {
        assertThat(mutant.source()).contains(mutant.after());
    }

    @ParameterizedTest
    @MethodSource("mutants")
    @LongTier
    void storyFailsWithAMutant(Mutant mutant, String step)
            throws IOException, InterruptedException {
        Path distribution = folder.resolve("distribution");
        Path classes = Files.createDirectory(folder.resolve("classes"));
        var _ =
                output(
                        "cp",
                        "-R",
                        PackagedServer.distribution().toString(),
                        distribution.toString());
        try (Stream<Path> files = Files.list(distribution.resolve("lib"))) {
            String jars =
                    files.map(Path::toString)
                            .filter(name -> name.endsWith(".jar"))
                            .collect(Collectors.joining(":"));
            mutant.compile(jars + ":" + System.getProperty("java.class.path"), classes);
        }
        String jar =
                distribution.resolve("lib/hedgerow-%s.jar".formatted(mutant.module())).toString();
        var _ =
                output(
                        System.getProperty("java.home") + "/bin/jar",
                        "uf",
                        jar,
                        "-C",
                        classes.toString(),
                        "dev");

        assertThat(run("review.js", distribution)).contains("Error: " + step);
    }
}
