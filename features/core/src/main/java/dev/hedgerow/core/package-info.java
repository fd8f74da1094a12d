/**
 * What all features of the server share: authorization, the resources of graphs, and routes without
 * an HTTP server. REST, MCP and Bolt call it.
 *
 * <p>{@link Core} builds the parts, and a {@link Feature} adds to them. Each subject has a package,
 * with a resource that has its routes and handlers. A handler first asks the authorizer of {@code
 * access}, and then calls the database. Other features use all these packages.
 *
 * <p>Keys of subspace 20:
 *
 * <pre>
 * 'access' / [32 B SHA-256 of the token]  (id, actor, tenant, right, issuer, created, expires or
 *                                         null, (graph…) or null, branch prefix or null)
 * 'token' / tenant / id                   (hash)
 * 'key' / id                              (secret, name, (table…), (action…), issuer, created,
 *                                         expires or null)
 * 'once' / tenant                         location of idempotency keys; results are (SHA-256 of the action, result)
 * </pre>
 */
@NullMarked
package dev.hedgerow.core;

import org.jspecify.annotations.NullMarked;
