package dev.hedgerow.dynamodb.reference;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * SELECT statements with several conditions on the sort key. Each condition is a range that is read
 * and charged on its own. Ranges with a common key are refused.
 */
final class KeyedStatements {
    private static final String OVERLAP =
            "Overlapping conditions with range keys are not supported in where clause";
    private static final double HALF_UNIT = 0.5;

    private final SplittableRandom random;
    private final Model model;

    KeyedStatements(SplittableRandom random, Model model) {
        this.random = random;
        this.model = model;
    }

    /** A range of sort keys with inclusive ends. */
    private record Range(BigDecimal from, BigDecimal to) {
        String text() {
            return from.compareTo(to) == 0
                    ? "sk = " + from.toPlainString()
                    : "sk BETWEEN " + from.toPlainString() + " AND " + to.toPlainString();
        }

        boolean overlaps(Range other) {
            return from.compareTo(other.to) <= 0 && other.from.compareTo(to) <= 0;
        }

        boolean has(Map<String, ModelValue> item) {
            BigDecimal key = ModelValue.in(item, "sk").number();
            return key.compareTo(from) >= 0 && key.compareTo(to) <= 0;
        }
    }

    Request any() {
        return random.nextInt(10) == 0 ? otherType() : keyed();
    }

    /** A key value that the table cannot have. */
    private Request otherType() {
        boolean hash = random.nextBoolean();
        boolean scalar = random.nextBoolean();
        String value = scalar ? (hash ? "5" : "'x'") : "TRUE";
        String where = hash ? "pk = " + value : "pk = 'p1' AND sk = " + value;
        String name = hash ? "pk" : "sk";
        String message =
                scalar
                        ? "Key attribute's data type should match its data type in table's schema: Key "
                                + name
                        : "Key value must be of type S, N, or B. Key name: %s, Key type: BOOL"
                                .formatted(name);
        return new Request(
                "ExecuteStatement",
                "{\"Statement\":\"SELECT * FROM ref WHERE " + where + "\"}",
                () -> Expected.wrong(message));
    }

    private Request keyed() {
        boolean points = random.nextBoolean();
        var ranges = new ArrayList<Range>();
        for (int i = random.nextInt(1, 5); i > 0; i--) {
            BigDecimal from = BigDecimal.valueOf(random.nextInt(-30, 31), 1);
            BigDecimal to = points ? from : from.add(BigDecimal.valueOf(random.nextInt(12), 1));
            ranges.add(new Range(from, to));
        }
        boolean backward = random.nextBoolean();
        int limit = random.nextInt(1, 6);
        String pk = "p" + random.nextInt(4);
        String keys =
                points && random.nextBoolean()
                        ? "sk IN ["
                                + String.join(
                                        ", ",
                                        ranges.stream().map(r -> r.from.toPlainString()).toList())
                                + "]"
                        : "("
                                + String.join(" OR ", ranges.stream().map(Range::text).toList())
                                + ")";
        String json =
                "{\"Statement\":\"SELECT * FROM ref WHERE pk = '%s' AND %s%s\",\"Limit\":%d%s}"
                        .formatted(
                                pk,
                                keys,
                                backward ? " ORDER BY sk DESC" : "",
                                limit,
                                points ? ",\"ReturnConsumedCapacity\":\"TOTAL\"" : "");
        return new Request(
                "ExecuteStatement", json, () -> page(pk, ranges, backward, limit, points));
    }

    private Expected page(
            String pk, List<Range> unsorted, boolean backward, int limit, boolean points) {
        for (int i = 0; i < unsorted.size(); i++) {
            for (int j = 0; j < i; j++) {
                if (unsorted.get(i).overlaps(unsorted.get(j))) {
                    return Expected.wrong(OVERLAP);
                }
            }
        }
        List<Range> ranges = unsorted.stream().sorted((a, b) -> a.from.compareTo(b.from)).toList();
        List<Map<String, ModelValue>> partition = model.partition(pk);
        if (backward) {
            ranges = ranges.reversed();
            partition = partition.reversed();
        }
        var items = new ArrayList<Map<String, ModelValue>>();
        var members = new TreeMap<String, Object>();
        for (int i = 0; i < ranges.size(); i++) {
            Range range = ranges.get(i);
            partition.stream().filter(range::has).limit(limit - items.size()).forEach(items::add);
            if (points) {
                members.merge("ConsumedCapacity", HALF_UNIT, (a, b) -> (Double) a + (Double) b);
            }
            if (items.size() == limit) {
                Map<String, ModelValue> last = items.getLast();
                BigDecimal end = backward ? range.from : range.to;
                if (i + 1 < ranges.size()
                        || ModelValue.in(last, "sk").number().compareTo(end) != 0) {
                    members.put("NextToken", true);
                    members.put(
                            "LastEvaluatedKey",
                            ModelValue.map(
                                    Map.of(
                                            "pk", ModelValue.in(last, "pk"),
                                            "sk", ModelValue.in(last, "sk"))));
                }
                break;
            }
        }
        members.put("Items", items.stream().map(ModelValue::map).toList());
        return new Expected("", List.of(), members, true);
    }
}
