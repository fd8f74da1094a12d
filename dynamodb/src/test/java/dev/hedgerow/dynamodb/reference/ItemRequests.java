package dev.hedgerow.dynamodb.reference;

import dev.hedgerow.dynamodb.reference.Model.Change;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** PutItem, UpdateItem, DeleteItem and GetItem. */
final class ItemRequests {
    static final String ENVELOPE = "1 validation error detected: ";
    private static final List<String> UPDATE_FAULTS =
            List.of(
                    "The document path provided in the update expression is invalid for update",
                    "An operand in the update expression has an incorrect data type");

    private final RequestGenerator requestGenerator;
    private final SplittableRandom random;
    private final Model model;

    ItemRequests(RequestGenerator requestGenerator) {
        this.requestGenerator = requestGenerator;
        this.random = requestGenerator.random;
        this.model = requestGenerator.model;
    }

    Request change(String act, String operation, String member) {
        Change change = requestGenerator.any(act);
        Optional<String> spoilt =
                requestGenerator.spoil(change.attributes(), member.equals("Item"));
        var expressionWriter = new ExpressionWriter(random);
        boolean unused = change.condition().isPresent() && random.nextInt(40) == 0;
        String returned =
                act.equals("Update")
                        ? List.of("NONE", "ALL_OLD", "ALL_NEW", "UPDATED_OLD", "UPDATED_NEW")
                                .get(random.nextInt(5))
                        : List.of("NONE", "ALL_OLD").get(random.nextInt(2));
        if (unused) {
            expressionWriter.values.put(":unused", ModelValue.n(1));
        }
        String json =
                "{"
                        + RequestGenerator.members(change, expressionWriter)
                        + ",\"ReturnValues\":\""
                        + returned
                        + "\"}";
        return new Request(operation, json, () -> changed(change, returned, spoilt, unused));
    }

    private Expected changed(
            Change change, String returned, Optional<String> spoilt, boolean unused) {
        try {
            change.check();
        } catch (ModelError modelError) {
            return Expected.wrong(ENVELOPE + modelError.sentence());
        }
        if (unused) {
            return Expected.wrong(
                    ENVELOPE
                            + "Value provided in ExpressionAttributeValues unused in expressions: keys: {:unused}");
        }
        if (spoilt.isPresent()) {
            return Expected.wrong(spoilt.get());
        }
        Map<String, ModelValue> before = model.find(change.pk(), change.sk()).orElse(Map.of());
        Map<String, ModelValue> after;
        try {
            after = model.apply(change);
        } catch (Model.Failed _) {
            return Expected.error(
                    "ConditionalCheckFailedException", "The conditional request failed");
        } catch (ModelError modelError) {
            // the documentation does not say which of two invalid actions is reported
            return UPDATE_FAULTS.contains(modelError.sentence())
                    ? Expected.wrong(UPDATE_FAULTS.get(0), UPDATE_FAULTS.get(1))
                    : Expected.wrong(modelError.sentence());
        }
        var places = change.update().map(u -> u.acts().stream().map(Updates.Action::path).toList());
        Map<String, ModelValue> shown =
                switch (returned) {
                    case "ALL_OLD" -> before;
                    case "ALL_NEW" -> after;
                    case "UPDATED_OLD" -> Model.projected(before, places).attributes();
                    case "UPDATED_NEW" -> Model.projected(after, places).attributes();
                    default -> Map.of();
                };
        return shown.isEmpty() ? Expected.ok() : Expected.ok("Attributes", ModelValue.map(shown));
    }

    Request get() {
        Map<String, ModelValue> key = requestGenerator.key();
        Optional<String> spoilt = requestGenerator.spoil(key, false);
        var paths = requestGenerator.projection();
        var expressionWriter = new ExpressionWriter(random);
        String json =
                "{\"TableName\":\"ref\",\"Key\":%s%s%s}"
                        .formatted(
                                ModelValue.json(key),
                                RequestGenerator.projection(paths, expressionWriter),
                                expressionWriter.members());
        return new Request(
                "GetItem",
                json,
                () -> {
                    try {
                        RequestGenerator.check(paths);
                    } catch (ModelError modelError) {
                        return Expected.wrong(modelError.sentence());
                    }
                    return spoilt.map(Expected::wrong)
                            .orElseGet(() ->
                                    model.find(key)
                                            .map(item ->
                                                    Expected.ok(
                                                            "Item", Model.projected(item, paths)))
                                            .orElse(Expected.ok()));
                });
    }
}
