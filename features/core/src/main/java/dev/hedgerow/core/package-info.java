/**
 * What all features of the server share: authorization, the resources of graphs, and routes without
 * an HTTP server. REST, MCP and Bolt call it.
 *
 * <p>{@link AccessTokens} finds the {@link Principal} of a request. Each handler first asks the
 * {@link Authorizer}, which alone gives access to graphs, and then calls the database. A write with
 * an idempotency key takes effect at most once: the graph layer guarantees this for rows, merges
 * and new branches, the operations layer for operations, and {@link IdempotentExecutor} for
 * everything else.
 *
 * <p>A resource, such as {@link BranchResource}, has the routes and handlers of one kind of object.
 * A {@link Route} pairs an endpoint of {@code api} with its handler. The handler gets the
 * authenticated {@link Call} and the request record, runs on a virtual thread and may block. It
 * returns the response record, or a {@link Reply} for a stream. An exception becomes a problem
 * document.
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
