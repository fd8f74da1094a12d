/**
 * Daily usage of graphs. Each server counts in memory, and adds its counts to the store of its cell
 * once a minute. The rows stay there when a graph moves or is deleted, so a report asks all cells.
 *
 * <p>In subspace 20:
 *
 * <pre>
 * ("usage", day, tenant, graph)    (requests, nanoseconds, rows, bytes)
 * ("usage-sampled")                (the last day on which all sizes were recorded)
 * </pre>
 */
@NullMarked
package dev.hedgerow.core.usage;

import org.jspecify.annotations.NullMarked;
