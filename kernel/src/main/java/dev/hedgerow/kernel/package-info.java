/**
 * What all layers share: ids and commit timestamps, the closed list of failures, durable file
 * operations, and the {@link Environment}.
 *
 * <p>Clock, threads and randomness are injected through an {@link Environment}, which is
 * {@linkplain Environment#system() the machine's} or a simulated one. Code that takes them from
 * nowhere else runs unchanged in deterministic simulation (Zhou et al., "FoundationDB", SIGMOD
 * 2021, section 4). This module knows no store, graph or network.
 */
@NullMarked
package dev.hedgerow.kernel;

import org.jspecify.annotations.NullMarked;
