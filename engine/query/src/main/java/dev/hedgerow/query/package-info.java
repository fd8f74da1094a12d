/**
 * The query service: admission control, the plan cache, optimistic commits of write statements, and
 * the releases that decide which commit readers see.
 *
 * <p>{@link dev.hedgerow.query.Queries} runs Cypher on any branch, commit or time. Without a
 * release, a branch is read at its newest commit. A pinned {@linkplain dev.hedgerow.query.Releases
 * release} keeps readers of a branch at one commit until the next promotion. {@link
 * dev.hedgerow.query.transaction} has the overview of transactions.
 *
 * <p>{@code QueryKeys} builds the keys of subspace 19: {@code ("release", graph, branch)} →
 * {branchCreated, actor, since, commit, reason, previousCommit, previousReason}; {@code ("lock",
 * graph)} → {fence}, and {holder, token, since, until} while the materialization lock is held.
 * Times are milliseconds since 1970. {@code ("kept", graph, branch, which)} only names a
 * protection.
 */
@NullMarked
package dev.hedgerow.query;

import org.jspecify.annotations.NullMarked;
