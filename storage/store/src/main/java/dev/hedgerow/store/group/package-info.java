/** Reads and commits across Raft groups. */
@NullMarked
package dev.hedgerow.store.group;

import org.jspecify.annotations.NullMarked;
