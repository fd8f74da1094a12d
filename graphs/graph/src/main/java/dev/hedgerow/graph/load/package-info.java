/**
 * Large loads: rows are sorted on disk and checked in the order of their keys, so that memory does
 * not depend on their number.
 */
@NullMarked
package dev.hedgerow.graph.load;

import org.jspecify.annotations.NullMarked;
