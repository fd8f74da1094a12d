package dev.hedgerow.graph.erase;

import dev.hedgerow.store.Tuple;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds values in texts as whole words, in any case. */
final class Words {
    /**
     * A shorter value, such as {@code 1}, is a word of too many texts that have nothing to do with
     * it.
     */
    private static final int LENGTH_MIN = 4;

    private static final Pattern SPACES = Pattern.compile("\\s+");

    /** The values by their plain forms. */
    private final Map<String, String> words = new LinkedHashMap<>();

    void add(String value) {
        if (value.length() >= LENGTH_MIN && !plain(value).isBlank()) {
            words.putIfAbsent(plain(value), value);
        }
    }

    int size() {
        return words.size();
    }

    Stream<String> in(String text) {
        String plain = plain(text);
        return words.entrySet().stream()
                .filter(word -> hasWord(plain, word.getKey()) || isCut(plain, word.getKey()))
                .map(Map.Entry::getValue);
    }

    /** The strings in a value, at any depth. */
    static Stream<String> strings(@Nullable Object value) {
        return switch (value) {
            case String text -> Stream.of(text);
            case Tuple tuple -> strings(tuple.elements());
            case Map<?, ?> map -> strings(map.values());
            case Collection<?> all -> all.stream().flatMap(Words::strings);
            case null, default -> Stream.empty();
        };
    }

    /** Without case, line breaks and the escapes of a literal. */
    private static String plain(String text) {
        return SPACES.matcher(text.toLowerCase(Locale.ROOT).replace("\\", "")).replaceAll(" ");
    }

    /** A default message is cut, perhaps within a name. */
    private static boolean isCut(String text, String word) {
        return text.endsWith("…")
                && IntStream.range(LENGTH_MIN, word.length())
                        .anyMatch(length ->
                                text.regionMatches(text.length() - 1 - length, word, 0, length));
    }

    static boolean hasWord(String text, String word) {
        for (int at = text.indexOf(word); at >= 0; at = text.indexOf(word, at + 1)) {
            if (!isWordCharacter(text, at - 1) && !isWordCharacter(text, at + word.length())) {
                return true;
            }
        }
        return false;
    }

    private static boolean isWordCharacter(String text, int index) {
        return index >= 0
                && index < text.length()
                && Character.isLetterOrDigit(text.charAt(index))
                && !isWithoutSpaces(text.charAt(index));
    }

    /** Chinese and Japanese do not separate words. */
    private static boolean isWithoutSpaces(char letter) {
        return Character.isIdeographic(letter)
                || Character.UnicodeScript.of(letter) == Character.UnicodeScript.HIRAGANA;
    }
}
