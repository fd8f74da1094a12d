/** DynamoDB's error types, and the closed list of all messages, as us-east-1 words them. */
@NullMarked
package dev.hedgerow.dynamodb.error;

import org.jspecify.annotations.NullMarked;
