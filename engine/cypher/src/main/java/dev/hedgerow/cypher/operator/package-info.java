/** The steps that read the graph and compute rows, with their operators. */
@NullMarked
package dev.hedgerow.cypher.operator;

import org.jspecify.annotations.NullMarked;
