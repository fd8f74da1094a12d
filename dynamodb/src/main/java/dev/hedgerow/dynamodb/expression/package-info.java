/**
 * DynamoDB's expression language (Developer Guide, "Using expressions"). Conditions, updates and
 * projections share one lexer, one AST and one evaluator.
 *
 * <p>{@link dev.hedgerow.dynamodb.expression.Expressions} parses an expression and caches the AST,
 * which contains placeholders by name. {@link dev.hedgerow.dynamodb.expression.Placeholders} binds
 * them for a request, checks the rules that depend on their values, and finds unused ones. A bound
 * tree is evaluated against the item before the request. Legacy parameters become bound trees
 * directly.
 */
@NullMarked
package dev.hedgerow.dynamodb.expression;

import org.jspecify.annotations.NullMarked;
