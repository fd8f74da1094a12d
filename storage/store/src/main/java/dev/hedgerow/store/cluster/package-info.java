/**
 * Transactions on the nodes of a cluster. The node that got the request runs the function, the
 * leader decides, and every node applies the log.
 */
@NullMarked
package dev.hedgerow.store.cluster;

import org.jspecify.annotations.NullMarked;
