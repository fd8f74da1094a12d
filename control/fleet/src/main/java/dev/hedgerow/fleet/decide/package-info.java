/** Placement policy and the state transitions of instances, volumes and placements. */
@NullMarked
package dev.hedgerow.fleet.decide;

import org.jspecify.annotations.NullMarked;
