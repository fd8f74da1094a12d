package dev.hedgerow.cypher;

/** Texts of a property by their codes. Two codes never have the same text. */
public interface TextCodes {
    /** All codes are below it. */
    int size();

    String text(int code);
}
