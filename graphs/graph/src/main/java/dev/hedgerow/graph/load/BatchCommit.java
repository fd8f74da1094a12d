package dev.hedgerow.graph.load;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.storage.CommitRequest;
import dev.hedgerow.graph.storage.CommitWriter;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.write.Committer;
import dev.hedgerow.graph.write.UpdateBatch;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.store.BulkLoad;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Key;
import java.util.Iterator;
import java.util.List;

/**
 * Commits an {@link UpdateBatch}: in a transaction, or a large one as a bulk load
 * (docs/internals/writes.md).
 *
 * <p>The rows of a batch are complete and valid, and have no index entries. So the load needs no
 * {@link LoadWriter}, and reads no stored row. The transaction that publishes it checks that no
 * other commit has changed these rows since the statement read them.
 */
record BatchCommit(GraphContext context, CommitRequest request, int schemaVersion) {
    /**
     * A row that needs the row path is a conflict, so that the statement runs again without a
     * batch.
     */
    WriteOutcome run(UpdateBatch batch) {
        var committer = new Committer(context);
        if (!batch.isLarge()) {
            return committer.commit(
                    request, schemaVersion, batch, (tx, head) -> batch.write(context, tx, head));
        }
        try (var sorter =
                new ExternalSorter(context.loads().folder(), context.loads().partBytes())) {
            if (!batch.eachRow((ref, row) -> sorter.add(ref.tuple().encode(), row))) {
                return new WriteOutcome.Conflict(
                        request.reads().orElseThrow().at(), List.of(), true);
            }
            Iterator<KeyedBytes> sorted = sorter.sorted();
            try (BulkLoad load = context.store().bulkLoad(batch.space().loaded())) {
                Counts counts = batch.counts(write(batch, sorted, load));
                return committer.commit(
                        request,
                        schemaVersion,
                        batch,
                        (tx, head) -> {
                            tx.publish(load);
                            new CommitWriter(context, tx, batch.space())
                                    .writeLoaded(head, counts, load.begun());
                            return counts;
                        });
            }
        }
    }

    /** Returns the number of rows. */
    private long write(UpdateBatch batch, Iterator<KeyedBytes> sorted, BulkLoad load) {
        Key prefix = batch.space().rowPrefix(batch.type());
        var changes = new LoadedChanges(load, batch.space());
        long rows = 0;
        while (sorted.hasNext()) {
            KeyedBytes row = sorted.next();
            load.put(prefix.with(row.key(), 0, row.key().length), row.value());
            changes.add(Change.Kind.UPDATED, batch.type(), row.key(), 0);
            if (++rows % context.loads().progressRows() == 0) {
                ResourceAccount.current().checkpoint();
            }
        }
        changes.flush();
        load.finish();
        return rows;
    }
}
