package dev.hedgerow.cli.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cli.AnsweringServer;
import dev.hedgerow.client.Address;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.kernel.Environment;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The handshake with a server that is still starting. */
@Timeout(60)
final class McpRelayTest {
    @Test
    void slowServerDelaysOnlyItsInstructions() throws IOException, InterruptedException {
        String input =
"""
{"id": 1, "method": "initialize", "params": {"protocolVersion": "2025-06-18"}}
{"id": 2, "method": "tools/list"}
""";
        var lines = new LinkedBlockingQueue<String>();
        var out =
                new PrintStream(OutputStream.nullOutputStream()) {
                    @Override
                    public void println(String line) {
                        lines.add(line);
                    }
                };
        var relay =
                new McpRelay(
                        Environment.system(),
                        new ByteArrayInputStream(input.getBytes(UTF_8)),
                        out,
                        e -> e);

        relay.greetAfter(Duration.ZERO, true);
        assertThat(lines.take())
                .contains("\"id\":1", "2025-06-18", "\"capabilities\":{\"tools\":{}}");

        try (var server = new AnsweringServer()) {
            server.answers(
                    "/mcp", "{\"result\": {\"instructions\": \"Recall first.\", \"tools\": [{}]}}");
            var address =
                    Address.find(
                            new Address.AddressOptions(
                                    Optional.of(server.url()),
                                    Optional.of("token"),
                                    Optional.empty()),
                            Map.of());
            assertThat(
                            relay.run(
                                    HedgerowClient.connect(
                                                    address, Environment.system(), Duration.ZERO)
                                            .mcp()))
                    .isZero();
        }
        assertThat(lines)
                .singleElement()
                .asString()
                .contains("\"description\":\"\\n\\nRecall first.");
    }
}
