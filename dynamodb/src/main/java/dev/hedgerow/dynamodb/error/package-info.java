/**
 * Errors of the API: DynamoDB's error types, and a closed list of all messages. The messages are
 * those of us-east-1.
 */
@NullMarked
package dev.hedgerow.dynamodb.error;

import org.jspecify.annotations.NullMarked;
