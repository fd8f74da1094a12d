/**
 * The typed parameters of stored queries, and the rules that a query must obey to be stored. The
 * rows themselves are read by {@code review.GraphQueries}.
 */
@NullMarked
package dev.hedgerow.service.stored;

import org.jspecify.annotations.NullMarked;
