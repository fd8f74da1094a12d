/** Starts the DynamoDB API: access keys, metrics and log messages. */
@NullMarked
package dev.hedgerow.server.dynamodb;

import org.jspecify.annotations.NullMarked;
