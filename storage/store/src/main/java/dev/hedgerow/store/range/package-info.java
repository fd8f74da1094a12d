/**
 * Range partitioning: the catalog that assigns key ranges to Raft groups, and the participants of a
 * transaction.
 */
@NullMarked
package dev.hedgerow.store.range;

import org.jspecify.annotations.NullMarked;
