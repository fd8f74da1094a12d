package dev.hedgerow.imports.column;

/** Why a column is text although its values look like numbers. */
public enum NumberDoubt {
    /** {@code 1.000} is one or a thousand, and no other value of the file shows which. */
    SEPARATOR,
    /** The values have different currencies, or only some have one. */
    CURRENCY
}
