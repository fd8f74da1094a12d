/** The built-in functions: scalar functions, and the accumulators of aggregates. */
@NullMarked
package dev.hedgerow.cypher.function;

import org.jspecify.annotations.NullMarked;
