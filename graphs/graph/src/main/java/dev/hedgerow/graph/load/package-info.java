/**
 * Loads: any number of rows as one commit, in bounded memory.
 *
 * <p>A load is a writer of the {@linkplain dev.hedgerow.graph.commit commit pipeline}. A
 * <i>small</i> one, up to {@code LoadRequest.Limits.transactionBytes} (at most 15 MiB), is an
 * ordinary transaction. A <i>large</i> one, and every {@code sync}, is written to the store's
 * {@code BulkLoad}, whose rows are invisible until a transaction publishes them.
 *
 * <h2>Order of a large load</h2>
 *
 * <ol>
 *   <li>{@link LoadInput} reads all sources, without a lock. It validates the values against the
 *       schema that the branch had at the start, and sorts the {@linkplain
 *       dev.hedgerow.graph.load.rows rows}.
 *   <li>{@link Loader} opens the bulk load, which locks the rows of the branch, and then a
 *       snapshot.
 *   <li>The {@linkplain dev.hedgerow.graph.load.tables tables of an open graph} get their ids.
 *   <li>The rows are joined with the snapshot, checked and written. A violation ends the load after
 *       this step.
 *   <li>{@code BulkLoad.finish} makes the rows durable.
 *   <li>One transaction publishes them, with the counters, the log entry and the receipt of the
 *       idempotency key. This is the commit point. A load that changes nothing makes no commit.
 * </ol>
 *
 * <p>If step 1 finds an invalid row, steps 3 and 4 run without lock and writes, only to find the
 * other problems. That row takes part with its key alone, so its relationships are not reported
 * too. After step 6 of a first load, the columns are built from its sorted rows.
 *
 * <h2>Invariants</h2>
 *
 * <ul>
 *   <li>Readers see all rows of a load or none, and never wait for it.
 *   <li>The snapshot is not older than the lock, so what step 4 has checked is still true in step
 *       6.
 *   <li>Every join reads its inputs in ascending key order: nodes before relationships, types by
 *       number.
 *   <li>The order of the input has no meaning. A relationship can precede its nodes, two rows can
 *       exchange unique values, and two rows with one key are a violation.
 * </ul>
 *
 * <h2>Races and failures</h2>
 *
 * <p>A load runs on the thread of its request.
 *
 * <ul>
 *   <li><b>Another writer of the branch</b> commits normally during step 1, and the load applies on
 *       top of it. From step 2 on it fails with {@code locked}, as does a second large load. Other
 *       branches are not affected.
 *   <li><b>A schema change</b> since step 1 is noticed after step 2 and again in step 6, and the
 *       load fails with {@code transaction_conflict}. A small load keeps up to 20,000 rows, and
 *       then starts again once. A load of an open graph's tables, by label, never does.
 *   <li><b>The branch is deleted:</b> the same two checks fail with {@code branch_not_found}.
 *   <li><b>A commit overtakes a small load of tables,</b> whose join is then out of date. It joins
 *       again, and after three attempts continues as a large load.
 *   <li><b>A crash or cancellation</b> before the commit point leaves the branch unchanged. The
 *       store releases the lock and deletes the unpublished rows. Nothing resumes the load.
 *   <li><b>The response is lost.</b> A repetition with the same idempotency key reads its input
 *       again, because the receipt has a digest of it, and returns the first commit.
 * </ul>
 */
@NullMarked
package dev.hedgerow.graph.load;

import org.jspecify.annotations.NullMarked;
