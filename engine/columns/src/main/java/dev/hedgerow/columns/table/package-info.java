/**
 * Nodes and relationships of one type in columns, with the index of keys and the lists of
 * neighbours.
 */
@NullMarked
package dev.hedgerow.columns.table;

import org.jspecify.annotations.NullMarked;
