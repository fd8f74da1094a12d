/**
 * Users, their sign-in with a password or an identity provider, the policy, and the reading of the
 * audit log.
 *
 * <p>All of it runs in the control cell and only writes rows: a credential becomes a session of
 * {@code AccessTokens}, and {@code Authorizer} decides (docs/internals/access.md).
 */
@NullMarked
package dev.hedgerow.access;

import org.jspecify.annotations.NullMarked;
