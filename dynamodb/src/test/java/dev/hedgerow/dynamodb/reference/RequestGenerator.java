package dev.hedgerow.dynamodb.reference;

import dev.hedgerow.dynamodb.reference.Model.Change;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** Generates random keys, items, changes and projections from small sets. */
final class RequestGenerator {
    final SplittableRandom random;
    final Model model;

    RequestGenerator(SplittableRandom random, Model model) {
        this.random = random;
        this.model = model;
    }

    Map<String, ModelValue> key() {
        var key = new LinkedHashMap<String, ModelValue>();
        key.put("pk", ModelValue.s("p" + random.nextInt(4)));
        key.put("sk", ModelValue.n(BigDecimal.valueOf(random.nextInt(-3, 4), random.nextInt(2))));
        return key;
    }

    Map<String, ModelValue> item() {
        Map<String, ModelValue> item = key();
        for (int i = random.nextInt(5); i > 0; i--) {
            item.put(ModelValue.name(random), ModelValue.any(random, 3));
        }
        if (random.nextInt(3) > 0) {
            // sometimes of a type that the index does not accept
            item.put(
                    "g",
                    random.nextInt(20) == 0
                            ? ModelValue.n(1)
                            : ModelValue.s("g" + random.nextInt(3)));
        }
        return item;
    }

    /** Sometimes an invalid key, with the expected message. */
    Optional<String> spoil(Map<String, ModelValue> attributes, boolean item) {
        if (random.nextInt(25) != 0) {
            return Optional.empty();
        }
        return Optional.of(
                switch (random.nextInt(3)) {
                    case 0 -> {
                        attributes.remove("sk");
                        yield item
                                ? "One or more parameter values were invalid: Missing the key sk in the item"
                                : "The provided key element does not match the schema";
                    }
                    case 1 -> {
                        attributes.put("pk", ModelValue.n(1));
                        yield item
                                ? "One or more parameter values were invalid: Type mismatch for key pk expected: S actual: N"
                                : "The provided key element does not match the schema";
                    }
                    default -> {
                        attributes.put("pk", ModelValue.s(""));
                        yield "One or more parameter values are not valid. The AttributeValue for a key attribute cannot contain an empty string value. Key: pk";
                    }
                });
    }

    Change any(String act) {
        Map<String, ModelValue> attributes = act.equals("Put") ? item() : key();
        Optional<Conditions> condition =
                random.nextInt(3) == 0 || act.equals("ConditionCheck")
                        ? Optional.of(Conditions.any(random, 2))
                        : Optional.empty();
        Optional<Updates> update =
                act.equals("Update")
                        ? Optional.of(Updates.any(random).written())
                        : Optional.empty();
        return new Change(act, attributes, condition, update);
    }

    /** The members of a change, without braces. */
    static String members(Change change, ExpressionWriter expressionWriter) {
        String update =
                change.update()
                        .map(u -> ",\"UpdateExpression\":\"" + u.text(expressionWriter) + "\"")
                        .orElse("");
        String condition =
                change.condition()
                        .map(c -> ",\"ConditionExpression\":\"" + c.text(expressionWriter) + "\"")
                        .orElse("");
        return "\"TableName\":\"arn:aws:dynamodb:us-east-1:000000000000:table/ref\",\"%s\":%s%s%s%s"
                .formatted(
                        change.act().equals("Put") ? "Item" : "Key",
                        ModelValue.json(change.attributes()),
                        update,
                        condition,
                        expressionWriter.members());
    }

    Optional<List<List<Object>>> projection() {
        if (random.nextInt(3) != 0) {
            return Optional.empty();
        }
        var paths = new ArrayList<List<Object>>();
        for (int i = random.nextInt(1, 4); i > 0; i--) {
            paths.add(DocumentPaths.any(random));
        }
        return Optional.of(paths);
    }

    static String projection(
            Optional<List<List<Object>>> paths, ExpressionWriter expressionWriter) {
        return paths.map(all ->
                        ",\"ProjectionExpression\":\""
                                + String.join(
                                        ", ", all.stream().map(expressionWriter::path).toList())
                                + "\"")
                .orElse("");
    }

    static void check(Optional<List<List<Object>>> paths) {
        paths.ifPresent(all -> DocumentPaths.checkApart("ProjectionExpression", all));
    }
}
