package dev.hedgerow.dynamodb.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.dynamodb.ApiResponse;
import dev.hedgerow.dynamodb.reference.Model.Trace;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares random requests, valid and invalid, with a model that follows the documentation and
 * shares no code with the product: results, error types and messages must be equal. Meanwhile an
 * index is created and deleted repeatedly. At the end, the stream must contain all changes of the
 * model. {@code -Dseed=N} selects one seed, {@code -Dscale=X} scales the number of requests; more
 * follow until each kind of response has occurred.
 */
@Timeout(600)
final class ReferenceTest {
    /** The number of requests between the creation and the deletion of the index. */
    private static final int INDEX_TURN = 2_500;

    /** Creates the table for all requests. */
    static final String TABLE =
            ("{'TableName':'ref','BillingMode':'PAY_PER_REQUEST','AttributeDefinitions':[{'AttributeName':'pk','AttributeType':'S'},{'AttributeName':'sk','AttributeType':'N'}],'KeySchema':[{'AttributeName':'pk','KeyType':'HASH'},{'AttributeName':'sk','KeyType':'RANGE'}],"
                            + "'StreamSpecification':{'StreamEnabled':true,'StreamViewType':'NEW_AND_OLD_IMAGES'}}")
                    .replace('\'', '"');

    /** Operations with successful responses, and those that also have errors. */
    private static final int KINDS = 26;

    private final long seed = Seeds.next();
    private final SplittableRandom random = new SplittableRandom(seed);
    private final Model model = new Model();
    private final AnyRequest requests = new AnyRequest(random, model);
    private final Map<String, Integer> seen = new TreeMap<>();
    private boolean indexReadable;

    @Test
    void productRespondsLikeTheModel() {
        try (var product = new Product()) {
            product.create();
            int count = Scale.of(50_000);
            for (int i = 0; i < count || (seen.size() < KINDS && i < 10 * count); i++) {
                tend(product, i);
                Request request = requests.any(indexReadable);
                Expected expected = request.run().get();
                ApiResponse apiResponse = product.ask(request.operation(), request.json());
                compare(request, expected, apiResponse, i);
            }
            assertThat(seen.keySet()).as("seed %d: %s", seed, seen).hasSize(KINDS);
            compareStream(product);
            assertThat(product.answeredAtOnce()).isPositive();
        }
    }

    /** Creates or deletes the index in turn. Requests continue while it is filled. */
    private void tend(Product product, int number) {
        if (model.indexed && !indexReadable) {
            indexReadable = described(product).contains("\"IndexStatus\":\"ACTIVE\"");
        }
        if (number % INDEX_TURN != INDEX_TURN - 1) {
            return;
        }
        while (described(product).matches("(?s).*Status\":\"(CREATING|UPDATING|DELETING)\".*")) {
            product.pause();
        }
        String update;
        if (model.indexed) {
            update = "'GlobalSecondaryIndexUpdates':[{'Delete':{'IndexName':'byg'}}]";
        } else {
            update =
                    "'AttributeDefinitions':[{'AttributeName':'g','AttributeType':'S'},{'AttributeName':'sk','AttributeType':'N'}],'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'byg','Projection':{'ProjectionType':'ALL'},"
                            + "'KeySchema':[{'AttributeName':'g','KeyType':'HASH'},{'AttributeName':'sk','KeyType':'RANGE'}]}}]";
        }
        ApiResponse apiResponse =
                product.ask(
                        "UpdateTable", ("{'TableName':'ref'," + update + "}").replace('\'', '"'));
        assertThat(apiResponse.status()).as(Answers.text(apiResponse)).isEqualTo(200);
        model.indexed = !model.indexed;
        indexReadable = false;
    }

    private static String described(Product product) {
        return product.text("DescribeTable", "{\"TableName\":\"ref\"}");
    }

    private void compare(Request request, Expected expected, ApiResponse apiResponse, int number) {
        boolean good = expected.type().isEmpty();
        seen.merge(request.operation() + (good ? "" : " refused"), 1, Integer::sum);
        String about =
                Answers.about(seed, number, request.operation(), request.json(), apiResponse);
        Answers.compare(about, expected, apiResponse);
    }

    /** Checks that the stream contains every change once, and those of one item in order. */
    private void compareStream(Product product) {
        var streamed = new TreeMap<String, List<Trace>>();
        String arn =
                described(product).replaceAll("(?s).*\"LatestStreamArn\":\"([^\"]*)\".*", "$1");
        String described = product.text("DescribeStream", "{\"StreamArn\":\"" + arn + "\"}");
        String shard = described.replaceAll("(?s).*\"ShardId\":\"([^\"]*)\".*", "$1");
        Map<String, Object> first =
                product.tree(
                        "GetShardIterator",
                        "{\"StreamArn\":\"%s\",\"ShardId\":\"%s\",\"ShardIteratorType\":\"TRIM_HORIZON\"}"
                                .formatted(arn, shard));
        Object iterator = first.get("ShardIterator");
        List<?> records;
        do {
            Map<String, Object> tree =
                    product.tree("GetRecords", "{\"ShardIterator\":\"" + iterator + "\"}");
            records = (List<?>) tree.getOrDefault("Records", List.of());
            iterator = tree.get("NextShardIterator");
            for (Object each : records) {
                var change = (Map<?, ?>) Objects.requireNonNull(((Map<?, ?>) each).get("dynamodb"));
                Trace trace = new Trace(image(change, "OldImage"), image(change, "NewImage"));
                streamed.computeIfAbsent(key(trace), _ -> new ArrayList<>()).add(trace);
            }
        } while (!records.isEmpty());
        var made = new TreeMap<String, List<Trace>>();
        for (Trace trace : model.traces) {
            made.computeIfAbsent(key(trace), _ -> new ArrayList<>()).add(trace);
        }
        assertThat(streamed).as("seed %d", seed).isEqualTo(made);
    }

    private static Map<String, ModelValue> image(Map<?, ?> change, String member) {
        Object image = change.get(member);
        return image == null ? Map.of() : ModelValue.attributes(image);
    }

    private static String key(Trace trace) {
        Map<String, ModelValue> item = trace.after().isEmpty() ? trace.before() : trace.after();
        return ModelValue.in(item, "pk").body()
                + " "
                + ModelValue.in(item, "sk").number().toPlainString();
    }
}
