/**
 * Graphs whose source is another graph, their <em>origin</em> (docs/internals/sources.md). The
 * snapshot is an export, and the log is the change feed, from a server or a publication.
 *
 * <ol>
 *   <li>Only a pull changes main. Each of its commits moves the checkpoint by compare-and-set, so a
 *       commit of the origin is applied once.
 *   <li>Readers see only states that the origin has had. Whatever takes several writes is staged on
 *       a temporary branch, and merged.
 *   <li>Whatever the feed cannot express, a snapshot repairs.
 *   <li>The origin is not trusted. Downloads are bounded and verified, and rows pass all
 *       constraints.
 * </ol>
 *
 * <p>{@code Clones} has the routes, {@code Pull}, {@code Push} and {@code PushReceiver} the
 * protocols, {@code Patch} the format of changes that they share, and {@code Clone} the stored row.
 */
@NullMarked
package dev.hedgerow.sources.clone;

import org.jspecify.annotations.NullMarked;
