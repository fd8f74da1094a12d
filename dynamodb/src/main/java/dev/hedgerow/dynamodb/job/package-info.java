/** Background work on tables: index backfill, cleanup, TTL expiry, restores and statistics. */
@NullMarked
package dev.hedgerow.dynamodb.job;

import org.jspecify.annotations.NullMarked;
