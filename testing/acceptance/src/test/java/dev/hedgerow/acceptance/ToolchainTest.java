package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Repository;
import dev.hedgerow.packagedserver.SystemCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How {@code ./hedgerow} installs a JDK and itself. A shell function stands in for the network. */
@Timeout(60)
final class ToolchainTest {
    private static final String INSTALL =
            """
            set -euo pipefail
            root=$PWD
            say() { echo "$1"; }
            die() { echo "$1"; exit 1; }
            source "$1"
            curl() { cat jdk.tar.gz; }
            eval "$2"
            is_jdk_25 .toolchain/temurin && echo found
            """;

    @TempDir private Path clone;

    @BeforeEach
    void publishAJdk() throws IOException {
        Path jdk = clone.resolve("jdk-25");
        Path javac = Files.createFile(Files.createDirectories(jdk.resolve("bin")).resolve("javac"));
        assertThat(javac.toFile().setExecutable(true)).isTrue();
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25.0.3\"\n");
        var _ =
                SystemCommand.run(
                        "tar", "-czf", clone + "/jdk.tar.gz", "-C", clone.toString(), "jdk-25");
    }

    private String run(String... command) throws IOException {
        Process process =
                new ProcessBuilder(command)
                        .directory(clone.toFile())
                        .redirectErrorStream(true)
                        .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private String install(String command) throws IOException {
        return run(
                "bash",
                "-c",
                INSTALL,
                "-",
                Repository.file("dist/tools/toolchain.sh").toString(),
                command);
    }

    @Test
    void archiveWithThePinnedChecksumIsInstalled() throws IOException, NoSuchAlgorithmException {
        byte[] archive = Files.readAllBytes(clone.resolve("jdk.tar.gz"));
        byte[] sum = MessageDigest.getInstance("SHA-256").digest(archive);

        assertThat(install("install_archive temurin url " + HexFormat.of().formatHex(sum)))
                .endsWith("found\n");
    }

    @Test
    void archiveWithAnotherChecksumLeavesNothing() throws IOException {
        assertThat(install("install_temurin")).contains("instead of").doesNotContain("found");
        assertThat(clone.resolve(".toolchain")).isEmptyDirectory();
    }

    @Test
    void nodeIsVerifiedWithTheListOfItsRelease() throws IOException {
        String network =
                """
                uname() { echo 'Linux x86_64'; }
                curl() {
                    [[ $* == *SHASUMS256.txt ]] || { cat jdk.tar.gz; return; }
                    echo "0  node-$node_version-linux-arm64.tar.gz"
                    echo "$(%s)  node-$node_version-linux-x64.tar.gz"
                }
                install_node
                """;

        assertThat(install(network.formatted("echo 1"))).contains("instead of 1,");
        assertThat(clone.resolve(".toolchain")).isEmptyDirectory();

        var _ = install(network.formatted("openssl dgst -sha256 -r jdk.tar.gz | cut -c-64"));
        assertThat(clone.resolve(".toolchain/node/release")).exists();
    }

    @Test
    void installedLinkFindsTheCloneAndReplacesNoFile() throws IOException {
        String script = Repository.file("hedgerow").toString();
        Path link = clone.resolve("my bin/hedgerow");

        assertThat(run(script, "install", "my bin")).contains("export PATH=");
        assertThat(run(link.toString(), "test", "nothing")).contains("Modules: kernel");

        Files.delete(link);
        Files.writeString(link, "another program");
        assertThat(run(script, "install", "my bin")).contains("is not a link");
        assertThat(link).hasContent("another program");
    }
}
