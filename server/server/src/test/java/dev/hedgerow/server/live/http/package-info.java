/** Tests of the HTTP server and its OpenAPI description on a whole server. */
@NullMarked
package dev.hedgerow.server.live.http;

import org.jspecify.annotations.NullMarked;
