/**
 * Merges two values of one property without asking: by the policy of the schema, and for open
 * graphs by name.
 */
@NullMarked
package dev.hedgerow.graph.merge.value;

import org.jspecify.annotations.NullMarked;
