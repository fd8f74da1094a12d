/**
 * Optimistic concurrency control (Kung and Robinson, TODS 1981). The sequencer validates the read
 * sets of a batch against recent writes, assigns commit timestamps, proposes the batch as one log
 * entry, and reports each outcome to its caller. It combines the sequencer and the resolver of
 * FoundationDB (Zhou et al., SIGMOD 2021, section 2.4).
 */
@NullMarked
package dev.hedgerow.store.commit;

import org.jspecify.annotations.NullMarked;
