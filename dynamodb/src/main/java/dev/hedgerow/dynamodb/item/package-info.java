/**
 * The storage of items: base rows, secondary index entries and stream records, and the accounting
 * of consumed capacity.
 */
@NullMarked
package dev.hedgerow.dynamodb.item;

import org.jspecify.annotations.NullMarked;
