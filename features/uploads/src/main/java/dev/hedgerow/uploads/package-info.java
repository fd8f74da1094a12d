/**
 * Imports of files that the console uploads. The module {@code imports} makes the proposal, as for
 * {@code hedgerow import}. The rows for an existing graph go to a branch with a review.
 *
 * <p>The files of an import are in a directory below {@code uploads}, which the server empties when
 * it starts. The browser keeps its files too, and uploads them again to a server that does not have
 * them.
 */
@NullMarked
package dev.hedgerow.uploads;

import org.jspecify.annotations.NullMarked;
