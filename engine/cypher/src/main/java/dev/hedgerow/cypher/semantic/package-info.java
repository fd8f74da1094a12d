/**
 * Semantic analysis: name resolution, scopes, static type checks and the placement of aggregates.
 */
@NullMarked
package dev.hedgerow.cypher.semantic;

import org.jspecify.annotations.NullMarked;
