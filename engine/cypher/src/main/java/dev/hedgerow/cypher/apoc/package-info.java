/**
 * The part of APOC Core 5.26 that applications use, written from its documentation and behaviour.
 * The language knows it only through {@link dev.hedgerow.cypher.apoc.Apoc}.
 *
 * <p>It has no mechanisms of its own. Cypher in a string is a {@link
 * dev.hedgerow.cypher.function.NestedQuery}, batches are those of {@code IN TRANSACTIONS}, and
 * files those of {@code LOAD CSV}. An option that is not implemented is an error.
 */
@NullMarked
package dev.hedgerow.cypher.apoc;

import org.jspecify.annotations.NullMarked;
