/**
 * Keeps types of a graph equal to the tables of another database (docs/internals/sources.md).
 *
 * <p>{@code Rebuild} loads a snapshot on a branch, checks it and merges it. For a followed source,
 * the {@code Follower} of its <em>feed</em>, which all graphs of one database share, then commits
 * whole transactions of the log. Whatever the log cannot express raises the source's
 * <em>demand</em>, and the {@code Sensor} starts another rebuild. A change of a table that a query
 * reads leaves a mark ({@code StaleQueries}), and a {@code QueryRefresh} runs that query again.
 *
 * <ol>
 *   <li>The checkpoint is written in the transaction of the commit on main, by compare-and-set. So
 *       each transaction of the source is applied exactly once, however many servers believe that
 *       they follow.
 *   <li>The log is released only up to the smallest stored checkpoint of its feed. A source that
 *       holds back too much of it gives up its position ({@code Retention}).
 *   <li>A graph takes a transaction only after the log has proven that it continues the graph's
 *       history ({@code Continuity}).
 *   <li>A graph receives more than before only after a confirmation ({@code Selection}).
 *   <li>A source is stale while its demand is above the one with which its last snapshot began. No
 *       flag is ever cleared.
 * </ol>
 *
 * <p>{@code SourceRollout} gives graphs the source of a directory of migrations. {@code
 * SourceStore} has the stored format.
 */
@NullMarked
package dev.hedgerow.sources;

import org.jspecify.annotations.NullMarked;
