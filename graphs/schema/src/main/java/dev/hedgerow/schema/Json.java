package dev.hedgerow.schema;

/**
 * A value of type Json in canonical text: members sorted by name, no spaces. So equal values are
 * equal records.
 */
public record Json(String text) {
    @Override
    public String toString() {
        return text;
    }
}
