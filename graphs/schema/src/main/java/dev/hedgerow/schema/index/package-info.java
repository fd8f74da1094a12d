/** The full-text and vector indexes that a schema declares. */
@NullMarked
package dev.hedgerow.schema.index;

import org.jspecify.annotations.NullMarked;
