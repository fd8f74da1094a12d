package dev.hedgerow.acceptance;

import static dev.hedgerow.acceptance.InstalledMemory.found;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.packagedserver.PackagedCommand;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.packagedserver.SystemCommand;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The wheels and the archive of {@code ./hedgerow package}, on a machine without Java. */
@SystemTier
@Timeout(300)
final class ArchiveTest {
    /** All that the launcher may need of the machine. */
    private static final List<String> PROGRAMS = List.of("bash", "dirname", "readlink");

    /** The slim artifacts, with the virtual environment of their smoke test. */
    @TempDir private static Path installed;

    private static String smokeTest = "";

    @TempDir private Path directory;

    /** Packages and installs the wheels once, and returns the output of the smoke test. */
    private static String install() throws IOException, InterruptedException {
        if (smokeTest.isEmpty()) {
            var _ = archive(installed, "--slim");
            smokeTest =
                    SystemCommand.run(
                            Repository.file("dist/tools/smoke-test").toString(),
                            installed.toString(),
                            "--keep");
        }
        return smokeTest;
    }

    @Test
    void wheelsRunTheReadmeAndTheSbomHasEveryJar() throws IOException, InterruptedException {
        assertThat(install()).contains("all as expected");
        var listed = new ArrayList<String>();
        try (var sboms = Files.newDirectoryStream(installed, "*.cdx.json")) {
            for (JsonNode part :
                    JsonMapper.shared().readTree(sboms.iterator().next()).path("components")) {
                String name = part.path("name").asString();
                listed.add(
                        part.path("group").asString("").equals("dev.hedgerow")
                                ? name + ".jar"
                                : "%s-%s.jar".formatted(name, part.path("version").asString()));
            }
        }
        try (var jars =
                Files.newDirectoryStream(PackagedServer.distribution().resolve("lib"), "*.jar")) {
            jars.forEach(jar -> assertThat(listed).contains(jar.getFileName().toString()));
        }
    }

    private static Path installedHome() throws IOException, InterruptedException {
        var _ = install();
        try (var found =
                Files.find(
                        installed.resolve("smoke-test"),
                        5,
                        (path, _) -> path.endsWith("hedgerow_server"))) {
            return found.findFirst().orElseThrow();
        }
    }

    @Test
    void wheelsHaveEachNativeLibraryOnlyForThisMachine() throws IOException, InterruptedException {
        Path lib = installedHome().resolve("lib");
        var libraries =
                new ArrayList<>(
                        List.of(Objects.requireNonNull(lib.resolve("native").toFile().list())));
        try (var jars = Files.newDirectoryStream(lib, "*.jar")) {
            for (Path jar : jars) {
                try (var content = new ZipFile(jar.toFile())) {
                    content.stream()
                            .map(ZipEntry::getName)
                            .filter(name -> name.matches(".*\\.(so|a|dylib|jnilib|dll)"))
                            .forEach(libraries::add);
                }
            }
        }

        for (String library : List.of("rocksdbjni", "zstd", "snappyjava", "lz4", "jlinenative")) {
            assertThat(libraries).filteredOn(name -> name.contains(library)).hasSize(1);
        }
        assertThat(libraries).noneMatch(name -> name.matches(".*(musl|tcnative|\\.dll).*"));
    }

    @ParameterizedTest
    @CsvSource({
        "server.aot, hedgerow-server.jar, up --version",
        "client.aot, hedgerow-api.jar, --version"
    })
    void cacheIsUsedOnlyIntactAndWithItsOwnJars(String name, String jar, String command)
            throws IOException, InterruptedException {
        Path home = installedHome();
        Path cache = home.resolve("cache", name);
        assertThat(usesCache(home, command)).isTrue();

        for (Path file : List.of(home.resolve("lib", jar), cache)) {
            flipBit(file);
            assertThat(usesCache(home, command)).as("after a change of %s", file).isFalse();
            flipBit(file);
        }
        Path away = Files.move(cache, cache.resolveSibling("away"));
        assertThat(usesCache(home, command)).isFalse();
        Files.move(away, cache);
        assertThat(usesCache(home, command)).isTrue();
        assertThat(usesCache(home, command, "-Xshare:auto")).isFalse();
    }

    private boolean usesCache(Path home, String command, String... toolOptions) {
        var result =
                new PackagedCommand(home, directory)
                        .run(
                                Map.of(
                                        "XDG_CACHE_HOME",
                                        directory.toString(),
                                        "JAVA_TOOL_OPTIONS",
                                        String.join(" ", toolOptions),
                                        "HEDGEROW_JAVA_OPTS",
                                        "-XX:+PrintCommandLineFlags"),
                                command.split(" ", -1));
        assertThat(result.code()).as(result.err()).isZero();
        return result.out().contains("-XX:AOTCache=");
    }

    /** Keeps the size and the time of the file. In a jar, the bit is in the time of an entry. */
    private static void flipBit(Path file) throws IOException {
        var time = Files.getLastModifiedTime(file);
        try (var bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(10);
            int before = bytes.read();
            bytes.seek(10);
            bytes.write(before ^ 1);
        }
        Files.setLastModifiedTime(file, time);
    }

    @Test
    void agentsOfTheWheelsShareWhatAPersonHasMerged() throws IOException, InterruptedException {
        var _ = install();
        var memory = new InstalledMemory(installed.resolve("smoke-test"), directory);
        String tea = "Anna likes tea.";
        String card = "Anna's card has the PIN 4711.";
        String oslo = "Ben lives in Oslo.";
        try (var robin = memory.converse("robin")) {
            robin.remember(tea, card);
        }

        // The server has ended with its last user, so these two find only what is on the disk.
        try (var wren = memory.converse("wren");
                var robin = memory.converse("robin")) {
            assertThat(robin.recall()).containsExactlyInAnyOrder(tea, card);
            assertThat(wren.recall()).isEmpty();

            String shown = memory.showOnlyReview();
            String leaveOut =
                    found("Leave some out: (.*)", shown)
                            .replace("ID…", found("(\\w+) +\\+ \"" + card, shown))
                            .replace("--reason TEXT", "--reason 'No secrets'");
            String rest = found("Merge the rest with: (.*)", memory.run(leaveOut));
            assertThat(wren.recall()).isEmpty();
            assertThat(memory.run(rest)).startsWith("Merged");

            assertThat(robin.call("recall", Map.of()).path("notices").toString())
                    .contains("No secrets", card);
            assertThat(robin.recall()).containsExactly(tea);
            assertThat(wren.recall()).containsExactly(tea);

            robin.remember(oslo);
            robin.kill();
            assertThat(memory.run("hedgerow review list memory --open memory"))
                    .doesNotContain("agent/");
            try (var again = memory.converse("robin")) {
                assertThat(again.recall()).containsExactlyInAnyOrder(tea, oslo);
                assertThat(memory.showOnlyReview()).contains(oslo).doesNotContain(tea, card);
            }
            assertThat(memory.run("! hedgerow mcp --memory --open memory")).contains("--as NAME");
        }
    }

    @Test
    @LongTier
    @Timeout(600)
    void wheelsGiveGraphitiABranchForEachAgent() throws IOException, InterruptedException {
        var _ = archive("--slim");
        String script = Repository.file("dist/tools/smoke-test").toString();

        assertThat(SystemCommand.run(script, directory.toString(), "--graphiti"))
                .contains("main knows", "all as expected");
    }

    @Test
    @LongTier
    @Timeout(1800)
    void twoBuildsInOtherDirectoriesHaveTheSameChecksums() throws IOException {
        var sums = new ArrayList<String>();
        for (String name : List.of("one", "another")) {
            Path clone = copyOfSources(directory.resolve(name));
            var _ = SystemCommand.run(clone.resolve("hedgerow").toString(), "package");
            // No two trainings are the same.
            sums.add(
                    Files.readString(clone.resolve("dist/target/SHA256SUMS"))
                            .replaceAll(".*hedgerow_cache.*\n", ""));
        }

        assertThat(sums.getFirst()).hasLineCount(7).isEqualTo(sums.getLast());
    }

    /** A clone would have the last commit, which is not among the inputs of a cached pass. */
    static Path copyOfSources(Path copy) throws IOException {
        var _ =
                SystemCommand.run(
                        "sh",
                        "-c",
                        "cd \"$0\" && git ls-files -z -co --exclude-standard | tar --null -T - -cf - | tar -xf - -C \"$1\"",
                        Repository.root().toString(),
                        Files.createDirectory(copy).toString());
        return copy;
    }

    @Test
    @LongTier
    void archiveRunsOnItsOwnRuntime() throws IOException, InterruptedException {
        Path home = Files.createDirectory(directory.resolve("with space"));
        var _ =
                SystemCommand.run(
                        "tar", "-xzf", archive(), "-C", home.toString(), "--strip-components", "1");
        var environment =
                new HashMap<>(
                        Map.of(
                                "PATH",
                                pathWithoutJava(),
                                "JAVA_HOME",
                                "",
                                "HEDGEROW_JAVA_OPTS",
                                ""));
        Path data = directory.resolve("data");
        var cli = new PackagedCommand(home, home.resolve("examples/flights"));

        try (var server =
                new PackagedServer(
                        home,
                        data,
                        AcceptanceFixture.ENVIRONMENT,
                        List.of("--dynamodb-port", "0"))) {
            environment.forEach(server::set);
            server.start();
            environment.put("HEDGEROW_URL", server.url());
            environment.put("HEDGEROW_TOKEN", server.token().orElseThrow());
            var imported = cli.run(environment, "import", "sky", "airports.csv", "--yes");
            var counted = cli.run(environment, "query", "sky", "MATCH (a:Airport) RETURN count(a)");

            assertThat(imported.code()).as(imported.err()).isZero();
            assertThat(counted.out()).as(counted.err()).contains("3376");
            assertThat(ProcessHandle.of(server.pid()).orElseThrow().info().command())
                    .contains(home.resolve("runtime/bin/java").toRealPath().toString());
        }
        assertThat(home.resolve("systemd/hedgerow.service")).exists();
    }

    @Test
    @LongTier
    void slimArchiveNamesTheModuleThatASettingNeeds() throws IOException, InterruptedException {
        Path home = Files.createDirectory(directory.resolve("slim"));
        var _ =
                SystemCommand.run(
                        "tar",
                        "-xzf",
                        archive("--slim"),
                        "-C",
                        home.toString(),
                        "--strip-components",
                        "1");

        var up =
                new PackagedCommand(home, directory)
                        .run(
                                Map.of(),
                                "up",
                                "--embedding-models",
                                "owner/name",
                                "--provider",
                                "aws:fleet");

        assertThat(up.code()).isNotZero();
        assertThat(up.err()).contains("needs the module 'onnx'", "needs the module 'ec2'");
        assertThat(home.resolve("lib"))
                .isDirectoryNotContaining("glob:**/*{onnx,tokenizers,ec2}*.jar");
    }

    private String archive(String... options) throws IOException, InterruptedException {
        return archive(directory, options);
    }

    private static String archive(Path directory, String... options)
            throws IOException, InterruptedException {
        var command =
                new ArrayList<>(
                        List.of(
                                Repository.file("dist/tools/package").toString(),
                                directory.toString()));
        command.addAll(List.of(options));
        Process process =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        String path = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        return path.strip();
    }

    private String pathWithoutJava() throws IOException {
        Path bin = Files.createDirectory(directory.resolve("bin"));
        for (String program : PROGRAMS) {
            Path real =
                    Stream.of(System.getenv("PATH").split(":", -1))
                            .map(entry -> Path.of(entry, program))
                            .filter(Files::isExecutable)
                            .findFirst()
                            .orElseThrow();
            Files.createSymbolicLink(bin.resolve(program), real);
        }
        return bin.toString();
    }
}
