/**
 * Small commits: rows are parsed, applied to a change set, checked as a whole and written in one
 * transaction.
 */
@NullMarked
package dev.hedgerow.graph.write;

import org.jspecify.annotations.NullMarked;
