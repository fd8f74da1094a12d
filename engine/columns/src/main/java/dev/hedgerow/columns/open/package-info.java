/**
 * Open graphs in columns.
 *
 * <p>All nodes are in one {@link dev.hedgerow.columns.open.OpenTable}, and all relationships in
 * another. The number of an entity is its row, so a change of labels moves nothing. Rows are
 * clustered: a frequent label fills its own chunks, and the others share some. A scan skips chunks
 * by the label sets that they have.
 *
 * <p>Each property name has a sparse column, whose chunks choose their encoding. After a limit,
 * further names share a column of maps, as the paths of ClickHouse's JSON type do. The first
 * relationship types have their own adjacency lists, and the rest share one pair. So a version's
 * size and the cost of deriving the next one hardly depend on the number of names.
 */
@NullMarked
package dev.hedgerow.columns.open;

import org.jspecify.annotations.NullMarked;
