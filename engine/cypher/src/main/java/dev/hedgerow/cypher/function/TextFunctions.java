package dev.hedgerow.cypher.function;

import static dev.hedgerow.cypher.function.Arguments.index;
import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.TextSearch;
import java.text.Normalizer;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Functions of texts. */
final class TextFunctions {
    private TextFunctions() {}

    static void register(FunctionLibrary.Registry registry) {
        for (String name : new String[] {"toUpper", "upper"}) {
            registry.add(
                    name + "(input: STRING): STRING",
                    "The string in upper case.",
                    (_, a) -> text("toUpper", a[0]).toUpperCase(Locale.ROOT));
        }
        for (String name : new String[] {"toLower", "lower"}) {
            registry.add(
                    name + "(input: STRING): STRING",
                    "The string in lower case.",
                    (_, a) -> text("toLower", a[0]).toLowerCase(Locale.ROOT));
        }
        for (String name : new String[] {"trim", "btrim"}) {
            registry.add(
                    name + "(input: STRING, characters?: STRING): STRING",
                    "Removes whitespace, or the given characters, at both ends.",
                    (_, a) -> trim(a, true, true));
        }
        for (String name : new String[] {"char_length", "character_length"}) {
            registry.add(
                    name + "(input: STRING): INTEGER",
                    "The number of code points.",
                    (_, a) -> length(text(name, a[0])));
        }
        registerEdits(registry);
    }

    private static void registerEdits(FunctionLibrary.Registry registry) {
        registry.add(
                "ltrim(input: STRING, characters?: STRING): STRING",
                "Removes leading whitespace, or the given characters.",
                (_, a) -> trim(a, true, false));
        registry.add(
                "rtrim(input: STRING, characters?: STRING): STRING",
                "Removes trailing whitespace, or the given characters.",
                (_, a) -> trim(a, false, true));
        registry.add(
                "replace(input: STRING, search: STRING, replacement: STRING): STRING",
                "Replaces every occurrence.",
                TextFunctions::replace);
        registry.add(
                "split(input: STRING, separator: STRING): LIST",
                "The parts between the separators.",
                TextFunctions::split);
        registry.add(
                "substring(input: STRING, start: INTEGER, length?: INTEGER): STRING",
                "The code points from a zero-based position.",
                (_, a) -> substring(a));
        registry.add(
                "left(input: STRING, length: INTEGER): STRING",
                "The first code points.",
                (_, a) -> {
                    String text = text("left", a[0]);
                    return text.substring(0, after(text, 0, index("left", a[1])));
                });
        registry.add(
                "right(input: STRING, length: INTEGER): STRING",
                "The last code points.",
                (_, a) -> {
                    String text = text("right", a[0]);
                    int skipped = text.codePointCount(0, text.length()) - index("right", a[1]);
                    return text.substring(after(text, 0, Math.max(0, skipped)));
                });
        registry.add(
                "normalize(input: STRING): STRING",
                "The Unicode normalization form NFC.",
                (_, a) -> Normalizer.normalize(text("normalize", a[0]), Normalizer.Form.NFC));
        registry.add(
                "randomUUID(): STRING",
                "A random UUID of version 4.",
                (context, _) -> uuid(context.random().nextLong(), context.random().nextLong()));
    }

    /** The place after some characters, of which some have two places. */
    private static int after(String text, int from, int characters) {
        return characters >= text.codePointCount(from, text.length())
                ? text.length()
                : text.offsetByCodePoints(from, characters);
    }

    private static Object length(String text) {
        return (long) text.codePointCount(0, text.length());
    }

    private static String uuid(long high, long low) {
        return new UUID((high & ~0xF000L) | 0x4000L, (low & (-1L >>> 2)) | (1L << 63)).toString();
    }

    private static String trim(@Nullable Object[] arguments, boolean begin, boolean end) {
        String text = text("trim", arguments[0]);
        String characters = arguments.length > 1 ? text("trim", arguments[1]) : "";
        int from = 0;
        int to = text.length();
        while (begin && from < to && isTrimmed(text.codePointAt(from), characters)) {
            from += Character.charCount(text.codePointAt(from));
        }
        while (end && to > from && isTrimmed(text.codePointBefore(to), characters)) {
            to -= Character.charCount(text.codePointBefore(to));
        }
        return text.substring(from, to);
    }

    private static boolean isTrimmed(int next, String characters) {
        return characters.isEmpty() ? Character.isWhitespace(next) : characters.indexOf(next) >= 0;
    }

    private static Object replace(CallContext context, @Nullable Object[] arguments) {
        String text = text("replace", arguments[0]);
        String search = text("replace", arguments[1]);
        String replacement = text("replace", arguments[2]);
        if (search.isEmpty()) {
            return text;
        }
        long most = (long) text.length() / search.length() * replacement.length() + text.length();
        context.budget().admit(most);
        var found = new TextSearch(search, context.budget());
        var replaced = new StringBuilder();
        int from = 0;
        for (int at = found.find(text, 0); at >= 0; at = found.find(text, from)) {
            replaced.append(text, from, at).append(replacement);
            from = at + search.length();
        }
        return from == 0 ? text : replaced.append(text, from, text.length()).toString();
    }

    private static Object split(CallContext context, @Nullable Object[] arguments) {
        String text = text("split", arguments[0]);
        String separator = text("split", arguments[1]);
        var parts = new ListValue();
        if (separator.isEmpty()) {
            text.codePoints()
                    .forEach(each -> parts.append(Character.toString(each), context.budget()));
        } else {
            var search = new TextSearch(separator, context.budget());
            int from = 0;
            for (int at = search.find(text, 0); at >= 0; at = search.find(text, from)) {
                parts.append(text.substring(from, at), context.budget());
                from = at + separator.length();
            }
            parts.append(text.substring(from), context.budget());
        }
        return parts;
    }

    private static Object substring(@Nullable Object[] arguments) {
        String text = text("substring", arguments[0]);
        int from = after(text, 0, index("substring", arguments[1]));
        int length = arguments.length > 2 ? index("substring", arguments[2]) : Integer.MAX_VALUE;
        return text.substring(from, after(text, from, length));
    }
}
