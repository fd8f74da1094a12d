/**
 * Exact k-nearest-neighbour search in vector indexes, by a brute-force scan of the index or of one
 * partition.
 */
@NullMarked
package dev.hedgerow.dynamodb.vector;

import org.jspecify.annotations.NullMarked;
