/** Decides where graphs live, and which instance has which volume. */
@NullMarked
package dev.hedgerow.fleet.decide;

import org.jspecify.annotations.NullMarked;
