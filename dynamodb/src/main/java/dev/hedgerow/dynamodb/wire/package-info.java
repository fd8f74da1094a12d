/**
 * Attribute values as JSON: a strict streaming parser and writer. Text that is not valid JSON is
 * refused at once. An invalid value is remembered with its position, because DynamoDB reports
 * unreadable requests before invalid ones.
 */
@NullMarked
package dev.hedgerow.dynamodb.wire;

import org.jspecify.annotations.NullMarked;
