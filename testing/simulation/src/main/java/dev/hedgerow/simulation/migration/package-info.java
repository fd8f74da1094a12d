/** The simulation of online schema changes. */
@NullMarked
package dev.hedgerow.simulation.migration;

import org.jspecify.annotations.NullMarked;
