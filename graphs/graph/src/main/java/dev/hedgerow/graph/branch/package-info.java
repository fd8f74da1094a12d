/**
 * The life cycle of branches: creation at a fork point, the commit log, and the protection of their
 * history from garbage collection.
 */
@NullMarked
package dev.hedgerow.graph.branch;

import org.jspecify.annotations.NullMarked;
