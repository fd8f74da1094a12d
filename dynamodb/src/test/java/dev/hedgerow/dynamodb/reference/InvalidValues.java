package dev.hedgerow.dynamodb.reference;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Requests with one invalid value. Each validation layer of DynamoDB has its own message for it.
 */
final class InvalidValues {
    private static final String INVALID = "One or more parameter values were invalid: ";
    private static final String NOT_NUMERIC =
            "The parameter cannot be converted to a numeric value";
    private static final String OVERFLOW =
            "Number overflow. Attempting to store a number with magnitude larger than supported range";
    private static final String UNDERFLOW =
            "Number underflow. Attempting to store a number with magnitude smaller than supported range";
    private static final String NESTING =
            "Nesting Levels have exceeded supported limits: Attributes in the item have nested levels beyond supported limit";
    private static final String WRAPPED =
            "ExpressionAttributeValues contains invalid value: %s for key :v";

    private final SplittableRandom random;

    InvalidValues(SplittableRandom random) {
        this.random = random;
    }

    /**
     * An invalid value.
     *
     * @param newer the message of the newer layer
     * @param older the message of the older layer
     * @param statement the message for a parameter of a statement
     * @param number whether it is a number, which no layer wraps
     * @param deep whether it makes the older layer answer
     */
    private record Fault(
            String json,
            String newer,
            String older,
            String statement,
            boolean number,
            boolean deep) {}

    Request any() {
        Fault fault =
                switch (random.nextInt(4)) {
                    case 0 -> repeated();
                    case 1 -> number();
                    case 2 -> nested();
                    default -> named();
                };
        return random.nextBoolean() ? single(fault) : several(fault);
    }

    private Fault repeated() {
        String type = List.of("SS", "BS", "NS").get(random.nextInt(3));
        var members = new ArrayList<String>();
        for (int i = random.nextInt(1, 5); i > 0; i--) {
            members.add(
                    String.valueOf((char) ((type.equals("NS") ? '0' : 'a') + random.nextInt(6))));
        }
        members.add(members.get(random.nextInt(members.size())));
        Collections.swap(members, random.nextInt(members.size()), members.size() - 1);
        if (type.equals("NS")) {
            String text = "Input collection contains duplicates";
            return new Fault(json(type, members), INVALID + text + ".", text, text, false, false);
        }
        boolean binary = type.equals("BS");
        List<String> shown =
                binary ? members.stream().map(InvalidValues::base64).toList() : members;
        String end = binary ? "]of type BS contains duplicates." : "] contains duplicates.";
        var read = new TreeSet<String>();
        int first = 0;
        while (read.add(members.get(first))) {
            first++;
        }
        String newer =
                java.util.stream.Stream.concat(
                                read.stream(), members.subList(first, members.size()).stream())
                        .map(member -> '"' + (binary ? base64(member) : member) + '"')
                        .collect(Collectors.joining(binary ? "," : ", "));
        String older = INVALID + "Input collection [" + String.join(", ", shown) + end;
        return new Fault(
                json(type, shown),
                INVALID + "Input collection [" + newer + end,
                older,
                older,
                false,
                false);
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static String json(String type, List<String> members) {
        return "{\"%s\":[\"%s\"]}".formatted(type, String.join("\",\"", members));
    }

    private Fault number() {
        boolean down = random.nextBoolean();
        String sign = down ? "-" : "";
        String range = down ? UNDERFLOW : OVERFLOW;
        return switch (random.nextInt(5)) {
            case 0 -> number("", NOT_NUMERIC + ": ", NOT_NUMERIC);
            case 1 -> number("1x" + random.nextInt(100));
            case 2 -> {
                String text = random.nextInt(2) + "e" + sign + random.nextLong(131, 2_000_000_000L);
                yield number(text, range, range);
            }
            // the statement's number is read as a BigDecimal, whose scale is an int
            case 3 -> {
                String text = "1e" + sign + random.nextLong(1L << 32, 1L << 60);
                yield number(text, range, NOT_NUMERIC + ": " + text);
            }
            default -> number("1e" + sign + "9" + random.nextLong(1L << 61, Long.MAX_VALUE));
        };
    }

    private static Fault number(String text) {
        return number(text, NOT_NUMERIC + ": " + text, NOT_NUMERIC + ": " + text);
    }

    private static Fault number(String text, String message, String ofStatement) {
        return new Fault("{\"N\":\"" + text + "\"}", message, message, ofStatement, true, false);
    }

    private Fault nested() {
        int levels = random.nextInt(32, 90);
        String json = "{\"M\":{\"n\":".repeat(levels) + "{\"S\":\"x\"}" + "}}".repeat(levels);
        return new Fault(json, NESTING, NESTING, NESTING, false, levels > 62);
    }

    private Fault named() {
        String message = "Empty attribute name";
        int levels = random.nextInt(3);
        String json =
                "{\"L\":[".repeat(levels) + "{\"M\":{\"\":{\"S\":\"x\"}}}" + "]}".repeat(levels);
        return new Fault(json, message, message, message, false, false);
    }

    /** An operation on one item, or a query. */
    private Request single(Fault fault) {
        String envelope = fault.deep ? "" : ItemRequests.ENVELOPE;
        String wrapped = fault.deep ? WRAPPED.formatted(fault.older) : fault.newer;
        String values = ",\"ExpressionAttributeValues\":{\":v\":" + fault.json + "}";
        return switch (random.nextInt(4)) {
            case 0 ->
                    request(
                            "PutItem",
                            "\"Item\":{\"pk\":{\"S\":\"p\"},\"x\":" + fault.json + "}",
                            envelope + fault.newer);
            case 1 ->
                    request(
                            "UpdateItem",
                            "\"Key\":{\"pk\":{\"S\":\"p\"}},\"UpdateExpression\":\"SET x = :v\""
                                    + values,
                            envelope + wrapped);
            case 2 -> request("GetItem", "\"Key\":{\"pk\":" + fault.json + "}", fault.newer);
            default -> request("Query", "\"KeyConditionExpression\":\"pk = :v\"" + values, wrapped);
        };
    }

    private static Request request(String operation, String members, String message) {
        return new Request(
                operation,
                "{\"TableName\":\"ref\"," + members + "}",
                () -> Expected.wrong(message));
    }

    /** A batch, a transaction or a statement. */
    private Request several(Fault fault) {
        String item = "{\"pk\":{\"S\":\"p\"},\"x\":" + fault.json + "}";
        return switch (random.nextInt(4)) {
            case 0 ->
                    new Request(
                            "BatchWriteItem",
                            "{\"RequestItems\":{\"ref\":[{\"PutRequest\":{\"Item\":"
                                    + item
                                    + "}}]}}",
                            () -> Expected.wrong(fault.older));
            case 1 ->
                    transaction(
                            "{\"Put\":{\"TableName\":\"ref\",\"Item\":" + item + "}}", fault.older);
            case 2 ->
                    transaction(
                            "{\"Update\":{\"TableName\":\"ref\",\"Key\":{\"pk\":{\"S\":\"p\"}},\"UpdateExpression\":\"SET x = :v\",\"ExpressionAttributeValues\":{\":v\":"
                                    + fault.json
                                    + "}}}",
                            fault.number ? fault.older : WRAPPED.formatted(fault.older));
            default ->
                    new Request(
                            "ExecuteStatement",
                            "{\"Statement\":\"SELECT * FROM ref WHERE x = ?\",\"Parameters\":["
                                    + fault.json
                                    + "]}",
                            () -> Expected.wrong(fault.statement));
        };
    }

    private static Request transaction(String member, String message) {
        return new Request(
                "TransactWriteItems",
                "{\"TransactItems\":[" + member + "]}",
                () -> Expected.wrong(message));
    }
}
