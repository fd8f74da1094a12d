/**
 * The computed vectors in the columns of a graph. The store has them by the hash of their text, and
 * no row does. {@code VectorFill} puts them into a version, and {@code ComputedVectors} keeps them
 * apart from the values of typed rows. An open graph has them in columns of their own, which only
 * its indexes read.
 */
@NullMarked
package dev.hedgerow.columns.vector;

import org.jspecify.annotations.NullMarked;
