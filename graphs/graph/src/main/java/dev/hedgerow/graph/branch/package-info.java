/** Branches, their retention and their history. */
@NullMarked
package dev.hedgerow.graph.branch;

import org.jspecify.annotations.NullMarked;
