package dev.hedgerow.graph;

import dev.hedgerow.files.Row;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.List;
import java.util.Optional;

/**
 * Rows for one commit. A relationship can come before its nodes.
 *
 * @param branch the target branch
 * @param rows applied in order; each row sees the effect of earlier ones
 * @param ifHead the write is refused unless this is the branch's newest commit
 * @param message at most 4,096 characters, may be empty
 * @param actor who writes
 * @param statement the statement that computed the rows, if there is one
 * @param mapsIds whether a generated node id that the branch lacks stands for an id derived from it
 *     and the actor, so that the writer cannot choose one
 */
public record WriteRequest(
        String branch,
        List<Row> rows,
        Optional<CommitTimestamp> ifHead,
        String message,
        String actor,
        Optional<IdempotencyKey> idempotencyKey,
        Optional<Statement> statement,
        boolean mapsIds) {
    public WriteRequest {
        rows = List.copyOf(rows);
    }

    /** Creates a request for rows that no statement computed. */
    public WriteRequest(
            String branch,
            List<Row> rows,
            Optional<CommitTimestamp> ifHead,
            String message,
            String actor,
            Optional<IdempotencyKey> idempotencyKey) {
        this(branch, rows, ifHead, message, actor, idempotencyKey, Optional.empty(), false);
    }

    /** A request without a condition, a message or a key. */
    public static WriteRequest of(String branch, List<Row> rows, String actor) {
        return new WriteRequest(branch, rows, Optional.empty(), "", actor, Optional.empty());
    }

    public WriteRequest ifHead(CommitTimestamp head) {
        return new WriteRequest(
                branch,
                rows,
                Optional.of(head),
                message,
                actor,
                idempotencyKey,
                statement,
                mapsIds);
    }

    public WriteRequest message(String text) {
        return new WriteRequest(
                branch, rows, ifHead, text, actor, idempotencyKey, statement, mapsIds);
    }

    public WriteRequest idempotent(IdempotencyKey key) {
        return new WriteRequest(
                branch, rows, ifHead, message, actor, Optional.of(key), statement, mapsIds);
    }

    /** Returns this request with the statement that computed its rows. */
    public WriteRequest computedBy(Statement origin) {
        return new WriteRequest(
                branch, rows, ifHead, message, actor, idempotencyKey, Optional.of(origin), mapsIds);
    }

    /** Returns this request with {@link #mapsIds} set. */
    public WriteRequest mappingIds(boolean maps) {
        return new WriteRequest(
                branch, rows, ifHead, message, actor, idempotencyKey, statement, maps);
    }
}
