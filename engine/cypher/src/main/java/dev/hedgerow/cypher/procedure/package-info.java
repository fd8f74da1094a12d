/** Procedures: named sources of rows for {@code CALL}. */
@NullMarked
package dev.hedgerow.cypher.procedure;

import org.jspecify.annotations.NullMarked;
