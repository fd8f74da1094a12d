package dev.hedgerow.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SystemTier;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Clients in JavaScript: the AWS SDK with its document client, ElectroDB, and the inspector of the
 * Model Context Protocol. Each script in {@code js} checks its results. {@code
 * testing/install-clients} has installed their dependencies.
 */
@Timeout(300)
@SystemTier
final class JavaScriptTest {
    private static final Path SCRIPTS = Repository.file("testing/compatibility/js");

    @TempDir static Path folder;
    @AutoClose private static DynamoDbFixture server;

    @BeforeAll
    static void start() {
        assumeTrue(Files.exists(SCRIPTS.resolve("node_modules")), "npm has installed nothing");
        server = new DynamoDbFixture(folder);
    }

    @ParameterizedTest
    @ValueSource(strings = {"document.js", "electro.js"})
    void scriptSucceeds(String script) throws IOException, InterruptedException {
        var environment =
                Map.of(
                        "ENDPOINT",
                        server.endpoint().toString(),
                        "AWS_ACCESS_KEY_ID",
                        server.admin().id(),
                        "AWS_SECRET_ACCESS_KEY",
                        server.admin().secret().orElse(""));
        assertThat(output(environment, "node", script)).contains("all as expected");
    }

    private static String output(Map<String, String> environment, String... command)
            throws IOException, InterruptedException {
        var builder =
                new ProcessBuilder(command).directory(SCRIPTS.toFile()).redirectErrorStream(true);
        builder.environment().putAll(environment);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    /** The official inspector is the client with which people try an MCP server. */
    @Test
    @LongTier
    void inspectorCallsToolsForAgents() throws IOException, InterruptedException {
        String url = server.packaged().url() + "/mcp";
        String token = "Authorization: Bearer " + server.packaged().token().orElseThrow();
        String[] inspector = {
            SCRIPTS.resolve("node_modules/.bin/mcp-inspector").toString(),
            "--cli",
            url,
            "--transport",
            "http",
            "--header",
            token
        };
        assertThat(output(Map.of(), with(inspector, "--method", "tools/list")))
                .contains("describe_schema");
        String[] call = {"--method", "tools/call", "--tool-name", "in_flight"};
        assertThat(output(Map.of(), with(inspector, call))).contains("\"isError\": false");
    }

    private static String[] with(String[] command, String... arguments) {
        return Stream.concat(Arrays.stream(command), Arrays.stream(arguments))
                .toArray(String[]::new);
    }
}
