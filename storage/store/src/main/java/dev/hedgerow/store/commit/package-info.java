/**
 * Decides which transactions commit. The sequencer validates the reads and writes of a batch, gives
 * each transaction a timestamp, proposes the batch to the log and reports the verdict to each
 * caller.
 */
@NullMarked
package dev.hedgerow.store.commit;

import org.jspecify.annotations.NullMarked;
