package dev.hedgerow.dynamodb.expression.parser;

import dev.hedgerow.kernel.ValueMap;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/** The reserved words, in any case, that expressions cannot use as names. */
public final class ReservedWords {
    private static final Set<String> WORDS = load();

    private ReservedWords() {}

    private static Set<String> load() {
        try (InputStream in = ReservedWords.class.getResourceAsStream("reserved-words.txt")) {
            var text =
                    new String(
                            Objects.requireNonNull(in, "reserved-words.txt").readAllBytes(),
                            StandardCharsets.UTF_8);
            return ValueMap.setOf(text.lines().toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static boolean contains(String name) {
        return WORDS.contains(name.toUpperCase(Locale.ROOT));
    }

    public static int count() {
        return WORDS.size();
    }
}
