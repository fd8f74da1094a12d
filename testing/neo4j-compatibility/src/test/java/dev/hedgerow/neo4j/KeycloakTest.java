package dev.hedgerow.neo4j;

import static dev.hedgerow.neo4j.BoltFixture.MODULE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** All three flows against a real Keycloak, with the realm of the guide. */
@Timeout(600)
@LongTier
final class KeycloakTest {
    private static final String USERS =
"""
"users": [
  {"username": "mia", "enabled": true, "groups": ["/sales"], "credentials": [{"type": "password", "value": "secret of mia"}]},
  {"username": "noor", "enabled": true, "groups": ["/stewards"], "credentials": [{"type": "password", "value": "secret of noor"}]}],
"requiredActions": [{"alias": "VERIFY_PROFILE", "providerId": "VERIFY_PROFILE", "enabled": false}],
""";

    @TempDir Path folder;

    @Test
    void agentProposesAPersonApprovesAndTheAuditLogShowsBoth() throws Exception {
        assumeTrue(Files.exists(MODULE.resolve("js/node_modules")), "npm has installed nothing");
        int port;
        try (var free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        try (var server = new BoltFixture(folder, "--oidc-hosts", "127.0.0.1:" + port)) {
            String url = server.rest().address().url().toString();
            Process keycloak = keycloak(port, url);
            try {
                var script =
                        new ProcessBuilder("node", "js/keycloak.js")
                                .directory(MODULE.toFile())
                                .redirectErrorStream(true);
                script.environment()
                        .putAll(
                                Map.of(
                                        "HEDGEROW_PUBLIC_URL",
                                        url,
                                        "COMMAND",
                                        PackagedServer.distribution()
                                                .resolve("bin/hedgerow")
                                                .toString(),
                                        "ADMIN_TOKEN",
                                        server.token(),
                                        "ISSUER",
                                        "http://127.0.0.1:%d/realms/hedgerow".formatted(port),
                                        "BOLT",
                                        server.url(),
                                        "HOME",
                                        folder.toString()));
                Process process = script.start();
                assertThat(
                                new String(
                                        process.getInputStream().readAllBytes(),
                                        StandardCharsets.UTF_8))
                        .contains("all as expected");
            } finally {
                keycloak.descendants().forEach(ProcessHandle::destroyForcibly);
                keycloak.destroyForcibly().waitFor();
            }
        }
    }

    /** Returns when it serves. */
    private Process keycloak(int port, String url) throws IOException {
        Path home;
        try (Stream<Path> versions = Files.list(MODULE.resolve("target/keycloak"))) {
            home = versions.max(Comparator.naturalOrder()).orElseThrow();
        }
        DurableFiles.delete(home.resolve("data"));
        Files.writeString(
                Files.createDirectories(home.resolve("data/import")).resolve("hedgerow-realm.json"),
                "{"
                        + USERS
                        + Files.readString(Repository.file("examples/keycloak/hedgerow-realm.json"))
                                .substring(1));
        var command =
                new ProcessBuilder(
                                home.resolve("bin/kc.sh").toString(),
                                "start-dev",
                                "--import-realm",
                                "--db=dev-mem",
                                "--http-host=127.0.0.1",
                                "--http-port=" + port)
                        .redirectErrorStream(true);
        command.environment()
                .putAll(
                        Map.of(
                                "HEDGEROW_PUBLIC_URL",
                                url,
                                "JAVA_HOME",
                                System.getProperty("java.home"),
                                "JAVA_OPTS",
                                "-Xmx700m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC"));
        Process process = command.start();
        BufferedReader output = process.inputReader();
        for (String line = "";
                !line.contains("Listening on");
                line = Objects.requireNonNull(output.readLine(), "Keycloak has ended")) {
            System.out.println(line);
        }
        return process;
    }
}
