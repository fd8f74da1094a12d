/** Background work on tables: backfill, cleanup, expiry, restores and statistics. */
@NullMarked
package dev.hedgerow.dynamodb.job;

import org.jspecify.annotations.NullMarked;
