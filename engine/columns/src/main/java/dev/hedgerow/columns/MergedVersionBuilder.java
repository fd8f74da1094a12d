package dev.hedgerow.columns;

import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.table.Tables;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.Edge;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Schema;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Computes the result of a merge into a version of the target branch. Used by one thread.
 *
 * <p>Changes that fit into the working memory are applied at once. Otherwise the merge is previewed
 * again for each {@link Phase}, and its changes are applied in batches, so that their number has no
 * limit.
 */
final class MergedVersionBuilder {
    /** The changes that are applied at once have at most this share of the heap. */
    private static final int HEAP_SHARE = 16;

    private static final Difference.Selection QUERIES =
            new Difference.Selection(
                    Optional.of(Schema.QUERIES),
                    Optional.empty(),
                    Optional.empty(),
                    Integer.MAX_VALUE);

    private final VersionReader reader;
    private final Graph graph;
    private final GraphVersion base;
    private final Clock clock;
    private final Deadline deadline;
    private final ResourceAccount account = ResourceAccount.current();

    private final Map<EntityKey, Change> held = new LinkedHashMap<>();
    private final Set<Phase> phases = EnumSet.noneOf(Phase.class);
    private long heldBytes;
    private boolean isLarge;

    /** In this order, no relationship ever lacks an end. */
    private enum Phase {
        DELETED_RELATIONSHIPS,
        NODES,
        RELATIONSHIPS;

        static Phase of(Change change) {
            if (change instanceof Change.OfNode) {
                return NODES;
            }
            return change.kind() == Change.Kind.DELETED ? DELETED_RELATIONSHIPS : RELATIONSHIPS;
        }
    }

    /** The source has got another commit, so the visited changes are not those that were wanted. */
    private static final class SourceMoved extends RuntimeException {
        private static final long serialVersionUID = 1;

        SourceMoved() {
            super("moved", null, false, false);
        }
    }

    MergedVersionBuilder(
            VersionReader reader, Graph graph, GraphVersion base, Clock clock, Deadline deadline) {
        this.reader = reader;
        this.graph = graph;
        this.base = base;
        this.clock = clock;
        this.deadline = deadline;
    }

    /**
     * @param from the commit of the source
     */
    MergedVersion build(MergeRequest request, CommitTimestamp from) {
        boolean isBranch = request.source() == MergeRequest.Source.BRANCH;
        var pinned =
                isBranch && request.part().isEmpty()
                        ? request.part(Optional.of(MergeRequest.Part.upTo(from)))
                        : request;
        for (MergeRequest each : List.of(request, pinned)) {
            try {
                return attempt(each, from);
            } catch (SourceMoved _) {
                release();
            }
        }
        throw HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "'%s' changed while the result was computed. Try again.".formatted(request.from()));
    }

    private MergedVersion attempt(MergeRequest request, CommitTimestamp from) {
        MergePreview preview = visit(request, from, this::hold);
        long bytes = heldBytes;
        Tables tables;
        if (isLarge) {
            tables =
                    reader.applyPrivately(
                            graph,
                            chunks -> migrated(preview, chunks),
                            batches -> apply(request, from, batches));
            // Keys stay in memory.
            account.reserve(Math.max(0, tables.bytes() - base.tables().bytes()));
            bytes = tables.bytes();
        } else {
            tables = migrated(preview, ChunkTarget.charging(account));
            tables = tables.with(attached(tables), this::checkDeadline);
        }
        return new MergedVersion(
                base,
                base.with(tables),
                preview,
                bytes + preview.metadataBytes() + HeapSize.of(request.resolutions()));
    }

    private MergePreview visit(
            MergeRequest request, CommitTimestamp from, Consumer<Change> visitor) {
        var page = MergePreview.Page.visitingStored(QUERIES, visitor);
        MergePreview preview = graph.previewMerge(request, page, base.commit());
        if (!preview.from().equals(from)) {
            throw new SourceMoved();
        }
        return preview;
    }

    private void hold(Change change) {
        phases.add(Phase.of(change));
        if (isLarge) {
            return;
        }
        Change kept = change.withoutBefore();
        if (reserve(kept.heapBytes())) {
            held.put(change.key(), kept);
        } else {
            isLarge = true;
            release();
        }
    }

    private boolean reserve(long bytes) {
        if (heldBytes + bytes > HeapBudget.heap() / HEAP_SHARE) {
            return false;
        }
        try {
            account.reserve(bytes);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.LIMIT_EXCEEDED) {
                throw e;
            }
            return false;
        }
        heldBytes += bytes;
        return true;
    }

    private void release() {
        held.clear();
        account.release(heldBytes);
        heldBytes = 0;
    }

    private Tables migrated(MergePreview preview, ChunkTarget chunks) {
        return preview.schema().version() == base.schema().version()
                ? base.tables()
                : Layouts.migrated(base.tables(), MergedVersion.unsaved(preview.schema()), chunks);
    }

    private void apply(MergeRequest request, CommitTimestamp from, ChangeBatches batches) {
        for (Phase phase : phases) {
            Predicate<EntityKey.NodeKey> exists =
                    phase == Phase.RELATIONSHIPS ? batches.finish()::contains : _ -> true;
            var _ =
                    visit(
                            request,
                            from,
                            change -> {
                                checkDeadline();
                                if (Phase.of(change) == phase && isAttached(change, exists)) {
                                    var _ = batches.add(change.withoutBefore());
                                }
                            });
        }
    }

    private List<Change> attached(Tables tables) {
        Map<EntityKey, Boolean> nodes = new HashMap<>();
        for (Change change : held.values()) {
            if (change instanceof Change.OfNode node) {
                nodes.put(node.key(), node.after().isPresent());
            }
        }
        Predicate<EntityKey.NodeKey> exists =
                key -> nodes.computeIfAbsent(key, _ -> tables.contains(key));
        return held.values().stream().filter(change -> isAttached(change, exists)).toList();
    }

    /**
     * False for a new relationship whose ends do not exist. A choice for a conflict can lead to
     * one, and the merge would be refused.
     */
    private static boolean isAttached(Change change, Predicate<EntityKey.NodeKey> exists) {
        if (!(change instanceof Change.OfEdge inserted) || change.kind() != Change.Kind.INSERTED) {
            return true;
        }
        Edge edge = inserted.after().orElseThrow();
        return exists.test(new EntityKey.NodeKey(edge.type().from().name(), edge.from()))
                && exists.test(new EntityKey.NodeKey(edge.type().to().name(), edge.to()));
    }

    private void checkDeadline() {
        if (deadline.passed(clock)) {
            throw HedgerowException.of(
                    Failure.DEADLINE_EXCEEDED, "Timed out computing the merge. Try again.");
        }
    }
}
