/**
 * The syntax tree of a query: immutable records without types and slots. Expressions are equal when
 * they have the same structure, whatever their positions are.
 */
@NullMarked
package dev.hedgerow.cypher.ast;

import org.jspecify.annotations.NullMarked;
