/**
 * The steps that change the graph. Each reads all of its input before its first change, so that a
 * clause never sees half of its own effect.
 */
@NullMarked
package dev.hedgerow.cypher.update;

import org.jspecify.annotations.NullMarked;
