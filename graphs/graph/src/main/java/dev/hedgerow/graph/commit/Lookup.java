package dev.hedgerow.graph.commit;

import dev.hedgerow.store.Reader.Entry;
import java.util.Optional;

/** Finds stored entries below a prefix. Keys must be requested in ascending order. */
interface Lookup {
    /** The entry whose key is the prefix followed by {@code encoded[from, to)}. */
    Optional<Entry> get(byte[] encoded, int from, int to);
}
