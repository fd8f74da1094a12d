/**
 * Who a caller is, and what it may do. {@link AccessTokens} finds the {@link Principal} of a
 * request, and the {@link Authorizer} alone gives access to graphs. The {@link AuditLog} records
 * both changes and refusals.
 */
@NullMarked
package dev.hedgerow.core.access;

import org.jspecify.annotations.NullMarked;
