/**
 * Converts the ANTLR parse tree of Neo4j's Cypher 25 grammar into the AST. A construct without a
 * case here is rejected, so this package defines what the engine accepts.
 */
@NullMarked
package dev.hedgerow.cypher.parser;

import org.jspecify.annotations.NullMarked;
