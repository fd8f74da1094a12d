/**
 * Expressions: one lexer, one grammar for conditions, updates and projections, one tree and one
 * evaluator.
 *
 * <p>{@link dev.hedgerow.dynamodb.expression.Expressions} parses a text and caches the tree, which
 * contains placeholders by name. {@link dev.hedgerow.dynamodb.expression.Placeholders} binds them
 * for a request, checks the rules that depend on their values, and finds unused ones. A bound tree
 * is evaluated against the item before the request. Legacy parameters become bound trees directly.
 */
@NullMarked
package dev.hedgerow.dynamodb.expression;

import org.jspecify.annotations.NullMarked;
