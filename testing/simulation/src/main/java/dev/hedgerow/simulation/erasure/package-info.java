/** Erasures and long histories next to a writer, on one server and in a cluster, under faults. */
@NullMarked
package dev.hedgerow.simulation.erasure;

import org.jspecify.annotations.NullMarked;
