package dev.hedgerow.search;

import java.util.List;

/**
 * What a text search looks for.
 *
 * @param properties where it looks, unless the text names a property
 * @param analyzer for the text, usually that of the index
 */
public record TextQuery(String text, Syntax syntax, List<String> properties, String analyzer) {
    public TextQuery {
        properties = List.copyOf(properties);
    }

    /** How the text is read. */
    public sealed interface Syntax {}

    /** Lucene's classic query syntax, as in Neo4j. */
    public record Lucene() implements Syntax {}

    /**
     * Plain words, in which no character has a meaning.
     *
     * @param needsAll whether a match has all of them, or any
     * @param maxEdits the Levenshtein distance within which a word matches, from 0 to 2. Each edit
     *     halves its score, and only the best spelling counts.
     */
    public record Words(boolean needsAll, int maxEdits) implements Syntax {}

    /** A text that is no valid query, or too large. The message says why. */
    public static final class Invalid extends RuntimeException {
        private static final long serialVersionUID = 1;

        public Invalid(String message) {
            super(message, null, false, false);
        }
    }
}
