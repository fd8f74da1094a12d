package dev.hedgerow.dynamodb.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Requests with invalid members. The newer validation layer has its own order and messages, and the
 * older one answers when a value is nested very deeply.
 */
final class InvalidMembers {
    private static final String DEEP = "{\"L\":[".repeat(70) + "{\"S\":\"x\"}" + "]}".repeat(70);

    private final SplittableRandom random;

    InvalidMembers(SplittableRandom random) {
        this.random = random;
    }

    /** A member with its errors in both layers. */
    private record Member(String name, String newer, String older) {
        static Member of(String name, String values) {
            String place = Character.toLowerCase(name.charAt(0)) + name.substring(1);
            String message = older(place, values);
            return new Member(name, message, message);
        }

        static String older(String place, String values) {
            return "Value 'X' at '%s' failed to satisfy constraint: Member must satisfy enum value set: [%s]"
                    .formatted(place, values);
        }
    }

    private static final Member CAPACITY =
            Member.of("ReturnConsumedCapacity", "INDEXES, TOTAL, NONE");
    private static final Member METRICS = Member.of("ReturnItemCollectionMetrics", "SIZE, NONE");
    private static final Member ON_FAILURE =
            Member.of("ReturnValuesOnConditionCheckFailure", "ALL_OLD, NONE");
    private static final Member VALUES =
            new Member(
                    "ReturnValues",
                    "Failed to satisfy constraint: Member must satisfy enum value set: [ALL_OLD, UPDATED_OLD, ALL_NEW, UPDATE_NEW, NONE]",
                    Member.older(
                            "returnValues", "ALL_NEW, UPDATED_OLD, ALL_OLD, NONE, UPDATED_NEW"));
    private static final Member LOGIC =
            new Member(
                    "ConditionalOperator",
                    "Failed to satisfy constraint: Member must satisfy enum value set: [ALL, OR]",
                    Member.older("conditionalOperator", "OR, AND"));

    private static final List<Member> NEWER = List.of(CAPACITY, VALUES, METRICS, LOGIC, ON_FAILURE);
    private static final List<Member> OLDER = List.of(VALUES, LOGIC, ON_FAILURE, CAPACITY, METRICS);
    private static final List<Member> OLDER_UPDATE =
            List.of(CAPACITY, VALUES, LOGIC, ON_FAILURE, METRICS);

    Request any() {
        return random.nextInt(3) == 0 ? named() : members();
    }

    private Request members() {
        String operation = List.of("PutItem", "DeleteItem", "UpdateItem").get(random.nextInt(3));
        boolean update = operation.equals("UpdateItem");
        boolean deep = random.nextBoolean();
        var wrong = new ArrayList<Member>();
        while (wrong.isEmpty()) {
            NEWER.stream().filter(_ -> random.nextInt(3) == 0).forEach(wrong::add);
        }
        var json = new StringBuilder("{\"TableName\":\"ref\"");
        json.append(operation.equals("PutItem") ? ",\"Item\"" : ",\"Key\"")
                .append(":{\"pk\":{\"S\":\"p\"}},\"Expected\":{\"a\":{\"Value\":")
                .append(deep ? DEEP : "{\"S\":\"x\"}")
                .append("},\"b\":{\"Exists\":false}}");
        wrong.forEach(member -> json.append(",\"").append(member.name).append("\":\"X\""));
        List<Member> order = deep ? (update ? OLDER_UPDATE : OLDER) : NEWER;
        List<String> messages =
                update && !deep && wrong.contains(VALUES)
                        ? List.of(VALUES.newer)
                        : order.stream()
                                .filter(wrong::contains)
                                .map(member -> deep ? member.older : member.newer)
                                .toList();
        return new Request(operation, json + "}", () -> Expected.wrong(joined(messages)));
    }

    private static String joined(List<String> messages) {
        return "%d validation error%s detected: %s"
                .formatted(
                        messages.size(),
                        messages.size() == 1 ? "" : "s",
                        String.join("; ", messages));
    }

    /** A table name that is too short or has other characters. It is counted in characters. */
    private Request named() {
        var name = new StringBuilder();
        boolean plain = true;
        int length = random.nextInt(1, 5);
        for (int i = 0; i < length; i++) {
            boolean other = random.nextInt(3) == 0;
            plain &= !other;
            name.append(other ? "😀" : "a");
        }
        if (plain && length >= 3) {
            name.append('!');
            plain = false;
            length++;
        }
        boolean update = random.nextBoolean();
        var messages = new ArrayList<String>();
        if (!plain && (update || length >= 3)) {
            messages.add(badName(name, "satisfy regular expression pattern: [a-zA-Z0-9_.-]+"));
        }
        if (length < 3) {
            messages.add(badName(name, "have length greater than or equal to 3"));
        }
        return new Request(
                update ? "UpdateItem" : random.nextBoolean() ? "GetItem" : "DeleteItem",
                "{\"TableName\":\"%s\",\"Key\":{\"pk\":{\"S\":\"p\"}}}".formatted(name),
                () -> Expected.wrong(joined(messages)));
    }

    private static String badName(CharSequence name, String rule) {
        return "Value '%s' at 'tableName' failed to satisfy constraint: Member must %s"
                .formatted(name, rule);
    }
}
