/**
 * Deterministic simulation of the product: random requests, faults and crashes from one seed, and
 * checkers for the results.
 *
 * <p>A {@link dev.hedgerow.simulation.Scenario} runs one simulation and checks it. {@link
 * dev.hedgerow.simulation.Scenarios} lists them, and {@link dev.hedgerow.simulation.Main} runs
 * thousands of seeds. A failure prints its seed, and the seed gives the same run again:
 *
 * <pre>
 * java --add-opens java.base/java.lang=ALL-UNNAMED -Djdk.trackAllThreads=false -ea \
 *     -cp ... dev.hedgerow.simulation.Main --scenario store --seed 4711
 * </pre>
 */
@NullMarked
package dev.hedgerow.simulation;

import org.jspecify.annotations.NullMarked;
