/** Tests of tokens, users, policies and the audit log on a whole node. */
@NullMarked
package dev.hedgerow.server.live.access;

import org.jspecify.annotations.NullMarked;
