package dev.hedgerow.cypher.function;

import static dev.hedgerow.cypher.function.Arguments.index;
import static dev.hedgerow.cypher.function.Arguments.text;

import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.ListValue;
import dev.hedgerow.cypher.value.TextSearch;
import java.text.Normalizer;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.function.IntPredicate;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;

/** Functions of texts. */
public final class TextFunctions {
    private TextFunctions() {}

    static void register(FunctionRegistry registry) {
        for (String name : new String[] {"toUpper", "upper"}) {
            registry.add(
                    name + "(input: STRING): STRING",
                    "The string in upper case.",
                    (context, a) ->
                            UnicodeConversions.upper(
                                    text("toUpper", a[0]), Locale.ROOT, context.budget()));
        }
        for (String name : new String[] {"toLower", "lower"}) {
            registry.add(
                    name + "(input: STRING): STRING",
                    "The string in lower case.",
                    (context, a) ->
                            UnicodeConversions.lower(text("toLower", a[0]), context.budget()));
        }
        for (String name : new String[] {"trim", "btrim"}) {
            registry.add(
                    name + "(input: STRING, characters?: STRING): STRING",
                    "Removes whitespace, or the given characters, at both ends.",
                    (context, a) -> trim(context.budget(), a, true, true));
        }
        for (String name : new String[] {"char_length", "character_length"}) {
            registry.add(
                    name + "(input: STRING): INTEGER",
                    "The number of code points.",
                    (_, a) -> length(text(name, a[0])));
        }
        registerEdits(registry);
        registry.add(
                "string.indexOf(input: STRING, search: STRING): INTEGER",
                "The position of the first occurrence, in code points from 0, or -1.",
                TextFunctions::indexOf);
        registry.add(
                "string.join(parts: LIST, separator: STRING): STRING",
                "Concatenates the strings, and skips nulls.",
                TextFunctions::join);
        registry.add(
                "string.regexReplace(input: STRING, pattern: STRING, replacement: STRING): STRING",
                "Replaces every match of a [regular expression](cypher.md#regular-expressions); `$1` is its first group.",
                (context, a) ->
                        context.patterns()
                                .replace(
                                        text("string.regexReplace", a[0]),
                                        text("string.regexReplace", a[1]),
                                        text("string.regexReplace", a[2])));
    }

    private static Object indexOf(CallContext context, @Nullable Object[] arguments) {
        String text = text("string.indexOf", arguments[0]);
        int at = find(text("string.indexOf", arguments[1]), context).applyAsInt(text, 0);
        return at < 0 ? -1L : (long) text.codePointCount(0, at);
    }

    /** Finds the first occurrence from an index on; the empty string occurs everywhere. */
    private static ToIntBiFunction<String, Integer> find(String search, CallContext context) {
        return search.isEmpty()
                ? (text, from) -> from <= text.length() ? from : -1
                : new TextSearch(search, context.budget())::find;
    }

    public static Object join(CallContext context, @Nullable Object[] arguments) {
        var joined = new StringJoiner(text("string.join", arguments[1]));
        for (Object part : Arguments.list("string.join", arguments[0])) {
            context.budget().step();
            if (part != null) {
                joined.add(text("string.join", part));
                context.budget().admit(joined.length());
            }
        }
        return joined.toString();
    }

    private static void registerEdits(FunctionRegistry registry) {
        registry.add(
                "ltrim(input: STRING, characters?: STRING): STRING",
                "Removes leading whitespace, or the given characters.",
                (context, a) -> trim(context.budget(), a, true, false));
        registry.add(
                "rtrim(input: STRING, characters?: STRING): STRING",
                "Removes trailing whitespace, or the given characters.",
                (context, a) -> trim(context.budget(), a, false, true));
        registry.add(
                "replace(input: STRING, search: STRING, replacement: STRING, limit?: INTEGER): STRING",
                "Replaces every occurrence, or the first few.",
                TextFunctions::replace);
        registry.add(
                "split(input: STRING, separator: STRING | LIST): LIST",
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
                "normalize(input: STRING, form?: NFC | NFD | NFKC | NFKD): STRING",
                "A Unicode normalization form; NFC by default.",
                (context, a) ->
                        UnicodeConversions.normalized(
                                text("normalize", a[0]),
                                a.length > 1
                                        ? Arguments.keyword(
                                                Normalizer.Form.class, "normalize", a[1])
                                        : Normalizer.Form.NFC,
                                context.budget()));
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

    public static String uuid(long high, long low) {
        return new UUID((high & ~0xF000L) | 0x4000L, (low & (-1L >>> 2)) | (1L << 63)).toString();
    }

    private static String trim(
            Budget budget, @Nullable Object[] arguments, boolean begin, boolean end) {
        String text = text("trim", arguments[0]);
        IntPredicate trimmed =
                arguments.length > 1
                        ? codePoints(text("trim", arguments[1]), budget)::get
                        : Character::isWhitespace;
        int from = 0;
        int to = text.length();
        while (begin && from < to && trimmed.test(text.codePointAt(from))) {
            budget.step();
            from += Character.charCount(text.codePointAt(from));
        }
        while (end && to > from && trimmed.test(text.codePointBefore(to))) {
            budget.step();
            to -= Character.charCount(text.codePointBefore(to));
        }
        return text.substring(from, to);
    }

    private static BitSet codePoints(String text, Budget budget) {
        var points = new BitSet();
        text.codePoints()
                .forEach(point -> {
                    budget.step();
                    points.set(point);
                });
        budget.step(points.size() >>> 11);
        return points;
    }

    private static Object replace(CallContext context, @Nullable Object[] arguments) {
        String text = text("replace", arguments[0]);
        String search = text("replace", arguments[1]);
        String replacement = text("replace", arguments[2]);
        int left = arguments.length > 3 ? index("replace", arguments[3]) : Integer.MAX_VALUE;
        long most =
                Math.min(left, text.length() / Math.max(1, search.length()) + 1L)
                                * replacement.length()
                        + text.length();
        context.budget().admit(most);
        ToIntBiFunction<String, Integer> finder = find(search, context);
        var replaced = new StringBuilder();
        int from = 0;
        for (int at = finder.applyAsInt(text, 0); at >= 0 && left > 0; left--) {
            replaced.append(text, from, at).append(replacement);
            from = at + search.length();
            int skipped =
                    !search.isEmpty()
                            ? 0
                            : from < text.length()
                                    ? Character.charCount(text.codePointAt(from))
                                    : 1;
            at = finder.applyAsInt(text, from + skipped);
        }
        return replaced.append(text, from, text.length()).toString();
    }

    private static @Nullable Object split(CallContext context, @Nullable Object[] arguments) {
        String text = text("split", arguments[0]);
        List<?> given =
                arguments[1] instanceof List<?> list ? list : List.of(text("split", arguments[1]));
        if (given.stream().anyMatch(Objects::isNull)) {
            return null;
        }
        List<String> separators = given.stream().map(each -> text("split", each)).toList();
        var parts = new ListValue();
        if (separators.contains("") && !text.isEmpty()) {
            text.codePoints()
                    .mapToObj(Character::toString)
                    .filter(each -> {
                        context.budget().step(separators.size());
                        return !separators.contains(each);
                    })
                    .forEach(each -> parts.append(each, context.budget()));
            return parts;
        }
        List<ToIntBiFunction<String, Integer>> finders =
                separators.stream().map(each -> find(each, context)).toList();
        // the next occurrence of each separator, so that no part of the text is searched twice
        int[] next =
                finders.stream()
                        .mapToInt(each -> {
                            context.budget().visit(text);
                            return text.isEmpty() ? -1 : each.applyAsInt(text, 0);
                        })
                        .toArray();
        for (int from = 0; ; ) {
            int first = -1;
            context.budget().step(next.length);
            for (int i = 0; i < next.length; i++) {
                next[i] =
                        next[i] >= 0 && next[i] < from
                                ? finders.get(i).applyAsInt(text, from)
                                : next[i];
                first = next[i] >= 0 && (first < 0 || next[i] < next[first]) ? i : first;
            }
            parts.append(
                    text.substring(from, first < 0 ? text.length() : next[first]),
                    context.budget());
            if (first < 0) {
                return parts;
            }
            from = next[first] + separators.get(first).length();
        }
    }

    private static Object substring(@Nullable Object[] arguments) {
        String text = text("substring", arguments[0]);
        int from = after(text, 0, index("substring", arguments[1]));
        int length = arguments.length > 2 ? index("substring", arguments[2]) : Integer.MAX_VALUE;
        return text.substring(from, after(text, from, length));
    }
}
