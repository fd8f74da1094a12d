/**
 * The computed vectors of {@code @embed} in the columns of a typed graph. The store has them by the
 * hash of their text, and no row does. {@code VectorFill} puts them into a version, and {@code
 * ComputedVectors} keeps them apart from the values of rows.
 */
@NullMarked
package dev.hedgerow.columns.vector;

import org.jspecify.annotations.NullMarked;
