/**
 * Bulk loads of graphs. Rows are sorted externally and validated by merge joins with the stored
 * rows, so that memory does not depend on their number.
 */
@NullMarked
package dev.hedgerow.graph.load;

import org.jspecify.annotations.NullMarked;
