package dev.hedgerow.dynamodb.reference;

import dev.hedgerow.dynamodb.ApiResponse;
import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Another server with the DynamoDB API. It gets few requests at a time. If the test knows its
 * command, it starts the server, and restarts it when it hangs or ends.
 */
final class ExternalServer implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration START_MAX = Duration.ofSeconds(30);
    private static final String ANYBODY =
            "AWS4-HMAC-SHA256 Credential=peer/20260101/us-east-1/dynamodb/aws4_request, SignedHeaders=host, Signature=0";

    private final String name;
    private final URI url;
    private final String command;
    private final Environment environment = Environment.system();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private @Nullable Process process;

    /**
     * @param text {@code NAME=http://HOST:PORT}, optionally followed by {@code =COMMAND}
     */
    ExternalServer(String text) {
        String[] parts = text.split("=", 3);
        name = parts[0];
        url = URI.create(parts[1]);
        command = parts.length > 2 ? parts[2] : "";
        start();
    }

    static List<ExternalServer> all(String texts) {
        var peers = new ArrayList<ExternalServer>();
        for (String text : texts.split(",", -1)) {
            peers.add(new ExternalServer(text));
        }
        return peers;
    }

    String name() {
        return name;
    }

    private void start() {
        if (command.isEmpty()) {
            return;
        }
        try {
            process =
                    new ProcessBuilder("sh", "-c", "exec " + command)
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                            .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        var deadline = environment.clock().deadline(START_MAX);
        while (send("ListTables", "{}").isEmpty() && !deadline.passed(environment.clock())) {
            environment.clock().sleep(Duration.ofMillis(200));
        }
    }

    /**
     * The response of the server; empty if it did not answer. It is restarted then, without data.
     */
    Optional<ApiResponse> ask(String operation, String json) {
        Optional<ApiResponse> answer = send(operation, json);
        if (answer.isEmpty()) {
            close();
            start();
            create();
        }
        return answer;
    }

    private Optional<ApiResponse> send(String operation, String json) {
        var request =
                HttpRequest.newBuilder(url)
                        .header("X-Amz-Target", "DynamoDB_20120810." + operation)
                        .header("Content-Type", "application/x-amz-json-1.0")
                        .header("Authorization", ANYBODY)
                        .header("X-Amz-Date", "20260101T000000Z")
                        .timeout(PATIENCE)
                        .POST(HttpRequest.BodyPublishers.ofString(json))
                        .build();
        try {
            HttpResponse<byte[]> reply =
                    http.send(request, HttpResponse.BodyHandlers.ofByteArray());
            return Optional.of(new ApiResponse(reply.statusCode(), reply.body(), "", ""));
        } catch (IOException _) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    /** Creates the table again. */
    void create() {
        var _ = send("DeleteTable", "{\"TableName\":\"ref\"}");
        var deadline = environment.clock().deadline(START_MAX);
        while (send("CreateTable", ReferenceTest.TABLE).filter(a -> a.status() == 200).isEmpty()
                && !deadline.passed(environment.clock())) {
            environment.clock().sleep(Duration.ofMillis(100));
        }
        while (scan().isEmpty() && !deadline.passed(environment.clock())) {
            environment.clock().sleep(Duration.ofMillis(100));
        }
    }

    /** All items by partition and sort key; empty if the server cannot return them. */
    Optional<Map<String, ModelValue>> scan() {
        return send("Scan", "{\"TableName\":\"ref\",\"ConsistentRead\":true}")
                .filter(apiResponse -> apiResponse.status() == 200)
                .map(apiResponse -> {
                    var items = new TreeMap<String, ModelValue>();
                    Object list = Json.object(apiResponse.body()).getOrDefault("Items", List.of());
                    for (Object item : (List<?>) list) {
                        items.put(
                                key(ModelValue.attributes(item)),
                                ModelValue.map(ModelValue.attributes(item)));
                    }
                    return items;
                });
    }

    static String key(Map<String, ModelValue> item) {
        return ModelValue.in(item, "pk").body()
                + " "
                + ModelValue.in(item, "sk").number().toPlainString();
    }

    /** Replaces the items of the server. */
    void become(Map<String, ModelValue> items) {
        Map<String, ModelValue> own = scan().orElse(Map.of());
        own.forEach((key, item) -> {
            if (!items.containsKey(key)) {
                Map<String, ModelValue> place =
                        Map.of(
                                "pk", ModelValue.in(item.attributes(), "pk"),
                                "sk", ModelValue.in(item.attributes(), "sk"));
                var _ =
                        send(
                                "DeleteItem",
                                "{\"TableName\":\"ref\",\"Key\":" + ModelValue.json(place) + "}");
            }
        });
        items.forEach((key, item) -> {
            if (!item.equals(own.get(key))) {
                String json = ModelValue.json(item.attributes());
                var _ = send("PutItem", "{\"TableName\":\"ref\",\"Item\":" + json + "}");
            }
        });
    }

    @Override
    public void close() {
        Process running = process;
        if (running != null) {
            running.destroyForcibly();
            running.onExit().join();
        }
    }
}
