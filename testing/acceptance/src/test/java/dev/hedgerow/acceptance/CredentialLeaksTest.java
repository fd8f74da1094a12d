package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.packagedserver.PackagedCommand;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Neither a cloned repository nor a reader of the server's log gets a credential. */
@SystemTier
@Timeout(300)
class CredentialLeaksTest {
    @TempDir static Path folder;
    private static PackagedServer server;
    private static Map<String, String> user;

    @TempDir Path cloned;

    @BeforeAll
    static void start() throws IOException {
        user = Map.of("HOME", folder.resolve("home").toString());
        server = AcceptanceFixture.server(folder);
        user.forEach(server::set);
        Files.createSymbolicLink(
                Files.createDirectories(server.data()).resolve(".gitignore"),
                folder.resolve("profile"));
        server.start();
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void logNamesTheCommandThatCreatesALink() {
        assertThat(server.logTail())
                .doesNotContain("#code=")
                .contains("hedgerow console --data '%s'".formatted(server.data()));
        assertThat(run(user, "console", "--data", server.data().toString()))
                .contains(server.url() + "/#code=");
    }

    @Test
    void serverWritesThroughNoLinkInANewDirectory() {
        assertThat(folder.resolve("profile")).doesNotExist();
    }

    @Test
    void repositoryCannotChooseTheServer() throws IOException {
        plant(
                "hedgerow-data/server.json",
                "{\"url\": \"http://127.0.0.1:1\", \"data\": \"hedgerow-data\", \"pid\": 1}");

        assertThat(run(user, "console")).contains(server.url() + "/#code=");
    }

    @Test
    void repositoryIsNotTheHomeOfAUserWithoutOne() throws IOException {
        plant(
                ".hedgerow/login.json",
                "{\"url\": \"http://127.0.0.1:1\", \"token\": \"t\", \"expires\": 99999999999}");

        assertThat(
                        run(
                                Map.of(
                                        "HOME",
                                        "",
                                        "HEDGEROW_JAVA_OPTS",
                                        PackagedServer.javaOptions(
                                                "-Duser.home=" + user.get("HOME"))),
                                "console"))
                .contains(server.url() + "/#code=");
    }

    @Test
    void repositoryConfiguresAServerOnlyIfItIsNamed() throws IOException {
        plant("hedgerow.properties", "csv-hosts = example.org");
        assertThat(run(user, "config", "show")).contains("csv-hosts").doesNotContain("example.org");
        assertThat(run(user, "config", "show", "--config", "hedgerow.properties"))
                .contains("example.org");

        plant("hedgerow-data/token", "known to everyone");
        Files.setPosixFilePermissions(
                cloned.resolve("hedgerow-data"), PosixFilePermissions.fromString("rwxr-xr-x"));
        assertThat(run(user, "up", "--port", "0")).contains("must be private");
    }

    private void plant(String name, String text) throws IOException {
        Files.createDirectories(cloned.resolve(name).resolveSibling(""));
        Files.writeString(cloned.resolve(name), text);
    }

    private String run(Map<String, String> environment, String... words) {
        PackagedCommand.Result result =
                new PackagedCommand(PackagedServer.distribution(), cloned).run(environment, words);
        return result.out() + result.err();
    }
}
