/**
 * The replicated log on Apache Ratis, an implementation of Raft (Ongaro and Ousterhout, "In Search
 * of an Understandable Consensus Algorithm", USENIX ATC 2014). No other module of the product uses
 * Ratis.
 */
@NullMarked
package dev.hedgerow.raft;

import org.jspecify.annotations.NullMarked;
