/**
 * Black-box consistency checks in the style of Jepsen, on three or five servers. The checkers use
 * only the history that clients observed, and no timestamp of the store. Each seed runs one
 * workload: registers, bank, list-append, long fork, write skew or set.
 *
 * <p>The anomalies are those of Adya, "Weak Consistency: A Generalized Theory and Optimistic
 * Implementations for Distributed Transactions" (1999).
 */
@NullMarked
package dev.hedgerow.simulation.consistency;

import org.jspecify.annotations.NullMarked;
