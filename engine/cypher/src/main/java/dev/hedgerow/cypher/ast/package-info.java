/**
 * The abstract syntax tree: immutable records without types or slots. Expressions are compared
 * structurally, ignoring source positions.
 */
@NullMarked
package dev.hedgerow.cypher.ast;

import org.jspecify.annotations.NullMarked;
