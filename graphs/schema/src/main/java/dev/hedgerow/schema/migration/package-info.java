/**
 * Compares two versions of a schema, and plans the steps between them. Parts that stay keep their
 * numbers.
 */
@NullMarked
package dev.hedgerow.schema.migration;

import org.jspecify.annotations.NullMarked;
