/**
 * The AWS JSON 1.0 protocol, independent of sockets: targets, content types, errors and
 * compression.
 */
@NullMarked
package dev.hedgerow.dynamodb.protocol;

import org.jspecify.annotations.NullMarked;
