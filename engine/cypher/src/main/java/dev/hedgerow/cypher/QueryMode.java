package dev.hedgerow.cypher;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Whether a query returns its result, its plan ({@code EXPLAIN}) or its measured plan ({@code
 * PROFILE}). The first word of its text decides.
 */
enum QueryMode {
    /** Its result. */
    RUN,
    /** Its plan; it does not run. */
    EXPLAIN,
    /**
     * Its plan, with the rows and the time of each step. It runs, also when it changes the graph.
     */
    PROFILE;

    private static final Pattern PREFIX =
            Pattern.compile("\\A\\s*(explain|profile)\\b", Pattern.CASE_INSENSITIVE);

    /** A query text without the word for its mode, at its old place. */
    record Text(QueryMode mode, String query) {}

    static Text of(String text) {
        Matcher prefix = PREFIX.matcher(text);
        if (!prefix.find()) {
            return new Text(RUN, text);
        }
        String spaces = " ".repeat(prefix.end() - prefix.start(1));
        return new Text(
                valueOf(prefix.group(1).toUpperCase(Locale.ROOT)),
                text.substring(0, prefix.start(1)) + spaces + text.substring(prefix.end()));
    }
}
