package dev.hedgerow.cypher.function;

import static dev.hedgerow.cypher.function.Arguments.list;
import static dev.hedgerow.cypher.function.Arguments.optional;
import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.value.Budget;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The functions {@code apoc.text}, after APOC's reference. */
final class ApocTextFunctions {
    private static final String NAME = "apoc.text";

    private ApocTextFunctions() {}

    static void register(FunctionLibrary.Registry registry) {
        registry.add(
                "apoc.text.join(parts: LIST, separator: STRING): STRING",
                "Concatenates the strings; null becomes `null`.",
                (c, a) ->
                        TextFunctions.join(
                                c,
                                new Object[] {
                                    list(NAME, a[0]).stream()
                                            .map(each -> each == null ? "null" : text(NAME, each))
                                            .toList(),
                                    a[1]
                                }));
        for (String name : List.of("replace", "regreplace")) {
            registry.add(
                    "apoc.text."
                            + name
                            + "(input: STRING, pattern: STRING, replacement: STRING): STRING",
                    "Like `string.regexReplace`.",
                    (c, a) ->
                            c.patterns()
                                    .replace(text(NAME, a[0]), text(NAME, a[1]), text(NAME, a[2])));
        }
        registry.add(
                "apoc.text.capitalize(input: STRING): STRING",
                "With the first letter in upper case.",
                (_, a) -> withFirst(text(NAME, a[0]), Character::toUpperCase));
        registry.add(
                "apoc.text.decapitalize(input: STRING): STRING",
                "With the first letter in lower case.",
                (_, a) -> withFirst(text(NAME, a[0]), Character::toLowerCase));
        registry.add(
                "apoc.text.lpad(input: STRING, length: INTEGER, padding?: STRING): STRING",
                "Pads at the left, by default with spaces.",
                (c, a) -> padding(a, c) + a[0]);
        registry.add(
                "apoc.text.rpad(input: STRING, length: INTEGER, padding?: STRING): STRING",
                "Pads at the right.",
                (c, a) -> a[0] + padding(a, c));
        registerOthers(registry);
    }

    private static void registerOthers(FunctionLibrary.Registry registry) {
        for (String name : List.of("distance", "levenshteinDistance")) {
            registry.add(
                    "apoc.text." + name + "(a: STRING, b: STRING): INTEGER",
                    "The Levenshtein distance.",
                    (c, a) -> distance(text(NAME, a[0]), text(NAME, a[1]), c.budget()));
        }
        registry.add(
                "apoc.text.levenshteinSimilarity(a: STRING, b: STRING): FLOAT",
                "1 minus the distance divided by the greater length.",
                (c, a) -> {
                    long longer =
                            Math.max(
                                    1,
                                    Math.max(text(NAME, a[0]).length(), text(NAME, a[1]).length()));
                    return (longer - distance(text(NAME, a[0]), text(NAME, a[1]), c.budget()))
                            / (double) longer;
                });
        registry.add(
                "apoc.create.uuid(): STRING",
                "Like `randomUUID`.",
                (c, _) -> TextFunctions.uuid(c.random().nextLong(), c.random().nextLong()));
    }

    private static String withFirst(String text, IntUnaryOperator mapping) {
        return text.isEmpty()
                ? text
                : Character.toString(mapping.applyAsInt(text.codePointAt(0)))
                        + text.substring(text.offsetByCodePoints(0, 1));
    }

    private static String padding(@Nullable Object[] arguments, CallContext context) {
        int missing =
                Math.max(
                        0, Arguments.index(NAME, arguments[1]) - text(NAME, arguments[0]).length());
        String padding = optional(String.class, NAME, arguments, 2, " ");
        if (padding.isEmpty()) {
            throw Arguments.refusalValue("Padding", padding);
        }
        context.budget().admit(2L * missing);
        return Character.toString(padding.codePointAt(0)).repeat(missing);
    }

    /** Wagner and Fischer (JACM 1974), with one row. */
    private static long distance(String from, String to, Budget budget) {
        budget.admit(4L * to.length());
        int[] row = IntStream.rangeClosed(0, to.length()).toArray();
        for (int i = 0; i < from.length(); i++) {
            budget.step(1 + (to.length() >>> 2));
            int diagonal = row[0]++;
            for (int j = 1; j < row.length; j++) {
                int replaced = diagonal + (from.charAt(i) == to.charAt(j - 1) ? 0 : 1);
                diagonal = row[j];
                row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
            }
        }
        return row[to.length()];
    }
}
