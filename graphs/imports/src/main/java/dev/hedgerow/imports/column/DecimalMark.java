package dev.hedgerow.imports.column;

/** What separates the whole part of a number from its fraction. */
public enum DecimalMark {
    POINT,
    COMMA
}
