/**
 * The parser for DynamoDB's subset of PartiQL. Conditions, paths and actions become the AST of
 * {@code expression}, so one evaluator serves both. Parameters are bound during parsing.
 */
@NullMarked
package dev.hedgerow.dynamodb.partiql;

import org.jspecify.annotations.NullMarked;
