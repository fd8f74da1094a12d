/** The built-in procedures: table-valued functions for {@code CALL}. */
@NullMarked
package dev.hedgerow.cypher.procedure;

import org.jspecify.annotations.NullMarked;
