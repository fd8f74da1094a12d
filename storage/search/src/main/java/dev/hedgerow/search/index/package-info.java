/**
 * The state of one index: its shared segments, the versions that were searched last, and the
 * background work that flushes and merges segments.
 *
 * <p>Files are in {@code GRAPH/EPOCH-DEFINITION/SEGMENT}. They are derived, so any of them can be
 * deleted.
 */
@NullMarked
package dev.hedgerow.search.index;

import org.jspecify.annotations.NullMarked;
