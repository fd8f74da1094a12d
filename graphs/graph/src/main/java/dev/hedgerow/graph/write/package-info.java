/**
 * Mutations and the commits of Cypher statements, as writers of the {@linkplain
 * dev.hedgerow.graph.commit commit pipeline}.
 *
 * <p>The rows of a mutation are parsed ({@link RowValidator}), and applied in their order to a
 * {@link ChangeSet}. A statement has computed its changes already, so {@link StatementWriter} only
 * sorts them, and checks that their {@link Premises} still hold.
 */
@NullMarked
package dev.hedgerow.graph.write;

import org.jspecify.annotations.NullMarked;
