/**
 * HTTP and JSON below the client: requests, problem documents, event streams and long-running
 * calls.
 */
@NullMarked
package dev.hedgerow.client.http;

import org.jspecify.annotations.NullMarked;
