/** Answers the operations of the API. */
@NullMarked
package dev.hedgerow.dynamodb.operation;

import org.jspecify.annotations.NullMarked;
