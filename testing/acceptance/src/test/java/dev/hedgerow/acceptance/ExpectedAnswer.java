package dev.hedgerow.acceptance;

import dev.hedgerow.acceptance.TableCalls.Answer;
import java.util.ArrayList;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Comparison of answers with expected ones. A text is an error with its type and message. An object
 * has some members of the response: null stands for a missing one, and arrays are complete. A text
 * that begins with a tilde is a regular expression for a part.
 */
final class ExpectedAnswer {
    private static final Pattern REPEATED = Pattern.compile("«(.+?)\\*(\\d+)»");
    private static final Pattern NESTED = Pattern.compile("\\{\"\\$(maps|lists)\":(\\d+)}");
    private static final String ANY_ORDER = "ItemsInAnyOrder";

    private ExpectedAnswer() {}

    /** The text without abbreviations. */
    static String expanded(String text) {
        String repeated =
                REPEATED.matcher(text)
                        .replaceAll(
                                found -> found.group(1).repeat(Integer.parseInt(found.group(2))));
        return NESTED.matcher(repeated)
                .replaceAll(found -> {
                    boolean maps = found.group(1).equals("maps");
                    int levels = Integer.parseInt(found.group(2));
                    return (maps ? "{\"M\":{\"n\":" : "{\"L\":[").repeat(levels)
                            + "{\"S\":\"x\"}"
                            + (maps ? "}}" : "]}").repeat(levels);
                });
    }

    static boolean matches(JsonNode expected, Answer answer) {
        if (expected.isString()) {
            return !answer.isGood() && isError(expected.asString(), answer);
        }
        if (answer.isGood() == expected.has("CancellationReasons")) {
            return false;
        }
        for (var member : expected.properties()) {
            boolean same =
                    member.getKey().equals(ANY_ORDER)
                            ? isPermutation(member.getValue(), answer.body().path("Items"))
                            : isPart(member.getValue(), answer.body().path(member.getKey()));
            if (!same) {
                return false;
            }
        }
        return true;
    }

    private static boolean isError(String expected, Answer answer) {
        JsonNode body = answer.body();
        String message = body.path(body.has("message") ? "message" : "Message").asString("");
        if (!expected.startsWith("~")) {
            return expected.equals(answer.error() + ": " + message);
        }
        String[] parts = expected.substring(1).split(": ", 2);
        return parts[0].equals(answer.error()) && Pattern.compile(parts[1]).matcher(message).find();
    }

    private static boolean isPart(JsonNode expected, JsonNode found) {
        if (expected.isNull()) {
            return found.isMissingNode();
        }
        if (expected.isString() && expected.asString().startsWith("~")) {
            String text = found.isString() ? found.asString() : found.toString();
            return Pattern.compile(expected.asString().substring(1)).matcher(text).find();
        }
        if (expected.isObject()) {
            return expected.properties().stream()
                    .allMatch(member -> isPart(member.getValue(), found.path(member.getKey())));
        }
        if (expected.isNumber() && found.isNumber()) {
            return expected.asDouble() == found.asDouble();
        }
        return expected.equals(found);
    }

    private static boolean isPermutation(JsonNode expected, JsonNode found) {
        var left = new ArrayList<JsonNode>();
        found.forEach(left::add);
        for (JsonNode item : expected) {
            if (!left.remove(item)) {
                return false;
            }
        }
        return left.isEmpty();
    }
}
