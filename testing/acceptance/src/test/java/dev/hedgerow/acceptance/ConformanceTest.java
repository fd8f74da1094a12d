package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.acceptance.TableCalls.Answer;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Requests to the DynamoDB API with AWS's answers in us-east-1 in November 2026.
 *
 * <p>The facts are recorded responses of Amazon DynamoDB itself, not of an emulator or of Hedgerow.
 * docs/internals/testing.md says which rules were derived from them. The repository has no tool to
 * record them again, so a fact changes only with a new response of AWS.
 *
 * <p>{@code dynamodb-facts.jsonl} starts with the tables and items. After them, each line is a
 * fact: its kind and name, and its calls with the expected answers, as {@link ExpectedAnswer} reads
 * them. In texts, {@code «a*3»} stands for {@code aaa}, and {@code {"$maps":3}} for a value of
 * three nested maps.
 */
@Timeout(300)
class ConformanceTest {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int SHOWN_MAX = 400;

    @TempDir Path folder;

    private static List<JsonNode> facts() throws IOException {
        try (InputStream in = ConformanceTest.class.getResourceAsStream("dynamodb-facts.jsonl")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> JSON.readTree(ExpectedAnswer.expanded(line)))
                    .toList();
        }
    }

    @Test
    void answersEqualDynamoDb() throws IOException {
        var wrong = new TreeMap<String, String>();
        var total = new TreeMap<String, Integer>();
        try (PackagedServer server =
                AcceptanceFixture.server(folder, "--dynamodb-port", "0", "--dynamodb-unsigned")) {
            server.start();
            try (var calls = new TableCalls(server)) {
                for (JsonNode fact : facts()) {
                    if (fact.has("fixture")) {
                        assertThat(send(calls, fact.get("fixture"), "").isGood()).isTrue();
                        continue;
                    }
                    String name = fact.get("fact").asString();
                    total.merge(kind(name), 1, Integer::sum);
                    String difference = difference(calls, fact.get("calls"));
                    if (!difference.isEmpty()) {
                        wrong.put(name, difference);
                    }
                }
            }
        }
        assertThat(wrong.keySet()).as(report(wrong, total)).isEmpty();
    }

    private static String kind(String name) {
        return name.substring(0, name.indexOf(':'));
    }

    /** The first call with another answer; empty if there is none. */
    private static String difference(TableCalls calls, JsonNode expected) throws IOException {
        String token = "";
        for (JsonNode call : expected) {
            Answer answer = send(calls, call, token);
            token = answer.body().path("NextToken").asString("");
            if (call.size() > 2 && !ExpectedAnswer.matches(call.get(2), answer)) {
                return "%s %s%n    DynamoDB: %s%n    here:     %s"
                        .formatted(
                                call.get(0).asString(),
                                shown(call.get(1)),
                                shown(call.get(2)),
                                shown(answer.body()));
            }
        }
        return "";
    }

    /** Sends a request. A table that it creates can be used afterwards. */
    private static Answer send(TableCalls calls, JsonNode call, String token) throws IOException {
        JsonNode request = call.get(1);
        String body = request.isString() ? request.asString() : request.toString();
        String operation = call.get(0).asString();
        Answer answer = calls.send(operation, body.replace("$next", token));
        if (operation.equals("CreateTable") && answer.isGood()) {
            var table = Map.of("TableName", request.get("TableName").asString());
            while (!calls.require("DescribeTable", table)
                    .at("/Table/TableStatus")
                    .asString()
                    .equals("ACTIVE")) {
                AcceptanceFixture.ENVIRONMENT.clock().sleep(Duration.ofMillis(10));
            }
        }
        return answer;
    }

    private static String shown(JsonNode node) {
        String text = node.isString() ? node.asString() : node.toString();
        return text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX) + "…";
    }

    private static String report(Map<String, String> wrong, Map<String, Integer> total) {
        var lines = new ArrayList<String>();
        for (var kind : total.entrySet()) {
            var names =
                    wrong.keySet().stream()
                            .filter(name -> kind(name).equals(kind.getKey()))
                            .toList();
            if (!names.isEmpty()) {
                lines.add("%s: %d of %d".formatted(kind.getKey(), names.size(), kind.getValue()));
                names.forEach(name -> lines.add("  " + name + "\n    " + wrong.get(name)));
            }
        }
        return String.join("\n", lines);
    }
}
