/**
 * The handlers of the API's operations, as the Amazon DynamoDB API Reference (2012-08-10) specifies
 * them.
 */
@NullMarked
package dev.hedgerow.dynamodb.operation;

import org.jspecify.annotations.NullMarked;
