/**
 * The runtime of deterministic simulation testing (Zhou et al., "FoundationDB", SIGMOD 2021,
 * section 4): any number of servers, from one seed, on one platform thread.
 *
 * <p>Simulated code is ordinary blocking Java. Its threads are virtual threads with a custom
 * scheduler ({@link dev.hedgerow.simulationruntime.Scheduler}), which {@link
 * dev.hedgerow.simulationruntime.SchedulerHook} installs in the JDK. The seed decides which thread
 * continues. Virtual time advances only when no thread can run, so an hour of waiting costs
 * nothing.
 *
 * <p>{@link dev.hedgerow.simulationruntime.SimulatedWorld} is the entry point. A {@link
 * dev.hedgerow.simulationruntime.SimulatedServer} is a machine with its own clocks, and it can
 * crash.
 *
 * <p>A run is deterministic only if the code follows the rules: clock, threads and random numbers
 * come from {@link dev.hedgerow.kernel.Environment}, and there is no contended {@code
 * synchronized}, no timed wait of the JDK and no visible order of a hash table. If the JDK resumes
 * a thread outside the scheduler, as it does for the second and third, the run stops and shows the
 * stack. {@code DeterminismCheck} finds the others.
 */
@NullMarked
package dev.hedgerow.simulationruntime;

import org.jspecify.annotations.NullMarked;
