/**
 * The tables of an open graph, whose rows name nodes by a key and not by their ids.
 *
 * <p>{@link TableLoad} reads them. {@link NodeJoin} and {@link RelationshipJoin} turn keys into
 * ids, by the {@link KeyJoin} that imports also use, and {@link JoinedRows} has the resulting
 * records. A first load uses {@link HashKeyJoin} while it has memory.
 */
@NullMarked
package dev.hedgerow.graph.load.tables;

import org.jspecify.annotations.NullMarked;
