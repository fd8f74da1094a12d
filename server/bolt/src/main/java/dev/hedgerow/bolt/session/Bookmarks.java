package dev.hedgerow.bolt.session;

import dev.hedgerow.core.cypher.Databases.Database;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The bookmarks that a client has sent. A bookmark has entries {@code KIND:GRAPH:BRANCH:COMMIT},
 * separated by spaces. Drivers send each to every database.
 *
 * <p>Reads are linearizable, so a bookmark has one effect: a session sees its own write although a
 * release hides it. A read must not have that effect, because its commit can be later than a
 * release that is pinned afterwards. Drivers replace their bookmarks with each new one, so that of
 * a read repeats the writes that the client has sent.
 */
final class Bookmarks {
    private static final String WRITE = "hedgerow:";
    private static final String READ = "hedgerow-read:";

    /** Overlapping reads would otherwise pass on every branch that a driver has ever written. */
    private static final int WRITES_MAX = 100;

    private final String own;

    /** The newest by {@code GRAPH:BRANCH}. */
    private final Map<String, CommitTimestamp> writes = new TreeMap<>();

    /**
     * @throws HedgerowException INVALID_REQUEST for a text that is no bookmark
     */
    Bookmarks(List<String> bookmarks, Database database) {
        own = database.graph().id().value() + ":" + database.at();
        for (String bookmark : bookmarks) {
            // split() would allocate all entries of a huge text before the first is rejected
            int from = 0;
            for (int to = bookmark.indexOf(' '); to >= 0; to = bookmark.indexOf(' ', from)) {
                add(bookmark.substring(from, to));
                from = to + 1;
            }
            add(bookmark.substring(from));
        }
    }

    private void add(String entry) {
        boolean isWrite = entry.startsWith(WRITE);
        int from = (isWrite ? WRITE : READ).length();
        int to = entry.lastIndexOf(':');
        if (!(isWrite || entry.startsWith(READ)) || to < from) {
            throw invalid(entry);
        }
        String branch = entry.substring(from, to);
        CommitTimestamp commit =
                CommitTimestamp.parse(entry.substring(to + 1))
                        .filter(_ -> branch.equals(own) || isWellFormed(branch))
                        .orElseThrow(() -> invalid(entry));
        if (isWrite) {
            writes.merge(branch, commit, CommitTimestamp::max);
        }
        if (writes.size() > WRITES_MAX) {
            writes.entrySet().stream()
                    .filter(each -> !each.getKey().equals(own))
                    .min(Map.Entry.comparingByValue())
                    .ifPresent(oldest -> writes.remove(oldest.getKey()));
        }
    }

    private static boolean isWellFormed(String branch) {
        String[] parts = branch.split(":", 2);
        try {
            var _ = new GraphId(parts[0]);
            var _ = ViewAddress.parse(parts.length == 2 ? parts[1] : "");
            return true;
        } catch (HedgerowException _) {
            return false;
        }
    }

    private static HedgerowException invalid(String entry) {
        return HedgerowException.of(
                Failure.INVALID_REQUEST,
                "Invalid bookmark '%.100s': it was not issued by Hedgerow. Retry without it."
                        .formatted(entry),
                Map.of("detail", "InvalidBookmark"));
    }

    /** The client's newest write to the database. */
    Optional<CommitTimestamp> lastWrite() {
        return Optional.ofNullable(writes.get(own));
    }

    String afterWrite(CommitTimestamp commit) {
        return WRITE + own + ":" + commit;
    }

    String afterRead(CommitTimestamp commit) {
        var text = new StringBuilder(READ + own + ":" + commit);
        writes.forEach((branch, write) -> text.append(" " + WRITE + branch + ":" + write));
        return text.toString();
    }
}
