/** Executes item reads and writes as store transactions, under the caller's permissions. */
@NullMarked
package dev.hedgerow.dynamodb.access;

import org.jspecify.annotations.NullMarked;
