/**
 * The planner: translates an analysed query into physical steps, in the join order that {@code
 * optimizer} chooses, aggregates eagerly where duplicates allow it, and compiles expressions into
 * evaluators.
 */
@NullMarked
package dev.hedgerow.cypher.plan;

import org.jspecify.annotations.NullMarked;
