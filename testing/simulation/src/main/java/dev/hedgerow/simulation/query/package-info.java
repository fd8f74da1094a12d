/**
 * Simulates queries on a node that crashes, while accounts pay each other and releases are changed.
 *
 * <p>Every payment leaves the sum of all accounts as it was, so a result of two commits is noticed.
 * Each result is also compared with the stored rows of its commit. The store keeps a short history,
 * so a release that it does not protect is noticed.
 */
@NullMarked
package dev.hedgerow.simulation.query;

import org.jspecify.annotations.NullMarked;
