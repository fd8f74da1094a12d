/**
 * Durable operations: checkpointed workflows that declare their targets, executed by any server
 * that claims them. The result of each step is recorded, so a retry resumes after the last one, as
 * in Temporal and DBOS.
 *
 * <p>{@link dev.hedgerow.operations.Operations} is the entry point. It creates operations, also in
 * a caller's transaction, and queries them. An {@link dev.hedgerow.operations.OperationType}
 * defines what an operation does and what it targets. {@link
 * dev.hedgerow.operations.OperationsRunner} runs them.
 *
 * <h2>Stored form</h2>
 *
 * One row for each operation is authoritative. All other keys are computed from this row ({@code
 * IndexKeys}) and change with it in one transaction. So there is no ready operation without a queue
 * entry, and no running one without a lease. Subspace 16:
 *
 * <pre>
 *  (1, operation)                            the record, JSON, "v": 1
 *  (2, operation, 0, number)                 an event, JSON
 *  (2, operation, 1)                         the latest progress, JSON
 *  (2, operation, 2, offset)                 a part of its input, JSON
 *  (3, operation, step)                      a recorded step with its result, JSON
 *  (4, target kind, id, mode, place, operation)   operations not ended yet; mode 0 exclusive, 1 shared
 *  (5, target kind, id, place, operation)    all operations of the target
 *  (6, tenant, rank in ms, operation)        ready, to be claimed in this order
 *  (7, time in ms, operation)                timers: end of back-off, deadline, retention
 *  (8, time in ms, schedule)                 the next run of a schedule
 *  (9, operation)                            the lease: (instance, incarnation, epoch); renewed by
 *                                            writing it again, so its commit stamp is its age
 *  (10, tenant, idempotency key)             the operation with this key
 *  (11, parent, child)
 *  (12, schedule)                            a schedule, JSON
 *  (13, tenant, operation)                   all operations of the tenant
 *  (14, tenant, operation)                   operations of the tenant that have not ended
 *  (15, prerequisite, operation)             operations that wait for the outcome of another one
 *  (16, kind, id, operation)                 preemptible operations in flight, by exclusive target
 * </pre>
 *
 * <h2>Locking</h2>
 *
 * Targets are locked in shared or exclusive mode, all at once (conservative two-phase locking). A
 * new operation gets the next position in the FIFO queue of each of its targets. It waits while an
 * earlier operation in one of the queues excludes it. One serializable transaction assigns the
 * positions of all targets, so the queues agree and there is no deadlock. The transaction that
 * removes an operation from a queue makes the operations ready that waited for it.
 *
 * <h2>Leases and epochs</h2>
 *
 * A claim is a lease (Gray and Cheriton, SOSP 1989) whose epoch is a fencing token. The worker
 * renews it every 5 s. Another server that sees no renewal for 15 s of its own monotonic time
 * queues the operation again. A server that starts does this at once with the operations of its
 * earlier incarnation. No clocks of two servers are compared. Every transaction of a worker first
 * checks that the record still has its claim. Otherwise it fails with STALE_EPOCH.
 */
@NullMarked
package dev.hedgerow.operations;

import org.jspecify.annotations.NullMarked;
