/**
 * A graph as a caller sees it who may not read its hidden properties. {@link
 * dev.hedgerow.columns.mask.MaskedGraph} lies between Cypher and the tables, so no operator,
 * procedure or plan needs to know about them.
 */
@NullMarked
package dev.hedgerow.columns.mask;

import org.jspecify.annotations.NullMarked;
