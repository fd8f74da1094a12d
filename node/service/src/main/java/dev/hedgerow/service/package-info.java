/**
 * The application layer: all use cases, behind one authorization check. REST, MCP and the DynamoDB
 * API call it.
 *
 * <p>{@link AccessTokens} finds the {@link Principal} of a request. Each use case first asks the
 * {@link Authorizer}, which alone gives access to graphs, and then calls the layers below. A write
 * with an idempotency key takes effect at most once: the graph layer guarantees this for rows,
 * merges and new branches, the operations layer for operations, and {@link IdempotentExecutor} for
 * everything else. This module knows no transport.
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
package dev.hedgerow.service;

import dev.hedgerow.service.access.Authorizer;
import dev.hedgerow.service.access.IdempotentExecutor;
import org.jspecify.annotations.NullMarked;
