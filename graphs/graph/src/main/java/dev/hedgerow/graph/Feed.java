package dev.hedgerow.graph;

import dev.hedgerow.files.Row;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.AppliedMigration;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schema;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A page of the change feed of a branch (docs/internals/graphs.md).
 *
 * @param epoch the {@linkplain Commit.Lineage#epoch erasure epoch} before the page was read. If it
 *     differs from that of an earlier page, an erasure has changed commits that the reader has.
 * @param head the newest commit of the branch
 * @param parts oldest first; empty if the position is the head
 * @param next the position after this page
 */
public record Feed(long epoch, CommitTimestamp head, List<Part> parts, Position next) {
    public Feed {
        parts = List.copyOf(parts);
    }

    /**
     * A commit, or as much of it as fits on the page. All parts of a commit together list each
     * changed node and relationship once, without its old state.
     *
     * @param schema the schema of the changed rows
     * @param migration only in the first part of a commit that changes the schema, or creates the
     *     graph
     * @param records all migration records after the commit; only in the first part of a commit
     *     that changes them
     * @param isLast false if the commit continues on the next page
     */
    public record Part(
            Commit commit,
            Schema schema,
            Optional<Migration> migration,
            Optional<List<AppliedMigration>> records,
            List<Change> changes,
            boolean isLast) {
        public Part {
            changes = List.copyOf(changes);
        }

        /** The changes as the rows of a load: an insert, an upsert of the whole row, a delete. */
        public List<Row> rows() {
            return changes.stream().map(change -> RowMapper.row(schema, change)).toList();
        }
    }

    /**
     * The schema change of a commit.
     *
     * @param text the new schema, with {@code @rename_from} for each part that the commit renames
     * @param needsSnapshot whether applying the text and the listed rows does not give the state of
     *     the commit, as after a conversion
     */
    public record Migration(String text, boolean needsSnapshot) {}

    /**
     * A position in the feed: after a commit, or inside one.
     *
     * @param inside empty if the reader has the whole commit
     */
    public record Position(CommitTimestamp commit, Optional<Offset> inside) {
        /** The position before the first commit. */
        public static final Position START = after(CommitTimestamp.ZERO);

        private static final Pattern TEXT =
                Pattern.compile("([^.]+)(?:\\.(\\d{1,18})\\.(\\d{1,9})\\.(\\d{1,9}))?");

        /** The position after a whole commit. */
        public static Position after(CommitTimestamp commit) {
            return new Position(commit, Optional.empty());
        }

        /**
         * The inverse of {@link #toString}.
         *
         * @throws HedgerowException INVALID_REQUEST for any other text
         */
        public static Position parse(String text) {
            Matcher parts = TEXT.matcher(text);
            Optional<CommitTimestamp> commit =
                    parts.matches() ? CommitTimestamp.parse(parts.group(1)) : Optional.empty();
            if (commit.isEmpty()) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "A feed position must be a commit id or the 'next' value of the previous page, got '%.100s'"
                                .formatted(text));
            }
            return new Position(
                    commit.get(),
                    Optional.ofNullable(parts.group(2))
                            .map(epoch ->
                                    new Offset(
                                            Long.parseLong(epoch),
                                            Integer.parseInt(parts.group(3)),
                                            Integer.parseInt(parts.group(4)))));
        }

        /** The commit id, followed by {@code .EPOCH.CHUNK.INDEX} inside a commit. */
        @Override
        public String toString() {
            return commit
                    + inside.map(at -> "." + at.epoch() + "." + at.chunk() + "." + at.index())
                            .orElse("");
        }
    }

    /**
     * The next unread key in the log of a commit.
     *
     * @param epoch an erasure removes keys, so the offset is only valid in this epoch
     * @param chunk the number of a chunk of changed keys
     * @param index the position in that chunk
     */
    public record Offset(long epoch, int chunk, int index) {}
}
