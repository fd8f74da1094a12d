/** The functions of the language that compute one value from others, without aggregates. */
@NullMarked
package dev.hedgerow.cypher.function;

import org.jspecify.annotations.NullMarked;
