/** Translates a checked query into steps, and expressions into evaluators. */
@NullMarked
package dev.hedgerow.cypher.plan;

import org.jspecify.annotations.NullMarked;
