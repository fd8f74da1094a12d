package dev.hedgerow.graph.commit;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.store.ExternalSorter;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/** Finds the ids of an open graph's entities that lose their identity; see {@link OpenRow}. */
final class RetiredIds implements AutoCloseable {
    private final TargetBranch target;
    private final boolean isActive;

    /** The keys of the ids to retire, with a value if the commit has a row for one itself. */
    private final ExternalSorter ids;

    /**
     * @param isActive false if the changes already include the rows that mark retired ids
     */
    RetiredIds(TargetBranch target, LoadRequest.Limits limits, boolean isActive) {
        this.target = target;
        this.isActive = isActive && target.rows().schema().isOpen();
        ids = new ExternalSorter(limits.folder(), limits.partBytes());
    }

    void add(RowChange change) {
        if (!isActive) {
            return;
        }
        RowMapper rows = target.rows();
        if (change.type().rows().isOpen()) {
            if (change.isWritten() && change.isStored()) {
                rows.retiredBy(change.ref(), change.before(), change.after())
                        .ifPresent(id ->
                                ids.add(SortKeys.of(rows.retired(id)), BranchOverlay.TOMBSTONE));
            }
        } else if (change.type().type().name().equals(OpenRow.RETIRED)) {
            ids.add(change.key(), BranchOverlay.PRESENT);
        }
    }

    /** Passes the rows that mark these ids, unless the commit or the branch has them. */
    void eachNewRow(Consumer<RowChange> out) {
        var sorted = new PeekingCursor(ids.sorted());
        for (KeyedBytes first = sorted.peek(); first != null; first = sorted.peek()) {
            byte[] key = first.key();
            if (sorted.takeAll().stream().anyMatch(each -> each.value().length > 0)) {
                continue;
            }
            Ref ref = SortKeys.ref(key);
            if (!target.state().has(ref)) {
                Map<Integer, Object> row =
                        Map.of(OpenRow.ID, Objects.requireNonNull(ref.tuple().get(0)));
                out.accept(RowChange.ofValues(target.typeOf(key), key, null, null, row));
            }
        }
    }

    @Override
    public void close() {
        ids.close();
    }
}
