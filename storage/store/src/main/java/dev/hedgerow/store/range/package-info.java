/** The catalog that assigns ranges of keys to Raft groups. */
@NullMarked
package dev.hedgerow.store.range;

import org.jspecify.annotations.NullMarked;
