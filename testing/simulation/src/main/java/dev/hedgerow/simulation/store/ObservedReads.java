package dev.hedgerow.simulation.store;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader.Entry;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** The reads of a transaction, with their results. They become text only in a failure's message. */
final class ObservedReads {
    private static final long FNV_OFFSET = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;

    /**
     * @param request a key, or a value that describes a scan
     */
    private record Read(Object request, List<Row> rows) {}

    /** A copy of an entry, with one character for each byte. */
    private record Row(String key, String value, CommitTimestamp stamp) {
        static Row of(Entry entry) {
            return new Row(
                    new String(entry.key().bytes(), ISO_8859_1),
                    new String(entry.value(), ISO_8859_1),
                    entry.stamp());
        }

        @Override
        public String toString() {
            return "%s=%s@%s"
                    .formatted(
                            Key.wrap(key.getBytes(ISO_8859_1)),
                            HexFormat.of().formatHex(value.getBytes(ISO_8859_1)),
                            stamp.equals(CommitTimestamp.MAX) ? "own" : stamp);
        }
    }

    private final List<Read> reads = new ArrayList<>();

    void record(Key key, Optional<Entry> entry) {
        record(key, entry.map(List::of).orElse(List.of()));
    }

    /**
     * @param request is equal for equal reads
     */
    void record(Object request, List<Entry> entries) {
        reads.add(new Read(request, entries.stream().map(Row::of).toList()));
    }

    boolean isSameAs(ObservedReads other) {
        return reads.equals(other.reads);
    }

    /** The 64-bit FNV-1a hash of all requests and results. */
    long hash() {
        long hash = FNV_OFFSET;
        for (Read read : reads) {
            hash = mix(mix(hash, read.request().toString()), read.rows().size());
            for (Row row : read.rows()) {
                hash = mix(mix(mix(hash, row.key()), row.value()), row.stamp().value());
            }
        }
        return hash;
    }

    private static long mix(long start, String text) {
        long hash = mix(start, text.length());
        for (int i = 0; i < text.length(); i++) {
            hash = mix(hash, text.charAt(i));
        }
        return hash;
    }

    private static long mix(long hash, long value) {
        return (hash ^ value) * FNV_PRIME;
    }

    @Override
    public String toString() {
        var text = new StringBuilder();
        for (Read read : reads) {
            text.append(read.request()).append(":\n");
            read.rows().forEach(row -> text.append("  ").append(row).append('\n'));
        }
        return text.toString();
    }
}
