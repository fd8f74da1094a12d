/**
 * Cypher and search for a caller: parameters, results, transactions over HTTP, and the names of
 * databases for Neo4j's drivers.
 */
@NullMarked
package dev.hedgerow.core.cypher;

import org.jspecify.annotations.NullMarked;
