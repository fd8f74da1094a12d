package dev.hedgerow.dynamodb.reference;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A table with one vector index. An item has a vector of quarters, which 32-bit numbers hold
 * exactly.
 */
final class VectorModel {
    static final List<String> DISTANCES = List.of("COSINE", "DOT_PRODUCT", "EUCLIDEAN");
    private static final List<String> SHOPS = List.of("a", "b");
    private static final List<String> PROJECTIONS = List.of("ALL", "KEYS_ONLY", "INCLUDE");

    final String distance;
    final boolean hashed;
    final String projection;
    final int dimensions;
    final Map<String, Item> items = new TreeMap<>();
    private final SplittableRandom random;

    /**
     * An item.
     *
     * @param vector in quarters; of another length if it was written without the index
     */
    record Item(
            Optional<String> shop, Optional<Integer> number, Optional<int[]> vector, int other) {
        String json(String pk) {
            var json = new StringBuilder("\"pk\":{\"S\":\"" + pk + "\"}");
            shop.ifPresent(text -> json.append(",\"shop\":{\"S\":\"").append(text).append("\"}"));
            number.ifPresent(text -> json.append(",\"n\":{\"N\":\"").append(text).append("\"}"));
            vector.ifPresent(quarters ->
                    json.append(",\"emb\":{\"L\":").append(VectorModel.json(quarters)).append('}'));
            return "{" + json + ",\"v\":{\"N\":\"" + other + "\"}}";
        }
    }

    VectorModel(SplittableRandom random) {
        this.random = random;
        distance = DISTANCES.get(random.nextInt(DISTANCES.size()));
        projection = PROJECTIONS.get(random.nextInt(PROJECTIONS.size()));
        hashed = random.nextBoolean();
        dimensions = random.nextInt(1, 6);
    }

    static String json(int[] quarters) {
        return Arrays.stream(quarters)
                .mapToObj(each -> "{\"N\":\"" + each / 4.0 + "\"}")
                .toList()
                .toString();
    }

    String index() {
        String include = projection.equals("INCLUDE") ? ",\"NonKeyAttributes\":[\"v\"]" : "";
        return "{\"IndexName\":\"near\",\"VectorAttribute\":{\"AttributeName\":\"emb\"},\"Dimensions\":%d,\"DistanceFunction\":\"%s\",\"Projection\":{\"ProjectionType\":\"%s\"%s},\"SearchSchema\":[%s{\"AttributeName\":\"n\",\"SearchSchemaElementType\":\"INLINE_FILTER\"}]}"
                .formatted(
                        dimensions,
                        distance,
                        projection,
                        include,
                        hashed
                                ? "{\"AttributeName\":\"shop\",\"SearchSchemaElementType\":\"HASH\"},"
                                : "");
    }

    String definitions() {
        String shop = hashed ? ",{\"AttributeName\":\"shop\",\"AttributeType\":\"S\"}" : "";
        return "[{\"AttributeName\":\"pk\",\"AttributeType\":\"S\"},{\"AttributeName\":\"n\",\"AttributeType\":\"N\"}%s]"
                .formatted(shop);
    }

    int[] vector(int length) {
        return random.ints(length, -8, 9).toArray();
    }

    Item item(int length) {
        return new Item(
                random.nextInt(5) == 0 ? Optional.empty() : Optional.of(shop()),
                random.nextInt(5) == 0 ? Optional.empty() : Optional.of(random.nextInt(3)),
                random.nextInt(6) == 0 ? Optional.empty() : Optional.of(vector(length)),
                random.nextInt(100));
    }

    String shop() {
        return SHOPS.get(random.nextInt(SHOPS.size()));
    }

    /** The scores of all items that a search can find, by their key. */
    Map<String, Double> scores(int[] origin, Optional<String> shop, Optional<Integer> number) {
        var scores = new TreeMap<String, Double>();
        items.forEach((pk, item) -> {
            boolean found =
                    item.vector().filter(each -> each.length == dimensions).isPresent()
                            && (!hashed || item.shop().equals(shop))
                            && (number.isEmpty() || item.number().equals(number));
            if (found) {
                scores.put(pk, score(origin, item.vector().orElseThrow()));
            }
        });
        return scores;
    }

    private double score(int[] a, int[] b) {
        int product = 0;
        int squares = 0;
        int lengthA = 0;
        int lengthB = 0;
        for (int i = 0; i < a.length; i++) {
            product += a[i] * b[i];
            squares += (a[i] - b[i]) * (a[i] - b[i]);
            lengthA += a[i] * a[i];
            lengthB += b[i] * b[i];
        }
        return switch (distance) {
            case "DOT_PRODUCT" -> product / 16.0;
            case "EUCLIDEAN" -> Math.sqrt(squares) / 4;
            default ->
                    lengthA == 0 || lengthB == 0
                            ? 1
                            : 1 - product / Math.sqrt(lengthA) / Math.sqrt(lengthB);
        };
    }

    /** The best scores in their order. */
    List<Double> best(Map<String, Double> scores, int max) {
        var best = new ArrayList<>(scores.values());
        best.sort(null);
        return (distance.equals("DOT_PRODUCT") ? best.reversed() : best)
                .stream().limit(max).toList();
    }
}
