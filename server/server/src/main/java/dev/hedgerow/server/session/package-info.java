/**
 * Browser sessions. The console exchanges a credential for a separate token, half of which is an
 * HttpOnly cookie (RFC 6265). So neither a script nor another port of the host has a whole token.
 */
@NullMarked
package dev.hedgerow.server.session;

import org.jspecify.annotations.NullMarked;
