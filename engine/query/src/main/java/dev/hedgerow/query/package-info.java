/**
 * The query service: admission control, the plan cache, optimistic commits of write statements, and
 * the releases that decide which commit readers see.
 *
 * <p>{@link dev.hedgerow.query.Queries} runs Cypher on any branch, commit or time. Without a
 * release, a branch is read at its newest commit. A pinned {@linkplain dev.hedgerow.query.Releases
 * release} keeps readers of a branch at one commit until the next promotion. {@link
 * dev.hedgerow.query.transaction} has the overview of transactions.
 *
 * <p>{@code QueryKeys} builds the keys of subspace 19: {@code ("release", graph, branch)} → {@code
 * (format, creation of the branch, actor, since, version, previous version if any)}, where a
 * version is {@code reason, commit}; {@code ("lock", graph)} → {@code (format, fence)} while the
 * materialization lock is free, else {@code (format, fence, holder, token, since, until)}. Times
 * are milliseconds since 1970. {@code ("kept", graph, branch, which)} only names a protection.
 */
@NullMarked
package dev.hedgerow.query;

import org.jspecify.annotations.NullMarked;
