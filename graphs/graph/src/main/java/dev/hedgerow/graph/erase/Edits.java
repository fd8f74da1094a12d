package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.storage.ErasedRows;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Commits the changes of one pass in transactions of bounded size. Each transaction increments a
 * fencing token, so that changes which an earlier worker has computed cannot commit afterwards.
 */
final class Edits {
    private static final int EDITS_MAX = 2_000;
    private static final long BYTES_MAX = 4L << 20;

    private final GraphContext graph;
    private final String erasure;
    private final boolean changesQueries;
    private final List<Consumer<Transaction>> pending = new ArrayList<>();
    private final Map<String, Long> removed = new TreeMap<>();
    private long bytes;
    private long fence;

    /**
     * @param changesQueries whether cached versions would be derived wrongly from partly erased
     *     history
     */
    Edits(GraphContext graph, String erasure, boolean changesQueries) {
        this.graph = graph;
        this.erasure = erasure;
        this.changesQueries = changesQueries;
        try (var now = graph.store().snapshot()) {
            fence = ErasedRows.edits(now, graph.id());
        }
    }

    /**
     * Adds changes that commit together.
     *
     * @param what the kind of the changed versions, for the report
     */
    void add(String what, long versions, long size, Consumer<Transaction> edit) {
        pending.add(edit);
        removed.merge(what, versions, Long::sum);
        bytes += size;
        if (pending.size() >= EDITS_MAX || bytes >= BYTES_MAX) {
            flush();
        }
    }

    /** Commits the rest. Scans of this server see it afterwards. */
    void flush() {
        if (pending.isEmpty()) {
            return;
        }
        fence = graph.store().transact(this::commit);
        graph.store().catchUp();
        pending.clear();
        removed.clear();
        bytes = 0;
    }

    private long commit(Transaction tx) {
        if (ErasedRows.edits(tx, graph.id()) != fence) {
            throw HedgerowException.of(
                    Failure.TRANSACTION_CONFLICT,
                    "Another erasure task rewrote the graph's history concurrently: try again");
        }
        ErasedRows.setEdits(tx, graph.id(), fence + 1);
        pending.forEach(edit -> edit.accept(tx));
        removed.forEach(
                (what, count) -> tx.add(ErasureKeys.removed(graph.id(), erasure, what), count));
        if (changesQueries) {
            ErasedRows.nextEpoch(tx, graph.id());
        }
        return fence + 1;
    }
}
