package dev.hedgerow.raft;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Large entries in several parts, because one large entry delays all others. A part has the form
 * {@code [8 B term][4 B number, from 0][4 B number of parts][bytes]}. Entries do not mix: a leader
 * appends one after the other, and a new leader begins with the first part of another entry.
 */
final class EntryParts {
    static final int HEADER = Long.BYTES + 2 * Integer.BYTES;
    private static final int BYTES_MAX = RatisSettings.ENTRY_BYTES_MAX - HEADER - 1_024;

    private final List<byte[]> read = new ArrayList<>();

    static List<byte[]> of(long term, byte[] entry) {
        int count = Math.max(1, Math.ceilDiv(entry.length, BYTES_MAX));
        var parts = new ArrayList<byte[]>();
        for (int i = 0; i < count; i++) {
            int from = i * BYTES_MAX;
            int length = Math.min(BYTES_MAX, entry.length - from);
            parts.add(
                    ByteBuffer.allocate(HEADER + length)
                            .putLong(term)
                            .putInt(i)
                            .putInt(count)
                            .put(entry, from, length)
                            .array());
        }
        return parts;
    }

    static long term(ByteBuffer part) {
        return part.getLong(part.position());
    }

    /** The entry when its last part is added; null before. */
    byte @Nullable [] add(ByteBuffer part) {
        ByteBuffer in = part.slice();
        in.getLong();
        int number = in.getInt();
        int count = in.getInt();
        var bytes = new byte[in.remaining()];
        in.get(bytes);
        if (number == 0) {
            // the rest of an earlier entry was lost with its leader
            read.clear();
        }
        if (count == 1) {
            return bytes;
        }
        if (number != read.size()) {
            throw new IllegalStateException(
                    "Part %d of a log entry follows %d parts".formatted(number, read.size()));
        }
        read.add(bytes);
        if (read.size() < count) {
            return null;
        }
        ByteBuffer entry = ByteBuffer.allocate(read.stream().mapToInt(each -> each.length).sum());
        read.forEach(entry::put);
        read.clear();
        return entry.array();
    }
}
