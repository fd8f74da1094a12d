/**
 * Executes Cypher on one version of a graph.
 *
 * <p>{@link dev.hedgerow.cypher.Cypher} reads a query once and runs it often. The graph is behind
 * the interface {@link dev.hedgerow.cypher.GraphData}, so the module knows neither the store nor
 * the format of the data. The semantics are those of the openCypher test suite, which runs in the
 * tests.
 */
@NullMarked
package dev.hedgerow.cypher;

import org.jspecify.annotations.NullMarked;
