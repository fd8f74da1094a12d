/** Comparison, order, arithmetic and text forms of values, with the rules of openCypher. */
@NullMarked
package dev.hedgerow.cypher.value;

import org.jspecify.annotations.NullMarked;
