/**
 * The Cypher engine: parser, semantic analysis, planner and vectorized execution.
 *
 * <p>{@link dev.hedgerow.cypher.Cypher} prepares a query once, to run it many times. The graph is
 * behind the interface {@link dev.hedgerow.cypher.GraphData}, so the module knows neither the store
 * nor the data layout. The semantics are those of openCypher (Francis et al., "Cypher: An Evolving
 * Query Language for Property Graphs", SIGMOD 2018), whose Technology Compatibility Kit runs in the
 * tests.
 */
@NullMarked
package dev.hedgerow.cypher;

import org.jspecify.annotations.NullMarked;
