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
import dev.hedgerow.graph.SpooledChanges;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HeapBudget;
import dev.hedgerow.kernel.HeapSize;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Schema;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Computes the result of a merge into a version of the target branch. Used by one thread.
 *
 * <p>Changes that fit into the working memory are applied at once. Otherwise they are applied in
 * batches, so that their number has no limit. Either way the merge is previewed once.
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
            try (var changes = new SpooledChanges(graph)) {
                MergePreview preview =
                        graph.previewMerge(each, changes.page(QUERIES), base.commit());
                // If they differ, the source branch has moved; the second pass is pinned to the
                // commit.
                if (preview.from().equals(from)) {
                    return applied(each, preview, changes);
                }
            }
        }
        throw HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "'%s' changed while the result was computed. Try again.".formatted(request.from()));
    }

    private MergedVersion applied(
            MergeRequest request, MergePreview preview, SpooledChanges spooled) {
        Iterator<Change> changes = spooled.ordered(preview.schema());
        long bytes = spooled.heapBytes();
        Tables tables;
        if (reserve(bytes)) {
            tables = migrated(preview, ChunkTarget.charging(account));
            tables = tables.with(attached(tables, changes), this::checkpoint);
        } else {
            tables =
                    reader.applyPrivately(
                            graph,
                            chunks -> migrated(preview, chunks),
                            batches -> apply(changes, batches));
            // Keys stay in memory.
            account.reserve(Math.max(0, tables.bytes() - base.tables().bytes()));
            bytes = tables.bytes();
        }
        return new MergedVersion(
                base,
                base.with(tables),
                preview,
                bytes + preview.metadataBytes() + HeapSize.of(request.resolutions()));
    }

    private boolean reserve(long bytes) {
        if (bytes > HeapBudget.heap() / HEAP_SHARE) {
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
        return true;
    }

    private Tables migrated(MergePreview preview, ChunkTarget chunks) {
        return preview.schema().version() == base.schema().version()
                ? base.tables()
                : Layouts.migrated(base.tables(), MergedVersion.unsaved(preview.schema()), chunks);
    }

    private void apply(Iterator<Change> changes, ChangeBatches batches) {
        Tables withNodes = null;
        while (changes.hasNext()) {
            checkpoint();
            Change change = changes.next();
            if (withNodes == null && isNewEdge(change)) {
                withNodes = batches.finish();
            }
            if (withNodes == null || isAttached(change, withNodes::contains)) {
                var _ = batches.add(change);
            }
        }
    }

    static List<Change> attached(Tables tables, Iterator<Change> changes) {
        Map<EntityKey, Boolean> nodes = new HashMap<>();
        Predicate<EntityKey.NodeKey> exists =
                key -> nodes.computeIfAbsent(key, _ -> tables.contains(key));
        var attached = new ArrayList<Change>();
        changes.forEachRemaining(change -> {
            if (change instanceof Change.OfNode node) {
                nodes.put(node.key(), node.after().isPresent());
            }
            if (isAttached(change, exists)) {
                attached.add(change);
            }
        });
        return attached;
    }

    private static boolean isNewEdge(Change change) {
        return change instanceof Change.OfEdge && change.kind() == Change.Kind.INSERTED;
    }

    /**
     * False for a new relationship whose ends do not exist. A choice for a conflict can lead to
     * one, and the merge would be refused.
     */
    private static boolean isAttached(Change change, Predicate<EntityKey.NodeKey> exists) {
        if (!isNewEdge(change)) {
            return true;
        }
        Edge edge = ((Change.OfEdge) change).after().orElseThrow();
        return exists.test(new EntityKey.NodeKey(edge.type().from().name(), edge.from()))
                && exists.test(new EntityKey.NodeKey(edge.type().to().name(), edge.to()));
    }

    private void checkpoint() {
        account.checkpoint();
        if (deadline.passed(clock)) {
            throw HedgerowException.of(
                    Failure.DEADLINE_EXCEEDED, "Timed out computing the merge. Try again.");
        }
    }
}
