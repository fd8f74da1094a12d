/** Starts the server of the DynamoDB API in a node: access keys, metrics and log messages. */
@NullMarked
package dev.hedgerow.server.dynamodb;

import org.jspecify.annotations.NullMarked;
