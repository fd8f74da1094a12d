/**
 * What the store needs from a consensus library: a replicated log, and requests between its nodes.
 */
@NullMarked
package dev.hedgerow.consensus;

import org.jspecify.annotations.NullMarked;
