/** Gives queries access to the tables. */
@NullMarked
package dev.hedgerow.columns.read;

import org.jspecify.annotations.NullMarked;
