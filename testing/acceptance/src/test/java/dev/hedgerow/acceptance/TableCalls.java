package dev.hedgerow.acceptance;

import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Sends raw requests of the DynamoDB API. Unlike the SDKs, it does not repeat them. */
final class TableCalls implements AutoCloseable {
    private static final JsonMapper JSON = new JsonMapper();

    private final HttpClient http =
            HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .connectTimeout(Duration.ofSeconds(5))
                    .build();
    private final URI url;

    TableCalls(PackagedServer server) {
        url = URI.create(server.dynamodb().orElseThrow());
    }

    /** The response. */
    record Answer(int status, JsonNode body) {
        boolean isGood() {
            return status == 200;
        }

        /** The type of the error without its prefix. */
        String error() {
            String type = body.path("__type").asString("");
            return type.substring(type.indexOf('#') + 1);
        }
    }

    /**
     * Sends one request.
     *
     * @throws IOException if there is no response, so that the outcome is unknown
     */
    Answer send(String operation, Map<String, ?> body) throws IOException {
        return send(operation, JSON.writeValueAsString(body));
    }

    /** The same with a body that is already JSON, valid or not. */
    Answer send(String operation, String body) throws IOException {
        var request =
                HttpRequest.newBuilder(url)
                        .header("X-Amz-Target", "DynamoDB_20120810." + operation)
                        .header("Content-Type", "application/x-amz-json-1.0")
                        .timeout(Duration.ofMinutes(2))
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build();
        try {
            HttpResponse<byte[]> reply =
                    http.send(request, HttpResponse.BodyHandlers.ofByteArray());
            return new Answer(reply.statusCode(), JSON.readTree(reply.body()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    /** Sends a request that must succeed. */
    JsonNode require(String operation, Map<String, ?> body) throws IOException {
        Answer answer = send(operation, body);
        if (!answer.isGood()) {
            throw new AssertionError(operation + " " + body + ": " + answer);
        }
        return answer.body();
    }

    /** All items of a Scan or Query, over all pages. */
    List<JsonNode> all(String operation, Map<String, ?> request) throws IOException {
        var items = new ArrayList<JsonNode>();
        var page = new LinkedHashMap<String, Object>(request);
        while (true) {
            JsonNode answer = require(operation, page);
            for (JsonNode item : answer.get("Items")) {
                items.add(item);
            }
            JsonNode last = answer.get("LastEvaluatedKey");
            if (last == null) {
                return items;
            }
            page.put("ExclusiveStartKey", last);
        }
    }

    @Override
    public void close() {
        http.close();
    }
}
