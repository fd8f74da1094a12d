/**
 * Converts the parse tree of the Cypher 25 grammar into the syntax tree of {@code ast}. A construct
 * without a case here is refused, so this package is the list of what the engine accepts.
 */
@NullMarked
package dev.hedgerow.cypher.parser;

import org.jspecify.annotations.NullMarked;
