package dev.hedgerow.dynamodb.reference;

import dev.hedgerow.dynamodb.reference.Model.Change;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** Batches and transactions. */
final class BatchRequests {
    private final RequestGenerator requestGenerator;
    private final SplittableRandom random;
    private final Model model;

    BatchRequests(RequestGenerator requestGenerator) {
        this.requestGenerator = requestGenerator;
        this.random = requestGenerator.random;
        this.model = requestGenerator.model;
    }

    Request batchGet() {
        var keys = new ArrayList<Map<String, ModelValue>>();
        for (int i = random.nextInt(1, 6); i > 0; i--) {
            keys.add(requestGenerator.key());
        }
        boolean twice = keys.stream().distinct().count() < keys.size();
        Optional<String> spoilt = requestGenerator.spoil(keys.getFirst(), false);
        String json =
                "{\"RequestItems\":{\"ref\":{\"Keys\":[%s]}}}"
                        .formatted(String.join(",", keys.stream().map(ModelValue::json).toList()));
        boolean stillTwice = keys.stream().distinct().count() < keys.size();
        return new Request(
                "BatchGetItem",
                json,
                () -> {
                    if (twice && stillTwice) {
                        return Expected.wrong("Provided list of item keys contains duplicates");
                    }
                    if (spoilt.isPresent()) {
                        return Expected.wrong(spoilt.get());
                    }
                    return Expected.ok(
                            "Responses",
                            keys.stream()
                                    .map(key -> model.find(key))
                                    .flatMap(Optional::stream)
                                    .map(ModelValue::map)
                                    .toList());
                });
    }

    Request batchWrite() {
        var changes = new ArrayList<Change>();
        var parts = new ArrayList<String>();
        for (int i = random.nextInt(1, 6); i > 0; i--) {
            boolean put = random.nextBoolean();
            changes.add(
                    new Change(
                            put ? "Put" : "Delete",
                            put ? requestGenerator.item() : requestGenerator.key(),
                            Optional.empty(),
                            Optional.empty()));
            parts.add(
                    "{\"%s\":{\"%s\":%s}}"
                            .formatted(
                                    put ? "PutRequest" : "DeleteRequest",
                                    put ? "Item" : "Key",
                                    ModelValue.json(changes.getLast().attributes())));
        }
        return new Request(
                "BatchWriteItem",
                "{\"RequestItems\":{\"ref\":[" + String.join(",", parts) + "]}}",
                () -> {
                    for (int i = 0; i < changes.size(); i++) {
                        Optional<String> fault = model.indexFault(changes.get(i));
                        if (fault.isPresent()) {
                            return Expected.wrong(fault.get());
                        }
                        if (twice(changes.subList(0, i + 1))) {
                            return Expected.wrong("Provided list of item keys contains duplicates");
                        }
                    }
                    changes.forEach(model::apply);
                    return Expected.ok();
                });
    }

    private static boolean twice(List<Change> changes) {
        long keys =
                changes.stream().map(change -> change.pk() + " " + change.sk()).distinct().count();
        return keys < changes.size();
    }

    Request transactGet() {
        var keys = new ArrayList<Map<String, ModelValue>>();
        var parts = new ArrayList<String>();
        for (int i = random.nextInt(1, 5); i > 0; i--) {
            keys.add(requestGenerator.key());
            parts.add(
                    "{\"Get\":{\"TableName\":\"ref\",\"Key\":"
                            + ModelValue.json(keys.getLast())
                            + "}}");
        }
        return new Request(
                "TransactGetItems",
                "{\"TransactItems\":[" + String.join(",", parts) + "]}",
                () -> {
                    if (keys.stream().distinct().count() < keys.size()) {
                        return Expected.wrong(
                                "Transaction request cannot include multiple operations on one item");
                    }
                    return Expected.ok(
                            "Responses",
                            keys.stream()
                                    .map(key -> model.find(key).map(ModelValue::map))
                                    .toList());
                });
    }

    Request transactWrite() {
        var changes = new ArrayList<Change>();
        var parts = new ArrayList<String>();
        for (int i = random.nextInt(1, 5); i > 0; i--) {
            String act =
                    List.of("Put", "Update", "Delete", "ConditionCheck").get(random.nextInt(4));
            changes.add(requestGenerator.any(act));
            parts.add(
                    "{\"%s\":{%s}}"
                            .formatted(
                                    act,
                                    RequestGenerator.members(
                                            changes.getLast(), new ExpressionWriter(random))));
        }
        return new Request(
                "TransactWriteItems",
                "{\"TransactItems\":[" + String.join(",", parts) + "]}",
                () -> {
                    try {
                        changes.forEach(Change::check);
                    } catch (ModelError modelError) {
                        return Expected.wrong(modelError.sentence());
                    }
                    if (twice(changes)) {
                        return Expected.wrong(
                                "Transaction request cannot include multiple operations on one item");
                    }
                    List<String> codes = model.applyAll(changes);
                    return codes.isEmpty()
                            ? Expected.ok()
                            : Expected.error(
                                    "TransactionCanceledException",
                                    "Transaction cancelled, please refer cancellation reasons for specific reasons ["
                                            + String.join(", ", codes)
                                            + "]");
                });
    }
}
