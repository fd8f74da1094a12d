package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.packagednode.PackagedNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The native libraries of the distribution, and what a node loads before it is ready. */
@Timeout(300)
class DistributionTest {

    /** Parts of the JDK that take long to load, and that a node does not need. */
    private static final List<String> SLOW =
            List.of(
                    "jdk.jfr.internal.jfc.model.JFCModel",
                    "sun.util.cldr.CLDRLocaleProviderAdapter");

    @TempDir Path folder;

    @Test
    void distributionHasTheLibraryOfTheStoreForEachPlatform() throws IOException {
        Path jar;
        try (var files = Files.list(PackagedNode.distribution().resolve("lib"))) {
            jar =
                    files.filter(file -> file.getFileName().toString().startsWith("rocksdbjni-"))
                            .findFirst()
                            .orElseThrow();
        }
        try (var content = new ZipFile(jar.toFile())) {
            assertThat(content.stream().map(Object::toString).filter(name -> !name.contains("/")))
                    .containsExactlyInAnyOrder(
                            "librocksdbjni-linux64.so",
                            "librocksdbjni-linux-aarch64.so",
                            "librocksdbjni-osx-arm64.jnilib");
        }
    }

    @Test
    void startLoadsNoSlowPartsOfTheJdkThatItDoesNotNeed() throws IOException {
        Path loaded = folder.resolve("classes");
        try (PackagedNode node = AcceptanceFixture.node(folder)) {
            node.set("HEDGEROW_JAVA_OPTS", "-Xlog:class+load=info:file=" + loaded);
            node.start();

            assertThat(Files.readString(loaded))
                    .contains("dev.hedgerow.server.Main")
                    .doesNotContain(SLOW);
        }
    }
}
