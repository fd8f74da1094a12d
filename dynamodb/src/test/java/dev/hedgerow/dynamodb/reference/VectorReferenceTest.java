package dev.hedgerow.dynamodb.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.dynamodb.reference.VectorModel.Item;
import dev.hedgerow.harness.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares random searches in random vector indexes with a model that computes all distances.
 * Meanwhile items change, and the index is deleted and created again. {@code -Dseed=N} selects one
 * seed.
 */
@Timeout(300)
final class VectorReferenceTest {
    private static final int TABLES = 12;
    private static final int REQUESTS = 400;
    private static final int KEYS = 25;

    /** The number of requests between the deletion and the creation of the index. */
    private static final int TURN = 80;

    private static final Offset<Double> ROUNDING = Offset.offset(1e-12);

    private final long seed = Seeds.next();
    private final SplittableRandom random = new SplittableRandom(seed);

    @Test
    void searchFindsTheNearestItemsLikeTheModel() {
        try (var product = new Product()) {
            for (int i = 0; i < TABLES; i++) {
                new Round(product, "vectors" + i).run();
            }
        }
    }

    /** The requests on one table. */
    private final class Round {
        private final Product product;
        private final String table;
        private final VectorModel model = new VectorModel(random);
        private boolean indexed = true;

        Round(Product product, String table) {
            this.product = product;
            this.table = "\"TableName\":\"" + table + "\"";
        }

        void run() {
            ask(
                    "CreateTable",
                    "\"BillingMode\":\"PAY_PER_REQUEST\",\"AttributeDefinitions\":%s,\"KeySchema\":[{\"AttributeName\":\"pk\",\"KeyType\":\"HASH\"}],\"VectorIndexes\":[%s]"
                            .formatted(model.definitions(), model.index()));
            settle();
            for (int i = 0; i < REQUESTS; i++) {
                if (i % TURN == TURN - 1) {
                    change();
                }
                switch (random.nextInt(11)) {
                    case 0, 1, 2, 3 -> put();
                    case 4 -> update();
                    case 5 -> delete();
                    case 6 -> refused();
                    default -> search();
                }
            }
        }

        private Map<String, Object> ask(String operation, String members) {
            String json = "{" + table + "," + members + "}";
            var response = product.ask(operation, json);
            assertThat(response.status())
                    .as("seed %d: %s %s: %s", seed, operation, json, Answers.text(response))
                    .isEqualTo(200);
            return Json.object(response.body());
        }

        private void settle() {
            while (product.text("DescribeTable", "{" + table + "}")
                    .matches("(?s).*Status\":\"(CREATING|UPDATING|DELETING)\".*")) {
                product.pause();
            }
        }

        /** Deletes the index, or creates it again. */
        private void change() {
            String update =
                    indexed
                            ? "{\"Delete\":{\"IndexName\":\"near\"}}"
                            : "{\"Create\":" + model.index() + "}";
            ask(
                    "UpdateTable",
                    "\"AttributeDefinitions\":%s,\"VectorIndexUpdates\":[%s]"
                            .formatted(model.definitions(), update));
            settle();
            indexed = !indexed;
        }

        private String key() {
            return "k" + random.nextInt(KEYS);
        }

        private void put() {
            String pk = key();
            // without the index, any list is valid
            Item item = model.item(indexed ? model.dimensions : random.nextInt(1, 6));
            ask("PutItem", "\"Item\":" + item.json(pk));
            model.items.put(pk, item);
        }

        private void delete() {
            String pk = key();
            ask("DeleteItem", "\"Key\":{\"pk\":{\"S\":\"" + pk + "\"}}");
            model.items.remove(pk);
        }

        /** Changes another attribute, which is possible whatever the vector is. */
        private void update() {
            String pk = key();
            Item old = model.items.get(pk);
            if (old != null) {
                int other = random.nextInt(100);
                ask(
                        "UpdateItem",
                        "\"Key\":{\"pk\":{\"S\":\"%s\"}},\"UpdateExpression\":\"SET v = :o\",\"ExpressionAttributeValues\":{\":o\":{\"N\":\"%d\"}}"
                                .formatted(pk, other));
                model.items.put(pk, new Item(old.shop(), old.number(), old.vector(), other));
            }
        }

        private void refused() {
            if (indexed) {
                int[] vector = model.vector(model.dimensions + 1);
                var item = new Item(Optional.empty(), Optional.empty(), Optional.of(vector), 0);
                assertThat(
                                product.text(
                                        "PutItem",
                                        "{" + table + ",\"Item\":" + item.json(key()) + "}"))
                        .contains(
                                "Invalid size for parameter emb, Expected: %d, Actual: %d IndexName: near"
                                        .formatted(model.dimensions, vector.length));
            }
        }

        private void search() {
            if (!indexed) {
                return;
            }
            int[] origin = model.vector(model.dimensions);
            int top = random.nextInt(1, 8);
            Optional<String> shop = model.hashed ? Optional.of(model.shop()) : Optional.empty();
            Optional<Integer> number =
                    random.nextBoolean() ? Optional.of(random.nextInt(3)) : Optional.empty();
            Map<String, Double> scores = model.scores(origin, shop, number);
            var found = ask("SearchVectors", request(origin, top, shop, number));
            var results = (List<?>) Objects.requireNonNull(found.get("SearchResults"));
            List<Double> best = model.best(scores, top);
            assertThat(results).as("seed %d", seed).hasSameSizeAs(best);
            for (int i = 0; i < best.size(); i++) {
                var result = (Map<?, ?>) results.get(i);
                var item = (Map<?, ?>) Objects.requireNonNull(result.get("Item"));
                double score = ((Number) Objects.requireNonNull(result.get("Score"))).doubleValue();
                String pk = ModelValue.in(ModelValue.attributes(item), "pk").body().toString();
                assertThat(score).as("seed %d", seed).isCloseTo(best.get(i), ROUNDING);
                assertThat(score).as("seed %d", seed).isCloseTo(scores.remove(pk), ROUNDING);
                assertThat(item.keySet().toString())
                        .as("seed %d", seed)
                        .isEqualTo(attributes(Objects.requireNonNull(model.items.get(pk))));
            }
        }

        private String request(
                int[] origin, int top, Optional<String> shop, Optional<Integer> number) {
            var conditions = new ArrayList<String>();
            var values = new ArrayList<String>();
            shop.ifPresent(text -> {
                conditions.add("shop = :s");
                values.add("\":s\":{\"S\":\"" + text + "\"}");
            });
            number.ifPresent(text -> {
                conditions.add(random.nextBoolean() ? "(n = :n)" : ":n = n");
                values.add("\":n\":{\"N\":\"" + text + "\"}");
            });
            String condition =
                    conditions.isEmpty()
                            ? ""
                            : ",\"SearchConditionExpression\":\"%s\",\"ExpressionAttributeValues\":{%s}"
                                    .formatted(
                                            String.join(" AND ", conditions),
                                            String.join(",", values));
            return "\"IndexName\":\"near\",\"SearchVector\":%s,\"TopK\":%d%s"
                    .formatted(VectorModel.json(origin), top, condition);
        }

        /** The projected attributes without the vector. */
        private String attributes(Item item) {
            var names = new ArrayList<>(List.of("pk"));
            boolean all = model.projection.equals("ALL");
            item.shop().filter(_ -> all || model.hashed).ifPresent(_ -> names.add("shop"));
            item.number().ifPresent(_ -> names.add("n"));
            if (!model.projection.equals("KEYS_ONLY")) {
                names.add("v");
            }
            return names.toString();
        }
    }
}
