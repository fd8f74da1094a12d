/**
 * Several instances join with their volumes, and place and remove graphs, while machines, store and
 * network fail.
 *
 * <p>Each instance is a separate machine with clocks and processes that are killed. A second
 * machine can run as the same instance, like a zombie that was replaced. Machines reach the store
 * over a network ({@code RemoteStore}). After every transaction a checker reads the whole registry
 * by its documented format, and compares it with the previous state. Each result is compared with
 * the registry at the same timestamp. At the end the faults stop, and the system must converge.
 */
@NullMarked
package dev.hedgerow.simulation.fleet;

import org.jspecify.annotations.NullMarked;
