package dev.hedgerow.cypher;

import java.util.Map;
import java.util.Optional;

/**
 * A query of a {@code .gq} file.
 *
 * @param types of its parameters, in the schema language
 * @param text the declaration alone, which begins at {@code line} and {@code column} of the file
 */
public record Declaration(
        String name,
        Map<String, String> types,
        Optional<String> description,
        boolean isUpdate,
        String text,
        int line,
        int column) {
    /** The text after as much white space as makes its positions those of the file. */
    public String placedText() {
        return "\n".repeat(line - 1) + " ".repeat(column - 1) + text;
    }
}
