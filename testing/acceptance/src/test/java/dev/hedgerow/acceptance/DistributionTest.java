package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.packagedserver.PackagedCommand;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The native libraries of the distribution, and what a server loads before it is ready. */
@Timeout(300)
class DistributionTest {

    /** Parts of the JDK that take long to load, and that a server does not need. */
    private static final List<String> SLOW =
            List.of(
                    "jdk.jfr.internal.jfc.model.JFCModel",
                    "sun.util.cldr.CLDRLocaleProviderAdapter");

    @TempDir Path folder;

    @Test
    void distributionHasTheLibraryOfTheStoreForEachPlatform() throws IOException {
        Path jar;
        try (var files = Files.list(PackagedServer.distribution().resolve("lib"))) {
            jar =
                    files.filter(file -> file.getFileName().toString().startsWith("rocksdbjni-"))
                            .findFirst()
                            .orElseThrow();
        }
        try (var content = new ZipFile(jar.toFile())) {
            assertThat(content.stream().map(Object::toString).filter(name -> !name.contains("/")))
                    .contains(
                            "librocksdbjni-linux64.so",
                            "librocksdbjni-win64.dll",
                            "librocksdbjni-linux-aarch64.so",
                            "librocksdbjni-osx-arm64.jnilib");
        }
    }

    @Test
    void startLoadsNoSlowPartsOfTheJdkThatItDoesNotNeed() throws IOException {
        Path loaded = folder.resolve("classes");
        try (PackagedServer server = AcceptanceFixture.server(folder)) {
            server.set(
                    "HEDGEROW_JAVA_OPTS",
                    PackagedServer.javaOptions("-Xlog:class+load=info:file=" + loaded));
            server.start();

            assertThat(Files.readString(loaded))
                    .contains("dev.hedgerow.server.Main")
                    .doesNotContain(SLOW);
        }
    }

    @Test
    @LongTier
    void classArchiveOfARunThatEndedEarlyIsWrittenAgain() throws IOException {
        Path home = folder.resolve("copy");
        Path lib = Files.createDirectories(home.resolve("lib"));
        Files.copy(
                PackagedServer.distribution().resolve("bin/hedgerow"),
                Files.createDirectory(home.resolve("bin")).resolve("hedgerow"),
                StandardCopyOption.COPY_ATTRIBUTES);
        try (var jars =
                Files.newDirectoryStream(
                        PackagedServer.distribution().resolve("lib"), "*.{jar,options}")) {
            for (Path jar : jars) {
                Files.createSymbolicLink(lib.resolve(jar.getFileName()), jar.toAbsolutePath());
            }
        }
        var command = new PackagedCommand(home, folder);
        command.run(Map.of(), "help", "up");
        assertThat(archives(lib)).isEmpty();
        command.run(Map.of(), "up", "--no-such-setting", "1");
        command.run(Map.of(), "query");
        Map<String, Long> small = archives(lib);

        try (var server =
                new PackagedServer(home, folder.resolve("data"), AcceptanceFixture.ENVIRONMENT)) {
            server.start();
            command.run(server, "status");
            server.terminate();
        }
        Map<String, Long> full = archives(lib);
        command.run(Map.of(), "help", "up");
        command.run(Map.of(), "query");

        assertThat(small)
                .hasSize(2)
                .allSatisfy((name, bytes) -> assertThat(full.get(name)).isGreaterThan(3 * bytes));
        assertThat(archives(lib)).isEqualTo(full);
    }

    private static Map<String, Long> archives(Path lib) throws IOException {
        var sizes = new TreeMap<String, Long>();
        try (var files = Files.newDirectoryStream(lib, "*.jsa")) {
            files.forEach(file -> sizes.put(file.toString(), file.toFile().length()));
        }
        return sizes;
    }
}
