package dev.hedgerow.schema;

/** A field that readers of many rows can select. */
public sealed interface RowField {
    /** The value of a property. */
    record Value(Property property) implements RowField {}

    /**
     * The elements of a list, one after the other in the same column. For the properties of an open
     * graph, each name as a text and then its value as an object.
     */
    record Elements(Property property) implements RowField {}

    /** The values of the key as a list: a generated id, or no values, if the type has none. */
    record Key() implements RowField {}

    /** The single value of a key. */
    record OnlyKey() implements RowField {}

    /** The key of the source or target node of a relationship, as a list of values. */
    record End(boolean outgoing) implements RowField {}

    /** The single value of the key of the source or target node of a relationship. */
    record OnlyEnd(boolean outgoing) implements RowField {}
}
