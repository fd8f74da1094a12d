package dev.hedgerow.columns.reference;

import java.util.Map;

/** A query whose rows can be compared. */
interface GeneratedQuery {
    String text();

    /** The names and types of the result's columns. */
    Map<String, GeneratedType> columns();

    /** Whether the order of the rows is certain. */
    boolean isOrdered();
}
