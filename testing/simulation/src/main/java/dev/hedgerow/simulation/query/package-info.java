/**
 * Simulates queries on a server that crashes, under concurrent transfers and release changes.
 *
 * <p>Transfers preserve the sum of all accounts, which exposes read skew. Each result is also
 * compared with the stored rows of its commit. Retention is short, which exposes a release that is
 * not protected from garbage collection.
 */
@NullMarked
package dev.hedgerow.simulation.query;

import org.jspecify.annotations.NullMarked;
