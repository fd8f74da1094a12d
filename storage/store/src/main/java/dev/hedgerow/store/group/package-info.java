/**
 * Snapshot reads and two-phase commits across Raft groups. Intents, transaction records and closed
 * timestamps have the meanings of CockroachDB (Taft et al., SIGMOD 2020, section 3).
 */
@NullMarked
package dev.hedgerow.store.group;

import org.jspecify.annotations.NullMarked;
