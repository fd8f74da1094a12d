package dev.hedgerow.cypher.apoc;

import static dev.hedgerow.cypher.function.Arguments.list;
import static dev.hedgerow.cypher.function.Arguments.optional;
import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.function.Arguments;
import dev.hedgerow.cypher.function.CallContext;
import dev.hedgerow.cypher.function.FunctionRegistry;
import dev.hedgerow.cypher.function.TextFunctions;
import dev.hedgerow.cypher.function.UnicodeConversions;
import java.text.Normalizer;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/** The functions {@code apoc.text}, after APOC's reference. */
final class ApocTextFunctions {
    private static final String NAME = "apoc.text";

    private ApocTextFunctions() {}

    static void register(FunctionRegistry registry) {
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

    private static void registerOthers(FunctionRegistry registry) {
        registry.add(
                "apoc.text.clean(input: STRING): STRING",
                "Only letters and digits, in lower case and without accents; `ü` becomes `ue`.",
                (c, a) -> clean(text(NAME, a[0]), c));
        registry.add(
                "apoc.text.slug(input: STRING, delimiter?: STRING): STRING",
                "With a delimiter, by default `-`, for each run of other characters than letters, digits and `_`.",
                (c, a) ->
                        c.patterns()
                                .replace(
                                        text(NAME, a[0]).strip(),
                                        "[^\\p{L}0-9_]+",
                                        Matcher.quoteReplacement(
                                                optional(String.class, NAME, a, 1, "-"))));
        registry.add(
                "apoc.text.split(input: STRING, pattern: STRING, limit?: INTEGER): LIST",
                "The parts between the matches, as Java's `String.split` gives them.",
                StringParts::split);
        registry.add(
                "apoc.create.uuid(): STRING",
                "Like `randomUUID`.",
                (c, _) -> TextFunctions.uuid(c.random().nextLong(), c.random().nextLong()));
    }

    private static String clean(String input, CallContext context) {
        String lower = UnicodeConversions.lower(input, context.budget());
        context.budget().admit(8L * lower.length());
        String spelled =
                lower.replace("ä", "ae").replace("ö", "oe").replace("ü", "ue").replace("ß", "ss");
        return context.patterns()
                .replace(
                        UnicodeConversions.normalized(
                                spelled, Normalizer.Form.NFD, context.budget()),
                        "[^\\p{L}\\p{N}]+",
                        "");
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
}
