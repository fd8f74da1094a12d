/**
 * The log of commits: one entry for each batch of transactions, written with its rows as one synced
 * batch.
 */
@NullMarked
package dev.hedgerow.store.log;

import org.jspecify.annotations.NullMarked;
