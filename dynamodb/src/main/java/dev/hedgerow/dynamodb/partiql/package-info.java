/**
 * PartiQL statements as DynamoDB supports them: one lexer and one grammar. Conditions, paths and
 * actions of the tree are those of {@code tables.expression}, so one evaluator serves both.
 * Parameters are already values in the tree.
 */
@NullMarked
package dev.hedgerow.dynamodb.partiql;

import org.jspecify.annotations.NullMarked;
