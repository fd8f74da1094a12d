/**
 * The planner: translates an analysed query into physical steps, with greedy join ordering and
 * predicate pushdown, and compiles expressions into evaluators.
 */
@NullMarked
package dev.hedgerow.cypher.plan;

import org.jspecify.annotations.NullMarked;
