package dev.hedgerow.schema.value;

/** The result of parsing one raw value. */
sealed interface ParseResult {
    record Good(Object value) implements ParseResult {}

    /**
     * A value of another type.
     *
     * @param expected such as {@code a string}
     */
    record Mismatch(String expected, String fix) implements ParseResult {}

    /**
     * @param problem follows the value in the message, such as {@code is not a date}
     */
    record Bad(String problem, String fix) implements ParseResult {
        Bad(String problem) {
            this(problem, "");
        }
    }
}
