package dev.hedgerow.client;

import dev.hedgerow.client.http.Json;
import dev.hedgerow.client.http.Transport;
import dev.hedgerow.kernel.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Messages of the Model Context Protocol to the server. A message that was lost is repeated, and a
 * tool that writes then writes once.
 */
public final class McpMessages {
    private static final String VERSION = "io.modelcontextprotocol~1protocolVersion";

    private static final String FAILURE = "dev.hedgerow/failure";

    private final Transport transport;
    private final String path;

    /** Tells the request ids of this client from those of others with its token. */
    private final String session;

    McpMessages(Transport transport, String path) {
        this.path = path;
        this.session = transport.newKey();
        this.transport = transport;
    }

    /**
     * Sends a message.
     *
     * @param message one JSON object of JSON-RPC 2.0
     * @return the response; empty for a notification
     * @throws ClientException if the server rejects the token or does not answer
     */
    public Optional<String> send(String message) {
        JsonNode json = Json.MAPPER.readTree(message);
        HttpRequest.Builder request =
                transport
                        .withKey(transport.request(path), null)
                        .header("Content-Type", "application/json")
                        .POST(BodyPublishers.ofString(message));
        header(request, "Mcp-Method", json.path("method"));
        header(request, "Mcp-Name", json.at("/params/name"));
        header(request, "MCP-Protocol-Version", json.at("/params/_meta/" + VERSION));
        request.header("Mcp-Session-Id", session);
        try (InputStream body = transport.exchange(request).body()) {
            String response = new String(body.readAllBytes(), StandardCharsets.UTF_8);
            return response.isEmpty() ? Optional.empty() : Optional.of(response);
        } catch (IOException e) {
            throw ClientException.local(
                    Failure.OUTCOME_UNKNOWN,
                    "The server's response was cut off, so the request may or may not have taken effect",
                    e);
        }
    }

    private static void header(HttpRequest.Builder request, String name, JsonNode value) {
        if (value.isString()) {
            request.header(name, value.asString());
        }
    }

    /** Calls a tool and returns the structured content of its result, or the failure. */
    public JsonNode call(String tool, Map<String, Object> arguments) {
        Map<String, Object> message =
                Map.of(
                        "jsonrpc",
                        "2.0",
                        "id",
                        1,
                        "method",
                        "tools/call",
                        "params",
                        Map.of("name", tool, "arguments", arguments));
        String response = send(Json.MAPPER.writeValueAsString(message)).orElse("{}");
        JsonNode result = Json.MAPPER.readTree(response).path("result");
        JsonNode failure = result.path("_meta").path(FAILURE);
        return failure.isMissingNode() ? result.path("structuredContent") : failure;
    }
}
