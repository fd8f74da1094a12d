/**
 * Evaluators for frequent predicates, which test a whole batch without an object for each value.
 */
@NullMarked
package dev.hedgerow.cypher.predicate;

import org.jspecify.annotations.NullMarked;
