/** Builds columnar tables from stored rows, and migrates them to another schema. */
@NullMarked
package dev.hedgerow.columns.build;

import org.jspecify.annotations.NullMarked;
