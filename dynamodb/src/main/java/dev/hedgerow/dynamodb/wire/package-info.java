/**
 * Attribute values as JSON (RFC 8259): a strict streaming parser and writer. Malformed JSON is
 * rejected at once. The error for an invalid value is deferred, because DynamoDB reports
 * serialization errors before validation errors.
 */
@NullMarked
package dev.hedgerow.dynamodb.wire;

import org.jspecify.annotations.NullMarked;
