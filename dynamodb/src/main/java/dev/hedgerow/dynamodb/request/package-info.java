/** Parses and validates request parameters, in the order in which DynamoDB reports errors. */
@NullMarked
package dev.hedgerow.dynamodb.request;

import org.jspecify.annotations.NullMarked;
