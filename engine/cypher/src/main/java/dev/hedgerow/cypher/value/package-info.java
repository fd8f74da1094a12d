/**
 * The semantics of values: equality in three-valued logic, comparability and orderability
 * (openCypher CIP2016-06-14), arithmetic and string conversion.
 */
@NullMarked
package dev.hedgerow.cypher.value;

import org.jspecify.annotations.NullMarked;
