package dev.hedgerow.imports.column;

/** Why a column is text although its values look like numbers. */
public enum NumberDoubt {
    /**
     * {@code 1.000} is one or a thousand, {@code 2,2} a number or a list, and nothing in the file
     * shows which.
     */
    SEPARATOR,
    /** The values have different currencies, or only some have one. */
    CURRENCY
}
