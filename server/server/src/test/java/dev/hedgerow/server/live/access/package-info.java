/** Tests of tokens, users, policies and the audit log on a whole server. */
@NullMarked
package dev.hedgerow.server.live.access;

import org.jspecify.annotations.NullMarked;
