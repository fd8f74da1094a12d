/** Tests of the HTTP server and its OpenAPI description on a whole node. */
@NullMarked
package dev.hedgerow.server.live.http;

import org.jspecify.annotations.NullMarked;
