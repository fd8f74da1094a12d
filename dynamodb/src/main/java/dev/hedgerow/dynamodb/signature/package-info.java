/**
 * Verifies AWS Signature Version 4 in headers: the canonical request, the signing key and the clock
 * skew.
 */
@NullMarked
package dev.hedgerow.dynamodb.signature;

import org.jspecify.annotations.NullMarked;
