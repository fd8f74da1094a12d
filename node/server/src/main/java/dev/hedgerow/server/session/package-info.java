/**
 * Browser sessions. The console exchanges an access token or a one-time code for an HttpOnly cookie
 * (RFC 6265), so that the token is in no script and no browser storage.
 */
@NullMarked
package dev.hedgerow.server.session;

import org.jspecify.annotations.NullMarked;
