/**
 * Stored queries, which are nodes of the type {@link dev.hedgerow.schema.Schema#QUERIES}, in Cypher
 * or from {@code .gq} files.
 */
@NullMarked
package dev.hedgerow.core.stored;

import org.jspecify.annotations.NullMarked;
