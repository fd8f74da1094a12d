/**
 * Runs reads and writes of items as transactions of the store, for a caller with its permissions.
 */
@NullMarked
package dev.hedgerow.dynamodb.access;

import org.jspecify.annotations.NullMarked;
