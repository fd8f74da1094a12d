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
 * 'access' / [32 B SHA-256 of the token]  the named fields of an AccessToken
 * 'token' / tenant / id                   (hash)
 * 'key' / id                              {secret, name, tables, actions, issuer, created, expires}
 * 'user' / tenant / name                  {id, name, issuer, groups, created, signedIn, disabled, notBefore}
 * 'policy-text' / tenant                  {version, text}
 * 'policy-rules' / tenant                 {digest, rules as JSON}
 * 'once' / tenant                         location of idempotency keys; results are (SHA-256 of the action, result)
 * </pre>
 *
 * <p>After a restore, the rows of tokens, keys and users have the flag {@code !suspended}.
 */
@NullMarked
package dev.hedgerow.core;

import org.jspecify.annotations.NullMarked;
