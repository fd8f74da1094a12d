/**
 * What a call costs a warm server: Hedgerow over Bolt and REST, beside another build and FalkorDB.
 *
 * <p>{@link Workloads} generates calls on a {@link People} graph, which is also the model of their
 * answers. A {@link Lane} is one {@link Protocol} of one {@link Server}. It replays requests that
 * were encoded beforehand, so that the client takes little CPU time from the server. A {@link
 * Measurement} warms a lane up and then counts rounds, in which the lanes take turns.
 *
 * <p>CPU time is that of the server's process, with garbage collection and the work that directly
 * follows a write. The JIT compiler is shown apart: a row in which it has more than a fifth of the
 * CPU time is not warm. Child processes, which rewrite the log of Redis, do not count. The load is
 * a closed loop, so the latency with several clients includes queueing. It needs Linux.
 */
@NullMarked
package dev.hedgerow.bench.served;

import org.jspecify.annotations.NullMarked;
