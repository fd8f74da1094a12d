package dev.hedgerow.dynamodb.reference;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Query and Scan, of the table and of its index. */
final class ListRequests {
    private final RequestGenerator requestGenerator;
    private final SplittableRandom random;
    private final Model model;

    ListRequests(RequestGenerator requestGenerator) {
        this.requestGenerator = requestGenerator;
        this.random = requestGenerator.random;
        this.model = requestGenerator.model;
    }

    Request query() {
        String pk = "p" + random.nextInt(4);
        ModelValue bound =
                ModelValue.n(BigDecimal.valueOf(random.nextInt(-3, 4), random.nextInt(2)));
        String operator = List.of("", "=", "<", "<=", ">", ">=").get(random.nextInt(6));
        boolean backward = random.nextBoolean();
        int limit = random.nextInt(3) == 0 ? random.nextInt(1, 5) : Integer.MAX_VALUE;
        Optional<Conditions> filter =
                random.nextBoolean() ? Optional.of(Conditions.any(random, 1)) : Optional.empty();
        var paths = requestGenerator.projection();
        var expressionWriter = new ExpressionWriter(random);
        String keys = "pk = " + expressionWriter.value(ModelValue.s(pk));
        if (!operator.isEmpty()) {
            keys += " AND sk " + operator + " " + expressionWriter.value(bound);
        }
        String json =
                "{\"TableName\":\"ref\",\"KeyConditionExpression\":\"%s\",\"ScanIndexForward\":%s%s%s%s%s}"
                        .formatted(
                                keys,
                                !backward,
                                limit < Integer.MAX_VALUE ? ",\"Limit\":" + limit : "",
                                filter(filter, expressionWriter),
                                RequestGenerator.projection(paths, expressionWriter),
                                expressionWriter.members());
        return new Request(
                "Query",
                json,
                () -> {
                    try {
                        filter.ifPresent(f -> f.check("FilterExpression"));
                        RequestGenerator.check(paths);
                    } catch (ModelError modelError) {
                        return Expected.wrong(modelError.sentence());
                    }
                    List<Map<String, ModelValue>> found = new ArrayList<>();
                    for (Map<String, ModelValue> item : model.partition(pk)) {
                        int order = ModelValue.in(item, "sk").number().compareTo(bound.number());
                        if (passes(operator, order)) {
                            found.add(item);
                        }
                    }
                    return page(backward ? found.reversed() : found, limit, filter, paths);
                });
    }

    static boolean passes(String operator, int order) {
        return switch (operator) {
            case "=" -> order == 0;
            case "<" -> order < 0;
            case "<=" -> order <= 0;
            case ">" -> order > 0;
            case ">=" -> order >= 0;
            default -> true;
        };
    }

    private static String filter(Optional<Conditions> filter, ExpressionWriter expressionWriter) {
        return filter.map(f -> ",\"FilterExpression\":\"" + f.text(expressionWriter) + "\"")
                .orElse("");
    }

    static Expected page(
            List<Map<String, ModelValue>> found,
            int limit,
            Optional<Conditions> filter,
            Optional<List<List<Object>>> paths) {
        List<Map<String, ModelValue>> looked = found.subList(0, Math.min(limit, found.size()));
        List<ModelValue> items =
                looked.stream()
                        .filter(item -> filter.isEmpty() || filter.get().holds(item))
                        .map(item -> Model.projected(item, paths))
                        .toList();
        Expected expected =
                Expected.ok("Items", items, "Count", items.size(), "ScannedCount", looked.size());
        if (looked.size() == limit) {
            Map<String, ModelValue> last = looked.getLast();
            expected.members()
                    .put(
                            "LastEvaluatedKey",
                            ModelValue.map(
                                    new TreeMap<>(
                                            Map.of(
                                                    "pk",
                                                    ModelValue.in(last, "pk"),
                                                    "sk",
                                                    ModelValue.in(last, "sk")))));
        }
        return expected;
    }

    Request scan() {
        Optional<Conditions> filter =
                random.nextInt(4) > 0 ? Optional.of(Conditions.any(random, 2)) : Optional.empty();
        var expressionWriter = new ExpressionWriter(random);
        // the order of a scan is undefined, so only the number of items is compared
        String json =
                "{\"TableName\":\"ref\",\"Select\":\"COUNT\"%s%s}"
                        .formatted(filter(filter, expressionWriter), expressionWriter.members());
        return new Request(
                "Scan",
                json,
                () -> {
                    try {
                        filter.ifPresent(f -> f.check("FilterExpression"));
                    } catch (ModelError modelError) {
                        return Expected.wrong(modelError.sentence());
                    }
                    List<Map<String, ModelValue>> all = model.all();
                    long count =
                            all.stream()
                                    .filter(item -> filter.isEmpty() || filter.get().holds(item))
                                    .count();
                    return Expected.ok("Count", (int) count, "ScannedCount", all.size());
                });
    }

    /** A partition of the index. The order of items with equal sort keys is undefined. */
    Request ofIndex() {
        ModelValue group = ModelValue.s("g" + random.nextInt(4));
        ModelValue bound =
                ModelValue.n(BigDecimal.valueOf(random.nextInt(-3, 4), random.nextInt(2)));
        String operator = List.of("", "=", "<", "<=", ">", ">=").get(random.nextInt(6));
        Optional<Conditions> filter =
                random.nextBoolean() ? Optional.of(Conditions.any(random, 1)) : Optional.empty();
        var expressionWriter = new ExpressionWriter(random);
        String keys = "g = " + expressionWriter.value(group);
        if (!operator.isEmpty()) {
            keys += " AND sk " + operator + " " + expressionWriter.value(bound);
        }
        String json =
                "{\"TableName\":\"ref\",\"IndexName\":\"byg\",\"KeyConditionExpression\":\"%s\"%s%s}"
                        .formatted(
                                keys, filter(filter, expressionWriter), expressionWriter.members());
        return new Request(
                "Query",
                json,
                () -> {
                    try {
                        filter.ifPresent(f -> f.check("FilterExpression"));
                    } catch (ModelError modelError) {
                        return Expected.wrong(modelError.sentence());
                    }
                    List<Map<String, ModelValue>> found = new ArrayList<>();
                    for (Map<String, ModelValue> item : model.all()) {
                        int order = ModelValue.in(item, "sk").number().compareTo(bound.number());
                        if (group.equals(item.get("g")) && passes(operator, order)) {
                            found.add(item);
                        }
                    }
                    return page(found, Integer.MAX_VALUE, filter, Optional.empty()).inAnyOrder();
                });
    }
}
