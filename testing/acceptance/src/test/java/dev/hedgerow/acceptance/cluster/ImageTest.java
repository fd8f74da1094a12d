package dev.hedgerow.acceptance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.packagedserver.PackagedServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The parts of the Dockerfile and the compose file that run without a container engine. */
@SystemTier
@Timeout(300)
final class ImageTest {
    @TempDir private Path folder;

    private PackagedServer server() {
        var server =
                new PackagedServer(
                        PackagedServer.distribution(),
                        folder.resolve("data"),
                        Environment.system());
        server.set("HEDGEROW_BIND", "0.0.0.0");
        return server;
    }

    private boolean isHealthy() throws Exception {
        Matcher check =
                Pattern.compile("HEALTHCHECK .*\\s+CMD (.*)")
                        .matcher(Files.readString(Repository.file("dist/Dockerfile")));
        assertThat(check.find()).isTrue();
        try (var programs = new Programs(folder)) {
            return programs.start(Map.of("HEDGEROW_DATA", folder + "/data"), check.group(1))
                            .waitFor()
                    == 0;
        }
    }

    @Test
    void healthCheckPassesOnlyWhileAServerWithTlsRuns() throws Exception {
        try (PackagedServer server = server()) {
            server.set("HEDGEROW_TLS", "true");
            assertThat(isHealthy()).isFalse();
            server.foundCluster(List.of("--cluster-address", "127.0.0.1:" + Programs.freePort()));
            server.start();
            Programs.await(this::isHealthy);

            server.kill();

            assertThat(isHealthy()).isFalse();
        }
    }

    @Test
    @LongTier
    void serverWithTheSettingsOfTheComposeFileIsHealthy() throws Exception {
        Programs.assumeInstalled("docker-compose");
        try (var programs = new Programs(folder);
                PackagedServer server = server()) {
            String config =
                    programs.run(
                            "docker-compose --file '%s' config --format json"
                                    .formatted(Repository.file("dist/compose.yaml")));
            JsonNode service = JsonMapper.shared().readTree(config).at("/services/hedgerow");
            assertThat(
                            Path.of(
                                    service.at("/build/context").asString(),
                                    service.at("/build/dockerfile").asString()))
                    .exists();
            assertThat(service.get("ports").valueStream())
                    .extracting(port -> port.path("host_ip").asString())
                    .containsOnly("127.0.0.1");
            service.get("environment")
                    .forEachEntry((name, value) -> server.set(name, value.asString()));

            server.start();

            assertThat(isHealthy()).isTrue();
        }
    }
}
