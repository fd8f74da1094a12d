package dev.hedgerow.store.version;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.KeyRange;

/** A key range at a timestamp: what a protection or an open snapshot keeps readable. */
public record RangeAt(KeyRange keys, CommitTimestamp at) {}
