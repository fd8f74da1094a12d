package dev.hedgerow.store;

import dev.hedgerow.kernel.CommitTimestamp;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The timestamps that restores have dropped: those between a backup and the first commit after its
 * restore. Commit ids are timestamps, so a client that has seen a dropped commit would otherwise
 * take any later commit as proof that the store contains it.
 */
public final class LostCommits {

    private static final Subspace HISTORY = new Subspace(3, "history");
    private static final String LOST = "lost after";

    private LostCommits() {}

    /**
     * Marks everything between the backup and this commit as lost. A repeated call changes nothing.
     */
    public static void record(Transaction tx, CommitTimestamp backup) {
        Key key = HISTORY.key(LOST, backup);
        if (tx.get(key).isEmpty()) {
            tx.put(key, Tuple.of());
        }
    }

    /** Returns the timestamps of the restored backups from {@code first} on, ascending. */
    public static Stream<CommitTimestamp> restoredSince(Reader reader, CommitTimestamp first) {
        KeyRange since =
                KeyRange.below(HISTORY, Tuple.of(LOST)).startingAt(HISTORY.key(LOST, first));
        return StreamSupport.stream(reader.stream(since).spliterator(), false)
                .map(restore -> restore.key().tuple().stamp(1));
    }

    /** The timestamps that one restore has dropped. */
    public record Gap(CommitTimestamp backup, CommitTimestamp restore) {}

    /** Returns the gaps of all restores, ascending. */
    public static Stream<Gap> gaps(Reader reader) {
        return StreamSupport.stream(
                        reader.stream(KeyRange.below(HISTORY, Tuple.of(LOST))).spliterator(), false)
                .map(row -> new Gap(row.key().tuple().stamp(1), row.stamp()));
    }

    /** Returns the timestamp of the backup whose restore dropped the commit, if any. */
    public static Optional<CommitTimestamp> restoredTo(Reader reader, CommitTimestamp commit) {
        KeyRange earlier =
                KeyRange.below(HISTORY, Tuple.of(LOST)).before(HISTORY.key(LOST, commit));
        return reader.scan(earlier, 1, Reader.Direction.DESCENDING).stream()
                .filter(restore -> restore.stamp().isAfter(commit))
                .map(restore -> restore.key().tuple().stamp(1))
                .findFirst();
    }
}
