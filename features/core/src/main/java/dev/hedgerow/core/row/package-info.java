/** Rows without Cypher: mutations, loads, searches by value, and exports. */
@NullMarked
package dev.hedgerow.core.row;

import org.jspecify.annotations.NullMarked;
