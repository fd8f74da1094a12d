package dev.hedgerow.core.event;

import dev.hedgerow.kernel.CommitTimestamp;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * A position in a stream of events. Everything in the store has the timestamp of its last change,
 * so no server keeps anything about a stream that ended, and each server of a cluster can continue
 * it.
 *
 * @param at the client has every change until then
 * @param branches checksum of the names of branches, because a deleted branch leaves no timestamp
 */
record EventPosition(CommitTimestamp at, long branches) {
    private static final Pattern TEXT = Pattern.compile("(co_\\w+)-([0-9a-f]{1,8})");

    /** The position of a client that has these changes. */
    static EventPosition of(CommitTimestamp at, List<GraphChanges> graphs) {
        var names = new CRC32();
        for (GraphChanges graph : graphs) {
            String line = graph.graph() + String.join(" ", graph.branches().keySet()) + "\n";
            names.update(line.getBytes(StandardCharsets.UTF_8));
        }
        return new EventPosition(at, names.getValue());
    }

    /** Empty for a text of another program. */
    static Optional<EventPosition> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches()
                ? CommitTimestamp.parse(parts.group(1))
                        .map(at -> new EventPosition(at, Long.parseLong(parts.group(2), 16)))
                : Optional.empty();
    }

    @Override
    public String toString() {
        return at + "-" + Long.toHexString(branches);
    }
}
