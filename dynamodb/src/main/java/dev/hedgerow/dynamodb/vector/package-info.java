/** Searches in vector indexes. A search is exact: it compares with every vector in its range. */
@NullMarked
package dev.hedgerow.dynamodb.vector;

import org.jspecify.annotations.NullMarked;
