package dev.hedgerow.kernel;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import dev.hedgerow.kernel.regex.Translation;
import dev.hedgerow.kernel.regex.Translation.Caveat;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ObjIntConsumer;
import java.util.regex.PatternSyntaxException;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A user's regular expression, in the syntax of {@code java.util.regex}. RE2/J matches it in time
 * linear in the input (Cox, "Regular Expression Matching Can Be Simple And Fast", 2007). Immutable
 * and thread-safe.
 *
 * <p>The answer is Java's, or an {@link IllegalArgumentException} with the reason: for
 * backreferences, lookaround and other constructs that RE2 lacks, and for the few inputs on which
 * the engines would disagree. Each method reports its steps to a {@code work} callback, which can
 * throw to cancel it.
 */
public final class RegularExpression implements HeapSize {
    /** Characters of the longest pattern. */
    public static final int LENGTH_MAX = 8_192;

    private static final String OTHER_TERMINATORS = "\r\u0085\u2028\u2029";

    private final String source;
    private final Pattern pattern;
    private final long size;
    private final Set<Caveat> caveats;

    private RegularExpression(String source, Translation translation) {
        this.source = source;
        this.pattern = Pattern.compile(translation.text());
        this.size = translation.size();
        this.caveats = translation.caveats();
    }

    /** Compiles a pattern of at most 10,000 instructions. */
    public static RegularExpression of(String source, LongConsumer work) {
        return of(source, work, _ -> {});
    }

    /**
     * Compiles a pattern that the caller will keep.
     *
     * @param size gets the size of the program before it is built, and can throw to refuse it; in
     *     instructions, with the ranges of character classes counted by the memory they take
     */
    public static RegularExpression of(String source, LongConsumer work, LongConsumer size) {
        if (source.length() > LENGTH_MAX) {
            throw new IllegalArgumentException(
                    "it has more than %,d characters".formatted(LENGTH_MAX));
        }
        try {
            var _ = java.util.regex.Pattern.compile(source);
            var translation = new Translation(source, work);
            size.accept(translation.size() + translation.text().length() / 32);
            work.accept(translation.text().length() + 16 * translation.size());
            return new RegularExpression(source, translation);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(e.getDescription(), e);
        } catch (com.google.re2j.PatternSyntaxException e) {
            throw new IllegalArgumentException(e.getDescription(), e);
        } catch (StackOverflowError e) {
            throw new IllegalArgumentException("it is nested too deeply", e);
        }
    }

    @Override
    public long heapBytes() {
        return 1_000 + 100 * size + 4L * pattern.pattern().length();
    }

    /** Whether the whole text matches. */
    public boolean matches(String text, LongConsumer work) {
        checkEnd(Caveat.INNER_END, text);
        return run(matcher(text, work)::matches);
    }

    /**
     * Whether a part of the text matches. Unlike in Java, {@code $} does not match before a final
     * line terminator.
     */
    public boolean isFoundIn(String text, LongConsumer work) {
        return run(matcher(text, work)::find);
    }

    /**
     * Replaces all matches.
     *
     * @param replacement can have {@code $1} and <code>${name}</code>; a backslash escapes the next
     *     character
     * @param length gets the length of the result before it grows
     */
    public String replace(String text, String replacement, LongConsumer work, LongConsumer length) {
        var result = new StringBuilder();
        Consumer<String> append =
                part -> {
                    length.accept((long) result.length() + part.length());
                    result.append(part);
                };
        int end =
                each(
                        text,
                        work,
                        (match, from) -> {
                            result.append(text, from, match.start());
                            work.accept(replacement.length());
                            expand(replacement, match, append);
                        });
        return result.append(text, end, text.length()).toString();
    }

    /**
     * Finds all matches.
     *
     * @param matches gets the start and end of each group, the whole match first; -1 for a group
     *     that has not matched
     * @return the end of the last match; 0 without one
     */
    public int find(String text, LongConsumer work, Consumer<int[]> matches) {
        return each(
                text,
                work,
                (match, _) ->
                        matches.accept(
                                IntStream.rangeClosed(0, match.groupCount())
                                        .flatMap(i -> IntStream.of(match.start(i), match.end(i)))
                                        .toArray()));
    }

    /** Passes each match with the end of the one before it, and returns the end of the last. */
    private int each(String text, LongConsumer work, ObjIntConsumer<Matcher> action) {
        checkEnd(Caveat.END, text);
        checkEnd(Caveat.INNER_END, text);
        if (caveats.contains(Caveat.EMPTY_LOOP)) {
            throw new IllegalArgumentException(
                    "it repeats a part that can be empty; make that part match a character");
        }
        Matcher matcher = matcher(text, work);
        int end = 0;
        for (int from = 0; from <= text.length(); ) {
            int start = from;
            if (!run(() -> matcher.find(start))) {
                break;
            }
            action.accept(matcher, end);
            end = matcher.end();
            from =
                    end > matcher.start()
                            ? end
                            : end
                                    + (end < text.length()
                                            ? Character.charCount(text.codePointAt(end))
                                            : 1);
        }
        return end;
    }

    private void expand(String replacement, Matcher match, Consumer<String> result) {
        for (int i = 0; i < replacement.length(); ) {
            char next = replacement.charAt(i++);
            if (next != '$' && next != '\\') {
                result.accept(String.valueOf(next));
                continue;
            }
            if (i == replacement.length()) {
                throw new IllegalArgumentException(
                        "the replacement ends with an unescaped " + next);
            }
            if (next == '\\') {
                result.accept(String.valueOf(replacement.charAt(i++)));
                continue;
            }
            int group = replacement.charAt(i++) - '0';
            if (replacement.charAt(i - 1) == '{' && replacement.indexOf('}', i) > 0) {
                group =
                        pattern.namedGroups()
                                .getOrDefault(
                                        replacement.substring(i, replacement.indexOf('}', i)), -1);
                i = replacement.indexOf('}', i) + 1;
            } else if (group > 9) {
                group = -1;
            } else {
                // further digits belong to the number as long as that group exists
                while (group >= 0
                        && i < replacement.length()
                        && replacement.charAt(i) >= '0'
                        && replacement.charAt(i) <= '9'
                        && 10 * group + replacement.charAt(i) - '0' <= match.groupCount()) {
                    group = 10 * group + replacement.charAt(i++) - '0';
                }
            }
            if (group < 0 || group > match.groupCount()) {
                throw new IllegalArgumentException(
                        "the replacement names no group after a $; write \\$ for a literal dollar sign");
            }
            result.accept(Objects.requireNonNullElse(match.group(group), ""));
        }
    }

    private static boolean run(BooleanSupplier search) {
        try {
            return search.getAsBoolean();
        } catch (StackOverflowError e) {
            throw new IllegalArgumentException("it has too many optional parts", e);
        }
    }

    private void checkEnd(Caveat caveat, String text) {
        if (caveats.contains(caveat)
                && !text.isEmpty()
                && ("\n" + OTHER_TERMINATORS).indexOf(text.charAt(text.length() - 1)) >= 0) {
            throw new IllegalArgumentException(
                    "$ is ambiguous for a string that ends with a line break; write \\z");
        }
    }

    private Matcher matcher(String text, LongConsumer work) {
        if (caveats.contains(Caveat.ANCHORED_LOOP)) {
            throw new IllegalArgumentException(
                    "it counts repetitions of a group that has an anchor and can be empty; move the anchor out of the group");
        }
        if (caveats.contains(Caveat.LINES)
                && (text.isEmpty()
                        || text.endsWith("\n")
                        || text.chars().anyMatch(each -> OTHER_TERMINATORS.indexOf(each) >= 0))) {
            throw new IllegalArgumentException(
                    "with (?m), ^ and $ need lines that are separated by \\n, the last one not empty");
        }
        if (caveats.contains(Caveat.WORDS)
                && text.codePoints()
                        .anyMatch(each -> Character.getType(each) == Character.NON_SPACING_MARK)) {
            throw new IllegalArgumentException(
                    "\\b is not supported for a string with combining marks; normalize it");
        }
        work.accept(size);
        return pattern.matcher(new CountedText(text, size, work));
    }

    /** Reports the most work that a character can cause whenever one is read. */
    private record CountedText(String text, long size, LongConsumer work) implements CharSequence {
        @Override
        public int length() {
            return text.length();
        }

        @Override
        public char charAt(int index) {
            work.accept(size);
            return text.charAt(index);
        }

        @Override
        public CharSequence subSequence(int begin, int end) {
            return text.substring(begin, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof RegularExpression expression && source.equals(expression.source);
    }

    @Override
    public int hashCode() {
        return source.hashCode();
    }

    /** The pattern as it was written. */
    @Override
    public String toString() {
        return source;
    }
}
