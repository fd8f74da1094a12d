/**
 * The joins other than plain expansion: relationships between two known nodes, intersection of
 * adjacency lists for cycles, and the hash join.
 */
@NullMarked
package dev.hedgerow.cypher.join;

import org.jspecify.annotations.NullMarked;
