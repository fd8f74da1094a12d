package dev.hedgerow.cli.query;

import java.util.Locale;

/** Formats of a query result. */
public enum ResultFormat {
    /** Aligned columns, for people. */
    TABLE,
    /**
     * Comma-separated values with a header; null is empty, and an empty text is {@code ""}. A text
     * that a spreadsheet would run gets an apostrophe.
     */
    CSV,
    /** CSV without those apostrophes, for programs. */
    RAW_CSV,
    /** A JSON object for each row. */
    JSONL,
    /** A Markdown table. */
    MARKDOWN;

    /** Whether the rows are printed while the server computes them. */
    public boolean isStreamed() {
        return this != TABLE;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
