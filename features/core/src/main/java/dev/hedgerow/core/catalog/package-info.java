/** Graphs as a whole: their creation, names, schemas, settings and storage. */
@NullMarked
package dev.hedgerow.core.catalog;

import org.jspecify.annotations.NullMarked;
