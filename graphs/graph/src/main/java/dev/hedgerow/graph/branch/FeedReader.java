package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Feed;
import dev.hedgerow.graph.Feed.Offset;
import dev.hedgerow.graph.Feed.Position;
import dev.hedgerow.graph.Segment;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitCodec.ChangedKey;
import dev.hedgerow.graph.storage.CommitCodec.Chunk;
import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.Layer;
import dev.hedgerow.graph.storage.MigrationRecords;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Sizes;
import dev.hedgerow.kernel.AppliedMigration;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads one page of the change feed: the changed keys from the log, and their rows from a snapshot
 * at each commit.
 *
 * <p>A position inside a commit names a chunk of its keys, so a page costs its own rows and the
 * chunks that list them, whatever the size of the commit. One chunk is in memory at a time.
 */
public final class FeedReader {
    /**
     * A page ends with the row that reaches this size, so it always makes progress. It must fit a
     * token's share of the response memory as JSON, where a float takes five times as many bytes.
     */
    private static final long PAGE_BYTES = Math.min(4 << 20, HeapBudget.BODIES.bytes() / 32);

    /** A migration record without its file name. */
    private static final int RECORD_BYTES = 150;

    private final GraphContext context;
    private final BranchSnapshot view;
    private final long epoch;
    private final int commitsMax;
    private final int rowsMax;
    private final List<Feed.Part> parts = new ArrayList<>();
    private Position next;

    /** The schema at {@link #next}; null before the first commit. */
    private @Nullable Schema schema;

    private int rows;
    private long bytes;

    private FeedReader(
            GraphContext context, BranchSnapshot view, Position after, int commits, int rows) {
        this.context = context;
        this.view = view;
        this.epoch = ErasedRows.epoch(view.now(), context.id());
        this.next = after;
        this.commitsMax = commits;
        this.rowsMax = rows;
    }

    /** See {@code Graph.feed}. */
    public static Feed read(
            GraphContext context, String branch, Position after, int commits, int rows) {
        try (var view = BranchSnapshot.open(context, new ViewAddress.Head(branch))) {
            var reader = new FeedReader(context, view, after, commits, rows);
            if (!after.equals(Position.START)) {
                reader.resume(branch);
            }
            reader.readCommits();
            return new Feed(reader.epoch, view.layers().head(), reader.parts, reader.next);
        }
    }

    /** Validates the position, and continues its commit if the reader has only a part of it. */
    private void resume(String branch) {
        CommitTimestamp commit = next.commit();
        Entry entry = view.layers().logEntry(commit).orElse(null);
        if (entry == null) {
            throw HedgerowException.of(
                    Failure.COMMIT_NOT_FOUND,
                    "Branch '%s' does not contain commit %s: a restore has lost it, or it belongs to another branch or graph. Take a new snapshot, and continue after its commit"
                            .formatted(branch, commit));
        }
        schema = context.rows(CommitCodec.decode(branch, entry).schemaVersion()).schema();
        Offset from = next.inside().orElse(null);
        if (from == null) {
            return;
        }
        if (from.epoch() != epoch) {
            throw HedgerowException.of(
                    Failure.HISTORY_GONE,
                    "Cannot continue commit %s: an erasure has changed the history since its previous part. Take a new snapshot, and continue after its commit"
                            .formatted(commit));
        }
        Segment segment = view.layers().lineage().asOf(commit);
        add(segment.name(), view.layers().space(segment), entry, from, false);
    }

    /** Inherited commits are older than the branch's own, so the logs are read in turn. */
    private void readCommits() {
        CommitTimestamp after = next.commit();
        for (Segment segment : view.layers().lineage().since(after)) {
            if (isFull()) {
                return;
            }
            Layer layer = view.layers().layer(segment);
            KeyRange range = layer.space().log().after(layer.space().commit(after));
            for (Entry entry :
                    layer.reader().scan(range, commitsMax - parts.size(), Direction.ASCENDING)) {
                if (isFull()) {
                    return;
                }
                add(segment.name(), layer.space(), entry, new Offset(epoch, 0, 0), true);
            }
        }
    }

    private boolean isFull() {
        return parts.size() >= commitsMax || !hasRoomForRows();
    }

    private boolean hasRoomForRows() {
        return rows < rowsMax && bytes < PAGE_BYTES;
    }

    private void add(String branch, BranchKeys space, Entry entry, Offset from, boolean isFirst) {
        Commit commit = CommitCodec.decode(branch, entry);
        RowMapper mapper = context.rows(commit.schemaVersion());
        Optional<Feed.Migration> migration = migration(mapper.schema());
        var changes = new ArrayList<Change>();
        Optional<Offset> rest = Optional.empty();
        try (var then = context.snapshot(commit.id())) {
            Iterable<Chunk> chunks =
                    CommitCodec.chunks(view.layers().top().reader(), space, entry, from.chunk());
            for (Chunk chunk : chunks) {
                int index = chunk.number() == from.chunk() ? from.index() : 0;
                for (; index < chunk.keys().size() && hasRoomForRows(); index++) {
                    ChangedKey key = chunk.keys().get(index);
                    change(mapper, then, space, key)
                            .ifPresent(change -> {
                                changes.add(change);
                                charge(Sizes.of(change));
                            });
                    charge(Sizes.of(key.ref().tuple()));
                    rows += key.ref().isHidden() ? 0 : 1;
                }
                if (index < chunk.keys().size()) {
                    rest = Optional.of(new Offset(epoch, chunk.number(), index));
                    break;
                }
            }
        }
        charge(commit.message().length() + migration.map(each -> each.text().length()).orElse(0));
        parts.add(
                new Feed.Part(
                        commit,
                        mapper.schema(),
                        migration,
                        isFirst ? records(commit) : Optional.empty(),
                        changes,
                        rest.isEmpty()));
        next = new Position(commit.id(), rest);
        schema = mapper.schema();
    }

    private Optional<List<AppliedMigration>> records(Commit commit) {
        if (commit.counts().of(Schema.MIGRATION.name()).total() == 0) {
            return Optional.empty();
        }
        try (var then = BranchSnapshot.open(context, new ViewAddress.AtCommit(commit.id()))) {
            List<AppliedMigration> records = MigrationRecords.applied(then.layers());
            records.forEach(each -> charge(RECORD_BYTES + each.file().length()));
            return Optional.of(records);
        }
    }

    private void charge(long size) {
        Sizes.charge(size);
        bytes += size;
    }

    private Optional<Feed.Migration> migration(Schema after) {
        Schema before = schema;
        if (before != null && before.version() == after.version()) {
            return Optional.empty();
        }
        String text = Schemas.printMigration(before == null ? after : before, after);
        boolean needsSnapshot =
                before != null
                        && !(context.history().unreadable(before, after).isEmpty()
                                && Schemas.reproduces(before, text, after));
        return Optional.of(new Feed.Migration(text, needsSnapshot));
    }

    /**
     * Empty for a hidden row, and for one that a running erasure has removed, which also ends the
     * epoch.
     */
    private static Optional<Change> change(
            RowMapper mapper, Reader then, BranchKeys space, ChangedKey key) {
        if (key.ref().isHidden()) {
            return Optional.empty();
        }
        if (key.kind() == Change.Kind.DELETED) {
            return Optional.of(mapper.change(key.kind(), key.ref(), null, null));
        }
        return then.get(space.row(key.ref()))
                .map(row ->
                        switch (key.ref()) {
                            case NodeRef ref ->
                                    new Change.OfNode(
                                            key.kind(),
                                            mapper.key(ref),
                                            Optional.empty(),
                                            Optional.of(mapper.node(ref, row)));
                            case EdgeRef ref ->
                                    new Change.OfEdge(
                                            key.kind(),
                                            mapper.key(ref),
                                            Optional.empty(),
                                            Optional.of(mapper.edge(ref, row)));
                        });
    }
}
