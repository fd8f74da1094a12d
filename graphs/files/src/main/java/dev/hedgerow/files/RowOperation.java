package dev.hedgerow.files;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/** The operation that an input row requests: insert, upsert, update, merge or delete. */
public enum RowOperation {
    /** Merge where the type has a key, insert where it has none; the row does not say. */
    DEFAULT,
    /** The node or relationship must not exist. */
    INSERT,
    /** Replaces the whole row, or creates it. */
    UPSERT,
    /** Changes the given properties and keeps the others, or creates the row. */
    MERGE,
    /** Changes the given properties; the node or relationship must exist. */
    UPDATE,
    /** Removes the node or relationship. */
    DELETE;

    /** Parses the lower-case word in the field {@code op}. {@code DEFAULT} has no word. */
    static Optional<RowOperation> parse(String word) {
        return Arrays.stream(values())
                .filter(rowOperation -> rowOperation != DEFAULT && rowOperation.word().equals(word))
                .findFirst();
    }

    /** The words that {@link #parse} accepts, for a message. */
    static String words() {
        return Arrays.stream(values())
                .filter(rowOperation -> rowOperation != DEFAULT)
                .map(RowOperation::word)
                .collect(Collectors.joining(", "));
    }

    /** The word in the field {@code op}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
