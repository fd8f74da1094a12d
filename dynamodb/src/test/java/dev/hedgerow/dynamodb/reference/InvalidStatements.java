package dev.hedgerow.dynamodb.reference;

import java.util.List;
import java.util.SplittableRandom;

/** Statements that DynamoDB refuses, with messages that depend on their text. */
final class InvalidStatements {
    private static final List<String> TYPES =
            List.of(
                    "INT IntegerType",
                    "INT4 Integer4Type",
                    "BIGINT Integer8Type",
                    "DECIMAL DecimalType",
                    "VARCHAR CharacterVaryingType",
                    "DATE DateType");

    private final SplittableRandom random;

    InvalidStatements(SplittableRandom random) {
        this.random = random;
    }

    private static Request request(String statement, String message) {
        return new Request(
                "ExecuteStatement",
                "{\"Statement\":\"" + statement + "\"}",
                () -> Expected.wrong(message));
    }

    Request any() {
        return switch (random.nextInt(5)) {
            case 0 -> expression();
            case 1 -> type();
            case 2 -> order();
            case 3 -> number();
            default -> end();
        };
    }

    /** An expression without a statement around it. */
    private Request expression() {
        return switch (random.nextInt(5)) {
            case 0 -> request("a" + random.nextInt(10), "Unsupported operation: Id");
            case 1 -> request("a.b" + random.nextInt(10), "Unsupported operation: Path");
            case 2 -> request("'" + random.nextInt(10) + "'", "Unsupported operation: Lit");
            case 3 -> request("x IS " + word(), "Unsupported operation: IsType");
            default ->
                    request(
                            "a = " + random.nextInt(10),
                            "EXISTS can only be used in ExecuteTransaction write requests.");
        };
    }

    private String word() {
        return TYPES.get(random.nextInt(TYPES.size())).split(" ", 2)[0];
    }

    /** A type that DynamoDB knows but does not support, with the place of the operand. */
    private Request type() {
        String[] names = TYPES.get(random.nextInt(TYPES.size())).split(" ", 2);
        String name = "a".repeat(random.nextInt(1, 9));
        String before = "SELECT * FROM ref WHERE pk = 'p1' AND ";
        return request(
                before + name + " IS " + names[0],
                "Unsupported data type for IS operator: %s. Supported data types are [MISSING, NULL, BOOLEAN, BLOB, STRING, NUMERIC, STRUCT, TUPLE, LIST] at 1:%d:%d"
                        .formatted(names[1], before.length() + 1, name.length()));
    }

    private Request order() {
        String name = "a" + random.nextInt(10);
        return switch (random.nextInt(3)) {
            case 0 ->
                    request(
                            "SELECT * FROM ref ORDER BY sk",
                            "Must have WHERE clause in the statement when using ORDER BY clause.");
            case 1 ->
                    request(
                            "SELECT * FROM ref WHERE pk = 'p1' ORDER BY " + name,
                            "Attribute "
                                    + name
                                    + " in ORDER BY clause must be part of the primary key");
            default ->
                    request(
                            "SELECT * FROM ref WHERE pk IN ['p1', 'p2'] ORDER BY sk",
                            "Must have hash key in ORDER BY clause when more than one hash key condition specified in WHERE clause.");
        };
    }

    /** A number that is too large, with its place in the value. */
    private Request number() {
        var value = new StringBuilder("1e" + random.nextInt(126, 999));
        var place = new StringBuilder();
        for (int i = random.nextInt(4); i > 0; i--) {
            if (random.nextBoolean()) {
                value.insert(0, "{'k" + i + "': ").append('}');
                place.insert(0, ".k" + i);
            } else {
                value.insert(0, "[0, ").append(']');
                place.insert(0, "[1]");
            }
        }
        return request(
                "INSERT INTO ref VALUE {'pk': 'p1', 'x': " + value + "}",
                "Number overflow. Attempting to store a number with magnitude larger than supported range under root"
                        + place);
    }

    /** A condition that breaks off. */
    private Request end() {
        String word = random.nextBoolean() ? "AND" : "OR";
        boolean operator = random.nextBoolean();
        return request(
                "SELECT * FROM ref WHERE " + (operator ? "a = 1 " + word : ""),
                "Statement wasn't well formed, can't be processed: "
                        + (operator
                                ? "Missing right-hand side expression of infix operator"
                                : "Unexpected term"));
    }
}
