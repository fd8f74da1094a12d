/**
 * Loads: any number of rows as one commit, in bounded memory.
 *
 * <h2>Model</h2>
 *
 * <p>A <i>small</i> load, up to {@code LoadRequest.Limits.transactionBytes} (at most 15 MiB), is an
 * ordinary transaction. A <i>large</i> one, and every {@code sync}, is sorted externally, validated
 * by sort-merge joins with the stored rows, and written to the store's {@code BulkLoad}, whose rows
 * are invisible until a transaction publishes them. Large merges and changes of a key use the same
 * parts.
 *
 * <p>The <i>source location</i> of a row is its file and line ({@link SourceLocations}); a
 * violation shows it as its {@code place}. An <i>offset</i> is a position in a byte array, and an
 * <i>index entry</i> is a key of a secondary index.
 *
 * <h2>Order of a large load</h2>
 *
 * <ol>
 *   <li>{@link Loader} reads all sources, without a lock. It validates the values against the
 *       schema that the branch had at the start, and sorts the rows as {@link LoadedRow} records.
 *       {@link BatchEncoder} does that for column batches.
 *   <li>It opens the bulk load, which locks the rows of the branch, and then a snapshot.
 *   <li>For the tables of an open graph, {@link NodeJoin} and {@link RelationshipJoin} turn keys
 *       into ids, by the {@link KeyJoin} that imports also use. See {@link TableLoad}.
 *   <li>{@link LoadWriter} joins the rows with the snapshot, checks the constraints, and writes
 *       rows, index entries and the list of changed keys. A violation ends the load after this
 *       step.
 *   <li>{@code BulkLoad.finish} makes the rows durable.
 *   <li>One transaction publishes them, with the counters, the log entry and the receipt of the
 *       idempotency key. This is the commit point. A load that changes nothing makes no commit.
 * </ol>
 *
 * <p>If step 1 finds an invalid row, steps 3 and 4 run without lock and writes, only to find the
 * other problems. That row takes part with its key alone, so its relationships are not reported
 * too.
 *
 * <p>A <i>first</i> load, into types without rows, skips the external sorts and joins while it has
 * memory (docs/internals/loads.md). {@link LoadSorter} keeps its records, {@link HashKeyJoin} finds
 * the ends in an open graph, and {@link RankedRows} orders them for the same writer. After step 6,
 * the columns are built from them.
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
 *
 * <h2>Example</h2>
 *
 * <p>The branch has {@code Town A} and {@code Town B}. A large load has the road A&rarr;C in line
 * 1, the new town C in line 2, and the road B&rarr;D in line 3. They sort as C, A&rarr;C, B&rarr;D.
 * The pass over nodes inserts C. The pass by source finds A and B in the store, and writes both
 * roads. The pass by target finds C among the loaded nodes, and D nowhere. So the load is rejected
 * with a violation at line 3, and neither C nor a road becomes visible. Without line 3, one commit
 * has C and A&rarr;C.
 */
@NullMarked
package dev.hedgerow.graph.load;

import org.jspecify.annotations.NullMarked;
