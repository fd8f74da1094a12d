/** Profiles of columns: how values are written, which are null, and whether they repeat. */
@NullMarked
package dev.hedgerow.imports.column;

import org.jspecify.annotations.NullMarked;
