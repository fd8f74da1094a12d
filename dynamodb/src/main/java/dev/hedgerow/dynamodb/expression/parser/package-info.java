/** The lexer and the recursive-descent parsers of DynamoDB's expressions. */
@NullMarked
package dev.hedgerow.dynamodb.expression.parser;

import org.jspecify.annotations.NullMarked;
