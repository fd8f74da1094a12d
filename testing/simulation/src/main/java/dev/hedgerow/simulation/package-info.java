/**
 * Deterministic simulation testing of the product: random workloads, fault injection and crashes
 * from one seed, and checkers for the resulting histories.
 *
 * <p>A {@link dev.hedgerow.simulation.Scenario} runs one simulation and checks it. {@link
 * dev.hedgerow.simulation.Scenarios} lists them, and {@link dev.hedgerow.simulation.Main} runs
 * thousands of seeds. A failure prints its seed, which replays it: {@code ./hedgerow simulate
 * --scenario store --seed 4711}.
 */
@NullMarked
package dev.hedgerow.simulation;

import org.jspecify.annotations.NullMarked;
