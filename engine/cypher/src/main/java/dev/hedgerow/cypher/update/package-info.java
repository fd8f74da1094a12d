/**
 * The write operators. Each is eager: it consumes its whole input before its first change, so that
 * a clause never sees part of its own effect (the Halloween problem).
 */
@NullMarked
package dev.hedgerow.cypher.update;

import org.jspecify.annotations.NullMarked;
