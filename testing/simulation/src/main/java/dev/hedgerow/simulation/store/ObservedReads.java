package dev.hedgerow.simulation.store;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader.Entry;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** The reads of a transaction as text. On the model, equal reads give equal text. */
final class ObservedReads {
    private final StringBuilder text = new StringBuilder();

    void record(Key key, Optional<Entry> entry) {
        text.append(key)
                .append('=')
                .append(entry.map(ObservedReads::value).orElse("none"))
                .append('\n');
    }

    void record(String scan, List<Entry> entries) {
        text.append(scan).append(":\n");
        entries.forEach(entry ->
                text.append("  ")
                        .append(entry.key())
                        .append('=')
                        .append(value(entry))
                        .append('\n'));
    }

    private static String value(Entry entry) {
        String stamp = entry.stamp().equals(CommitTimestamp.MAX) ? "own" : entry.stamp().toString();
        return HexFormat.of().formatHex(entry.value()) + "@" + stamp;
    }

    String text() {
        return text.toString();
    }

    /** The 64-bit hash of the text. */
    static long hash(String text) {
        long hash = 0xcbf29ce484222325L;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
        }
        return hash;
    }
}
