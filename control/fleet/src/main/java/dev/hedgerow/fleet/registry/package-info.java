/** The stored rows of instances, volumes and placements. */
@NullMarked
package dev.hedgerow.fleet.registry;

import org.jspecify.annotations.NullMarked;
