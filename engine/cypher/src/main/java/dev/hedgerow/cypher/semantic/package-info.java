/**
 * Checks a query before it runs: names, types as far as they are known, and places of aggregates.
 */
@NullMarked
package dev.hedgerow.cypher.semantic;

import org.jspecify.annotations.NullMarked;
