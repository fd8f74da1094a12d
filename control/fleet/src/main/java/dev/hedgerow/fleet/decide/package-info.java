/** The state transitions of instances and volumes. */
@NullMarked
package dev.hedgerow.fleet.decide;

import org.jspecify.annotations.NullMarked;
