/**
 * What a server builds on: the {@link dev.hedgerow.database.host.Engine} of a database,
 * transactions that ask an {@link dev.hedgerow.database.host.Access}, the {@link
 * dev.hedgerow.database.host.GraphPart}s of features, and the durable operations that migrate,
 * compact, delete and erase graphs (docs/internals/store.md and docs/internals/server.md). The
 * package is internal: the public API reaches it through {@link
 * dev.hedgerow.database.host.Program}. {@link dev.hedgerow.database.host.CheckedTransaction} has
 * the overview of what transactions check.
 *
 * <pre>
 * subspace 20
 * ("part", name)                  a part that some process has had
 * ("replaced", graph, earlier)    a graph that a restore in place has replaced
 * ("copy", graph, kind, when)     a fork, dump or export, for the reports of erasures
 * ("backup", commit, place)       a backup of the store
 * subspace 21
 * ("identity")                    (instance, volume, incarnation) of the store's creator
 * </pre>
 */
@NullMarked
package dev.hedgerow.database.host;

import org.jspecify.annotations.NullMarked;
