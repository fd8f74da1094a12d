package dev.hedgerow.store.purge;

import dev.hedgerow.disk.Storage;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.log.StorageFormat;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Compacts key ranges. A compaction rewrites whole files, so nearby ranges are coalesced: otherwise
 * each would rewrite the file that they share.
 */
final class RangeCompactor {
    /** The stored bytes between two coalesced ranges: a quarter of an SST file. */
    private static final long GAP_BYTES_MAX = 16 << 20;

    private RangeCompactor() {}

    /** The ranges can overlap, and can be in any order. */
    static void compact(Storage storage, List<KeyRange> ranges) {
        byte[] from = null;
        byte[] to = {};
        for (KeyRange keys :
                ranges.stream().sorted(Comparator.comparing(KeyRange::from)).toList()) {
            byte[] start = StorageFormat.beforeVersions(keys.from().bytes());
            byte[] end = StorageFormat.atBound(keys.to().bytes());
            if (from == null) {
                from = start;
            } else if (Arrays.compareUnsigned(to, start) < 0
                    && storage.bytes(to, start) > GAP_BYTES_MAX) {
                storage.compact(from, to);
                from = start;
            }
            to = Arrays.compareUnsigned(to, end) < 0 ? end : to;
        }
        if (from != null) {
            storage.compact(from, to);
        }
    }
}
