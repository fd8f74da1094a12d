package dev.hedgerow.dynamodb.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.dynamodb.ApiResponse;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Compares responses with the expectation of the model. */
final class Answers {
    private Answers() {}

    /**
     * Fails unless the response is the expected one.
     *
     * @param about context for the message
     */
    static void compare(String about, Expected expected, ApiResponse apiResponse) {
        Map<String, Object> tree = Json.object(apiResponse.body());
        if (expected.type().isEmpty()) {
            assertThat(apiResponse.status()).as(about).isEqualTo(200);
            assertThat(normal(tree, expected.ordered()))
                    .as(about)
                    .isEqualTo(
                            expected.ordered() ? expected.members() : sorted(expected.members()));
        } else {
            assertThat(apiResponse.status()).as(about + "\nexpected: " + expected).isEqualTo(400);
            assertThat(String.valueOf(tree.get("__type")))
                    .as(about)
                    .endsWith("#" + expected.type());
            Object message = tree.getOrDefault("message", tree.get("Message"));
            assertThat(expected.sentences()).as(about).contains(String.valueOf(message));
        }
    }

    /** The context of a request for error messages. */
    static String about(
            long seed, int number, String operation, String json, ApiResponse apiResponse) {
        return "seed %d, request %d: %s %s\nanswer: %s"
                .formatted(seed, number, operation, json, text(apiResponse));
    }

    static String text(ApiResponse apiResponse) {
        return new String(apiResponse.body(), StandardCharsets.UTF_8);
    }

    private static Map<String, Object> sorted(Map<String, Object> members) {
        var sorted = new TreeMap<>(members);
        sorted.computeIfPresent("Items", (_, items) -> sorted((List<?>) items));
        return sorted;
    }

    /** The items sorted by pk and sk, which identify them. */
    private static List<ModelValue> sorted(List<?> items) {
        return items.stream()
                .map(ModelValue.class::cast)
                .sorted(
                        Comparator.comparing((ModelValue item) ->
                                        ModelValue.in(item.attributes(), "pk").body().toString())
                                .thenComparing(
                                        item -> ModelValue.in(item.attributes(), "sk").number()))
                .toList();
    }

    /** The members of a response as values of the model, without empty ones. */
    private static Map<String, Object> normal(Map<String, Object> tree, boolean ordered) {
        var members = new TreeMap<String, Object>();
        tree.forEach((name, value) -> {
            switch (name) {
                case "Item", "Attributes", "LastEvaluatedKey" ->
                        members.put(name, ModelValue.map(ModelValue.attributes(value)));
                case "Items" -> members.put(name, items((List<?>) value));
                case "Count", "ScannedCount" ->
                        members.put(name, ((BigDecimal) value).intValueExact());
                case "NextToken" -> members.put(name, true);
                case "ConsumedCapacity" ->
                        members.put(
                                name,
                                ((BigDecimal)
                                                Objects.requireNonNull(
                                                        ((Map<?, ?>) value).get("CapacityUnits")))
                                        .doubleValue());
                case "Responses" -> {
                    if (value instanceof List<?> list) {
                        members.put(
                                name,
                                areStatementResults(list)
                                        ? statementResults(list)
                                        : responses(list));
                    } else {
                        members.put(name, items(list(((Map<?, ?>) value).get("ref"))));
                    }
                }
                default -> assertThat((Map<?, ?>) value).isEmpty();
            }
        });
        return ordered ? members : sorted(members);
    }

    private static List<?> list(@Nullable Object tree) {
        return (List<?>) Objects.requireNonNull(tree);
    }

    private static List<ModelValue> items(List<?> trees) {
        return trees.stream().map(tree -> ModelValue.map(ModelValue.attributes(tree))).toList();
    }

    private static List<Optional<ModelValue>> responses(List<?> trees) {
        return trees.stream()
                .map(tree -> Optional.ofNullable(((Map<?, ?>) tree).get("Item")))
                .map(item -> item.map(tree -> ModelValue.map(ModelValue.attributes(tree))))
                .toList();
    }

    /**
     * Whether these are the responses to statements of a batch, which name their table or an error.
     */
    private static boolean areStatementResults(List<?> trees) {
        return trees.stream()
                .map(Map.class::cast)
                .anyMatch(tree -> tree.containsKey("TableName") || tree.containsKey("Error"));
    }

    private static List<StatementGroups.StatementResult> statementResults(List<?> trees) {
        var statementResults = new ArrayList<StatementGroups.StatementResult>();
        for (Object each : trees) {
            var tree = (Map<?, ?>) each;
            Object table = tree.get("TableName");
            statementResults.add(
                    new StatementGroups.StatementResult(
                            table == null ? "" : table.toString(),
                            Optional.ofNullable(tree.get("Item"))
                                    .map(item -> ModelValue.map(ModelValue.attributes(item))),
                            Optional.ofNullable((Map<?, ?>) tree.get("Error"))
                                    .map(error ->
                                            StatementGroups.error(
                                                    Objects.requireNonNull(error.get("Code")),
                                                    Objects.requireNonNull(
                                                            error.get("Message"))))));
        }
        return statementResults;
    }
}
