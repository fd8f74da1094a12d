/** Grammars of the expressions of the DynamoDB API. */
@NullMarked
package dev.hedgerow.dynamodb.expression.parser;

import org.jspecify.annotations.NullMarked;
