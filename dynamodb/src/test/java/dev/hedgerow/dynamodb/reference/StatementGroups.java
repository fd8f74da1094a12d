package dev.hedgerow.dynamodb.reference;

import dev.hedgerow.dynamodb.reference.Model.Change;
import dev.hedgerow.dynamodb.reference.StatementRequests.WriteStatement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Several statements in one request: independent ones, or a transaction. */
final class StatementGroups {
    private static final Expected MIXED =
            Expected.wrong("Cannot mix read and write statements in one request");

    private static final String KEY_ONLY =
            "Select statements within %s must specify the primary key in the where clause.";

    private final RequestGenerator requestGenerator;
    private final SplittableRandom random;
    private final Model model;
    private final StatementRequests statements;

    StatementGroups(RequestGenerator requestGenerator, StatementRequests statements) {
        this.requestGenerator = requestGenerator;
        this.random = requestGenerator.random;
        this.model = requestGenerator.model;
        this.statements = statements;
    }

    /** A part of a batch with its expected response. */
    private record Part(String json, Supplier<StatementResult> run) {
        static Part wrong(String json, String table, String sentence) {
            return new Part(
                    json, () -> StatementResult.of(table, error("ValidationError", sentence)));
        }
    }

    /**
     * The response to one statement of a batch.
     *
     * @param error its code and its message
     */
    record StatementResult(String table, Optional<ModelValue> item, Optional<String> error) {
        static StatementResult of(String table, String error) {
            return new StatementResult(table, Optional.empty(), Optional.of(error));
        }
    }

    static String error(Object code, Object sentence) {
        return code + ": " + sentence;
    }

    Request any() {
        boolean batch = random.nextBoolean();
        if (random.nextInt(20) == 0) {
            String both =
                    read(requestGenerator.key(), Optional.empty())
                            + ","
                            + statements.written(false, false).json();
            return batch ? batch(both, () -> MIXED) : transaction(both, () -> MIXED);
        }
        boolean reading = random.nextInt(3) == 0;
        if (batch) {
            return batch(reading ? reads() : writes());
        }
        return reading ? readTogether() : writeTogether();
    }

    private static Request batch(String json, Supplier<Expected> run) {
        return new Request("BatchExecuteStatement", "{\"Statements\":[" + json + "]}", run);
    }

    private static Request batch(List<Part> parts) {
        return batch(
                String.join(",", parts.stream().map(Part::json).toList()),
                () ->
                        Expected.ok(
                                "Responses",
                                parts.stream().map(part -> part.run().get()).toList()));
    }

    private static Request transaction(String json, Supplier<Expected> run) {
        return new Request("ExecuteTransaction", "{\"TransactStatements\":[" + json + "]}", run);
    }

    private String read(Map<String, ModelValue> key, Optional<Conditions> condition) {
        var text = new StatementText(random);
        return text.json("SELECT * FROM ref" + statements.where(key, condition, text));
    }

    private Optional<ModelValue> found(Map<String, ModelValue> key) {
        return model.find(key).map(ModelValue::map);
    }

    private List<Part> reads() {
        var parts = new ArrayList<Part>();
        for (int i = random.nextInt(1, 5); i > 0; i--) {
            Map<String, ModelValue> key = requestGenerator.key();
            parts.add(
                    switch (random.nextInt(12)) {
                        case 0 ->
                                Part.wrong(
                                        "{\"Statement\":\"SELECT * FROM ref WHERE pk = 'p1'\"}",
                                        "",
                                        KEY_ONLY.formatted("BatchExecuteStatement"));
                        case 2 ->
                                Part.wrong(
                                        read(key, Optional.of(statements.condition())),
                                        "",
                                        KEY_ONLY.formatted("BatchExecuteStatement"));
                        case 1 -> nonsense();
                        default ->
                                new Part(
                                        read(key, Optional.empty()),
                                        () ->
                                                new StatementResult(
                                                        "ref", found(key), Optional.empty()));
                    });
        }
        return parts;
    }

    private static Part nonsense() {
        return Part.wrong("{\"Statement\":\"nonsense\"}", "", "Unsupported operation: Id");
    }

    private static String place(Change change) {
        return change.pk() + " " + change.sk().stripTrailingZeros();
    }

    /** Writes of different items, because the order in a batch is undefined. */
    private List<Part> writes() {
        var parts = new ArrayList<Part>();
        var places = new HashSet<String>();
        for (int i = random.nextInt(1, 6); i > 0; i--) {
            WriteStatement writeStatement = statements.written(random.nextBoolean(), false);
            if (random.nextInt(12) == 0) {
                parts.add(nonsense());
            } else if (places.add(place(writeStatement.change()))) {
                parts.add(new Part(writeStatement.json(), () -> expectedResult(writeStatement)));
            }
        }
        return parts;
    }

    private StatementResult expectedResult(WriteStatement writeStatement) {
        Expected made = writeStatement.run(model);
        if (made.type().isEmpty()) {
            return new StatementResult(
                    "ref",
                    ((List<?>) made.members().getOrDefault("Items", List.of()))
                            .stream().map(ModelValue.class::cast).findFirst(),
                    Optional.empty());
        }
        // the codes are the names of errors without their common suffix
        String type = made.type().replaceFirst("Exception$", "");
        String code = type.equals("Validation") ? "ValidationError" : type;
        return StatementResult.of("ref", error(code, made.sentences().getFirst()));
    }

    private Request readTogether() {
        var parts = new ArrayList<String>();
        var found = new ArrayList<Supplier<Optional<ModelValue>>>();
        var places = new HashSet<Map<String, ModelValue>>();
        for (int i = random.nextInt(1, 5); i > 0; i--) {
            Map<String, ModelValue> key = requestGenerator.key();
            if (places.add(key)) {
                parts.add(read(key, Optional.empty()));
                found.add(() -> found(key));
            }
        }
        if (random.nextInt(5) == 0) {
            String fault =
                    "Validation failed in TransactStatements[%d]: %s"
                            .formatted(parts.size(), KEY_ONLY.formatted("ExecuteTransaction"));
            parts.add(read(requestGenerator.key(), Optional.of(statements.condition())));
            return transaction(String.join(",", parts), () -> Expected.wrong(fault));
        }
        return transaction(
                String.join(",", parts),
                () -> Expected.ok("Responses", found.stream().map(Supplier::get).toList()));
    }

    private Request writeTogether() {
        var all = new ArrayList<WriteStatement>();
        for (int i = random.nextInt(1, 5); i > 0; i--) {
            all.add(statements.written(false, true));
        }
        return transaction(
                String.join(",", all.stream().map(WriteStatement::json).toList()),
                () -> written(all));
    }

    private Expected written(List<WriteStatement> all) {
        List<Change> changes = all.stream().map(WriteStatement::change).toList();
        if (changes.stream().map(StatementGroups::place).distinct().count() < all.size()) {
            return Expected.wrong(
                    "Transaction request cannot include multiple operations on one item");
        }
        List<String> codes = new ArrayList<>(model.applyAll(changes));
        if (codes.isEmpty()) {
            return Expected.ok("Responses", List.of());
        }
        for (int i = 0; i < codes.size(); i++) {
            boolean failed = codes.get(i).equals("ConditionalCheckFailed");
            if (failed && all.get(i).failed().equals(StatementRequests.DUPLICATE)) {
                codes.set(i, "DuplicateItem");
            }
        }
        return Expected.error(
                "TransactionCanceledException",
                "Transaction cancelled, please refer cancellation reasons for specific reasons ["
                        + String.join(", ", codes)
                        + "]");
    }
}
