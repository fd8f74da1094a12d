package dev.hedgerow.cli.demo;

import dev.hedgerow.client.ServerProcess;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Task;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Shows that a deposed leader serves no stale read. SIGSTOP makes the partition, because firewall
 * rules would need root: first the leader is frozen, and then all others.
 */
record PartitionSteps(
        DemoOutput out, DemoCluster cluster, Environment environment, HttpClient http) {
    private static final String KEY = "{\"sku\": {\"S\": \"tea\"}}";
    private static final Duration ANSWER_MAX = Duration.ofMinutes(1);

    /** The operation, the body, and where the response has the item. */
    private record Read(String operation, String body, String item) {}

    private static final List<Read> READS =
            List.of(
                    new Read(
                            "Query",
                            """
                            {"TableName": "prices", "ConsistentRead": true, "KeyConditionExpression": "sku = :sku",
                             "ExpressionAttributeValues": {":sku": {"S": "tea"}}}\
                            """,
                            "/Items/0"),
                    new Read(
                            "Scan",
                            "{\"TableName\": \"prices\", \"ConsistentRead\": true}",
                            "/Items/0"),
                    new Read(
                            "TransactGetItems",
                            "{\"TransactItems\": [{\"Get\": {\"TableName\": \"prices\", \"Key\": %s}}]}"
                                    .formatted(KEY),
                            "/Responses/0/Item"));

    void run() {
        ServerProcess leader = cluster.leader();
        List<ServerProcess> others =
                cluster.servers().stream().filter(each -> !each.equals(leader)).toList();
        out.step(
                "Write the price 4 through the DynamoDB API, and read it from the leader",
                () -> {
                    write(
                            leader,
                            "CreateTable",
                            """
                            {"TableName": "prices", "BillingMode": "PAY_PER_REQUEST",
                             "KeySchema": [{"AttributeName": "sku", "KeyType": "HASH"}],
                             "AttributeDefinitions": [{"AttributeName": "sku", "AttributeType": "S"}]}\
                            """);
                    put(leader, 4);
                    read(leader, Optional.of("4"));
                });
        try {
            out.step(
                    "Freeze the leader; the others elect a new one, and change the price to 5",
                    () -> {
                        signal("STOP", List.of(leader));
                        put(others.getFirst(), 5);
                        out.line("the majority has acknowledged the price 5");
                    });
            out.step(
                    "Freeze the others, and wake the old leader: it is cut off, so it cannot renew its lease",
                    () -> {
                        signal("STOP", others);
                        signal("CONT", List.of(leader));
                        read(leader, Optional.empty());
                    });
        } finally {
            signal("CONT", cluster.servers());
        }
        out.step(
                "End the partition: the same server answers again",
                () -> {
                    var _ =
                            out.await(
                                    "the old leader answers",
                                    () ->
                                            price(
                                                    READS.getFirst(),
                                                    call(
                                                            leader,
                                                            "Query",
                                                            READS.getFirst().body())));
                    read(leader, Optional.of("5"));
                });
    }

    private void put(ServerProcess server, int price) {
        write(
                server,
                "PutItem",
                "{\"TableName\": \"prices\", \"Item\": {\"sku\": {\"S\": \"tea\"}, \"price\": {\"N\": \"%d\"}}}"
                        .formatted(price));
    }

    private void write(ServerProcess server, String operation, String body) {
        var _ =
                out.await(
                        operation + " succeeds",
                        () ->
                                Optional.of(call(server, operation, body))
                                        .filter(response -> !response.has("__type")));
    }

    /** Sends the reads at once. Without a price, each must be refused. */
    private void read(ServerProcess server, Optional<String> expected) {
        List<Task<JsonNode>> responses =
                READS.stream()
                        .map(read ->
                                Task.call(
                                        environment.threads(),
                                        "demo-read",
                                        () -> call(server, read.operation(), read.body())))
                        .toList();
        for (int i = 0; i < READS.size(); i++) {
            JsonNode response = responses.get(i).await();
            Optional<String> price = price(READS.get(i), response);
            out.line(
                    "%-17s → %s"
                            .formatted(
                                    READS.get(i).operation(),
                                    price.map(each -> "price " + each)
                                            .orElseGet(() ->
                                                    response.path("__type")
                                                            .asString("no item")
                                                            .replaceFirst(".*#", ""))));
            DemoOutput.require(
                    price.equals(expected) && price.isEmpty() == response.has("__type"),
                    "a read must have the newest price, or be refused");
        }
    }

    private static Optional<String> price(Read read, JsonNode response) {
        return response.at(read.item() + "/price/N").stringValueOpt();
    }

    private JsonNode call(ServerProcess server, String operation, String body) {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(server.dynamodb().orElseThrow()))
                        .header("X-Amz-Target", "DynamoDB_20120810." + operation)
                        .header("Content-Type", "application/x-amz-json-1.0")
                        .timeout(ANSWER_MAX)
                        .POST(HttpRequest.BodyPublishers.ofString(body))
                        .build();
        return JsonMapper.shared()
                .readTree(
                        http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                                .join()
                                .body());
    }

    /** The shell has {@code kill} also where no such program is installed. */
    private static void signal(String name, List<ServerProcess> servers) {
        String command =
                "kill -"
                        + name
                        + servers.stream()
                                .map(each -> " " + each.pid())
                                .collect(Collectors.joining());
        try {
            DemoOutput.require(
                    new ProcessBuilder("sh", "-c", command).start().onExit().join().exitValue()
                            == 0,
                    command + " must succeed");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
