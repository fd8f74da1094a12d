/**
 * What the store needs from a consensus library: a replicated log with its state machine
 * (Schneider, "Implementing Fault-Tolerant Services Using the State Machine Approach", 1990), RPC
 * between peers, and the leader lease for linearizable reads. The interfaces keep RocksDB and Ratis
 * apart, and let the simulation supply its own Raft.
 */
@NullMarked
package dev.hedgerow.consensus;

import org.jspecify.annotations.NullMarked;
