/**
 * Sessions of browsers. The console exchanges an access token or a one-time code for a cookie, so
 * that no script and no file of the browser has the token.
 */
@NullMarked
package dev.hedgerow.server.session;

import org.jspecify.annotations.NullMarked;
