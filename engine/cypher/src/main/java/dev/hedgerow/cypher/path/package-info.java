/**
 * The path operators: variable-length expansion by depth-first search, and shortest paths by
 * breadth-first search.
 */
@NullMarked
package dev.hedgerow.cypher.path;

import org.jspecify.annotations.NullMarked;
